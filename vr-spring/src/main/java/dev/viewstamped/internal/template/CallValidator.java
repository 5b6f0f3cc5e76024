package dev.viewstamped.internal.template;

import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.map.CurrentHandler;
import org.jspecify.annotations.Nullable;

/**
 * Checks the constraints of the application's calls. Keeps the rest of the library
 * independent of Bean Validation, which is optional.
 */
public interface CallValidator {

	/** Accepts every call. */
	CallValidator NONE = new CallValidator() {

		@Override
		public void checkHandlers() {
		}

		@Override
		public @Nullable RuntimeException findViolations(Call call) {
			return null;
		}

		@Override
		public boolean isValidating() {
			return false;
		}

	};

	/**
	 * Check the constraints of all handlers, once they are registered.
	 * @throws StartupException if they are invalid
	 */
	void checkHandlers();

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

	/**
	 * Creates the validator of a group while the group is built.
	 */
	@FunctionalInterface
	interface Factory {

		CallValidator create(HandlerRegistry registry, CurrentHandler handlers);

	}

}
