package com.example.stored;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A field of {@link JavaValues} or {@link KotlinValues}.
 */
public record Sample(String name, Type type, Object value) {

	public static List<Sample> all() {
		return in(new JavaValues(), new KotlinValues());
	}

	public static List<Sample> in(Object... holders) {
		return Stream.of(holders)
			.flatMap((holder) -> Arrays.stream(holder.getClass().getDeclaredFields())
				.filter((field) -> !Modifier.isStatic(field.getModifiers()))
				.map((field) -> of(field, holder)))
			.toList();
	}

	private static Sample of(Field field, Object holder) {
		ReflectionUtils.makeAccessible(field);
		Type type = field.getType().isPrimitive() ? ClassUtils.resolvePrimitiveIfNecessary(field.getType())
				: field.getGenericType();
		return new Sample(field.getName(), type, Objects.requireNonNull(ReflectionUtils.getField(field, holder)));
	}

	/** Compare with a copy, also if the class has no {@code equals} method. */
	public boolean isSameAs(Object copy) {
		return Objects.deepEquals(this.value, copy) || this.value.toString().equals(copy.toString());
	}

	@Override
	public String toString() {
		return this.name;
	}

}
