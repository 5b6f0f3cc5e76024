package dev.viewstamped.internal.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.json.form.KotlinConstructors;

import org.springframework.util.ReflectionUtils;

/**
 * Finds idempotency key and partition key annotations on parameters and fields.
 */
final class KeyAnnotations {

	private KeyAnnotations() {
	}

	static <A extends Annotation> List<A> onParameter(List<Method> declarations, int index, Class<A> annotationType) {
		return declarations.stream()
			.map((method) -> method.getParameters()[index].getAnnotation(annotationType))
			.filter(Objects::nonNull)
			.toList();
	}

	static <A extends Annotation> Map<Field, A> onFields(Class<?> type, Class<A> annotationType) {
		Map<Field, A> fields = new LinkedHashMap<>();
		ReflectionUtils.doWithFields(type, (field) -> {
			A annotation = field.isAnnotationPresent(annotationType) ? field.getAnnotation(annotationType)
					: KotlinConstructors.findAnnotation(field, annotationType);
			if (annotation != null) {
				fields.put(field, annotation);
			}
		});
		// Kotlin puts the annotation of a property on the constructor's parameter
		for (Constructor<?> constructor : type.getDeclaredConstructors()) {
			for (Parameter parameter : constructor.getParameters()) {
				A annotation = parameter.getAnnotation(annotationType);
				Field field = (annotation != null) ? ReflectionUtils.findField(type, parameter.getName()) : null;
				if (field != null) {
					fields.putIfAbsent(field, annotation);
				}
				else if (annotation != null && fields.isEmpty()) {
					throw new MisplacedKeyException(
							"%s has no field for the @%s '%s' of its constructor".formatted(type.getName(),
									annotationType.getSimpleName(), parameter.getName()),
							"Move the annotation to the field");
				}
			}
		}
		return fields;
	}

	static boolean isSent(Field field) {
		return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
	}

	/**
	 * Make an annotated field accessible.
	 * @throws MisplacedKeyException if the field is not sent
	 */
	static void prepare(Field field, Annotation annotation) {
		if (!isSent(field)) {
			throw new MisplacedKeyException("the @%s '%s' is static or transient, so it is not sent"
				.formatted(annotation.annotationType().getSimpleName(), field.getName()), "Remove the modifier");
		}
		ReflectionUtils.makeAccessible(field);
	}

}
