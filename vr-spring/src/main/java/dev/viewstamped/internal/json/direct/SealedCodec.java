package dev.viewstamped.internal.json.direct;

import java.nio.charset.StandardCharsets;
import java.util.List;

import dev.viewstamped.internal.json.mapper.ExactAnnotations;
import dev.viewstamped.internal.json.mapper.NotDirectException;

/**
 * {@link DirectCodec} for a sealed type, whose first property names the class.
 */
record SealedCodec(List<Subtype> subtypes) implements DirectCodec {

	@Override
	public Object write(Object value, JsonOutput out) throws Exception {
		for (Subtype subtype : this.subtypes) {
			if (subtype.type == value.getClass()) {
				out.open('{');
				out.writeRaw(subtype.property);
				Object read = subtype.codec.writeProperties(value, out);
				out.close('}');
				return read;
			}
		}
		throw new NotDirectException();
	}

	@Override
	public Object read(JsonInput in) throws Exception {
		in.open('{');
		for (Subtype subtype : this.subtypes) {
			if (in.take(subtype.property)) {
				Object read = subtype.codec.readProperties(in);
				in.close('}');
				return read;
			}
		}
		throw new NotDirectException();
	}

	/**
	 * A permitted class.
	 *
	 * @param type the class
	 * @param property the property that names it
	 * @param codec the codec for its other properties
	 */
	record Subtype(Class<?> type, byte[] property, ObjectCodec codec) {

		Subtype(Class<?> type, String id, ObjectCodec codec) {
			this(type, "\"%s\":\"%s\"".formatted(ExactAnnotations.TYPE_PROPERTY, id).getBytes(StandardCharsets.UTF_8),
					codec);
		}

	}

}
