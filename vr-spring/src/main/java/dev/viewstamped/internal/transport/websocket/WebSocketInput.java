package dev.viewstamped.internal.transport.websocket;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

import dev.viewstamped.internal.protocol.codec.MalformedDataException;

/**
 * Parser for WebSocket frames (RFC 6455 §5). Frames from a client are masked, and frames
 * from a server are not.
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

	private final InputBuffer in;

	private final boolean masked;

	/** Whether the final fragment of a message has yet to arrive. */
	private boolean unfinished;

	/**
	 * Create an input.
	 * @param masked whether the remote end is a WebSocket client, which masks its frames
	 */
	public WebSocketInput(Source source, boolean masked) {
		this.in = new InputBuffer(source);
		this.masked = masked;
	}

	/**
	 * Read a line of the opening handshake.
	 */
	public String readLine(int maxBytes) throws IOException {
		StringBuilder line = new StringBuilder();
		for (int i = 0; i < maxBytes; i++) {
			char character = (char) this.in.readByte();
			if (character == '\n') {
				int length = line.length();
				return (length > 0 && line.charAt(length - 1) == '\r') ? line.substring(0, length - 1)
						: line.toString();
			}
			line.append(character);
		}
		throw new IOException("a line of the HTTP response exceeds " + maxBytes + " bytes");
	}

	public void readFrame(Receiver receiver) throws IOException {
		int first = this.in.readByte();
		boolean last = (first & 0x80) != 0;
		int code = first & 0x0f;
		if (code < CLOSE) {
			receiver.onFrameStarted();
		}
		int second = this.in.readByte();
		if ((first & 0x70) != 0 || ((second & 0x80) != 0) != this.masked) {
			throw new MalformedDataException("invalid WebSocket header " + Integer.toHexString(first << 8 | second));
		}
		long length = readLength(second & 0x7f);
		int key = this.masked ? (int) this.in.readNumber(Integer.BYTES) : 0;
		if (code >= CLOSE) {
			readControl(code, last, length, key, receiver);
		}
		else {
			readData(code, last, length, key, receiver);
		}
	}

	private long readLength(int shortLength) throws IOException {
		if (shortLength < 126) {
			return shortLength;
		}
		if (shortLength == 126) {
			return this.in.readNumber(Short.BYTES);
		}
		long length = this.in.readNumber(Long.BYTES);
		if (length < 0) {
			throw new MalformedDataException("invalid WebSocket frame length " + length);
		}
		return length;
	}

	private void readControl(int code, boolean last, long length, int key, Receiver receiver) throws IOException {
		if (!last || length > MAX_CONTROL_BYTES || code > PONG) {
			throw new MalformedDataException(
					"invalid WebSocket control frame (opcode " + code + ", " + length + " bytes)");
		}
		ByteBuffer content = this.in.readBytes((int) length, key);
		if (code == CLOSE) {
			receiver.onClose(readCode(content));
		}
		else if (code == PING) {
			receiver.onPing(content);
		}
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

	private void readData(int code, boolean last, long length, int key, Receiver receiver) throws IOException {
		if (code == TEXT) {
			throw new MalformedDataException("expected a binary message");
		}
		if (code != (this.unfinished ? CONTINUATION : BINARY)) {
			throw new MalformedDataException("unexpected WebSocket opcode " + code);
		}
		this.unfinished = !last;
		// Deliver a long frame in chunks. The chunk size is a multiple of four, so each
		// chunk starts at the first byte of the key
		long partBytes = (length <= receiver.maxFrameBytes()) ? length : PART_BYTES;
		long remaining = length;
		do {
			int part = (int) Math.min(remaining, partBytes);
			remaining -= part;
			receiver.onData(this.in.readBytes(part, key), last && remaining == 0);
		}
		while (remaining > 0);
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
		void onPing(ByteBuffer content) throws IOException;

		/**
		 * Called when a close frame arrives.
		 */
		void onClose(int code);

	}

	/**
	 * Where bytes come from.
	 */
	@FunctionalInterface
	public interface Source {

		/**
		 * Read the available bytes, blocking until there is at least one.
		 * @return the number of bytes read, or -1 at the end of the stream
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
		 * Read bytes without copying them.
		 * @param key the masking key, or 0 if the bytes are not masked
		 * @return the unmasked bytes, valid until the next call
		 */
		ByteBuffer readBytes(int length, int key) throws IOException {
			require(length);
			ByteBuffer content = ByteBuffer.wrap(this.buffer, this.position, length);
			if (key != 0) {
				WebSocketOutput.mask(content, key);
			}
			this.position += length;
			return content;
		}

		private void require(int length) throws IOException {
			if (this.limit - this.position >= length) {
				return;
			}
			if (this.position == this.limit) {
				moveTo(Math.min(MAX_IDLE_BYTES, this.size.nextSize(this.limit, this.buffer.length)));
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

	}

}
