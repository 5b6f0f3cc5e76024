package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

import org.springframework.web.socket.CloseStatus;

/**
 * A WebSocket connection that can send binary frames and be closed. No method blocks once
 * the handshake is complete.
 */
public interface FrameSocket {

	/** Headroom before a frame, into which the socket writes the WebSocket header. */
	int HEADER_BYTES = 14;

	/**
	 * Send a frame, and keep a copy of what cannot be sent at once.
	 * @param frame the frame, preceded by {@link #HEADER_BYTES} of headroom. Both may be
	 * overwritten, and the caller may reuse the buffer afterwards
	 * @throws IOException if the connection is unusable
	 */
	void send(ByteBuffer frame) throws IOException;

	default void send(byte[] frame) throws IOException {
		send(withHeadroom(ByteBuffer.wrap(frame)));
	}

	/**
	 * Copy the given content into a buffer that can be sent in place.
	 * @return a copy, preceded by {@link #HEADER_BYTES} of headroom
	 */
	static ByteBuffer withHeadroom(ByteBuffer content) {
		return ByteBuffer.allocate(HEADER_BYTES + content.remaining())
			.position(HEADER_BYTES)
			.put(content)
			.position(HEADER_BYTES);
	}

	/**
	 * Return the memory that is held by the frames which have not been sent yet.
	 */
	default long unsentBytes() {
		return 0;
	}

	/**
	 * Switch to non-blocking I/O, once an outbound connection's handshake is complete.
	 */
	default void stopBlocking() throws IOException {
	}

	/**
	 * Close the connection once the queued frames have been sent.
	 */
	void close(CloseStatus status);

	/**
	 * Abort the connection, regardless of any I/O in progress. Has no effect if the
	 * connection is already aborted.
	 */
	default void abandon() {
	}

	/**
	 * Abort the connection if sending has made no progress for the given time.
	 */
	default void abandonIfStuck(Duration timeout) {
	}

}
