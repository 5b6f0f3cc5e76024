package dev.viewstamped.internal.service.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Minimal tokenizer of JSON without white space, for the fast path that bypasses Jackson.
 */
final class PlainInput {

	private final byte[] bytes;

	private int at;

	/**
	 * Create an input.
	 * @param bytes the bytes; the JSON goes to their end
	 */
	PlainInput(byte[] bytes, int start) {
		this.bytes = bytes;
		this.at = start;
	}

	boolean isAtEnd() {
		return this.at == this.bytes.length;
	}

	/**
	 * Take some bytes if they come next.
	 */
	boolean take(byte[] expected) {
		int end = this.at + expected.length;
		boolean found = end <= this.bytes.length
				&& Arrays.equals(this.bytes, this.at, end, expected, 0, expected.length);
		this.at = found ? end : this.at;
		return found;
	}

	boolean take(char expected) {
		boolean found = this.at < this.bytes.length && this.bytes[this.at] == expected;
		this.at += found ? 1 : 0;
		return found;
	}

	/**
	 * Take a text without characters that are written in another way.
	 * @return the text; {@code null} if something else comes next
	 */
	@Nullable String takeText() {
		if (!take('"')) {
			return null;
		}
		int start = this.at;
		this.at = PlainString.plainUntil(this.bytes, start, this.bytes.length);
		String text = new String(this.bytes, start, this.at - start, StandardCharsets.UTF_8);
		// What is not well-formed has become a replacement character
		return (take('"') && text.indexOf('\uFFFD') == -1) ? text : null;
	}

	/**
	 * Take what may be a number or a boolean, up to the end of a member.
	 */
	String takeWord() {
		int start = this.at;
		while (this.at < this.bytes.length && this.bytes[this.at] != ',' && this.bytes[this.at] != '}') {
			this.at++;
		}
		return new String(this.bytes, start, this.at - start, StandardCharsets.US_ASCII);
	}

	/**
	 * Take the digits of a whole number. After a leading zero, JSON has no more.
	 * @return the number; negative if there is none, or if it is too large
	 */
	long takeDigits() {
		if (take('0')) {
			return 0;
		}
		long number = 0;
		while (this.at < this.bytes.length && this.bytes[this.at] >= '0' && this.bytes[this.at] <= '9') {
			if (number < 0 || number > Long.MAX_VALUE / 10) {
				return -1;
			}
			number = 10 * number + (this.bytes[this.at++] - '0');
		}
		return (number > 0) ? number : -1;
	}

}
