package dev.viewstamped.internal.io.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Buffer for bytes that were received and not parsed yet. Grows with the bytes that
 * arrived, never with what a sender claims.
 */
final class InputBuffer {

	private static final int SMALL_BYTES = 1 << 15;

	/** What is kept while nothing comes, however large the last frame was. */
	private static final int MAX_IDLE_BYTES = 1 << 17;

	/** The JDK keeps as much outside of the heap for each thread that reads. */
	private static final int READ_BYTES = 1 << 14;

	private final Source source;

	private final BufferSize size = new BufferSize(SMALL_BYTES);

	private byte[] buffer = new byte[SMALL_BYTES];

	private ByteBuffer bytes = ByteBuffer.wrap(this.buffer);

	private int position;

	private int limit;

	InputBuffer(Source source) {
		this.source = source;
	}

	int readByte() throws IOException {
		return (int) readNumber(Byte.BYTES);
	}

	long readNumber(int length) throws IOException {
		require(length);
		long value = 0;
		for (int i = 0; i < length; i++) {
			value = value << Byte.SIZE | this.buffer[this.position++] & 0xff;
		}
		return value;
	}

	/**
	 * Read bytes, and leave them where they are.
	 * @param key what they are masked with; 0 if they are not
	 * @return the bytes, unmasked, valid until the next call
	 */
	ByteBuffer readBytes(int length, int key) throws IOException {
		require(length);
		ByteBuffer content = ByteBuffer.wrap(this.buffer, this.position, length);
		if (key != 0) {
			WebSocketMask.apply(content, key);
		}
		this.position += length;
		return content;
	}

	private void require(int length) throws IOException {
		if (this.limit - this.position >= length) {
			return;
		}
		if (this.position == this.limit) {
			moveTo(Math.min(MAX_IDLE_BYTES, this.size.after(this.limit, this.buffer.length)));
		}
		else if (this.position + length > this.buffer.length) {
			moveTo(this.buffer.length);
		}
		while (this.limit - this.position < length) {
			if (this.limit == this.buffer.length) {
				moveTo((int) Math.min(length, 2L * this.buffer.length));
			}
			int read = this.source
				.read(this.bytes.limit(Math.min(this.buffer.length, this.limit + READ_BYTES)).position(this.limit));
			if (read < 0) {
				throw new EOFException();
			}
			this.limit += read;
		}
	}

	private void moveTo(int size) {
		byte[] before = this.buffer;
		if (size != before.length) {
			this.buffer = new byte[size];
			this.bytes = ByteBuffer.wrap(this.buffer);
		}
		this.limit -= this.position;
		System.arraycopy(before, this.position, this.buffer, 0, this.limit);
		this.position = 0;
	}

	/**
	 * Where bytes come from.
	 */
	@FunctionalInterface
	interface Source {

		/**
		 * Read what there is, at least one byte.
		 * @return the number of bytes; -1 at the end
		 */
		int read(ByteBuffer buffer) throws IOException;

	}

}
