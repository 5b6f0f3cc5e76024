package dev.viewstamped.internal.json.direct;

import java.nio.charset.StandardCharsets;

import dev.viewstamped.internal.json.mapper.NotDirectException;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.SizeLimitException;

/**
 * Buffer into which a {@link DirectCodec} writes one JSON document.
 */
@SuppressWarnings("NullAway")
public final class JsonOutput extends ByteWriter {

	/** The size of the largest array that every JVM allocates. */
	public static final int MAX_BYTES = Integer.MAX_VALUE - Long.BYTES;

	/** Deeper values are left to Jackson, which also reports cycles. */
	static final int MAX_DEPTH = 64;

	public static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

	private static final int INITIAL_BYTES = 512;

	private static final int MAX_RETAINED_BYTES = 8 * 1024;

	/**
	 * Each thread's reusable buffer. It is removed from the holder while in use, because
	 * a constructor or getter may write another document.
	 */
	private static final ThreadLocal<byte[][]> SPARE = ThreadLocal.withInitial(() -> new byte[1][]);

	private final byte[][] spare;

	private final boolean entry;

	private int depth;

	/**
	 * Start a document.
	 * @param prefix the bytes that precede the JSON
	 * @param maxBytes the size beyond which a write throws {@link SizeLimitException}
	 * @param entry whether the document is the value of a map entry
	 */
	public JsonOutput(byte[] prefix, int maxBytes, boolean entry) {
		this(SPARE.get(), maxBytes, entry);
		writeRaw(prefix);
	}

	private JsonOutput(byte[][] spare, int maxBytes, boolean entry) {
		super((spare[0] != null) ? spare[0] : new byte[INITIAL_BYTES], maxBytes, Versions.NEWEST_PROTOCOL);
		this.spare = spare;
		this.entry = entry;
		spare[0] = null;
	}

	public boolean isEntry() {
		return this.entry;
	}

	void open(char bracket) throws NotDirectException {
		NotDirectException.require(++this.depth <= MAX_DEPTH);
		writeByte(bracket);
	}

	void close(char bracket) {
		this.depth--;
		writeByte(bracket);
	}

	void separate() {
		byte last = buffer()[position() - 1];
		if (last != '[' && last != '{') {
			writeByte(',');
		}
	}

	void writeNull() {
		writeRaw(NULL);
	}

	/**
	 * Write bytes that need no escaping as a string.
	 */
	void writeQuoted(byte[] bytes) {
		int start = position();
		if (bytes.length > MAX_RETAINED_BYTES && this.depth == 0) {
			// A top-level string is the whole document, so allocate the exact size
			reserveExactly(bytes.length + 2);
		}
		skip(bytes.length + 2);
		byte[] buffer = buffer();
		buffer[start] = '"';
		System.arraycopy(bytes, 0, buffer, start + 1, bytes.length);
		buffer[start + 1 + bytes.length] = '"';
	}

	void writeDecimal(long value) {
		if (value < 0) {
			writeByte('-');
		}
		int digits = 1;
		for (long rest = value / 10; rest != 0; rest /= 10) {
			digits++;
		}
		skip(digits);
		long rest = value;
		for (int i = 1; i <= digits; i++, rest /= 10) {
			buffer()[position() - i] = (byte) ('0' + Math.abs(rest % 10));
		}
	}

	/**
	 * Return the prefix and the document. This output must not be used afterwards.
	 */
	public byte[] finish() {
		byte[] buffer = buffer();
		if (buffer.length <= MAX_RETAINED_BYTES) {
			this.spare[0] = buffer;
		}
		else if (position() == buffer.length) {
			return buffer;
		}
		return toByteArray();
	}

}
