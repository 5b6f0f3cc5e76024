package dev.viewstamped;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/**
 * Super type token that captures the generic type of a replicated value, which a
 * {@link Class} cannot express. Made as an anonymous subclass: {@code new
 * ValueType<List<Item>>() { }}.
 *
 * @param <T> the type
 */
public abstract class ValueType<T> {

	private final Type type;

	/**
	 * Remember the type argument of the subclass.
	 * @throws IllegalArgumentException if the subclass names none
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
	 * The type.
	 * @return the type with its arguments
	 */
	public final Type type() {
		return this.type;
	}

	@Override
	public final String toString() {
		return this.type.getTypeName();
	}

}
