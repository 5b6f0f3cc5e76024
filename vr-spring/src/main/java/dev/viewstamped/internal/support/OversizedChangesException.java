package dev.viewstamped.internal.support;

/**
 * Thrown when a transaction's changes to one group exceed the size limit of a command.
 */
@SuppressWarnings("serial")
public final class OversizedChangesException extends RuntimeException {

	public OversizedChangesException(String message) {
		super(message);
	}

}
