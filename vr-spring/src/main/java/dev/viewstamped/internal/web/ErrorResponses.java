package dev.viewstamped.internal.web;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.InvalidCursorException;
import dev.viewstamped.InvalidIdempotencyKeyException;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.handler.failure.RemoteStatusException;
import dev.viewstamped.internal.handler.failure.Violations;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.spi.web.Problem;
import org.jspecify.annotations.Nullable;

import org.springframework.web.ErrorResponse;

/**
 * Chooses the default response to an exception of this library, on either web stack.
 */
final class ErrorResponses {

	private ErrorResponses() {
	}

	/**
	 * Unwrap the exception that {@code join()} or {@code get()} of a future has thrown.
	 */
	static Throwable unwrap(Throwable ex) {
		return ((ex instanceof CompletionException || ex instanceof ExecutionException) && ex.getCause() != null)
				? ex.getCause() : ex;
	}

	static @Nullable ErrorResponse of(Throwable failure) {
		Throwable thrown = (failure instanceof CommandFailedException && failure.getCause() != null)
				? failure.getCause() : failure;
		return switch (thrown) {
			case RemoteStatusException remote -> remote;
			case InvalidCursorException _ -> Problem.INVALID_CURSOR.toResponse(thrown);
			case UniqueIndexViolationException _ -> Problem.DUPLICATE.toResponse(thrown);
			case InvalidIdempotencyKeyException _ -> Problem.INVALID_KEY.toResponse(thrown);
			case IdempotencyKeyReusedException _ -> Problem.REUSED_KEY.toResponse(thrown);
			default -> {
				Violations violations = Violations.ofCall(thrown);
				if (violations != null) {
					yield violations.toResponse(thrown);
				}
				yield (failure instanceof VrException own) ? Problem.of(own).toResponse(own) : null;
			}
		};
	}

	static ThrottledLog newLog() {
		return new ThrottledLog(NonBlockingLog.of(ErrorResponses.class), System::nanoTime);
	}

	static void log(ThrottledLog log, ErrorResponse error, Throwable failure) {
		// An index build is no fault, and health reports it
		if (!(failure instanceof CommandRejectedException rejected
				&& rejected.getReason() == CommandRejectedException.Reason.INDEX_INCOMPLETE)) {
			log.warn(error.getStatusCode(), "Responding with %s: %s".formatted(error.getStatusCode().value(), failure),
					null);
		}
	}

}
