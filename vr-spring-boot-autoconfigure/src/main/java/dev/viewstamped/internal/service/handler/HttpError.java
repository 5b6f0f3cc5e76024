package dev.viewstamped.internal.service.handler;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpStatusCode;
import org.springframework.util.ClassUtils;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;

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

	private static final HttpError NONE = new HttpError(0, "");

	private static final boolean WEB_PRESENT = ClassUtils
		.isPresent("org.springframework.web.server.ResponseStatusException", HttpError.class.getClassLoader());

	/** Guards against cycles in the cause chain. */
	private static final int MAX_CAUSES = 20;

	static HttpError of(Throwable failure) {
		Throwable current = failure;
		for (int i = 0; WEB_PRESENT && current != null && i < MAX_CAUSES; i++) {
			HttpError error = Web.find(current);
			if (error != null) {
				return error;
			}
			current = current.getCause();
		}
		return NONE;
	}

	/**
	 * Create an exception that Spring MVC maps to the given status, even when it is only
	 * the cause of another exception.
	 * @param status the HTTP status, or 0 for none
	 * @return the exception, or {@code null} if there is no status or Spring MVC is
	 * absent
	 */
	static @Nullable Throwable exception(int status, String reason) {
		return (WEB_PRESENT && status > 0) ? Web.exception(status, reason) : null;
	}

	/**
	 * Loaded only if Spring's web support is present.
	 */
	private static final class Web {

		static @Nullable HttpError find(Throwable failure) {
			if (failure instanceof ResponseStatusException exception) {
				return new HttpError(exception.getStatusCode().value(),
						Objects.requireNonNullElse(exception.getReason(), ""));
			}
			if (failure instanceof ErrorResponse response) {
				return new HttpError(response.getStatusCode().value(), "");
			}
			ResponseStatus annotation = AnnotatedElementUtils.findMergedAnnotation(failure.getClass(),
					ResponseStatus.class);
			return (annotation != null) ? new HttpError(annotation.code().value(),
					(failure.getMessage() == null) ? annotation.reason() : "") : null;
		}

		static Throwable exception(int status, String reason) {
			return new ResponseStatusException(HttpStatusCode.valueOf(status), reason);
		}

	}

}
