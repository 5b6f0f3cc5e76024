package dev.viewstamped.internal.io.transport;

/**
 * Thrown when a received frame is corrupt or violates the wire protocol.
 */
final class MalformedFrameException extends Exception {

	private static final long serialVersionUID = 1L;

	MalformedFrameException(String message) {
		super(message, null, false, false);
	}

}
