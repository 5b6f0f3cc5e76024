package dev.viewstamped.internal.service.json;

import java.util.Base64;

import dev.viewstamped.internal.protocol.codec.ByteWriter;

/**
 * Fast JSON reader and writer of byte arrays, as Base64 strings like Jackson's.
 */
final class PlainBytes implements PlainType {

	@Override
	public boolean write(Object value, ByteWriter out) {
		out.writeByte('"');
		out.writeRaw(Base64.getEncoder().encode((byte[]) value));
		out.writeByte('"');
		return true;
	}

	/**
	 * {@inheritDoc} An array can be changed, so it is never given out as it is.
	 */

	@Override
	public Object read(PlainInput in) {
		String text = in.takeText();
		try {
			return (text != null) ? Base64.getDecoder().decode(text) : OTHER;
		}
		catch (IllegalArgumentException ex) {
			// Jackson says what is wrong with it, or reads it all the same
			return OTHER;
		}
	}

}
