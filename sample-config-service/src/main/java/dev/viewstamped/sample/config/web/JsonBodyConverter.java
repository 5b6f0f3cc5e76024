package dev.viewstamped.sample.config.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.converter.AbstractHttpMessageConverter;
import org.springframework.util.unit.DataSize;

/**
 * Strict reader for a {@link JsonBody} of bounded size. It performs no type coercion, so
 * a number is not accepted as a string, and it rejects duplicate and unknown properties.
 * Its errors never quote the body, which may contain a secret.
 */
class JsonBodyConverter extends AbstractHttpMessageConverter<JsonBody> {

	/**
	 * The maximum number of JSON bytes per byte of a value, which is the length of a
	 * Unicode escape sequence.
	 */
	private static final int ESCAPED_BYTES = 6;

	private static final int OTHER_BYTES = 64 * 1024;

	private final DataSize commandSize;

	private final int maxBytes;

	private final JsonMapper mapper = JsonMapper.builder()
		.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
		.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
		.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
		.disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
		.addModule(new SimpleModule().addDeserializer(String.class, new UnicodeStringDeserializer()))
		.build();

	JsonBodyConverter(DataSize commandSize) {
		super(MediaType.APPLICATION_JSON);
		this.commandSize = commandSize;
		this.maxBytes = (int) Math.min(Integer.MAX_VALUE - 8, commandSize.toBytes() * ESCAPED_BYTES + OTHER_BYTES);
	}

	@Override
	protected boolean supports(Class<?> type) {
		return JsonBody.class.isAssignableFrom(type);
	}

	@Override
	protected JsonBody readInternal(Class<? extends JsonBody> type, HttpInputMessage message) throws IOException {
		if (message.getHeaders().getContentLength() > this.maxBytes) {
			throw tooLarge();
		}
		byte[] bytes = message.getBody().readNBytes(this.maxBytes + 1);
		if (bytes.length > this.maxBytes) {
			throw tooLarge();
		}
		try {
			return this.mapper.readValue(bytes, type);
		}
		catch (JacksonException ex) {
			// The exception is not kept as the cause, because its message quotes the body
			throw ApiException.badRequest(describe(ex));
		}
	}

	private ApiException tooLarge() {
		return ApiException
			.tooLarge("The body has more than %s bytes; a write is limited to %s bytes (vr.limits.command-size)"
				.formatted(this.maxBytes, this.commandSize.toBytes()));
	}

	private static String describe(JacksonException ex) {
		if (ex instanceof StreamReadException) {
			TokenStreamLocation location = ex.getLocation();
			return "The body is not valid JSON, or repeats a property" + ((location != null)
					? ", at line %s, column %s".formatted(location.getLineNr(), location.getColumnNr()) : "");
		}
		if (ex.getPath().isEmpty()) {
			return "The body must be one JSON object";
		}
		String path = ex.getPath()
			.stream()
			.map((step) -> (step.getPropertyName() != null) ? "." + step.getPropertyName()
					: "[" + step.getIndex() + "]")
			.collect(Collectors.joining())
			.substring(1);
		if (ex instanceof UnrecognizedPropertyException unknown) {
			return "The body's '%s' is unknown. The properties are %s".formatted(path, unknown.getKnownPropertyIds());
		}
		return "The body's '" + path + "' has the wrong type. Values and comments are strings of Unicode "
				+ "characters, revisions are integers, and flags are true or false";
	}

	@Override
	protected boolean canWrite(@Nullable MediaType mediaType) {
		return false;
	}

	@Override
	protected void writeInternal(JsonBody body, HttpOutputMessage message) {
		throw new UnsupportedOperationException("A request body is never written");
	}

	/**
	 * Accepts only JSON strings without unpaired surrogates.
	 */
	private static final class UnicodeStringDeserializer extends StdScalarDeserializer<String> {

		UnicodeStringDeserializer() {
			super(String.class);
		}

		@Override
		public String deserialize(JsonParser parser, DeserializationContext context) {
			if (!parser.hasToken(JsonToken.VALUE_STRING)
					|| !StandardCharsets.UTF_8.newEncoder().canEncode(parser.getString())) {
				return context.reportInputMismatch(this, "Not a string of Unicode characters");
			}
			return parser.getString();
		}

	}

}
