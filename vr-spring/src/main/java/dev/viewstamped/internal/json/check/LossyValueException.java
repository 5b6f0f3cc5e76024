package dev.viewstamped.internal.json.check;

/**
 * Thrown when a value that a command stores in a replicated map would not survive a JSON
 * round trip. All of the command's changes are discarded.
 */
@SuppressWarnings("serial")
public final class LossyValueException extends RuntimeException {

	public LossyValueException(String message, Throwable cause) {
		super(message, cause);
	}

}
