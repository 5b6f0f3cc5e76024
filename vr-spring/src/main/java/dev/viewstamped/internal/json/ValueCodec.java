package dev.viewstamped.internal.json;

import java.lang.reflect.Type;

import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.UnknownProperties;
import dev.viewstamped.internal.protocol.state.RangeDecoder;
import dev.viewstamped.internal.spi.BinaryValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/** Converts the values of a replicated map to bytes that every release can read. */
public sealed interface ValueCodec<V> extends RangeDecoder<V> permits JsonValueCodec, BinaryType {

	/**
	 * Create the codec for a value type.
	 * @param type the type, including any type arguments
	 * @throws IllegalArgumentException if values of the type cannot be stored; the
	 * message suggests a fix
	 */
	static <V> ValueCodec<V> of(Type type, JsonMapper mapper) {
		return JsonValueCodec.checked(type, mapper);
	}

	/**
	 * Create the codec for one of the library's own types, which needs no check and is
	 * not inspected until it is used.
	 */
	static <V> ValueCodec<V> deferred(Type type, JsonMapper mapper) {
		JavaType javaType = mapper.constructType(type);
		return javaType.isTypeOrSubTypeOf(BinaryValue.class) ? new BinaryType<>(javaType.getRawClass())
				: new JsonValueCodec<>(mapper, javaType);
	}

	/**
	 * Encode a value.
	 * @return bytes that decode to an equal value with the same classes
	 * @throws IllegalArgumentException if the value would not survive the round trip; the
	 * message gives the JSON path, the problem and a fix
	 */
	default byte[] encode(V value) {
		return encode(value, Purpose.STORE);
	}

	byte[] encode(V value, Purpose purpose);

	/**
	 * Decode a value, ignoring any properties that its class does not know.
	 * @throws IllegalArgumentException if the bytes cannot be read as this release's
	 * class
	 */
	default V decode(byte[] bytes) {
		return decode(bytes, 0, bytes.length);
	}

	/**
	 * Return whether a readable value would be unreadable if its unknown properties were
	 * not {@code null}, as they may not be in other entries.
	 */
	default boolean dependsOnNull(byte[] bytes) {
		return false;
	}

	boolean hasTypeOf(ValueCodec<?> other);

	/**
	 * Decode a value if its JSON has exactly the properties that this release writes.
	 * @return a new value, or {@code null} if {@link #decode} is required
	 */
	@Nullable V decodeExact(byte[] bytes);

	/**
	 * Return whether a value is immutable, in which case it can be shared and needs no
	 * dirty check.
	 * @return {@code false} if the value is or may be mutable
	 */
	boolean isImmutable(V value);

	/**
	 * Encode a value that replaces a stored one.
	 * @param value the new value, which may be the old one after a command has modified
	 * it
	 * @return {@code before} itself if it still decodes to the value; otherwise the new
	 * encoding, with the old value's unknown properties merged in by
	 * {@link UnknownProperties}
	 * @throws IllegalArgumentException in the same cases as {@link #encode}
	 */
	byte[] update(byte[] before, V value);

	/**
	 * Variant of {@link #update} for a value that a command has set explicitly. With a
	 * customized mapper, even an unchanged value is encoded again, because the old bytes
	 * may predate the customization.
	 */
	byte[] replace(byte[] before, V value);

	/** Record the state of a value that a migration is about to change. */
	default byte[] snapshot(V value) {
		return encode(value);
	}

	/**
	 * Variant of {@link #replace} for a migration. The result can be read without the
	 * aliases that were needed to read the old bytes. It also needs no defaults, except
	 * in objects that have unknown properties.
	 * @param snapshot the value as it was decoded from those bytes, if that is known
	 */
	byte[] rewrite(byte[] before, V value, byte @Nullable [] snapshot);

	/**
	 * Variant of {@link #update} and {@link #replace} for an old value that
	 * {@link #decodeExact} could decode. There are no unknown properties to preserve, so
	 * one serialization usually suffices.
	 * @param set whether the command has set the value explicitly
	 */
	byte[] updateExact(byte[] before, V value, boolean set);

}
