package dev.viewstamped.internal.map.key;

import java.lang.reflect.Field;

import dev.viewstamped.internal.json.form.Unboxed;
import dev.viewstamped.internal.json.form.ValueClass;
import dev.viewstamped.internal.spi.log.UserText;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Replaces Kotlin's value classes in keys with their underlying values, so that both have
 * the same bytes and the same {@link KeySchema}.
 */
final class UnderlyingKeys {

	private UnderlyingKeys() {
	}

	/**
	 * Return the type that is encoded for a declared type, which is never primitive.
	 * @throws IllegalArgumentException if its bytes would not sort by value
	 */
	static Class<?> typeOf(Class<?> declared) {
		ValueClass valueClass = ValueClass.of(declared);
		if (valueClass == null) {
			return ClassUtils.resolvePrimitiveIfNecessary(declared);
		}
		Assert.isTrue(!valueClass.isStandard(),
				() -> ("A key cannot be or contain a %s, because its bits do not sort by its value. "
						+ "Use a Long or a BigInteger instead")
					.formatted(declared.getName()));
		return typeOf(valueClass.field());
	}

	static Class<?> typeOf(Field field) {
		Unboxed unboxed = Unboxed.in(field);
		return typeOf((unboxed != null) ? unboxed.valueClass().type() : field.getType());
	}

	/**
	 * Return the value that is encoded for a key, or for a part of one.
	 * @throws IllegalArgumentException if it is {@code null}
	 */
	static Object unwrap(Object key) {
		ValueClass valueClass = ValueClass.of(key.getClass());
		if (valueClass == null || valueClass.isStandard()) {
			return key;
		}
		Object underlying = valueClass.unbox(key);
		Assert.notNull(underlying,
				() -> "%s cannot be used in a key, because its value is null".formatted(UserText.of(key)));
		return unwrap(underlying);
	}

	static Object wrap(Object underlying, Class<?> declared) {
		ValueClass valueClass = ValueClass.of(declared);
		return (valueClass != null) ? valueClass.create(wrap(underlying, valueClass.field().getType())) : underlying;
	}

}
