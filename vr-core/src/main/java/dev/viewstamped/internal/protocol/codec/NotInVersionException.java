package dev.viewstamped.internal.protocol.codec;

/**
 * Thrown when a message type or enum constant to be sent does not exist in the protocol
 * version negotiated for the connection. Has no stack trace, since connections to older
 * processes throw it repeatedly.
 */
public final class NotInVersionException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public NotInVersionException(String what, int version) {
		super("Protocol version " + version + " does not support " + what, null, false, false);
	}

}
