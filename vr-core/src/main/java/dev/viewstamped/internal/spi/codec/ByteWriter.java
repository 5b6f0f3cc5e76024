package dev.viewstamped.internal.spi.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;

import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values into a reusable byte array that grows on demand. {@link ByteReader}
 * decodes them. The encoding is stored on disk and exchanged between releases, so it must
 * not change.
 */
public class ByteWriter {

	private static final int MAX_NUMBER_BYTES = 10;

	/** Leaves space for the fields after a large payload, to avoid growing twice. */
	private static final int TRAILER_BYTES = 256;

	private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

	static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

	static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

	private final int maxBytes;

	private final int version;

	private byte[] buffer;

	private int position;

	/**
	 * Create a writer for the newest protocol version.
	 * @param initialBytes the initial size of the array
	 */
	public ByteWriter(int initialBytes) {
		this(new byte[initialBytes], Versions.NEWEST_PROTOCOL);
	}

	public ByteWriter(byte[] buffer, int version) {
		this(buffer, MAX_ARRAY_BYTES, version);
	}

	/**
	 * Create a writer.
	 * @param buffer the array to write to until it is full
	 * @param maxBytes the size beyond which a write throws {@link SizeLimitException}
	 * @param version the protocol version that the reader expects
	 */
	public ByteWriter(byte[] buffer, int maxBytes, int version) {
		this.buffer = buffer;
		this.maxBytes = maxBytes;
		this.version = version;
	}

	public int version() {
		return this.version;
	}

	/**
	 * Return the current backing array. It is replaced when it is full.
	 */
	public byte[] buffer() {
		return this.buffer;
	}

	/**
	 * Return the number of bytes written.
	 * @return the position of the next byte
	 */
	public int position() {
		return this.position;
	}

	/**
	 * Discard the bytes written after a position.
	 */
	public void rewindTo(int earlier) {
		this.position = earlier;
	}

	public void clear() {
		this.position = 0;
	}

	/**
	 * Discard all bytes written and allocate a new backing array.
	 * @param bytes the size of the new array
	 */
	public void clear(int bytes) {
		this.buffer = new byte[bytes];
		this.position = 0;
	}

	public byte[] toByteArray() {
		return Arrays.copyOf(this.buffer, this.position);
	}

	/**
	 * Return the bytes written, without copying them.
	 * @return a view that is valid until the next call
	 */
	public ByteBuffer written() {
		return ByteBuffer.wrap(this.buffer, 0, this.position);
	}

	/**
	 * Reserve space that the caller fills in later.
	 */
	public void skip(int bytes) {
		ensure(bytes);
		this.position += bytes;
	}

	/**
	 * Write zeros until the position is a multiple of the given number.
	 */
	public void pad(int multiple) {
		int start = this.position;
		skip((multiple - start % multiple) % multiple);
		Arrays.fill(this.buffer, start, this.position, (byte) 0);
	}

	public void writeByte(int value) {
		ensure(1);
		this.buffer[this.position++] = (byte) value;
	}

	public void writeBoolean(boolean value) {
		writeByte(value ? 1 : 0);
	}

	public void writeInt(int value) {
		ensure(Integer.BYTES);
		putInt(this.position, value);
		this.position += Integer.BYTES;
	}

	public void putInt(int at, int value) {
		INT.set(this.buffer, at, value);
	}

	public void writeLong(long value) {
		ensure(Long.BYTES);
		LONG.set(this.buffer, this.position, value);
		this.position += Long.BYTES;
	}

	/**
	 * Write a non-negative number as a varint: seven bits per byte, lowest bits first.
	 */
	public void writeNumber(long value) {
		if (value < 0) {
			throw new IllegalArgumentException("Cannot encode the negative number " + value);
		}
		writeSignedNumber(value);
	}

	/**
	 * Write a non-negative number, or -1 to represent no value.
	 */
	public void writeNumberOrNone(long value) {
		writeNumber(value + 1);
	}

	/**
	 * Write any number as a varint. A negative number takes ten bytes.
	 */
	public void writeSignedNumber(long value) {
		ensure(MAX_NUMBER_BYTES);
		long rest = value;
		while ((rest & ~0x7FL) != 0) {
			this.buffer[this.position++] = (byte) (rest | 0x80);
			rest >>>= 7;
		}
		this.buffer[this.position++] = (byte) rest;
	}

	public void writeUuid(UUID value) {
		writeLong(value.getMostSignificantBits());
		writeLong(value.getLeastSignificantBits());
	}

	public void writeString(String value) {
		writeBytes(value.getBytes(StandardCharsets.UTF_8));
	}

	public void writeBytes(byte[] value) {
		writeBytes(value, 0, value.length);
	}

	/**
	 * Write a range of an array with a length prefix.
	 */
	public void writeBytes(byte[] value, int offset, int length) {
		writeNumber(length);
		writeRaw(value, offset, length);
	}

	public void writeRaw(byte[] value) {
		writeRaw(value, 0, value.length);
	}

	/**
	 * Write a range of an array without a length prefix.
	 */
	public void writeRaw(byte[] value, int offset, int length) {
		ensure(length);
		System.arraycopy(value, offset, this.buffer, this.position, length);
		this.position += length;
	}

	public <E> void writeOptional(@Nullable E value, BiConsumer<ByteWriter, E> encoder) {
		writeBoolean(value != null);
		if (value != null) {
			encoder.accept(this, value);
		}
	}

	public <E> void writeList(List<E> values, BiConsumer<ByteWriter, E> encoder) {
		writeNumber(values.size());
		for (E value : values) {
			encoder.accept(this, value);
		}
	}

	/**
	 * Write a field, unless the reader's protocol version predates it.
	 * @param <E> the type of the field
	 * @param since the first version that has the field
	 * @param value the value
	 * @param encoder the encoding of the value
	 */
	public <E> void writeSince(int since, E value, BiConsumer<ByteWriter, E> encoder) {
		if (this.version >= since) {
			encoder.accept(this, value);
		}
	}

	/**
	 * Make room for further bytes, without any spare capacity if the array must grow.
	 */
	protected final void reserveExactly(int bytes) {
		if (bytes > this.buffer.length - this.position) {
			this.buffer = Arrays.copyOf(this.buffer, Math.addExact(this.position, bytes));
		}
	}

	private void ensure(int bytes) {
		long needed = (long) this.position + bytes;
		if (needed > this.buffer.length) {
			grow(needed);
		}
	}

	private void grow(long needed) {
		if (needed > this.maxBytes) {
			throw new SizeLimitException(needed, this.maxBytes);
		}
		long size = Math.max(needed + TRAILER_BYTES, 2L * this.buffer.length);
		this.buffer = Arrays.copyOf(this.buffer, (int) Math.min(this.maxBytes, size));
	}

}
