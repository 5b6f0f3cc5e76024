package dev.viewstamped.internal.service.failure;

import java.util.function.Function;

import dev.viewstamped.internal.service.json.JsonType;
import dev.viewstamped.internal.service.json.RoundTripCheck;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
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
	static FieldCodec of(JsonType type) {
		return new FieldCodec((value) -> type.writeLossless(new byte[0], value, RoundTripCheck.Purpose.READ),
				(json) -> type.read(json, 0));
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

}
