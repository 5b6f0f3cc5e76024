package dev.viewstamped;

/**
 * Thrown when a command was sent but its outcome is unknown. The command may have taken
 * effect, may still take effect, or may never take effect. This happens if no response
 * arrives in time, the client session is evicted, or the waiting thread is interrupted.
 * It is also thrown if the command was committed but its result cannot be deserialized.
 */
@SuppressWarnings("serial")
public class CommandOutcomeUnknownException extends VrException {

	/**
	 * Create a new exception.
	 * @param message the detail message, which describes what the caller was waiting for
	 */
	public CommandOutcomeUnknownException(String message) {
		super(message, null);
	}

}
