package dev.viewstamped;

/**
 * Thrown when no primary was found in time, or when a query could not be served in time.
 * The command did not take effect, so it is safe to retry.
 */
@SuppressWarnings("serial")
public class ReplicaUnavailableException extends VrException {

	/**
	 * Create a new exception.
	 * @param message the detail message, which describes what the caller was waiting for
	 */
	public ReplicaUnavailableException(String message) {
		super(message, null);
	}

}
