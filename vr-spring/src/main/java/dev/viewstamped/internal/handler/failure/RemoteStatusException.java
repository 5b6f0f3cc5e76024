package dev.viewstamped.internal.handler.failure;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.server.ResponseStatusException;

/**
 * Stands in for a handler's exception that has an HTTP status but was not rebuilt. Spring
 * MVC finds the status even if this is only the cause of another exception.
 */
@SuppressWarnings("serial")
public final class RemoteStatusException extends ResponseStatusException {

	private final HttpHeaders headers;

	private final boolean problem;

	RemoteStatusException(HttpStatusCode status, String reason) {
		super(status, reason);
		this.headers = HttpHeaders.EMPTY;
		this.problem = false;
	}

	RemoteStatusException(HttpStatusCode status, HttpHeaders headers, ProblemDetail problem) {
		super(status, problem.getDetail());
		this.headers = headers;
		this.problem = true;
		getBody().setType(problem.getType());
		getBody().setTitle(problem.getTitle());
		getBody().setInstance(problem.getInstance());
		getBody().setProperties(problem.getProperties());
	}

	@Override
	public HttpHeaders getHeaders() {
		return this.headers;
	}

	/**
	 * Return whether the original exception had a problem detail, and not only a status.
	 */
	public boolean hasProblem() {
		return this.problem;
	}

}
