package dev.viewstamped.internal.support;

/**
 * Thrown when a transaction changes more at a participant than one command can carry.
 */
@SuppressWarnings("serial")
public final class OversizedChangesException extends RuntimeException {

	public OversizedChangesException(String message) {
		super(message);
	}

}
