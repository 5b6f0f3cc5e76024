package dev.viewstamped.internal.service.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Minimal tokenizer for JSON without whitespace, used by the fast path that bypasses
 * Jackson.
 */
final class PlainInput {

	private final byte[] bytes;

	private int position;

	/**
	 * Create a new tokenizer.
	 * @param bytes the input, in which the JSON extends to the end of the array
	 */
	PlainInput(byte[] bytes, int start) {
		this.bytes = bytes;
		this.position = start;
	}

	boolean isAtEnd() {
		return this.position == this.bytes.length;
	}

	/**
	 * Consume the given bytes if they come next.
	 */
	boolean take(byte[] expected) {
		int end = this.position + expected.length;
		boolean found = end <= this.bytes.length
				&& Arrays.equals(this.bytes, this.position, end, expected, 0, expected.length);
		this.position = found ? end : this.position;
		return found;
	}

	boolean take(char expected) {
		boolean found = this.position < this.bytes.length && this.bytes[this.position] == expected;
		this.position += found ? 1 : 0;
		return found;
	}

	/**
	 * Consume a string that contains no escape sequences.
	 * @return the string, or {@code null} if the next token is anything else
	 */
	@Nullable String takeString() {
		if (!take('"')) {
			return null;
		}
		int start = this.position;
		this.position = PlainString.plainUntil(this.bytes, start, this.bytes.length);
		String string = new String(this.bytes, start, this.position - start, StandardCharsets.UTF_8);
		// Malformed UTF-8 has been decoded to the replacement character
		return (take('"') && string.indexOf('\uFFFD') == -1) ? string : null;
	}

	/**
	 * Consume an unquoted token, such as a number or boolean, up to the end of the
	 * property.
	 */
	String takeLiteral() {
		int start = this.position;
		while (this.position < this.bytes.length && this.bytes[this.position] != ','
				&& this.bytes[this.position] != '}') {
			this.position++;
		}
		return new String(this.bytes, start, this.position - start, StandardCharsets.US_ASCII);
	}

	/**
	 * Consume the digits of an integer. JSON allows no further digits after a leading
	 * zero.
	 * @return the number, or a negative value if there is none or it is too large
	 */
	long takeDigits() {
		if (take('0')) {
			return 0;
		}
		long number = 0;
		while (this.position < this.bytes.length && this.bytes[this.position] >= '0'
				&& this.bytes[this.position] <= '9') {
			if (number < 0 || number > Long.MAX_VALUE / 10) {
				return -1;
			}
			number = 10 * number + (this.bytes[this.position++] - '0');
		}
		return (number > 0) ? number : -1;
	}

}
