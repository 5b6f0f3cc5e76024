package dev.viewstamped.internal.io.transport;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Decodes values from a received frame. Every length is compared with what is left of the
 * frame before anything is allocated.
 */
final class FrameReader {

	/** A list has room for more only once they have arrived. */
	private static final int MAX_FIRST_ELEMENTS = 1 << 10;

	private final ByteBuffer in;

	private final UuidCache uuids;

	private final int version;

	/**
	 * A reader of what is the same in all versions of the protocol.
	 */
	FrameReader(ByteBuffer in, UuidCache uuids) {
		this(in, uuids, Versions.OLDEST_PROTOCOL);
	}

	FrameReader(ByteBuffer in, UuidCache uuids, int version) {
		this.in = in;
		this.uuids = uuids;
		this.version = version;
	}

	/**
	 * The version of the protocol that was written.
	 */
	int version() {
		return this.version;
	}

	int remaining() {
		return this.in.remaining();
	}

	/**
	 * A reader of the next bytes, which this one skips.
	 */
	FrameReader slice(int length) throws MalformedFrameException {
		if (length < 0) {
			throw new MalformedFrameException("Negative length " + length);
		}
		need(length);
		ByteBuffer slice = this.in.slice(this.in.position(), length);
		this.in.position(this.in.position() + length);
		return new FrameReader(slice, this.uuids, this.version);
	}

	void expectEnd() throws MalformedFrameException {
		if (this.in.hasRemaining()) {
			throw new MalformedFrameException("The frame has " + this.in.remaining() + " unexpected trailing bytes");
		}
	}

	int readByte() throws MalformedFrameException {
		need(1);
		return this.in.get() & 0xFF;
	}

	int peekByte() throws MalformedFrameException {
		need(1);
		return this.in.get(this.in.position()) & 0xFF;
	}

	boolean readBoolean() throws MalformedFrameException {
		int value = readByte();
		if (value > 1) {
			throw new MalformedFrameException("Invalid boolean value " + value);
		}
		return value == 1;
	}

	int readInt() throws MalformedFrameException {
		need(Integer.BYTES);
		return this.in.getInt();
	}

	long readLong() throws MalformedFrameException {
		need(Long.BYTES);
		return this.in.getLong();
	}

	long readNumber() throws MalformedFrameException {
		long value = 0;
		for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
			int next = readByte();
			value |= (long) (next & 0x7F) << shift;
			if (next < 0x80) {
				return value;
			}
		}
		throw new MalformedFrameException("A number exceeds 63 bits");
	}

	long readNumberOrNone() throws MalformedFrameException {
		return readNumber() - 1;
	}

	int readNumber(int max) throws MalformedFrameException {
		long value = readNumber();
		if (value > max) {
			throw new MalformedFrameException("The value " + value + " exceeds the maximum of " + max);
		}
		return (int) value;
	}

	UUID readUuid() throws MalformedFrameException {
		return this.uuids.get(readLong(), readLong());
	}

	byte[] readBytes(int max) throws MalformedFrameException {
		byte[] value = new byte[readNumber(Math.min(max, this.in.remaining()))];
		need(value.length);
		this.in.get(value);
		return value;
	}

	byte[] readBytes() throws MalformedFrameException {
		return readBytes(Integer.MAX_VALUE);
	}

	String readString(int maxBytes) throws MalformedFrameException {
		try {
			CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(readBytes(maxBytes)));
			return text.toString();
		}
		catch (CharacterCodingException ex) {
			throw new MalformedFrameException("A string is not valid UTF-8");
		}
	}

	/**
	 * Read a field that earlier versions of the protocol do not have.
	 * @param since the first version that has it
	 * @param otherwise what it is in those before
	 */
	<E> E readSince(int since, Element<E> field, E otherwise) throws MalformedFrameException {
		return (this.version >= since) ? field.read(this) : otherwise;
	}

	<E> List<E> readList(int max, Element<E> element) throws MalformedFrameException {
		int count = readNumber(Math.min(max, this.in.remaining()));
		List<E> list = new ArrayList<>(Math.min(count, MAX_FIRST_ELEMENTS));
		for (int i = 0; i < count; i++) {
			list.add(element.read(this));
		}
		return list;
	}

	<E> @Nullable E readOptional(Element<E> content) throws MalformedFrameException {
		return readBoolean() ? content.read(this) : null;
	}

	private void need(int bytes) throws MalformedFrameException {
		if (this.in.remaining() < bytes) {
			throw new MalformedFrameException(
					"Expected " + bytes + " bytes, but only " + this.in.remaining() + " remain");
		}
	}

	/**
	 * Reads one element of a list, or one message.
	 */
	@FunctionalInterface
	interface Element<E> {

		E read(FrameReader in) throws MalformedFrameException;

	}

}
