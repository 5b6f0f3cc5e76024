package dev.viewstamped.internal.json.direct;

import java.nio.charset.StandardCharsets;

import dev.viewstamped.internal.json.mapper.NotDirectException;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectReader;

/**
 * Tokenizer from which a {@link DirectCodec} reads one JSON document without whitespace.
 */
public final class JsonInput {

	private final byte[] bytes;

	private final int end;

	private int position;

	private int depth;

	public JsonInput(byte[] bytes, int start, int end) {
		this.bytes = bytes;
		this.position = start;
		this.end = end;
	}

	public void expectEnd() throws NotDirectException {
		NotDirectException.require(this.position == this.end);
	}

	public void open(char bracket) throws NotDirectException {
		NotDirectException.require(take(bracket) && ++this.depth <= JsonOutput.MAX_DEPTH);
	}

	public void close(char bracket) throws NotDirectException {
		expect(bracket);
		this.depth--;
	}

	/**
	 * Consume the comma before an element or property, unless it is the first.
	 * @return {@code false} if there is no further one
	 */
	public boolean separate() {
		byte last = this.bytes[this.position - 1];
		return (last == '[' || last == '{') ? peek() != ']' && peek() != '}' : take(',');
	}

	private int peek() {
		return (this.position < this.end) ? this.bytes[this.position] : -1;
	}

	boolean take(char expected) {
		boolean found = peek() == expected;
		this.position += found ? 1 : 0;
		return found;
	}

	void expect(char expected) throws NotDirectException {
		NotDirectException.require(take(expected));
	}

	/**
	 * Consume the given bytes if they come next. A loop is used because they are too
	 * short to benefit from {@link java.util.Arrays#equals}.
	 */
	public boolean take(byte[] expected) {
		int start = this.position;
		if (expected.length > this.end - start) {
			return false;
		}
		for (int i = 0; i < expected.length; i++) {
			if (this.bytes[start + i] != expected[i]) {
				return false;
			}
		}
		this.position += expected.length;
		return true;
	}

	void expectString() throws NotDirectException {
		NotDirectException.require(peek() == '"');
	}

	/**
	 * Check that the current object ends here, without consuming its brace.
	 */
	void expectClosing() throws NotDirectException {
		NotDirectException.require(peek() == '}');
	}

	boolean takeNull() {
		return peek() == 'n' && take(JsonOutput.NULL);
	}

	/**
	 * Consume a string that has no escape sequences and is valid UTF-8.
	 * @return the string, or {@code null} if anything else comes next
	 */
	@Nullable String takeUnescaped() {
		if (peek() != '"') {
			return null;
		}
		int start = this.position + 1;
		int ascii = JsonStrings.asciiUntil(this.bytes, start, this.end);
		int stop = (ascii < this.end && this.bytes[ascii] < 0) ? JsonStrings.unescapedUntil(this.bytes, ascii, this.end)
				: ascii;
		if (stop == this.end || this.bytes[stop] != '"') {
			return null;
		}
		String string = new String(this.bytes, start, stop - start,
				(stop == ascii) ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
		// Give up on a replacement character, which may stem from malformed UTF-8
		if (stop != ascii && string.indexOf('\uFFFD') != -1) {
			return null;
		}
		this.position = stop + 1;
		return string;
	}

	/**
	 * Consume a string whose escape sequences are all short, and that is valid UTF-8.
	 * @return the string, or {@code null} if anything else comes next
	 */
	@Nullable String takeEscaped() {
		if (peek() != '"') {
			return null;
		}
		ByteWriter plain = new ByteWriter(256);
		int start = this.position + 1;
		while (true) {
			int stop = JsonStrings.unescapedUntil(this.bytes, start, this.end);
			plain.writeRaw(this.bytes, start, stop - start);
			if (stop < this.end && this.bytes[stop] == '"') {
				String string = new String(plain.buffer(), 0, plain.position(), StandardCharsets.UTF_8);
				boolean valid = string.indexOf('\uFFFD') == -1;
				this.position = valid ? stop + 1 : this.position;
				return valid ? string : null;
			}
			int letter = (stop + 1 < this.end && this.bytes[stop] == '\\')
					? JsonStrings.LETTERS.indexOf(this.bytes[stop + 1]) : -1;
			if (letter < 0) {
				return null;
			}
			plain.writeByte(JsonStrings.ESCAPED.charAt(letter));
			start = stop + 2;
		}
	}

	String readUnescaped() throws NotDirectException {
		String string = takeUnescaped();
		if (string == null) {
			throw new NotDirectException();
		}
		return string;
	}

	/**
	 * Consume a token without quotes, such as a number.
	 */
	String readLiteral() {
		int start = this.position;
		skipLiteral();
		return new String(this.bytes, start, this.position - start, StandardCharsets.ISO_8859_1);
	}

	private void skipLiteral() {
		while (this.position < this.end && peek() != ',' && peek() != '}' && peek() != ']') {
			this.position++;
		}
	}

	long readLong() throws NotDirectException {
		boolean negative = take('-');
		if (!negative && take('0')) {
			return 0;
		}
		NotDirectException.require(peek() > '0' && peek() <= '9');
		// Accumulate as a negative number, so that Long.MIN_VALUE does not overflow
		long number = 0;
		for (int next = peek(); next >= '0' && next <= '9'; next = peek()) {
			number = Math.subtractExact(Math.multiplyExact(number, 10), next - '0');
			this.position++;
		}
		return negative ? number : Math.negateExact(number);
	}

	/**
	 * Let Jackson read a string, a number or a boolean.
	 */
	Object readWith(ObjectReader reader) throws NotDirectException {
		int start = this.position;
		NotDirectException.require(peek() != '{' && peek() != '[');
		if (take('"')) {
			while (!take('"')) {
				NotDirectException.require(this.position < this.end);
				this.position = JsonStrings.unescapedUntil(this.bytes,
						Math.min(this.end, this.position + ((peek() == '\\') ? 2 : 1)), this.end);
			}
		}
		else {
			skipLiteral();
		}
		Object value = reader.readValue(this.bytes, start, this.position - start);
		NotDirectException.require(value != null);
		return value;
	}

}
