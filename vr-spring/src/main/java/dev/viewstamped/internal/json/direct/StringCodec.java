package dev.viewstamped.internal.json.direct;

import dev.viewstamped.internal.json.mapper.NotDirectException;

/**
 * {@link DirectCodec} for strings.
 *
 * @param escaped handles the strings that have escape sequences
 */
record StringCodec(DelegatingCodec escaped) implements DirectCodec {

	@Override
	public Object write(Object value, JsonOutput out) throws NotDirectException {
		byte[] bytes = JsonStrings.unescapedBytes((String) value);
		if (bytes == null) {
			return this.escaped.write(value, out);
		}
		out.writeQuoted(bytes);
		return value;
	}

	@Override
	public Object read(JsonInput in) throws NotDirectException {
		String string = in.takeUnescaped();
		return (string != null) ? string : this.escaped.read(in);
	}

}
