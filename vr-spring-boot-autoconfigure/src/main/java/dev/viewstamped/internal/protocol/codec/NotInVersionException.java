package dev.viewstamped.internal.protocol.codec;

/**
 * Thrown when a message type or enum constant to be sent does not exist in the protocol
 * version negotiated for the connection. Without a stack trace, since links to older
 * processes meet it again and again.
 */
public final class NotInVersionException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public NotInVersionException(String what, int version) {
		super("Protocol version " + version + " does not support " + what, null, false, false);
	}

}
