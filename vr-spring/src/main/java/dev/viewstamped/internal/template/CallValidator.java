package dev.viewstamped.internal.template;

import org.jspecify.annotations.Nullable;

/**
 * Checks the constraints of the application's calls. Keeps the service layer independent
 * of Bean Validation, which is optional.
 */
public interface CallValidator {

	/**
	 * Validate the arguments, or the command or query object, of a call.
	 * @return the exception that reports the violations, or {@code null} if there are
	 * none
	 */
	@Nullable RuntimeException findViolations(Call call);

	/**
	 * Return whether the calling thread is validating a call that it is about to send.
	 */
	boolean isValidating();

}
