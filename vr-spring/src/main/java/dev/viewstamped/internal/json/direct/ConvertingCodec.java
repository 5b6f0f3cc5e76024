package dev.viewstamped.internal.json.direct;

import dev.viewstamped.internal.json.form.Conversion;
import dev.viewstamped.internal.json.mapper.NotDirectException;
import org.jspecify.annotations.Nullable;

/**
 * {@link DirectCodec} for a class that has a {@link Conversion}.
 */
record ConvertingCodec(Conversion conversion, DirectCodec stored) implements DirectCodec {

	@Override
	public Object write(Object value, JsonOutput out) throws Exception {
		return fromStored(this.stored.write(present(this.conversion.toStored().apply(value)), out));
	}

	@Override
	public Object read(JsonInput in) throws Exception {
		return fromStored(this.stored.read(in));
	}

	private Object fromStored(Object value) throws NotDirectException {
		return present(this.conversion.fromStored().apply(value));
	}

	private static Object present(@Nullable Object value) throws NotDirectException {
		if (value == null) {
			throw new NotDirectException();
		}
		return value;
	}

}
