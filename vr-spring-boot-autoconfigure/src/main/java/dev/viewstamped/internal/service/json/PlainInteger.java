package dev.viewstamped.internal.service.json;

import java.nio.charset.StandardCharsets;

import dev.viewstamped.internal.protocol.codec.ByteWriter;

/**
 * Fast JSON codec for {@code int} and {@code long}, which occur in most records.
 */
enum PlainInteger implements PlainType {

	INT, LONG;

	@Override
	public boolean write(Object value, ByteWriter out) {
		out.writeRaw(Long.toString(((Number) value).longValue()).getBytes(StandardCharsets.ISO_8859_1));
		return true;
	}

	@Override
	public Object read(PlainInput in) {
		boolean negative = in.take('-');
		long magnitude = in.takeDigits();
		if (magnitude < 0) {
			return UNSUPPORTED;
		}
		long value = negative ? -magnitude : magnitude;
		if (this == LONG) {
			return value;
		}
		return (value == (int) value) ? Integer.valueOf((int) value) : UNSUPPORTED;
	}

}
