package dev.viewstamped;

import java.util.Map;

/**
 * The principal and headers that the caller sent with the command or query that a handler
 * is executing. Inject this context into the handler's bean. Its methods throw
 * {@link IllegalStateException} on any thread but the handler's. The values are only as
 * trustworthy as the process that sent the call.
 *
 * @see CommandContext
 * @see CallInterceptor
 */
public interface CallerContext {

	/**
	 * Return the user on whose behalf the call was sent.
	 * @return the principal, which is {@link CallerPrincipal#NONE} for a timer, and if
	 * the caller had no user
	 * @throws CommandRejectedException if the principal could not be transmitted, because
	 * it is too large. Let the exception propagate: the call then has no effect, and the
	 * caller receives it
	 */
	default CallerPrincipal principal() {
		return CallerPrincipal.NONE;
	}

	/**
	 * Return the headers that the caller's interceptors added.
	 * @return the unmodifiable headers, which are empty for a timer
	 */
	default Map<String, String> headers() {
		return Map.of();
	}

}
