package dev.viewstamped.internal.service.json;

/**
 * Thrown when bytes are not the JSON of the expected type. The message is for callers: it
 * tells the place, and no more of classes than their simple names.
 */
@SuppressWarnings("serial")
public class UnreadableJsonException extends RuntimeException {

	public UnreadableJsonException(String message) {
		super(message);
	}

}
