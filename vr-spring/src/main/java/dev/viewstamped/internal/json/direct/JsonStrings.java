package dev.viewstamped.internal.json.direct;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Scans strings for characters that JSON must escape (quotes, backslashes and control
 * characters), to determine whether they can bypass Jackson. Processes eight UTF-8 bytes
 * at a time.
 */
public final class JsonStrings {

	/** The characters with a short escape sequence. */
	static final String ESCAPED = "\"\\\n\r\t\b\f";

	/** What follows the backslash for each of them. */
	static final String LETTERS = "\"\\nrtbf";

	private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

	private static final long ONES = 0x0101010101010101L;

	private static final long HIGH_BITS = 0x8080808080808080L;

	private static final long SPACES = ' ' * ONES;

	private static final long QUOTES = '"' * ONES;

	private static final long BACKSLASHES = '\\' * ONES;

	private static final long QUESTION_MARKS = '?' * ONES;

	private JsonStrings() {
	}

	/**
	 * Return the UTF-8 bytes of a string that needs no escaping.
	 * @return the bytes, or {@code null} if the string needs escaping or has an unpaired
	 * surrogate
	 */
	public static byte @Nullable [] unescapedBytes(String string) {
		byte[] bytes = string.getBytes(StandardCharsets.UTF_8);
		int index = scan(QUESTION_MARKS, bytes, 0, bytes.length);
		// An unpaired surrogate is encoded as a question mark
		boolean unescaped = index == bytes.length || (unescapedUntil(bytes, index, bytes.length) == bytes.length
				&& string.equals(new String(bytes, StandardCharsets.UTF_8)));
		return unescaped ? bytes : null;
	}

	/**
	 * Return the UTF-8 bytes of a string, escaped as Jackson does.
	 * @return the bytes, or {@code null} if it has an unpaired surrogate, or a control
	 * character without a short escape sequence
	 */
	static byte @Nullable [] quotable(String string) {
		byte[] bytes = string.getBytes(StandardCharsets.UTF_8);
		int index = scan(QUESTION_MARKS, bytes, 0, bytes.length);
		if (index == bytes.length) {
			return bytes;
		}
		ByteWriter escaped = new ByteWriter(bytes.length + bytes.length / 8);
		boolean doubtful = false;
		int start = 0;
		for (; index < bytes.length; index = scan(QUESTION_MARKS, bytes, index + 1, bytes.length)) {
			int letter = ESCAPED.indexOf(bytes[index]);
			if (letter >= 0) {
				escaped.writeRaw(bytes, start, index - start);
				escaped.writeByte('\\');
				escaped.writeByte(LETTERS.charAt(letter));
				start = index + 1;
			}
			else if (bytes[index] != '?') {
				return null;
			}
			doubtful |= letter < 0;
		}
		escaped.writeRaw(bytes, start, bytes.length - start);
		// An unpaired surrogate is encoded as a question mark
		return (!doubtful || string.equals(new String(bytes, StandardCharsets.UTF_8))) ? escaped.toByteArray() : null;
	}

	/**
	 * Find the end of a run of characters that need no escaping.
	 * @return the index of the first byte that needs escaping, or {@code end} if there is
	 * none
	 */
	static int unescapedUntil(byte[] bytes, int from, int end) {
		return scan(QUOTES, bytes, from, end);
	}

	/**
	 * Variant of {@link #unescapedUntil} that also stops at a byte that is not ASCII.
	 */
	static int asciiUntil(byte[] bytes, int from, int end) {
		int index = from;
		for (; index <= end - Long.BYTES; index += Long.BYTES) {
			long word = (long) WORD.get(bytes, index);
			long found = (word | (word - SPACES) | ((word ^ QUOTES) - ONES) | ((word ^ BACKSLASHES) - ONES))
					& HIGH_BITS;
			if (found != 0) {
				return index + Long.numberOfTrailingZeros(found) / Byte.SIZE;
			}
		}
		while (index < end && bytes[index] >= ' ' && bytes[index] != '"' && bytes[index] != '\\') {
			index++;
		}
		return index;
	}

	/**
	 * Return the index of the first byte that needs escaping or equals the byte that is
	 * repeated in {@code others}. Tests eight bytes at a time with the usual "has a zero
	 * byte" bit trick, whose false positives occur only after the first real match.
	 */
	private static int scan(long others, byte[] bytes, int from, int end) {
		int index = from;
		for (; index <= end - Long.BYTES; index += Long.BYTES) {
			long word = (long) WORD.get(bytes, index);
			long borrows = (word - SPACES) | ((word ^ QUOTES) - ONES) | ((word ^ BACKSLASHES) - ONES)
					| ((word ^ others) - ONES);
			long found = borrows & ~word & HIGH_BITS;
			if (found != 0) {
				return index + Long.numberOfTrailingZeros(found) / Byte.SIZE;
			}
		}
		while (index < end && (bytes[index] & 0xff) >= ' ' && bytes[index] != '"' && bytes[index] != '\\'
				&& bytes[index] != (byte) others) {
			index++;
		}
		return index;
	}

}
