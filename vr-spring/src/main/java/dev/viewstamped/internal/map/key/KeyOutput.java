package dev.viewstamped.internal.map.key;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.log.UserText;

/**
 * Writes the components of a replicated map's key in a self-delimiting binary encoding
 * whose unsigned bytes sort in the same order as the values. {@link KeyInput} reads them.
 */
final class KeyOutput {

	/**
	 * The first byte of the number 0. For other numbers, the length in bytes is added to
	 * this value, or subtracted from it if the number is negative.
	 */
	static final int ZERO = 0x80;

	/**
	 * The largest length that the first byte of an encoded number can express. For a
	 * number with at least this many bytes, the exact length follows that byte.
	 */
	static final int LONG_NUMBER = 0x7f;

	/** Terminates the digits of a positive number, and sorts before every digit. */
	static final byte END_OF_DIGITS = '0' - 1;

	private static final int EXPECTED_BYTES = 48;

	private final ByteWriter out = new ByteWriter(EXPECTED_BYTES);

	private final boolean scales;

	/**
	 * Where the scale of the first {@code BigDecimal} belongs, or -1 if there is none.
	 */
	private int firstScale = -1;

	/**
	 * Create an output.
	 * @param scales whether to write the scale of each {@code BigDecimal}, which is
	 * needed only to decode it
	 */
	KeyOutput(boolean scales) {
		this.scales = scales;
	}

	/**
	 * Encode a string as UTF-8, which sorts by code point.
	 * @throws IllegalArgumentException if the string has an unpaired surrogate, which
	 * would be encoded as a question mark
	 */
	static byte[] utf8(String string) {
		byte[] bytes = string.getBytes(StandardCharsets.UTF_8);
		int index = 0;
		while (index < bytes.length && bytes[index] != '?') {
			index++;
		}
		if (index < bytes.length && !string.equals(new String(bytes, StandardCharsets.UTF_8))) {
			throw new IllegalArgumentException(("The string '%s' cannot be used in a key because it contains an "
					+ "unpaired surrogate. Split strings only at character boundaries, for example with "
					+ "BreakIterator")
				.formatted(UserText.of(string)));
		}
		return bytes;
	}

	void writeByte(int value) {
		this.out.writeByte(value);
	}

	void writeRaw(byte[] bytes) {
		this.out.writeRaw(bytes);
	}

	void writeUuid(UUID value) {
		this.out.writeUuid(value);
	}

	private void writeLowest(int count, long value) {
		for (int shift = (count - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
			writeByte((int) (value >>> shift));
		}
	}

	/**
	 * Write a string that other components may follow. Each byte is incremented, so that
	 * 0 can serve as the terminator.
	 */
	void writeString(String string) {
		byte[] bytes = utf8(string);
		for (int i = 0; i < bytes.length; i++) {
			bytes[i]++;
		}
		this.out.writeRaw(bytes);
		writeByte(0);
	}

	/**
	 * Write a number as its length in bytes, followed by those bytes.
	 */
	void writeNumber(long value) {
		int size = Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros((value < 0) ? ~value : value), Byte.SIZE);
		writeByte((value < 0) ? ZERO - 1 - size : ZERO + size);
		writeLowest(size, value);
	}

	void writeNumber(BigInteger value) {
		boolean negative = value.signum() < 0;
		int size = Math.ceilDiv(value.bitLength(), Byte.SIZE);
		int shortSize = Math.min(size, LONG_NUMBER);
		writeByte(negative ? ZERO - 1 - shortSize : ZERO + shortSize);
		if (shortSize == LONG_NUMBER) {
			writeNumber(negative ? -size : size);
		}
		byte[] bytes = value.toByteArray();
		this.out.writeRaw(bytes, bytes.length - size, size);
	}

	void writeNumber(double value) {
		long bits = Double.doubleToLongBits(value);
		// Invert negative numbers, for which a larger bit pattern means a smaller value
		writeNumber((bits < 0) ? bits ^ Long.MAX_VALUE : bits);
	}

	/**
	 * Write a number as 0.digits times a power of ten, followed by its scale, which
	 * distinguishes 1.0 from 1.00.
	 */
	void writeNumber(BigDecimal value) {
		int sign = value.signum();
		writeNumber(sign);
		if (sign != 0) {
			writeNumber(sign * ((long) value.precision() - value.scale()));
			String digits = value.unscaledValue().abs().toString();
			int end = digits.length();
			while (digits.charAt(end - 1) == '0') {
				end--;
			}
			for (int i = 0; i < end; i++) {
				writeByte(sign * digits.charAt(i));
			}
			writeByte(sign * END_OF_DIGITS);
		}
		if (this.firstScale < 0) {
			this.firstScale = this.out.position();
		}
		if (this.scales) {
			writeNumber(value.scale());
		}
	}

	/**
	 * Return the bytes before the first scale, which are the same with and without
	 * scales.
	 */
	byte[] beforeFirstScale() {
		return (this.firstScale >= 0) ? Arrays.copyOf(toByteArray(), this.firstScale) : toByteArray();
	}

	byte[] toByteArray() {
		return this.out.toByteArray();
	}

}
