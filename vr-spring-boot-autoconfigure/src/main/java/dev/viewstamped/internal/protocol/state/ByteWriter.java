package dev.viewstamped.internal.protocol.state;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/**
 * Encodes numbers, texts and arrays into a byte array that grows and can be used again.
 * What it writes is on disks and is sent between versions: it must stay as it is.
 */
public class ByteWriter {

	private static final int MAX_NUMBER_BYTES = 10;

	private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

	private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

	private byte[] buffer;

	private int position;

	public ByteWriter(int initialBytes) {
		this.buffer = new byte[initialBytes];
	}

	/**
	 * The array that is written to now. Another one takes its place when it is full.
	 * @return the array itself
	 */
	public byte[] buffer() {
		return this.buffer;
	}

	/**
	 * Number of bytes written.
	 * @return the place of the next one
	 */
	public int position() {
		return this.position;
	}

	/**
	 * Forget what was written after a position.
	 * @param earlier the position
	 */
	public void rewindTo(int earlier) {
		this.position = earlier;
	}

	/**
	 * Forget what was written.
	 */
	public void clear() {
		this.position = 0;
	}

	/**
	 * Forget what was written, and go on with another array.
	 * @param bytes its size
	 */
	protected void clear(int bytes) {
		this.buffer = new byte[bytes];
		this.position = 0;
	}

	public byte[] toByteArray() {
		return Arrays.copyOf(this.buffer, this.position);
	}

	/**
	 * What was written, where it is.
	 * @return a view, good until the next call
	 */
	public ByteBuffer written() {
		return ByteBuffer.wrap(this.buffer, 0, this.position);
	}

	/**
	 * Leave room that is written later, and not by this writer.
	 * @param bytes the room
	 */
	public void skip(int bytes) {
		ensure(bytes);
		this.position += bytes;
	}

	/**
	 * Write zeros up to a multiple of a number.
	 * @param multiple the number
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
	 * Write a number in as few bytes as it needs, seven bits each, the lowest first. A
	 * negative one takes ten.
	 * @param value the number
	 */
	public void writeNumber(long value) {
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
	 * Write bytes after their number.
	 * @param value an array that holds them
	 * @param offset where they begin
	 * @param length their number
	 */
	public void writeBytes(byte[] value, int offset, int length) {
		writeNumber(length);
		writeRaw(value, offset, length);
	}

	public void writeRaw(byte[] value) {
		writeRaw(value, 0, value.length);
	}

	/**
	 * Write bytes without their number.
	 * @param value an array that holds them
	 * @param offset where they begin
	 * @param length their number
	 */
	public void writeRaw(byte[] value, int offset, int length) {
		ensure(length);
		System.arraycopy(value, offset, this.buffer, this.position, length);
		this.position += length;
	}

	/**
	 * Choose the size of the next array when this one is full.
	 * @param needed the least size
	 * @return the size
	 */
	protected int grow(long needed) {
		return (int) Math.max(Math.toIntExact(needed), Math.min(1L << 30, 2 * needed));
	}

	private void ensure(int bytes) {
		long needed = (long) this.position + bytes;
		if (needed > this.buffer.length) {
			this.buffer = Arrays.copyOf(this.buffer, grow(needed));
		}
	}

}
