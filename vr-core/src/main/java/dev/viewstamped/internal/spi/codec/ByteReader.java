package dev.viewstamped.internal.spi.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the values that a {@link ByteWriter} encoded. The input is not trusted: every
 * length is checked against the remaining bytes before any memory is allocated.
 */
public final class ByteReader {

	/** A list grows beyond this size only as its elements are actually read. */
	private static final int MAX_INITIAL_CAPACITY = 1 << 10;

	private final byte[] bytes;

	private final int limit;

	private final int version;

	private int position;

	/**
	 * Create a reader for the newest protocol version.
	 */
	public ByteReader(byte[] bytes) {
		this(bytes, 0, bytes.length);
	}

	public ByteReader(byte[] bytes, int offset, int length) {
		this(bytes, offset, length, Versions.NEWEST_PROTOCOL);
	}

	/**
	 * Create a reader for a range of an array.
	 * @param bytes the array
	 * @param offset the start of the input
	 * @param length the length of the input
	 * @param version the protocol version that the writer used
	 */
	public ByteReader(byte[] bytes, int offset, int length, int version) {
		this.bytes = bytes;
		this.position = offset;
		this.limit = offset + length;
		this.version = version;
	}

	/**
	 * Create a reader for the remaining bytes of a buffer, without changing its position.
	 * @param buffer the input, which is copied if it has no accessible array
	 * @param version the protocol version that the writer used
	 */
	public static ByteReader of(ByteBuffer buffer, int version) {
		if (buffer.hasArray()) {
			return new ByteReader(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining(),
					version);
		}
		byte[] copy = new byte[buffer.remaining()];
		buffer.get(buffer.position(), copy);
		return new ByteReader(copy, 0, copy.length, version);
	}

	public int version() {
		return this.version;
	}

	public int remaining() {
		return this.limit - this.position;
	}

	public void expectEnd() throws MalformedDataException {
		if (remaining() > 0) {
			throw new MalformedDataException("Found " + remaining() + " unexpected trailing bytes");
		}
	}

	/**
	 * Skip bytes.
	 * @param length the number of bytes
	 * @return the array index of the first skipped byte
	 * @throws MalformedDataException if the input is too short
	 */
	public int skip(int length) throws MalformedDataException {
		if (length > remaining()) {
			throw new MalformedDataException("Expected " + length + " bytes, but only " + remaining() + " remain");
		}
		this.position += length;
		return this.position - length;
	}

	public int readByte() throws MalformedDataException {
		return this.bytes[skip(1)] & 0xFF;
	}

	public boolean readBoolean() throws MalformedDataException {
		int value = readByte();
		if (value > 1) {
			throw new MalformedDataException("Invalid boolean value " + value);
		}
		return value == 1;
	}

	public int readInt() throws MalformedDataException {
		return (int) ByteWriter.INT.get(this.bytes, skip(Integer.BYTES));
	}

	public long readLong() throws MalformedDataException {
		return (long) ByteWriter.LONG.get(this.bytes, skip(Long.BYTES));
	}

	public long readNumber() throws MalformedDataException {
		return requireInRange(readSignedNumber(), Long.MAX_VALUE);
	}

	public int readNumber(int max) throws MalformedDataException {
		return (int) requireInRange(readSignedNumber(), max);
	}

	public long readNumberOrNone() throws MalformedDataException {
		return readNumber() - 1;
	}

	public long readSignedNumber() throws MalformedDataException {
		long value = 0;
		for (int shift = 0; shift < Long.SIZE; shift += 7) {
			int next = readByte();
			value |= (long) (next & 0x7F) << shift;
			if (next < 0x80) {
				return value;
			}
		}
		throw new MalformedDataException("A number exceeds 64 bits");
	}

	private static long requireInRange(long value, long max) throws MalformedDataException {
		if (value < 0 || value > max) {
			throw new MalformedDataException("The value " + value + " is not between 0 and " + max);
		}
		return value;
	}

	public UUID readUuid() throws MalformedDataException {
		return new UUID(readLong(), readLong());
	}

	public byte[] readBytes() throws MalformedDataException {
		return readBytes(Integer.MAX_VALUE);
	}

	public byte[] readBytes(int max) throws MalformedDataException {
		int start = skip(readNumber(max));
		return Arrays.copyOfRange(this.bytes, start, this.position);
	}

	public String readString(int maxBytes) throws MalformedDataException {
		try {
			return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(readBytes(maxBytes))).toString();
		}
		catch (CharacterCodingException _) {
			throw new MalformedDataException("A string is not valid UTF-8");
		}
	}

	public <E> @Nullable E readOptional(Decoder<E> decoder) throws MalformedDataException {
		return readBoolean() ? decoder.read(this) : null;
	}

	public <E> List<E> readList(int max, Decoder<E> decoder) throws MalformedDataException {
		int size = readNumber(Math.min(max, remaining()));
		List<E> list = new ArrayList<>(Math.min(size, MAX_INITIAL_CAPACITY));
		for (int i = 0; i < size; i++) {
			list.add(decoder.read(this));
		}
		return list;
	}

	/**
	 * Read a field, unless the writer's protocol version predates it.
	 * @param <E> the type of the field
	 * @param since the first version that has the field
	 * @param decoder the encoding of the value
	 * @param fallback the value to use for earlier versions
	 * @return the value
	 * @throws MalformedDataException if the field is invalid
	 */
	public <E> E readSince(int since, Decoder<E> decoder, E fallback) throws MalformedDataException {
		return (this.version >= since) ? decoder.read(this) : fallback;
	}

	/**
	 * Decodes one value.
	 *
	 * @param <E> the type of the value
	 */
	@FunctionalInterface
	public interface Decoder<E> {

		E read(ByteReader in) throws MalformedDataException;

	}

}
