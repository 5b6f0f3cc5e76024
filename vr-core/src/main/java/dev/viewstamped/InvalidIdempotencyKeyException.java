package dev.viewstamped;

/**
 * Thrown when an {@link IdempotencyKey} is blank, is longer than
 * {@value IdempotencyKey#MAX_LENGTH} characters, or is {@code null} without being
 * declared as {@code @Nullable}. The command did not take effect. Spring MVC responds
 * with status 400.
 */
@SuppressWarnings("serial")
public class InvalidIdempotencyKeyException extends IllegalArgumentException {

	/**
	 * Create a new exception.
	 * @param message the detail message
	 */
	public InvalidIdempotencyKeyException(String message) {
		super(message);
	}

}
