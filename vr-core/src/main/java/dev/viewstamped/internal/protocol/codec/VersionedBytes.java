package dev.viewstamped.internal.protocol.codec;

import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Reads and writes data that starts with its protocol version, such as the payload of a
 * membership entry. Such data is stored, so no connection can supply the version.
 */
public final class VersionedBytes {

	private static final int INITIAL_BYTES = 256;

	private VersionedBytes() {
	}

	/**
	 * Create a writer, and write its version.
	 * @param protocol a version that every reader supports
	 */
	public static ByteWriter writer(int protocol) {
		ByteWriter out = new ByteWriter(new byte[INITIAL_BYTES], protocol);
		out.writeByte(protocol);
		return out;
	}

	/**
	 * Create a reader for the version in which the bytes were written.
	 * @param newest the newest protocol version that the caller supports
	 */
	public static ByteReader reader(byte[] bytes, int newest) throws MalformedDataException {
		int protocol = new ByteReader(bytes).readByte();
		if (protocol < Versions.OLDEST_PROTOCOL || protocol > newest) {
			throw new MalformedDataException("This release cannot read protocol version " + protocol);
		}
		return new ByteReader(bytes, 1, bytes.length - 1, protocol);
	}

}
