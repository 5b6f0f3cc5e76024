package dev.viewstamped.internal.json.form;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;

import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;

/**
 * A field, parameter or result that is declared as a {@link ValueClass}, but was compiled
 * to the underlying type. Java's reflection shows a {@code long} for a {@code Duration},
 * for example. Boxing such values gives them the same JSON as in any other place.
 *
 * @param valueClass the declared class
 * @param type that class with its type arguments
 * @param nullable whether {@code null} is no value, rather than an underlying value
 */
public record Unboxed(ValueClass valueClass, Type type, boolean nullable) {

	/**
	 * Return the value class of a field, or {@code null} if its type is the declared one.
	 * @throws IllegalArgumentException if that matters, but cannot be determined
	 */
	public static @Nullable Unboxed in(Field field) {
		return KotlinDetector.isKotlinType(field.getDeclaringClass()) ? KotlinDeclarations.find(field) : null;
	}

	/**
	 * Variant of {@link #in(Field)} for a method.
	 * @param index the index of a parameter, or -1 for the result
	 */
	public static @Nullable Unboxed in(Method method, int index) {
		return KotlinDetector.isKotlinType(method.getDeclaringClass()) ? KotlinDeclarations.find(method, index) : null;
	}

	/** Box a value. {@code null} stays {@code null}, which is unboxed to itself again. */
	public @Nullable Object box(@Nullable Object underlying) {
		return (underlying != null) ? this.valueClass.box(underlying) : null;
	}

	public @Nullable Object unbox(@Nullable Object value) {
		return (value != null) ? this.valueClass.unbox(value) : null;
	}

	/** Return the conversion that stores the underlying values in their boxed form. */
	public Conversion conversion() {
		return new Conversion(this.type, this::box, this::unbox);
	}

}
