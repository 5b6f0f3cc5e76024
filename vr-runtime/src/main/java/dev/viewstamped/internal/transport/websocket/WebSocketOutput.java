package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * Encodes WebSocket frames in the caller's buffer and sends them. Only the bytes that
 * cannot be sent at once are copied. A client's frames are masked with a random key (RFC
 * 6455 §5.3), and a server's are not.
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

	private static final int CHUNK_BYTES = 1 << 16;

	private final ByteSocket socket;

	private final @Nullable RandomGenerator keySource;

	/**
	 * Masking keys generated in bulk, since a secure random source is slow for a few
	 * bytes at a time.
	 */
	private final byte[] keys = new byte[256];

	private int nextKey = this.keys.length;

	/** The bytes that the socket has not taken yet. */
	private final Deque<ByteBuffer> unsent = new ArrayDeque<>();

	private volatile long unsentBytes;

	private long sentBytes;

	/**
	 * Create an output.
	 * @param keySource the source of masking keys, or {@code null} on the server side
	 */
	public WebSocketOutput(ByteSocket socket, @Nullable RandomGenerator keySource) {
		this.socket = socket;
		this.keySource = keySource;
	}

	/**
	 * Return the number of bytes that the socket has not taken yet. May be called on any
	 * thread.
	 */
	public long unsentBytes() {
		return this.unsentBytes;
	}

	/**
	 * Return the number of bytes that the socket has taken.
	 */
	public long sentBytes() {
		return this.sentBytes;
	}

	/**
	 * Send as much of the unsent bytes as possible.
	 * @return whether none remain
	 */
	@SuppressWarnings("NonAtomicVolatileUpdate") // Only the event loop writes
	public boolean flush() throws IOException {
		for (ByteBuffer chunk = this.unsent.peek(); chunk != null; chunk = this.unsent.peek()) {
			this.unsentBytes -= send(chunk);
			if (chunk.hasRemaining()) {
				return false;
			}
			this.unsent.remove();
		}
		return this.socket.flush();
	}

	/**
	 * Send a message, and keep what the socket does not take for {@link #flush()}.
	 * @param message the message, preceded by {@link FrameSocket#HEADER_BYTES} of
	 * headroom, both of which are overwritten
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

	@SuppressWarnings("NonAtomicVolatileUpdate") // Only the event loop writes
	private void write(int code, ByteBuffer message) throws IOException {
		ByteBuffer frame = frame(code, message);
		if (flush()) {
			send(frame);
		}
		while (frame.hasRemaining()) {
			ByteBuffer last = this.unsent.peekLast();
			if (last == null || last.limit() == last.capacity()) {
				last = ByteBuffer.allocate(CHUNK_BYTES).flip();
				this.unsent.add(last);
			}
			int end = last.limit();
			int length = Math.min(frame.remaining(), last.capacity() - end);
			frame.get(last.limit(end + length).array(), end, length);
			this.unsentBytes += length;
		}
	}

	private int send(ByteBuffer bytes) throws IOException {
		int start = bytes.position();
		this.socket.write(bytes);
		this.sentBytes += bytes.position() - start;
		return bytes.position() - start;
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
			key = key << Byte.SIZE | (this.keys[this.nextKey++] & 0xff);
		}
		return key;
	}

	/**
	 * Mask or unmask bytes in place (RFC 6455 §5.3).
	 * @param key the masking key, applied from its highest byte
	 */
	static void mask(ByteBuffer content, int key) {
		long wide = (long) key << Integer.SIZE | (key & 0xffffffffL);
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
