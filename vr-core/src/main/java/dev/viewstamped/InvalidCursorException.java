package dev.viewstamped;

/**
 * Thrown when a string that is not a {@linkplain CursorPage#nextCursor() cursor} is used
 * to request a page. Spring MVC responds with status 400.
 */
@SuppressWarnings("serial")
public class InvalidCursorException extends IllegalArgumentException {

	/**
	 * Create a new exception.
	 * @param message the detail message
	 */
	public InvalidCursorException(String message) {
		super(message);
	}

}
