package dev.viewstamped.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.FrameworkClasses;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Startup check that rejects a command handler bean with mutable state in its fields,
 * because that state would not be replicated. It detects assignable fields that hold
 * plain values, and fields that hold empty collections or counters. A field that is
 * injected, or could be, is treated as a collaborator or setting. A field that refers to
 * any other object is accepted, because it may be a collaborator too.
 */
public final class StateInspector {

	/**
	 * Annotations that say nothing about injection. A field with any other annotation is
	 * assumed to be injected.
	 */
	private static final Set<String> NEUTRAL = Set.of("Nullable", "NonNull", "Nonnull", "Deprecated");

	/**
	 * An empty instance of each family of unmodifiable JDK collections, whose classes are
	 * not public.
	 */
	private static final List<Object> UNMODIFIABLE = List.of(List.of(), Set.of(), Map.of(), Collections.emptyList(),
			Collections.emptySet(), Collections.emptyMap(), Collections.unmodifiableCollection(new ArrayList<>()),
			Collections.unmodifiableMap(new HashMap<>()), Arrays.asList(), List.of().subList(0, 0),
			Map.of().entrySet());

	private final String beanName;

	StateInspector(String beanName) {
		this.beanName = beanName;
	}

	void inspect(Object bean) {
		Object target = bean;
		for (Object next = bean; next != null; next = AopProxyUtils.getSingletonTarget(next)) {
			target = next;
		}
		Class<?> beanClass = ClassUtils.getUserClass(target);
		FrameworkClasses frameworks = FrameworkClasses.seenFrom(beanClass);
		for (Class<?> type = beanClass; type != null && !frameworks.contains(type); type = type.getSuperclass()) {
			for (Field field : type.getDeclaredFields()) {
				String reason = isCandidate(field) ? reason(field, target) : null;
				if (reason != null) {
					throw refused(field, reason);
				}
			}
		}
	}

	private StartupException refused(Field field, String reason) {
		return new StartupException(
				("Bean '%s' handles commands, but its field '%s' (%s) of %s %s. "
						+ "State in such a field is not replicated")
					.formatted(this.beanName, field.getName(), field.getType().getSimpleName(),
							field.getDeclaringClass().getName(), reason),
				"Move the state into a ReplicatedMap or a ReplicatedValue. "
						+ "If the field is not part of the replicated state (for example a cache, a metric or a setting), "
						+ "mark it 'transient', or 'final' if only the constructor sets it.");
	}

	private static boolean isCandidate(Field field) {
		return !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
				&& !field.isSynthetic() && !isAnnotated(field);
	}

	private static boolean isAnnotated(Field field) {
		for (Annotation annotation : field.getAnnotations()) {
			if (!NEUTRAL.contains(annotation.annotationType().getSimpleName())) {
				return true;
			}
		}
		return false;
	}

	private @Nullable String reason(Field field, Object target) {
		boolean plain = isValue(field.getType()) || field.getType().isArray();
		if (!Modifier.isFinal(field.getModifiers()) && plain && !hasSetter(field)) {
			return "can be reassigned";
		}
		Object value = value(field, target);
		if (value == null) {
			return null;
		}
		Class<?> type = value.getClass();
		if (type.isArray() && Array.getLength(value) > 0) {
			return "is an array, whose elements can be reassigned";
		}
		if (type.getPackage() == AtomicLong.class.getPackage()) {
			return "is mutable";
		}
		boolean empty = (value instanceof Collection<?> collection && collection.isEmpty())
				|| (value instanceof Map<?, ?> map && map.isEmpty());
		return (empty && isModifiable(type)) ? "is an empty, modifiable collection" : null;
	}

	private static boolean isValue(Class<?> type) {
		return ClassUtils.isPrimitiveOrWrapper(type) || type == String.class || type.isEnum()
				|| TemporalAccessor.class.isAssignableFrom(type) || TemporalAmount.class.isAssignableFrom(type);
	}

	private static @Nullable Object value(Field field, @Nullable Object target) {
		return field.trySetAccessible() ? ReflectionUtils.getField(field, target) : null;
	}

	private static boolean isModifiable(Class<?> type) {
		return type.getModule() == List.class.getModule()
				&& UNMODIFIABLE.stream().noneMatch((sample) -> sample.getClass().isAssignableFrom(type));
	}

	private static boolean hasSetter(Field field) {
		String setter = "set" + StringUtils.capitalize(field.getName());
		return ReflectionUtils.findMethod(field.getDeclaringClass(), setter, field.getType()) != null;
	}

}
