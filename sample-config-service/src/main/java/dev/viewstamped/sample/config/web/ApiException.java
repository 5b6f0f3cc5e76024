package dev.viewstamped.sample.config.web;

import java.util.List;

import dev.viewstamped.sample.config.store.ChangeResult;
import dev.viewstamped.sample.config.store.EntryId;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/**
 * Thrown when the API rejects a request. Rendered as a problem detail (RFC 9457).
 */
@SuppressWarnings("serial")
public class ApiException extends ErrorResponseException {

	private ApiException(HttpStatus status, String detail, @Nullable Throwable cause) {
		super(status, ProblemDetail.forStatusAndDetail(status, detail), cause);
	}

	public static ApiException badRequest(String detail) {
		return badRequest(detail, null);
	}

	public static ApiException badRequest(String detail, @Nullable Throwable cause) {
		return new ApiException(HttpStatus.BAD_REQUEST, detail, cause);
	}

	public static ApiException notFound(EntryId id) {
		return of(HttpStatus.NOT_FOUND, "There is no entry '" + id.path() + "'");
	}

	public static ApiException of(HttpStatus status, String detail) {
		return new ApiException(status, detail, null);
	}

	public static ApiException tooLarge(String detail) {
		return new ApiException(HttpStatus.CONTENT_TOO_LARGE, detail, null);
	}

	/**
	 * Create the exception for changes whose preconditions failed.
	 */
	public static ApiException conflicts(List<ChangeResult.Conflict> conflicts) {
		ChangeResult.Conflict first = conflicts.get(0);
		String name = first.application() + "/" + first.profile() + ((first.key() != null) ? "/" + first.key() : "");
		ApiException exception = of(HttpStatus.PRECONDITION_FAILED,
				"'%s' %s, which does not meet the condition of the request. Nothing was changed".formatted(name,
						(first.revision() != 0) ? "has the revision " + first.revision() : "does not exist"));
		exception.getBody().setProperty("conflicts", conflicts);
		return exception;
	}

}
