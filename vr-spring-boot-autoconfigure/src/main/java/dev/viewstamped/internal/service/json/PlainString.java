package dev.viewstamped.internal.service.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * Scans strings for characters that JSON must escape (quotes, backslashes, control
 * characters), to tell whether they can bypass Jackson. Looks at eight bytes of UTF-8 at
 * a time.
 */
final class PlainString {

	private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

	private static final long ONES = 0x0101010101010101L;

	private static final long HIGH_BITS = 0x8080808080808080L;

	private static final long BLANKS = ' ' * ONES;

	private static final long QUOTES = '"' * ONES;

	private static final long BACKSLASHES = '\\' * ONES;

	private static final long QUESTION_MARKS = '?' * ONES;

	private PlainString() {
	}

	/**
	 * The bytes of a text, if all of its characters are plain.
	 * @return the bytes; {@code null} if a character is not plain, or is half of one
	 */
	static byte @Nullable [] bytesOf(String text) {
		byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
		int at = until(QUESTION_MARKS, bytes, 0, bytes.length);
		// Half a character has become a question mark
		boolean plain = at == bytes.length || (plainUntil(bytes, at, bytes.length) == bytes.length
				&& text.equals(new String(bytes, StandardCharsets.UTF_8)));
		return plain ? bytes : null;
	}

	/**
	 * Where plain text ends.
	 * @return the index of the first byte that is no plain character, or the end
	 */
	static int plainUntil(byte[] bytes, int from, int end) {
		return until(QUOTES, bytes, from, end);
	}

	/**
	 * The index of the first byte that is no plain character or is another one that is
	 * looked for. What is below a limit, or the same as a character, borrows from the
	 * high bit when the limit, or one, is taken away. So may the bytes after it, which
	 * does not matter.
	 */
	private static int until(long others, byte[] bytes, int from, int end) {
		int at = from;
		for (; at <= end - Long.BYTES; at += Long.BYTES) {
			long word = (long) WORD.get(bytes, at);
			long borrows = (word - BLANKS) | ((word ^ QUOTES) - ONES) | ((word ^ BACKSLASHES) - ONES)
					| ((word ^ others) - ONES);
			long found = borrows & ~word & HIGH_BITS;
			if (found != 0) {
				return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
			}
		}
		while (at < end && (bytes[at] & 0xff) >= ' ' && bytes[at] != '"' && bytes[at] != '\\'
				&& bytes[at] != (byte) others) {
			at++;
		}
		return at;
	}

}
