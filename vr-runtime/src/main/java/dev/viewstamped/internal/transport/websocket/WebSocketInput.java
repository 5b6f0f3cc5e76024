package dev.viewstamped.internal.transport.websocket;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Incremental parser for WebSocket frames (RFC 6455 §5). Frames from a client are masked,
 * and frames from a server are not.
 */
public final class WebSocketInput {

	private static final int PART_BYTES = 1 << 15;

	private static final int MAX_CONTROL_BYTES = 125;

	private static final int MIN_CODE = 1000;

	private static final int MAX_CODE = 4999;

	private static final int CONTINUATION = 0;

	private static final int TEXT = 1;

	private static final int BINARY = 2;

	private static final int CLOSE = 8;

	private static final int PING = 9;

	private static final int PONG = 10;

	private final InputBuffer in = new InputBuffer();

	private final boolean masked;

	/** Whether the final fragment of a message has yet to arrive. */
	private boolean unfinished;

	/** The frame whose content is arriving, if its header is complete. */
	private @Nullable Header header;

	private long remainingBytes;

	/**
	 * Create an input.
	 * @param masked whether the remote end is a WebSocket client, which masks its frames
	 */
	public WebSocketInput(boolean masked) {
		this.masked = masked;
	}

	/**
	 * Read once from a source into the buffer. Call this when {@link #parse} has returned
	 * {@code false}.
	 * @return the number of bytes read
	 * @throws EOFException at the end of the stream
	 */
	public int readFrom(Source source) throws IOException {
		return this.in.readFrom(source);
	}

	/**
	 * Discard the buffered input. Used while the connection is closing.
	 */
	public void discard() {
		this.in.discard();
	}

	/**
	 * Pass the next frame, or the next part of a long one, to a receiver.
	 * @return {@code false} if more bytes must be read first
	 */
	public boolean parse(Receiver receiver) throws MalformedDataException {
		Header current = (this.header != null) ? this.header : parseHeader(receiver);
		this.header = current;
		if (current == null) {
			return false;
		}
		int length = (int) Math.min(this.remainingBytes, current.partBytes());
		if (!this.in.has(length)) {
			return false;
		}
		this.remainingBytes -= length;
		this.header = (this.remainingBytes > 0) ? current : null;
		ByteBuffer content = this.in.take(length, current.key());
		if (current.code() == CLOSE) {
			receiver.onClose(readCode(content));
		}
		else if (current.code() == PING) {
			receiver.onPing(content);
		}
		else if (current.code() != PONG) {
			receiver.onData(content, !this.unfinished && this.remainingBytes == 0);
		}
		return true;
	}

	private @Nullable Header parseHeader(Receiver receiver) throws MalformedDataException {
		if (this.in.has(1) && (this.in.peek(0) & 0x0f) < CLOSE) {
			receiver.onFrameStarted();
		}
		if (!this.in.has(2)) {
			return null;
		}
		int first = this.in.peek(0);
		int second = this.in.peek(1);
		if ((first & 0x70) != 0 || ((second & 0x80) != 0) != this.masked) {
			throw new MalformedDataException("invalid WebSocket header " + Integer.toHexString(first << 8 | second));
		}
		int shortLength = second & 0x7f;
		int lengthBytes = (shortLength < 126) ? 0 : (shortLength == 126) ? Short.BYTES : Long.BYTES;
		int keyBytes = this.masked ? Integer.BYTES : 0;
		if (!this.in.has(2 + lengthBytes + keyBytes)) {
			return null;
		}
		this.in.takeNumber(2);
		long length = (lengthBytes > 0) ? this.in.takeNumber(lengthBytes) : shortLength;
		int code = first & 0x0f;
		check(code, (first & 0x80) != 0, length);
		this.remainingBytes = length;
		// Deliver a long frame in parts. Their size is a multiple of four, so each part
		// starts at the first byte of the masking key
		return new Header(code, (int) this.in.takeNumber(keyBytes),
				(length <= receiver.maxFrameBytes()) ? length : PART_BYTES);
	}

	private void check(int code, boolean last, long length) throws MalformedDataException {
		if (length < 0) {
			throw new MalformedDataException("invalid WebSocket frame length " + length);
		}
		if (code >= CLOSE) {
			if (!last || length > MAX_CONTROL_BYTES || code > PONG) {
				throw new MalformedDataException(
						"invalid WebSocket control frame (opcode " + code + ", " + length + " bytes)");
			}
			return;
		}
		if (code == TEXT) {
			throw new MalformedDataException("expected a binary message");
		}
		if (code != (this.unfinished ? CONTINUATION : BINARY)) {
			throw new MalformedDataException("unexpected WebSocket opcode " + code);
		}
		this.unfinished = !last;
	}

	private static int readCode(ByteBuffer content) throws MalformedDataException {
		if (!content.hasRemaining()) {
			return WebSocketOutput.NO_CODE;
		}
		int code = (content.remaining() >= Short.BYTES) ? content.getShort() & 0xffff : 0;
		if (code < MIN_CODE || code > MAX_CODE) {
			throw new MalformedDataException("invalid WebSocket close code " + code);
		}
		return code;
	}

	private record Header(int code, int key, long partBytes) {

	}

	/**
	 * Receives the content of frames.
	 */
	public interface Receiver {

		/**
		 * Return the maximum size of a frame that is delivered in one piece.
		 */
		int maxFrameBytes();

		/**
		 * Called when the first byte of a binary message fragment arrives.
		 */
		default void onFrameStarted() {
		}

		/**
		 * Called with a part of a binary message, which is usually the whole message.
		 * @param part the part, valid only during the call
		 */
		void onData(ByteBuffer part, boolean last);

		/**
		 * Called when a ping frame arrives.
		 * @param content the payload to return in the pong
		 */
		void onPing(ByteBuffer content);

		void onClose(int code);

	}

	/**
	 * A source of bytes, such as a socket.
	 */
	@FunctionalInterface
	public interface Source {

		/**
		 * Read available bytes.
		 * @return the number of bytes read, which may be 0, or -1 at the end of the
		 * stream
		 */
		int read(ByteBuffer buffer) throws IOException;

	}

	/**
	 * Buffer for bytes that have been received but not yet parsed. Grows with the bytes
	 * actually received, never with the length that a sender declares.
	 */
	private static final class InputBuffer {

		private static final int SMALL_BYTES = 1 << 15;

		/**
		 * Maximum buffer size retained while idle, regardless of the size of the last
		 * frame.
		 */
		private static final int MAX_IDLE_BYTES = 1 << 17;

		/**
		 * Maximum size of one read. The JDK retains an off-heap buffer of this size for
		 * each reading thread.
		 */
		private static final int READ_BYTES = 1 << 16;

		private final BufferSize size = new BufferSize(SMALL_BYTES);

		private byte[] buffer = new byte[SMALL_BYTES];

		private ByteBuffer bytes = ByteBuffer.wrap(this.buffer);

		private int position;

		private int limit;

		/** The number of bytes that the parser waits for. */
		private int wanted;

		/**
		 * Return whether the given number of bytes has arrived, and prepare to read them
		 * if not.
		 */
		boolean has(int length) {
			if (this.limit - this.position >= length) {
				return true;
			}
			this.wanted = length;
			if (this.position == this.limit && this.limit > 0) {
				moveTo(Math.min(MAX_IDLE_BYTES, this.size.nextSize(this.limit, this.buffer.length)));
			}
			else if (this.position > 0 && this.position + length > this.buffer.length) {
				moveTo(this.buffer.length);
			}
			return false;
		}

		int readFrom(Source source) throws IOException {
			if (this.limit == this.buffer.length) {
				moveTo((int) Math.min(this.wanted, 2L * this.buffer.length));
			}
			int read = source
				.read(this.bytes.limit(Math.min(this.buffer.length, this.limit + READ_BYTES)).position(this.limit));
			if (read < 0) {
				throw new EOFException();
			}
			this.limit += read;
			return read;
		}

		void discard() {
			this.position = this.limit;
			moveTo(SMALL_BYTES);
		}

		int peek(int offset) {
			return this.buffer[this.position + offset] & 0xff;
		}

		long takeNumber(int length) {
			long value = 0;
			for (int i = 0; i < length; i++) {
				value = value << Byte.SIZE | (this.buffer[this.position++] & 0xff);
			}
			return value;
		}

		/**
		 * Take bytes without copying them.
		 * @param key the masking key, or 0 if the bytes are not masked
		 * @return the unmasked bytes, valid until the next call
		 */
		ByteBuffer take(int length, int key) {
			ByteBuffer content = ByteBuffer.wrap(this.buffer, this.position, length);
			if (key != 0) {
				WebSocketOutput.mask(content, key);
			}
			this.position += length;
			return content;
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

	}

}
