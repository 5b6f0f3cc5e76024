package dev.viewstamped.internal.service.key;

import java.nio.BufferUnderflowException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * An order-preserving binary encoding of a map's keys: comparing the bytes, unsigned,
 * compares the keys. Replicas can so order, find and compare keys without a class of the
 * application. Texts are ordered by code point, numbers and times by size, enums by the
 * name of the constant, a {@link java.util.UUID} by its digits, and records by one
 * component after the other, {@code null} first. All integral types share one format, so
 * that a later release may turn an {@code int} into a {@code long}.
 */
public final class KeyCodec<K> {

	private final Class<K> type;

	private final KeyFormat<K> format;

	/**
	 * Create a codec.
	 * @throws IllegalArgumentException if there is no order for keys of the type; names
	 * the component and the cure
	 */
	@SuppressWarnings("unchecked")
	public KeyCodec(Class<K> type) {
		this.type = (Class<K>) ClassUtils.resolvePrimitiveIfNecessary(type);
		this.format = (KeyFormat<K>) KeyFormat.of(type, List.of());
	}

	/**
	 * Encode a key. Only equal keys give equal bytes.
	 * @return the bytes; those of a text are its UTF-8
	 * @throws IllegalArgumentException if a text in it cannot be written as UTF-8, or if
	 * a cast has let a key of another type through
	 */
	public byte[] encode(K key) {
		if (!this.type.isInstance(key)) {
			throw new IllegalArgumentException("'%s' is a %s, not a %s. Use the key type that the map was declared with"
				.formatted(key, key.getClass().getName(), this.type.getName()));
		}
		if (key instanceof String text) {
			return KeyOutput.utf8(text);
		}
		KeyOutput out = new KeyOutput();
		this.format.write(key, out);
		return out.toByteArray();
	}

	/**
	 * Decode a key.
	 * @return a key equal to the one that was encoded
	 * @throws IllegalArgumentException if this release cannot read the key, because it
	 * has lost a constant for example
	 */
	public K decode(byte[] bytes) {
		if (this.type == String.class) {
			return this.type.cast(new String(bytes, StandardCharsets.UTF_8));
		}
		try {
			KeyInput in = new KeyInput(bytes);
			K key = this.format.read(in);
			Assert.isTrue(in.isAtEnd(), "it had more components");
			return key;
		}
		catch (RuntimeException ex) {
			String reason = (ex instanceof BufferUnderflowException) ? "it had fewer components" : ex.getMessage();
			throw new IllegalArgumentException(("A key cannot be read because it was written by a release with a "
					+ "different %s: %s. Do not change the enum constants or record components of a key type, or "
					+ "migrate the entries to a new map")
				.formatted(this.type.getName(), reason), ex);
		}
	}

}
