package dev.viewstamped.internal.io.storage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

import dev.viewstamped.internal.protocol.state.ByteWriter;

/**
 * Decodes numbers, strings and byte arrays from an on-disk record. It is the counterpart
 * of {@link ByteWriter}. Every length is compared with what is left before anything is
 * allocated.
 */
final class ByteReader {

	private final ByteBuffer in;

	ByteReader(byte[] bytes, int offset, int length) {
		this.in = ByteBuffer.wrap(bytes, offset, length);
	}

	ByteReader(ByteBuffer in) {
		this.in = in;
	}

	int readByte() throws MalformedRecordException {
		need(1);
		return this.in.get() & 0xFF;
	}

	int readInt() throws MalformedRecordException {
		need(Integer.BYTES);
		return this.in.getInt();
	}

	long readLong() throws MalformedRecordException {
		need(Long.BYTES);
		return this.in.getLong();
	}

	long readNumber() throws MalformedRecordException {
		long value = 0;
		for (int shift = 0; shift < Long.SIZE; shift += 7) {
			int next = readByte();
			value |= (long) (next & 0x7F) << shift;
			if (next < 0x80) {
				return value;
			}
		}
		throw new MalformedRecordException("A number exceeds 64 bits");
	}

	int readCount(int minBytes) throws MalformedRecordException {
		long count = readNumber();
		if (count < 0 || count > this.in.remaining() / minBytes) {
			throw new MalformedRecordException("The record is too short for " + count + " values");
		}
		return (int) count;
	}

	UUID readUuid() throws MalformedRecordException {
		return new UUID(readLong(), readLong());
	}

	byte[] readBytes() throws MalformedRecordException {
		byte[] bytes = new byte[readCount(1)];
		this.in.get(bytes);
		return bytes;
	}

	String readString() throws MalformedRecordException {
		return new String(readBytes(), StandardCharsets.UTF_8);
	}

	/**
	 * Whether the record ends here: what follows was added to it in a later format.
	 */
	boolean isAtEnd() {
		return !this.in.hasRemaining();
	}

	void expectEnd() throws MalformedRecordException {
		if (this.in.hasRemaining()) {
			throw new MalformedRecordException("The record has " + this.in.remaining() + " unexpected trailing bytes");
		}
	}

	private void need(int bytes) throws MalformedRecordException {
		if (this.in.remaining() < bytes) {
			throw new MalformedRecordException(
					"Expected " + bytes + " bytes, but only " + this.in.remaining() + " remain");
		}
	}

}
