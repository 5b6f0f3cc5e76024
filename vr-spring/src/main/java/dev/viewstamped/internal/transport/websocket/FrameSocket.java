package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

import org.springframework.web.socket.CloseStatus;

/**
 * Abstraction of a WebSocket connection that can send binary frames and be closed. A send
 * may block, but only for a limited time.
 */
public interface FrameSocket {

	/** Headroom before a frame, into which the socket writes the WebSocket header. */
	int HEADER_BYTES = 14;

	/**
	 * Send a frame.
	 * @param frame the frame, preceded by {@link #HEADER_BYTES} of headroom. It is sent
	 * in place, so the caller must not use it afterwards
	 * @throws IOException if the frame could not be sent in time, which makes the
	 * connection unusable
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
	 * Send as much of a frame as possible without blocking. If the frame is accepted but
	 * not sent completely, the caller must call {@link #flush()} and leave the frame
	 * unchanged until that call succeeds.
	 * @param frame the frame, preceded by {@link #HEADER_BYTES} of headroom. The caller
	 * may use it afterwards only if it is refused
	 * @return the outcome
	 */
	default Offer offer(ByteBuffer frame) throws IOException {
		return Offer.REFUSED;
	}

	/**
	 * Send any pending data.
	 * @throws IOException if the data could not be sent in time, which makes the
	 * connection unusable
	 */
	default void flush() throws IOException {
	}

	/**
	 * Close the connection. May block for as long as a send.
	 */
	void close(CloseStatus status);

	/**
	 * Abort the connection, regardless of any I/O in progress. Does not block, and has no
	 * effect if the connection is already aborted.
	 */
	default void abandon() {
	}

	/**
	 * Abort the connection if a send is stuck.
	 * @param timeout the maximum duration of a send
	 */
	default void abandonIfStuck(Duration timeout) {
	}

	/**
	 * The outcome of offering a frame.
	 */
	enum Offer {

		/** The frame was sent completely. */
		SENT,

		/** The frame was accepted, but part of it has yet to be sent. */
		PARTIAL,

		/** The frame was not accepted and is unchanged. */
		REFUSED

	}

}
