package dev.viewstamped.internal.map.key;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

import dev.viewstamped.internal.spi.codec.ByteWriter;

/**
 * Reads the components of a replicated map's key from the order-preserving binary
 * encoding that {@link KeyOutput} writes. Throws
 * {@link java.nio.BufferUnderflowException} if the input ends prematurely.
 */
final class KeyInput {

	private final ByteBuffer in;

	KeyInput(byte[] bytes, int start, int end) {
		this.in = ByteBuffer.wrap(bytes, start, end - start);
	}

	boolean isAtEnd() {
		return !this.in.hasRemaining();
	}

	int readByte() {
		return this.in.get() & 0xff;
	}

	UUID readUuid() {
		return new UUID(this.in.getLong(), this.in.getLong());
	}

	Partition readPartition() {
		Partition partition = Partition.at(this.in.array(), this.in.position());
		this.in.position(this.in.position() + partition.prefix().length);
		return partition;
	}

	String readString() {
		ByteWriter bytes = new ByteWriter(this.in.remaining());
		for (int character = readByte(); character != 0; character = readByte()) {
			bytes.writeByte(character - 1);
		}
		return new String(bytes.toByteArray(), StandardCharsets.UTF_8);
	}

	long readLong() {
		int first = readByte();
		boolean negative = first < KeyOutput.ZERO;
		int size = sizeOfNumber(first);
		if (size > Long.BYTES) {
			throw new ArithmeticException("a number exceeds 64 bits");
		}
		long value = negative ? -1 : 0;
		for (int i = 0; i < size; i++) {
			value = value << Byte.SIZE | readByte();
		}
		return value;
	}

	BigInteger readBigInteger() {
		int first = readByte();
		int size = sizeOfNumber(first);
		if (size == KeyOutput.LONG_NUMBER) {
			size = Math.toIntExact(Math.abs(readLong()));
		}
		byte[] bytes = new byte[size + 1];
		bytes[0] = (byte) ((first < KeyOutput.ZERO) ? -1 : 0);
		this.in.get(bytes, 1, size);
		return new BigInteger(bytes);
	}

	/** Read a number of any integral type, as a {@code Long} if it is small. */
	Number readIntegral() {
		int size = sizeOfNumber(this.in.get(this.in.position()) & 0xff);
		return (size < Long.BYTES) ? Long.valueOf(readLong()) : readBigInteger();
	}

	private static int sizeOfNumber(int first) {
		return (first < KeyOutput.ZERO) ? KeyOutput.ZERO - 1 - first : first - KeyOutput.ZERO;
	}

	double readDouble() {
		long bits = readLong();
		return Double.longBitsToDouble((bits < 0) ? bits ^ Long.MAX_VALUE : bits);
	}

	BigDecimal readBigDecimal() {
		long sign = readLong();
		if (sign == 0) {
			return BigDecimal.valueOf(0, Math.toIntExact(readLong()));
		}
		long exponent = sign * readLong();
		StringBuilder digits = new StringBuilder((sign < 0) ? "-" : "");
		for (byte digit = nextDigit(sign); digit != KeyOutput.END_OF_DIGITS; digit = nextDigit(sign)) {
			digits.append((char) digit);
		}
		int scale = Math.toIntExact(readLong());
		int written = digits.length() - ((sign < 0) ? 1 : 0);
		digits.append("0".repeat(Math.toIntExact(exponent + scale - written)));
		return new BigDecimal(new BigInteger(digits.toString()), scale);
	}

	private byte nextDigit(long sign) {
		return (byte) (sign * this.in.get());
	}

}
