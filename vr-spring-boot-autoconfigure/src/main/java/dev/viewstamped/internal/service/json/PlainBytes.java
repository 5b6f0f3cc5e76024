package dev.viewstamped.internal.service.json;

import java.util.Base64;

import dev.viewstamped.internal.protocol.codec.ByteWriter;

/**
 * Fast JSON codec for byte arrays, which uses Base64 strings as Jackson does.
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
	 * {@inheritDoc} An array is mutable, so it is never shared without serialization.
	 */

	@Override
	public Object read(PlainInput in) {
		String base64 = in.takeString();
		try {
			return (base64 != null) ? Base64.getDecoder().decode(base64) : UNSUPPORTED;
		}
		catch (IllegalArgumentException ex) {
			// Fall back to Jackson, which either accepts the input or reports the error
			return UNSUPPORTED;
		}
	}

}
