package dev.viewstamped.internal.feature.maintenance;

import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.maintenance.EntryRefusal.Kind;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

/**
 * Converts keys and indexed values to and from the text that operators use.
 */
final class KeyText {

	private static final JsonMapper MAPPER = JsonMapper.builder()
		.enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
				DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
		.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
		.enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
		.disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
		.enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	private KeyText() {
	}

	/**
	 * Parse a record from JSON, or any other key from plain text.
	 */
	static <K> K parse(String text, KeyCodec<K> codec) {
		try {
			return codec.decode(encode(text, codec.underlying()));
		}
		catch (JacksonException | IllegalArgumentException _) {
			throw Kind.INVALID.because(
					"'%s' is not of the type %s. Pass a record as JSON with all components, and anything else without quotes"
						.formatted(UserText.of(text), codec.schema().type()));
		}
	}

	private static <K> byte[] encode(String text, KeyCodec<K> codec) {
		K key = codec.isRecord() ? MAPPER.readValue(text, codec.type()) : MAPPER.convertValue(text, codec.type());
		Assert.notNull(key, "A key must not be null");
		return codec.encode(key);
	}

	/**
	 * Parse the start of a string, or the leading components of a record from JSON.
	 */
	static @Nullable Object[] parsePrefix(String text, KeyCodec<?> codec) {
		Class<?> type = codec.underlying().type();
		try {
			Assert.isTrue(type == String.class || type.isRecord(), "The type has no prefixes");
			return type.isRecord() ? components(MAPPER.readTree(text), type) : new Object[] { text };
		}
		catch (JacksonException | IllegalArgumentException _) {
			throw Kind.INVALID.because(("'%s' is not a prefix of the type %s. Pass the start of a string, "
					+ "or the leading components of a record as a JSON object. For other types, use 'start' and 'end'")
				.formatted(UserText.of(text), codec.schema().type()));
		}
	}

	private static @Nullable Object[] components(JsonNode json, Class<?> type) {
		RecordComponent[] declared = type.getRecordComponents();
		Assert.isTrue(json.isObject() && !json.isEmpty() && json.size() <= declared.length, "Not a prefix");
		return Stream.of(declared)
			.limit(json.size())
			.map((component) -> MAPPER.treeToValue(json.required(component.getName()), component.getType()))
			.toArray();
	}

	/**
	 * Return a stored key as JSON, or {@code null} if this release cannot decode it.
	 */
	static @Nullable String toJson(byte[] key, KeyCodec<?> codec) {
		try {
			return codec.finds(key) ? MAPPER.writeValueAsString(codec.underlying().decode(key)) : null;
		}
		catch (IllegalArgumentException | JacksonException _) {
			return null;
		}
	}

	static String percentEncode(byte[] key) {
		StringBuilder text = new StringBuilder();
		for (byte each : key) {
			boolean printable = each >= ' ' && each <= '~' && each != '%';
			text.append(printable ? String.valueOf((char) each) : "%%%02X".formatted(each));
		}
		return text.toString();
	}

}
