package dev.viewstamped;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the handler of a command or query threw an exception or timed out. The
 * replicated state is unchanged, but any side effects outside it are not rolled back.
 * Sending the command again counts as a new command.
 * <p>
 * If the handler's exception is one of the {@link ExceptionTypes}, the cause is a copy of
 * it, and a handler method that was called directly throws that copy instead. For an
 * exception that the application did not mean for its callers, the message names the
 * command, the {@linkplain #getCode() error code}, the member whose log has the stack
 * trace, and the trace ID.
 * <p>
 * If Spring MVC maps the handler's exception to an HTTP status, for example through
 * {@code @ResponseStatus}, a controller that propagates this exception responds with that
 * status.
 */
@SuppressWarnings("serial")
public class CommandFailedException extends VrException {

	private final String code;

	private final boolean declined;

	/**
	 * Create a new exception.
	 * @param code the failure code, which contains no class names
	 * @param message the message of the handler's exception
	 */
	public CommandFailedException(String code, String message) {
		this(code, message, null);
	}

	/**
	 * Create a new exception with a cause.
	 * @param code the failure code, which contains no class names
	 * @param message the message of the handler's exception
	 * @param cause an exception that represents the one the handler threw
	 */
	public CommandFailedException(String code, String message, @Nullable Throwable cause) {
		this(code, message, cause, false);
	}

	/**
	 * Create a new exception for a call that the application may have declined.
	 * @param code the failure code, which contains no class names
	 * @param message the message of the handler's exception
	 * @param cause an exception that represents the one the handler threw
	 * @param declined whether the handler threw it on purpose
	 */
	public CommandFailedException(String code, String message, @Nullable Throwable cause, boolean declined) {
		super(message, cause);
		this.code = code;
		this.declined = declined;
	}

	/**
	 * Return whether the handler declined the call on purpose.
	 * @return {@code true} for an exception that the application means for its callers,
	 * and {@code false} for a bug or a timeout
	 */
	public boolean isDeclined() {
		return this.declined;
	}

	/**
	 * Return the failure code, for example {@code illegal-argument}. The code is derived
	 * from the type of the handler's exception, but contains no class names.
	 * @return the failure code
	 */
	public String getCode() {
		return this.code;
	}

}
