package dev.viewstamped.internal.json.form;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Finds the synthetic constructors that Kotlin compiles beside a declared one. They take
 * its arguments, then any bit masks, and then a marker.
 */
public final class KotlinConstructors {

	private static final String MARKER = "kotlin.jvm.internal.DefaultConstructorMarker";

	private KotlinConstructors() {
	}

	/**
	 * Return the constructor that callers use in place of one that takes a value class.
	 */
	public static @Nullable Constructor<?> facadeOf(Constructor<?> declared) {
		return find(declared, 0);
	}

	/**
	 * Find an annotation of a property on the parameter of a {@link #facadeOf facade}.
	 * Newer compilers also copy it to the field.
	 */
	public static <A extends Annotation> @Nullable A findAnnotation(Field field, Class<A> type) {
		for (Constructor<?> declared : field.getDeclaringClass().getDeclaredConstructors()) {
			int index = Arrays.stream(declared.getParameters())
				.map(Parameter::getName)
				.toList()
				.indexOf(field.getName());
			Constructor<?> facade = (index != -1) ? facadeOf(declared) : null;
			if (facade != null && facade.getParameters()[index].isAnnotationPresent(type)) {
				return facade.getParameters()[index].getAnnotation(type);
			}
		}
		return null;
	}

	/**
	 * Return the constructor that supplies the default arguments that its masks select.
	 * It takes a value class boxed if the underlying value may be {@code null}.
	 */
	public static @Nullable Constructor<?> withDefaults(Constructor<?> declared) {
		int count = declared.getParameterCount();
		return (count > 0) ? find(declared, Math.ceilDiv(count, Integer.SIZE)) : null;
	}

	private static @Nullable Constructor<?> find(Constructor<?> declared, int masks) {
		Class<?>[] arguments = declared.getParameterTypes();
		return Arrays.stream(declared.getDeclaringClass().getDeclaredConstructors()).filter((candidate) -> {
			Class<?>[] types = candidate.getParameterTypes();
			return candidate.isSynthetic() && types.length == arguments.length + masks + 1
					&& types[types.length - 1].getName().equals(MARKER)
					&& IntStream.range(0, arguments.length).allMatch((i) -> takes(types[i], arguments[i]));
		}).findFirst().orElse(null);
	}

	private static boolean takes(Class<?> parameter, Class<?> argument) {
		ValueClass boxed = ValueClass.of(parameter);
		return parameter == argument || (boxed != null && boxed.field().getType() == argument);
	}

}
