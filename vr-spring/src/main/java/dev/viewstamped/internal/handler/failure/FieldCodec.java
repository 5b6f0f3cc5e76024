package dev.viewstamped.internal.handler.failure;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Type;
import java.util.function.Function;

import dev.viewstamped.internal.json.JsonType;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts the value of an exception's field to JSON and back.
 *
 * @param writer serializes a value, and throws an exception if it cannot
 * @param reader deserializes a value, and throws an exception if it cannot
 */
record FieldCodec(Function<Object, byte[]> writer, Function<byte[], @Nullable Object> reader) {

	/**
	 * Create a codec that treats the value like the result of a handler.
	 */
	static FieldCodec of(JsonMapper mapper, Type declared) {
		JavaType type = mapper.constructType(declared);
		JsonType json = new JsonType(mapper, type);
		return new FieldCodec((value) -> {
			// The exception of a library may refer to an object graph of any size
			mapper.writerFor(type).writeValue(new SizeLimit(), value);
			return json.writeLossless(new byte[0], value, RoundTripCheck.Purpose.READ);
		}, (bytes) -> json.read(bytes, 0));
	}

	/**
	 * Create a codec for one of Spring's types, which is sent in a simpler form. That
	 * form may contain values for an HTTP response, so it is written with Jackson's
	 * defaults.
	 */
	static <T, F> FieldCodec via(Class<T> type, Class<F> form, Function<T, F> toForm, Function<F, T> fromForm) {
		return new FieldCodec((value) -> JsonMapper.shared().writeValueAsBytes(toForm.apply(type.cast(value))),
				(json) -> fromForm.apply(JsonMapper.shared()
					.readerFor(form)
					.with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
					.readValue(json)));
	}

	/**
	 * Discards its input, and fails as soon as that is too large to be sent.
	 */
	private static final class SizeLimit extends OutputStream {

		private int bytes;

		@Override
		public void write(int value) throws IOException {
			if (++this.bytes > ExceptionCodec.MAX_BYTES) {
				throw new IOException("It takes more than %s bytes".formatted(ExceptionCodec.MAX_BYTES));
			}
		}

	}

}
