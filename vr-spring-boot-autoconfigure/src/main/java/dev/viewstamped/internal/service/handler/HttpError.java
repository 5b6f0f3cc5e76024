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
 * The HTTP status and reason of an exception that a handler has thrown. They go to the
 * caller with the failure, so that a controller that lets it through answers as if it had
 * called the handler itself.
 *
 * @param status the HTTP status; 0 for an exception that stands for none
 * @param reason what is said besides, if it is not the exception's message; may be empty
 */
record HttpError(int status, String reason) {

	private static final HttpError NONE = new HttpError(0, "");

	private static final boolean WEB_PRESENT = ClassUtils
		.isPresent("org.springframework.web.server.ResponseStatusException", HttpError.class.getClassLoader());

	/** Causes may go in circles. */
	private static final int MAX_CAUSES = 20;

	static HttpError of(Throwable failure) {
		Throwable each = failure;
		for (int i = 0; WEB_PRESENT && each != null && i < MAX_CAUSES; i++) {
			HttpError error = Web.find(each);
			if (error != null) {
				return error;
			}
			each = each.getCause();
		}
		return NONE;
	}

	/**
	 * An exception that Spring MVC answers with a status, also if it is the cause of
	 * another one.
	 * @param status the status; 0 for none
	 * @return the exception; {@code null} if there is no status, or no Spring MVC
	 */
	static @Nullable Throwable exception(int status, String reason) {
		return (WEB_PRESENT && status > 0) ? Web.exception(status, reason) : null;
	}

	/**
	 * Loaded only where Spring's web support is present.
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
