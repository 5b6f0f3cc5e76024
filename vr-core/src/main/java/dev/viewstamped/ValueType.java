package dev.viewstamped;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/**
 * Super type token that captures the generic type of a replicated value, which a
 * {@link Class} cannot express. Create one as an anonymous subclass: {@code new
 * ValueType<List<Item>>() { }}.
 *
 * @param <T> the captured type
 */
public abstract class ValueType<T> {

	private final Type type;

	/**
	 * Capture the type argument of the subclass.
	 * @throws IllegalArgumentException if the subclass does not specify a type argument
	 */
	protected ValueType() {
		if (!(getClass().getGenericSuperclass() instanceof ParameterizedType parameterized)
				|| parameterized.getRawType() != ValueType.class) {
			throw new IllegalArgumentException(
					"%s does not specify a type argument. Create it like new ValueType<List<Item>>() { }"
						.formatted(getClass()));
		}
		this.type = parameterized.getActualTypeArguments()[0];
	}

	/**
	 * Return the captured type.
	 * @return the type, including its type arguments
	 */
	public final Type type() {
		return this.type;
	}

	@Override
	public final String toString() {
		return this.type.getTypeName();
	}

}
