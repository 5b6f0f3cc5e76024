package dev.viewstamped.internal.json.direct;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.json.mapper.NotDirectException;

/**
 * {@link DirectCodec} for an enum whose constants are written by name.
 */
final class EnumCodec implements DirectCodec {

	private final Class<?> type;

	private final List<byte[]> names = new ArrayList<>();

	private final Map<String, Object> constants = new HashMap<>();

	EnumCodec(Class<?> type) {
		this.type = type;
		for (Object constant : type.getEnumConstants()) {
			String name = ((Enum<?>) constant).name();
			this.names.add(name.getBytes(StandardCharsets.UTF_8));
			this.constants.put(name, constant);
		}
	}

	@Override
	public Object write(Object value, JsonOutput out) {
		out.writeQuoted(this.names.get(((Enum<?>) this.type.cast(value)).ordinal()));
		return value;
	}

	@Override
	public Object read(JsonInput in) throws NotDirectException {
		Object constant = this.constants.get(in.readUnescaped());
		if (constant == null) {
			throw new NotDirectException();
		}
		return constant;
	}

}
