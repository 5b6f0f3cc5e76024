package dev.viewstamped.internal.feature.event;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The property of an event that {@link ReplicatedEventListener#orderingKey()} names.
 */
record OrderingKey(Function<Object, @Nullable Object> accessor) {

	/**
	 * Find the property.
	 * @throws StartupException if there is none, or its values cannot be compared
	 */
	static OrderingKey of(Class<?> eventClass, String name, BeanMethod listener) {
		Method getter = Stream.of(name, "get" + StringUtils.capitalize(name))
			.map((each) -> ReflectionUtils.findMethod(eventClass, each))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
		Field field = ReflectionUtils.findField(eventClass, name);
		if (getter != null) {
			checkComparable(getter.getReturnType(), name, listener);
			ReflectionUtils.makeAccessible(getter);
			return new OrderingKey((event) -> ReflectionUtils.invokeMethod(getter, event));
		}
		if (field == null) {
			throw listener.invalid(
					"its 'orderingKey' is '%s', but %s has no such property".formatted(name, eventClass.getName()),
					"Name a record component, a getter's property or a field of that class");
		}
		checkComparable(field.getType(), name, listener);
		ReflectionUtils.makeAccessible(field);
		return new OrderingKey((event) -> ReflectionUtils.getField(field, event));
	}

	/** Without {@code equals}, each event would have a key of its own. */
	private static void checkComparable(Class<?> type, String name, BeanMethod listener) {
		boolean comparable = type.isPrimitive() ? type != void.class : type.isInterface()
				|| ClassUtils.getMethod(type, "equals", Object.class).getDeclaringClass() != Object.class;
		if (!comparable) {
			throw listener.invalid("its 'orderingKey' '%s' has the type %s, which does not implement equals"
				.formatted(name, type.getTypeName()), "Use a String, a number, a UUID, an enum or a record");
		}
	}

	Optional<Object> in(Object event) {
		return Optional.ofNullable(this.accessor.apply(event));
	}

}
