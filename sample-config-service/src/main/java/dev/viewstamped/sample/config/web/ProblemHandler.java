package dev.viewstamped.sample.config.web;

import java.net.URI;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.InvalidCursorException;
import dev.viewstamped.InvalidIdempotencyKeyException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.sample.config.store.InvalidNameException;
import dev.viewstamped.sample.config.store.OutOfScopeException;
import dev.viewstamped.sample.config.store.RefusedChangeException;
import dev.viewstamped.sample.config.store.UnknownRevisionException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;
import org.springframework.web.util.DisconnectedClientHelper;

/**
 * Exception handler that converts every exception into a problem detail (RFC 9457), which
 * also states whether the request is safe to retry.
 */
@RestControllerAdvice
class ProblemHandler extends ResponseEntityExceptionHandler {

	private static final String RETRYABLE = "retryable";

	@ExceptionHandler
	@Nullable ResponseEntity<Object> rejected(CommandRejectedException ex, WebRequest request) {
		HttpStatus status = switch (ex.getReason()) {
			case BUSY -> HttpStatus.TOO_MANY_REQUESTS;
			case TOO_LARGE -> HttpStatus.CONTENT_TOO_LARGE;
			case UNKNOWN_COMMAND, INDEX_INCOMPLETE -> HttpStatus.SERVICE_UNAVAILABLE;
			case STATE_FULL -> HttpStatus.INSUFFICIENT_STORAGE;
			case OTHER -> HttpStatus.INTERNAL_SERVER_ERROR;
		};
		String hint = (ex.getReason() == CommandRejectedException.Reason.STATE_FULL)
				? ". DELETE /api/v1/history?retain=0 also frees space" : "";
		return problem(ex, status, ex.getMessage() + hint, request);
	}

	@ExceptionHandler({ InvalidNameException.class, InvalidIdempotencyKeyException.class })
	@Nullable ResponseEntity<Object> invalid(RuntimeException ex, WebRequest request) {
		return problem(ex, HttpStatus.BAD_REQUEST, ex.getMessage(), request);
	}

	@ExceptionHandler
	@Nullable ResponseEntity<Object> unknownRevision(UnknownRevisionException ex, WebRequest request) {
		return problem(ex, HttpStatus.NOT_FOUND, ex.getMessage(), request);
	}

	@ExceptionHandler
	@Nullable ResponseEntity<Object> denied(AccessDeniedException ex, WebRequest request) {
		return problem(ex, HttpStatus.FORBIDDEN, ex.getMessage(), request);
	}

	@ExceptionHandler
	@Nullable ResponseEntity<Object> unavailable(ReplicaUnavailableException ex, WebRequest request) {
		return problem(ex, HttpStatus.SERVICE_UNAVAILABLE, ex.getMessage(), request);
	}

	@ExceptionHandler
	@Nullable ResponseEntity<Object> outcomeUnknown(CommandOutcomeUnknownException ex, WebRequest request) {
		return problem(ex, HttpStatus.GATEWAY_TIMEOUT,
				ex.getMessage() + ". The outcome of the write is unknown: "
						+ "retry with the same Idempotency-Key or with a precondition, or read the entry first",
				request);
	}

	@ExceptionHandler
	@Nullable ResponseEntity<Object> failed(CommandFailedException ex, WebRequest request) {
		if (ex.getCode().equals("changes-too-large")) {
			return problem(ex, HttpStatus.CONTENT_TOO_LARGE,
					"The request changes more keys than fit into one revision with this heap. Nothing was changed. Split it into several",
					request);
		}
		return switch (ex.getCause()) {
			case RefusedChangeException cause -> problem(ex, HttpStatus.CONFLICT, cause.getMessage(), request);
			case UnknownRevisionException unknown -> unknownRevision(unknown, request);
			case OutOfScopeException cause -> problem(ex, HttpStatus.FORBIDDEN, cause.getMessage(), request);
			case IdempotencyKeyReusedException _ -> problem(ex, HttpStatus.UNPROCESSABLE_CONTENT,
					"The Idempotency-Key was already used for a different request. Use a new key for each request",
					request);
			case InvalidCursorException _ ->
				problem(ex, HttpStatus.BAD_REQUEST, "The cursor is not the nextCursor of a page", request);
			case null, default -> {
				this.logger.error("A handler failed with " + ex.getCode(), ex);
				yield problem(ex, HttpStatus.INTERNAL_SERVER_ERROR, ex.getMessage(), request);
			}
		};
	}

	@ExceptionHandler
	@Nullable ResponseEntity<Object> unexpected(Exception ex, WebRequest request) {
		if (DisconnectedClientHelper.isClientDisconnectedException(ex)) {
			return null;
		}
		ResponseStatus status = AnnotatedElementUtils.findMergedAnnotation(ex.getClass(), ResponseStatus.class);
		if (status != null) {
			return problem(ex, status.code(), status.reason(), request);
		}
		this.logger.error("A request failed unexpectedly", ex);
		return problem(ex, HttpStatus.INTERNAL_SERVER_ERROR,
				"The request failed. See the log of this replica for details", request);
	}

	private @Nullable ResponseEntity<Object> problem(Exception ex, HttpStatus status, @Nullable String detail,
			WebRequest request) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, (detail != null) ? detail : "");
		return handleExceptionInternal(ex, problem, new HttpHeaders(), status, request);
	}

	@Override
	protected @Nullable ResponseEntity<Object> handleHttpMessageNotReadable(HttpMessageNotReadableException ex,
			HttpHeaders headers, HttpStatusCode status, WebRequest request) {
		return problem(ex, HttpStatus.BAD_REQUEST, "The body is missing, truncated or not valid", request);
	}

	@Override
	protected ResponseEntity<Object> createResponseEntity(@Nullable Object body, HttpHeaders headers,
			HttpStatusCode status, WebRequest request) {
		ProblemDetail problem = (body instanceof ProblemDetail detail) ? detail : ProblemDetail.forStatus(status);
		problem.setType(URI.create("about:blank"));
		if (problem.getDetail() == null) {
			problem.setDetail(problem.getTitle());
		}
		problem.setInstance(URI.create(((ServletWebRequest) request).getRequest().getRequestURI()));
		problem.setProperty(RETRYABLE, status.isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS)
				|| status.isSameCodeAs(HttpStatus.SERVICE_UNAVAILABLE));
		HttpHeaders completed = new HttpHeaders();
		completed.putAll(headers);
		completed.setContentType(MediaType.APPLICATION_PROBLEM_JSON);
		if (status.isSameCodeAs(HttpStatus.SERVICE_UNAVAILABLE)) {
			completed.set(HttpHeaders.RETRY_AFTER, "1");
		}
		return new ResponseEntity<>(problem, completed, status);
	}

}
