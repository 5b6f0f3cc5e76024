package dev.viewstamped.internal.json.form;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

import org.springframework.util.Assert;

/**
 * Stores the values of a class as values of another type, so that the JSON depends
 * neither on the private fields of the class nor on what a compiler has made of it. The
 * stored types are part of the stored format, and must never change.
 *
 * @param stored the type whose JSON is stored, which may use the type variables of the
 * class
 * @param toStored converts a value for writing
 * @param fromStored converts a value that was read, and throws an exception if that would
 * change it
 */
public record Conversion(Type stored, Function<Object, @Nullable Object> toStored,
		Function<Object, @Nullable Object> fromStored) {

	private static final ClassValue<Optional<Conversion>> BY_CLASS = new ClassValue<>() {

		@Override
		protected Optional<Conversion> computeValue(Class<?> type) {
			if (type.getName().startsWith("kotlin.")) {
				return Optional.ofNullable(KotlinConversions.find(type));
			}
			ValueClass valueClass = ValueClass.of(type);
			return Optional.ofNullable((valueClass != null) ? valueClass.conversion() : SpringConversions.find(type));
		}

	};

	/**
	 * Return the conversion for a class, or {@code null} if it has none.
	 */
	public static @Nullable Conversion find(Class<?> type) {
		return BY_CLASS.get(type).orElse(null);
	}

	static <T, S> Conversion of(Class<T> type, Class<S> stored, Function<T, S> toStored, Function<S, T> fromStored) {
		return new Conversion(stored, (value) -> toStored.apply(type.cast(value)),
				(value) -> fromStored.apply(stored.cast(value)));
	}

	/**
	 * Return a variant that refuses a stored value that it would write differently.
	 */
	Conversion exact() {
		return new Conversion(this.stored, this.toStored, (read) -> {
			Object value = this.fromStored.apply(read);
			Assert.isTrue(value != null && read.equals(this.toStored.apply(value)),
					"reading it as this type would change it");
			return value;
		});
	}

	/**
	 * Return the stored type for a class with the given type arguments.
	 */
	public JavaType storedType(JavaType type, TypeFactory factory) {
		return (this.stored instanceof Class<?> generic && generic.getTypeParameters().length > 0)
				? factory.constructParametricType(generic, type.getBindings())
				: factory.resolveMemberType(this.stored, type.getBindings());
	}

}
