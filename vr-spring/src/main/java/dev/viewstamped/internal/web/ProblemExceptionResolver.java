package dev.viewstamped.internal.web;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.InvalidCursorException;
import dev.viewstamped.InvalidIdempotencyKeyException;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.handler.failure.Denial;
import dev.viewstamped.internal.handler.failure.RemoteStatusException;
import dev.viewstamped.internal.handler.failure.Violations;
import dev.viewstamped.internal.thread.NonBlockingLog;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.web.ErrorResponse;
import org.springframework.web.filter.ServerHttpObservationFilter;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/**
 * Answers the library's exceptions with problem details. It is the last resolver, so it
 * sees only what the application does not handle.
 */
public final class ProblemExceptionResolver implements HandlerExceptionResolver, Ordered {

	private static final Log logger = NonBlockingLog.of(ProblemExceptionResolver.class);

	private final Supplier<@Nullable String> traceId;

	/**
	 * Create a resolver.
	 * @param traceId supplies the ID of the calling thread's trace, if there is one
	 */
	public ProblemExceptionResolver(Supplier<@Nullable String> traceId) {
		this.traceId = traceId;
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception ex) {
		Throwable failure = unwrap(ex);
		if (response.isCommitted() || isForAFilter(request, failure)) {
			return null;
		}
		ErrorResponse error = responseTo(failure);
		if (error == null) {
			return null;
		}
		if (error.getStatusCode().is5xxServerError()) {
			ServerHttpObservationFilter.findObservationContext(request)
				.ifPresent((context) -> context.setError(failure));
			log(error, failure);
		}
		try {
			Problem.write(error, this.traceId.get(), response);
		}
		catch (IOException disconnected) {
			logger.debug("The problem detail could not be sent", disconnected);
		}
		return new ModelAndView();
	}

	private static void log(ErrorResponse error, Throwable failure) {
		String message = "Responding with %s: %s".formatted(error.getStatusCode().value(), failure);
		// Every request is refused while an index is being built, and health reports that
		if (failure instanceof CommandRejectedException rejected
				&& rejected.getReason() == CommandRejectedException.Reason.INDEX_INCOMPLETE) {
			logger.debug(message);
		}
		else {
			logger.warn(message);
		}
	}

	private static boolean isForAFilter(HttpServletRequest request, Throwable failure) {
		// Spring Security decides between 401, 403 and a login page
		return Denial.of(failure) != Denial.NONE
				|| (request.getAttribute(SessionFailures.ATTRIBUTE) instanceof SessionFailures session
						&& session.findGroupFailure(failure) != null);
	}

	/**
	 * Remove what {@code join()} or {@code get()} of a future has added.
	 */
	static Throwable unwrap(Exception ex) {
		return ((ex instanceof CompletionException || ex instanceof ExecutionException) && ex.getCause() != null)
				? ex.getCause() : ex;
	}

	private static @Nullable ErrorResponse responseTo(Throwable failure) {
		Throwable thrown = (failure instanceof CommandFailedException && failure.getCause() != null)
				? failure.getCause() : failure;
		if (thrown instanceof RemoteStatusException remote) {
			return remote;
		}
		if (thrown instanceof InvalidCursorException) {
			return Problem.INVALID_CURSOR.toResponse(thrown);
		}
		if (thrown instanceof UniqueIndexViolationException) {
			return Problem.DUPLICATE.toResponse(thrown);
		}
		if (thrown instanceof InvalidIdempotencyKeyException) {
			return Problem.INVALID_KEY.toResponse(thrown);
		}
		if (thrown instanceof IdempotencyKeyReusedException) {
			return Problem.REUSED_KEY.toResponse(thrown);
		}
		Violations violations = Violations.ofCall(thrown);
		if (violations != null) {
			return violations.toResponse(thrown);
		}
		return (failure instanceof VrException own) ? Problem.of(own).toResponse(own) : null;
	}

}
