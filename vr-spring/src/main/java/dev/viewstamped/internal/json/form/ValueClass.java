package dev.viewstamped.internal.json.form;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/**
 * A Kotlin value class. Its instances are the <em>boxed</em> form of a value. Where it
 * can, the compiler uses the content of their one field instead: see {@link Unboxed}.
 *
 * @param field holds the underlying value
 * @param constructor runs the {@code init} blocks for an underlying value
 * @param boxer wraps an underlying value in an instance
 */
public record ValueClass(Field field, Method constructor, Method boxer) {

	private static final ClassValue<Optional<ValueClass>> BY_CLASS = new ClassValue<>() {

		@Override
		protected Optional<ValueClass> computeValue(Class<?> type) {
			if (!KotlinDetector.isInlineClass(type)) {
				return Optional.empty();
			}
			Field field = Arrays.stream(type.getDeclaredFields())
				.filter((candidate) -> !Modifier.isStatic(candidate.getModifiers()))
				.findFirst()
				.orElseThrow();
			ReflectionUtils.makeAccessible(field);
			return Optional.of(new ValueClass(field, function(type, "constructor", field.getType()),
					function(type, "box", field.getType())));
		}

	};

	/**
	 * Return the value class, or {@code null} for any other class.
	 */
	public static @Nullable ValueClass of(Class<?> type) {
		return BY_CLASS.get(type).orElse(null);
	}

	/**
	 * Find a function to whose name the compiler has appended a hyphen and a suffix.
	 * @param parameters its parameter types, or none if the name is unique
	 */
	static Method function(Class<?> owner, String name, Class<?>... parameters) {
		Method method = Arrays.stream(owner.getDeclaredMethods())
			.filter((candidate) -> candidate.getName().startsWith(name + "-")
					&& (parameters.length == 0 || Arrays.equals(parameters, candidate.getParameterTypes())))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("%s has no function '%s'".formatted(owner, name)));
		ReflectionUtils.makeAccessible(method);
		return method;
	}

	public Class<?> type() {
		return this.field.getDeclaringClass();
	}

	/**
	 * Return whether the class belongs to Kotlin's standard library. Its underlying value
	 * is then a private encoding, such as the bits of a {@code Duration}.
	 */
	public boolean isStandard() {
		return type().getName().startsWith("kotlin.");
	}

	/** Return the name that Jackson would give the field if it wrote an object. */
	String propertyName() {
		return Stream.<AnnotatedElement>concat(Stream.of(this.field), Stream.of(type().getDeclaredMethods()))
			.map((member) -> member.getAnnotation(JsonProperty.class))
			.filter((annotation) -> annotation != null && !annotation.value().isEmpty())
			.map(JsonProperty::value)
			.findFirst()
			.orElse(this.field.getName());
	}

	public @Nullable Object unbox(Object value) {
		return ReflectionUtils.getField(this.field, value);
	}

	public Object box(@Nullable Object underlying) {
		return Objects.requireNonNull(ReflectionUtils.invokeMethod(this.boxer, null, underlying));
	}

	/**
	 * Create an instance for a value that was read, which its class may refuse.
	 */
	public Object create(@Nullable Object underlying) {
		return box(ReflectionUtils.invokeMethod(this.constructor, null, underlying));
	}

	/** Return the conversion to the underlying value, which may be a value class too. */
	Conversion conversion() {
		Unboxed inner = Unboxed.in(this.field);
		return (inner == null) ? new Conversion(this.field.getGenericType(), this::unbox, this::create)
				: new Conversion(inner.type(), (value) -> inner.box(unbox(value)),
						(stored) -> create(inner.unbox(stored)));
	}

}
