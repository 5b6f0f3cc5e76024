package dev.viewstamped;

/**
 * Thrown when an {@link IdempotencyKey} has already succeeded with other arguments. This
 * call did not take effect, and the earlier one is still remembered. Spring MVC responds
 * with status 422.
 */
@SuppressWarnings("serial")
public class IdempotencyKeyReusedException extends RuntimeException {

	/**
	 * Create a new exception.
	 * @param message the detail message
	 */
	public IdempotencyKeyReusedException(String message) {
		super(message);
	}

}
