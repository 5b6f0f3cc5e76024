package dev.viewstamped.internal.json.direct;

import dev.viewstamped.internal.json.mapper.NotDirectException;

/**
 * {@link DirectCodec} for strings.
 *
 * @param escaped handles the strings that need an escape sequence with a code, or have no
 * UTF-8 form
 */
record StringCodec(DelegatingCodec escaped) implements DirectCodec {

	@Override
	public Object write(Object value, JsonOutput out) throws NotDirectException {
		byte[] bytes = JsonStrings.quotable((String) value);
		if (bytes == null) {
			return this.escaped.write(value, out);
		}
		out.writeQuoted(bytes);
		return value;
	}

	@Override
	public Object read(JsonInput in) throws NotDirectException {
		String string = in.takeUnescaped();
		string = (string != null) ? string : in.takeEscaped();
		return (string != null) ? string : this.escaped.read(in);
	}

}
