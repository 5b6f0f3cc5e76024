package dev.viewstamped.internal.io.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

import org.springframework.web.socket.CloseStatus;

/**
 * Abstraction of a WebSocket connection, for sending binary frames and closing it. A send
 * may block, though not for long.
 */
public interface FrameSocket {

	/** Room before a frame, where the connection writes what it needs. */
	int HEADER_BYTES = 14;

	/**
	 * Send a frame.
	 * @param frame the frame, after {@link #HEADER_BYTES} of room; not to be used any
	 * more, since it is sent from where it is
	 * @throws IOException if it could not be sent in time; the link is of no use then
	 */
	void send(ByteBuffer frame) throws IOException;

	default void send(byte[] frame) throws IOException {
		send(withRoom(ByteBuffer.wrap(frame)));
	}

	/**
	 * Copy something to where it can be sent from.
	 * @return a copy, after {@link #HEADER_BYTES} of room
	 */
	static ByteBuffer withRoom(ByteBuffer content) {
		return ByteBuffer.allocate(HEADER_BYTES + content.remaining())
			.position(HEADER_BYTES)
			.put(content)
			.position(HEADER_BYTES);
	}

	/**
	 * Send a frame as far as that goes without waiting. If this takes the frame and does
	 * not send all of it, {@link #flush()} must follow, and the frame stay as it is until
	 * that has succeeded.
	 * @param frame the frame, after {@link #HEADER_BYTES} of room; only to be used any
	 * more if it is refused
	 * @return what has become of it
	 */
	default Offer offer(ByteBuffer frame) throws IOException {
		return Offer.REFUSED;
	}

	/**
	 * Send what was taken.
	 * @throws IOException if it could not be sent in time; the link is of no use then
	 */
	default void flush() throws IOException {
	}

	/**
	 * Close the connection. May take as long as a send.
	 */
	void close(CloseStatus status);

	/**
	 * Give the connection up if that was not done yet, whatever is going on there. Does
	 * not block.
	 */
	default void abandon() {
	}

	/**
	 * Give the connection up if it takes no more.
	 * @param timeout how long a send may take
	 */
	default void abandonIfStuck(Duration timeout) {
	}

	/**
	 * What has become of a frame that was offered.
	 */
	enum Offer {

		/** It is sent. */
		SENT,

		/** It is taken, and some of it is still to be sent. */
		TAKEN,

		/** Nothing was done with it. */
		REFUSED

	}

}
