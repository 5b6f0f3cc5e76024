package dev.viewstamped.internal.json;

import java.util.Set;

import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.spi.BinaryValue;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * Codec for the content of a command or query (an object or method arguments), or for its
 * result.
 */
public sealed interface PayloadCodec permits JsonType, JsonArguments, BinaryType {

	/** Return the codec for an object of a type. */
	static PayloadCodec of(JsonMapper mapper, JavaType type) {
		return type.isTypeOrSubTypeOf(BinaryValue.class) ? new BinaryType<>(type.getRawClass())
				: new JsonType(mapper, type);
	}

	/**
	 * Return the class of the messages, which is {@code Object[]} for arguments.
	 */
	Class<?> rawClass();

	/**
	 * Return the name by which error messages refer to the encoded type.
	 */
	String simpleName();

	/**
	 * Serialize a message that must survive the round trip unchanged.
	 * @param prefix the bytes that precede the JSON
	 * @return those bytes, followed by the JSON
	 * @throws IllegalArgumentException if the message would change; the exception gives
	 * the JSON path, the problem and a fix
	 */
	byte[] writeLossless(byte[] prefix, Object value, RoundTripCheck.Purpose purpose);

	/**
	 * Deserialize the JSON that extends from an offset to the end of the array.
	 */
	@Nullable Object read(byte[] bytes, int start);

	/**
	 * Return the names of the JSON properties that this release does not know.
	 */
	Set<String> unknownProperties(byte[] bytes, int start);

}
