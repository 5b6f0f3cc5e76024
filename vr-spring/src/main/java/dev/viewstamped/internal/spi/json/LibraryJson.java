package dev.viewstamped.internal.spi.json;

import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.mapper.ExactJson;

/**
 * Converts a type of an integration to and from JSON. The application's Jackson modules
 * do not affect the result, so every application of a group can read it.
 */
public final class LibraryJson<V> {

	private final ValueCodec<V> codec;

	public LibraryJson(Class<V> type) {
		this.codec = ValueCodec.of(type, ExactJson.mapper());
	}

	public byte[] encode(V value) {
		return this.codec.encode(value);
	}

	public V decode(byte[] json) {
		return this.codec.decode(json);
	}

}
