package dev.viewstamped.internal.json;

/**
 * Thrown when bytes are not valid JSON for the expected type. The message is sent to
 * callers, so it contains only the JSON path and simple class names.
 */
@SuppressWarnings("serial")
public class UnreadableJsonException extends RuntimeException {

	public UnreadableJsonException(String message) {
		super(message);
	}

	public UnreadableJsonException(String message, RenamedPropertyException cause) {
		super(message, cause);
	}

}
