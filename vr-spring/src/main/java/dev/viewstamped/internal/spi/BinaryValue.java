package dev.viewstamped.internal.spi;

import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;

/**
 * A value, command or result of this library that is stored and sent in a binary form,
 * because JSON would be too large. It must not be modified.
 * <p>
 * Its class has a constructor that takes a {@link ByteReader}, and reads what
 * {@link #writeTo} has written. Further bytes are ignored, so a later release can append
 * fields.
 */
public interface BinaryValue {

	void writeTo(ByteWriter out);

	default byte[] toBytes(byte[] prefix) {
		ByteWriter out = new ByteWriter(1024);
		out.writeRaw(prefix);
		writeTo(out);
		return out.toByteArray();
	}

}
