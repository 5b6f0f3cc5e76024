package dev.viewstamped.internal.service.partition;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON format of the records that groups store and send each other. A later release
 * may add properties.
 */
final class GroupJson {

	private static final JsonMapper MAPPER = JsonMapper.builder()
		.disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
		.build();

	private GroupJson() {
	}

	static byte[] write(Object value) {
		return MAPPER.writeValueAsBytes(value);
	}

	static <T> T read(byte[] json, Class<T> type) {
		return read(json, 0, type);
	}

	static <T> T read(byte[] bytes, int start, Class<T> type) {
		return MAPPER.readValue(bytes, start, bytes.length - start, type);
	}

}
