package dev.viewstamped.internal.json.direct;

import dev.viewstamped.internal.json.mapper.NotDirectException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@link DirectCodec} that lets Jackson read and write a single token, so that one
 * uncommon property, such as a {@code ZonedDateTime}, does not slow down the rest of its
 * value.
 */
record DelegatingCodec(ObjectWriter writer, ObjectReader reader) implements DirectCodec {

	DelegatingCodec(JsonMapper mapper, JavaType type) {
		this(mapper.writerFor(type), mapper.readerFor(type));
	}

	@Override
	public Object write(Object value, JsonOutput out) throws NotDirectException {
		byte[] token = this.writer.writeValueAsBytes(value);
		out.writeRaw(token);
		return read(new JsonInput(token, 0, token.length));
	}

	@Override
	public Object read(JsonInput in) throws NotDirectException {
		return in.readWith(this.reader);
	}

	@Override
	public @Nullable Object nullValue() {
		return this.reader.readValue(JsonOutput.NULL);
	}

}
