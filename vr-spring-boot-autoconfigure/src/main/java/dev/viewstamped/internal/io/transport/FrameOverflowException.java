package dev.viewstamped.internal.io.transport;

/**
 * Thrown when a message does not fit into the outgoing buffer. Without a stack trace,
 * since a stalled link meets it with every message.
 */
final class FrameOverflowException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	FrameOverflowException(String message) {
		super(message, null, false, false);
	}

}
