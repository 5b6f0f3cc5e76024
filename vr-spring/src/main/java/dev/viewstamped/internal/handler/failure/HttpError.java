package dev.viewstamped.internal.handler.failure;

import dev.viewstamped.internal.spi.Causes;

import org.springframework.util.ClassUtils;

/**
 * The HTTP status and reason for an exception that a handler threw. They are sent to the
 * caller with the failure, so that a controller that propagates it responds as if it had
 * called the handler directly.
 *
 * @param status the HTTP status, or 0 if the exception has none
 * @param reason the reason, if it differs from the exception's message, or else an empty
 * string
 */
record HttpError(int status, String reason) {

	static final boolean WEB_PRESENT = ClassUtils.isPresent("org.springframework.web.server.ResponseStatusException",
			HttpError.class.getClassLoader());

	private static final HttpError NONE = new HttpError(0, "");

	static HttpError of(Throwable failure) {
		HttpError error = WEB_PRESENT ? Causes.first(failure, WebErrors::errorOf) : null;
		return (error != null) ? error : NONE;
	}

}
