package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * Encodes WebSocket frames and sends them in place, without copying. A client's frames
 * are masked with a random key (RFC 6455 §5.3), and a server's are not.
 */
public final class WebSocketOutput {

	/** The status code reported for a close frame that has none. */
	static final int NO_CODE = 1005;

	private static final int BINARY = 2;

	private static final int CLOSE = 8;

	private static final int PONG = 10;

	private static final int MAX_SHORT_LENGTH = 125;

	private static final int MAX_MEDIUM_LENGTH = 0xffff;

	private static final int MAX_REASON_BYTES = 123;

	/** Limits how much data a non-blocking write copies to the kernel. */
	private static final int MAX_OFFERED_BYTES = (1 << 16) - FrameSocket.HEADER_BYTES;

	private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

	private final ByteSocket socket;

	private final @Nullable RandomGenerator keySource;

	/**
	 * Masking keys generated in bulk, since a secure random source is slow for a few
	 * bytes at a time.
	 */
	private final byte[] keys = new byte[256];

	private int nextKey = this.keys.length;

	/** The unsent remainder of the last frame. */
	private ByteBuffer pending = EMPTY;

	/**
	 * Create an output.
	 * @param keySource the source of masking keys, or {@code null} on the server side
	 */
	public WebSocketOutput(ByteSocket socket, @Nullable RandomGenerator keySource) {
		this.socket = socket;
		this.keySource = keySource;
	}

	/**
	 * Accept a message and send as much of it as possible without blocking.
	 * {@link #flush()} sends the remainder.
	 * @param message the message, preceded by {@link FrameSocket#HEADER_BYTES} of
	 * headroom. This output takes ownership of it unless it is refused
	 * @return the outcome. The message is refused if it is too large or earlier data is
	 * still pending
	 */
	public FrameSocket.Offer offerBinary(ByteBuffer message) throws IOException {
		if (!offerPending() || message.remaining() > MAX_OFFERED_BYTES) {
			return FrameSocket.Offer.REFUSED;
		}
		this.pending = frame(BINARY, message);
		return offerPending() ? FrameSocket.Offer.SENT : FrameSocket.Offer.PARTIAL;
	}

	private boolean offerPending() throws IOException {
		if (this.pending.hasRemaining()) {
			this.socket.offer(this.pending);
		}
		if (this.pending.hasRemaining()) {
			return false;
		}
		this.pending = EMPTY;
		return true;
	}

	/**
	 * Send any pending data, blocking for as long as necessary.
	 */
	public void flush() throws IOException {
		if (this.pending.hasRemaining()) {
			this.socket.write(this.pending);
		}
		this.pending = EMPTY;
	}

	/**
	 * Send a message, blocking for as long as necessary.
	 * @param message the message, preceded by {@link FrameSocket#HEADER_BYTES} of
	 * headroom. This output takes ownership of it
	 */
	public void writeBinary(ByteBuffer message) throws IOException {
		write(BINARY, message);
	}

	public void writePong(ByteBuffer content) throws IOException {
		write(PONG, FrameSocket.withHeadroom(content));
	}

	public void writeClose(int code, String reason) throws IOException {
		byte[] reasonBytes = reason.getBytes(StandardCharsets.UTF_8);
		ByteBuffer content = ByteBuffer.allocate(Short.BYTES + Math.min(reasonBytes.length, MAX_REASON_BYTES));
		write(CLOSE, FrameSocket
			.withHeadroom(content.putShort((short) code).put(reasonBytes, 0, content.remaining()).flip()));
	}

	private void write(int code, ByteBuffer message) throws IOException {
		flush();
		this.pending = frame(code, message);
		flush();
	}

	/**
	 * Turn a message into a frame in place.
	 */
	private ByteBuffer frame(int code, ByteBuffer message) {
		int start = message.position();
		int length = message.remaining();
		int mask = 0;
		if (this.keySource != null) {
			mask = 0x80;
			int key = nextKey(this.keySource);
			mask(message, key);
			start -= Integer.BYTES;
			message.putInt(start, key);
		}
		if (length <= MAX_SHORT_LENGTH) {
			start -= Byte.BYTES;
			message.put(start, (byte) (mask | length));
		}
		else if (length <= MAX_MEDIUM_LENGTH) {
			start -= Byte.BYTES + Short.BYTES;
			message.put(start, (byte) (mask | 126)).putShort(start + Byte.BYTES, (short) length);
		}
		else {
			start -= Byte.BYTES + Long.BYTES;
			message.put(start, (byte) (mask | 127)).putLong(start + Byte.BYTES, length);
		}
		start -= Byte.BYTES;
		return message.put(start, (byte) (0x80 | code)).position(start);
	}

	private int nextKey(RandomGenerator source) {
		if (this.nextKey == this.keys.length) {
			source.nextBytes(this.keys);
			this.nextKey = 0;
		}
		int key = 0;
		for (int i = 0; i < Integer.BYTES; i++) {
			key = key << Byte.SIZE | this.keys[this.nextKey++] & 0xff;
		}
		return key;
	}

	/**
	 * Mask or unmask bytes in place (RFC 6455 §5.3).
	 * @param key the masking key, applied from its highest byte
	 */
	static void mask(ByteBuffer content, int key) {
		long wide = (long) key << Integer.SIZE | key & 0xffffffffL;
		int at = content.position();
		int end = content.limit();
		for (; at + Long.BYTES <= end; at += Long.BYTES) {
			content.putLong(at, content.getLong(at) ^ wide);
		}
		for (int shift = Integer.SIZE - Byte.SIZE; at < end; at++, shift = (shift - Byte.SIZE) & 31) {
			content.put(at, (byte) (content.get(at) ^ key >>> shift));
		}
	}

}
