package dev.viewstamped.internal.web;

import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.handler.failure.Denial;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.spi.web.Problem;
import dev.viewstamped.internal.spi.web.SessionFailures;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.observation.ServerRequestObservationContext;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;

/**
 * Answers the library's exceptions with problem details in WebFlux. It sees what the
 * application's {@code @ExceptionHandler} methods do not handle, and failures to load or
 * save an HTTP session, which arise in filters.
 */
public final class ProblemWebExceptionHandler implements WebExceptionHandler, Ordered {

	/** Orders this handler before Spring Boot's, which answers every exception. */
	private static final int ORDER = -2;

	private final ThrottledLog log = ErrorResponses.newLog();

	private final Supplier<@Nullable String> traceId;

	public ProblemWebExceptionHandler(Supplier<@Nullable String> traceId) {
		this.traceId = traceId;
	}

	@Override
	public int getOrder() {
		return ORDER;
	}

	@Override
	public Mono<Void> handle(ServerWebExchange exchange, Throwable thrown) {
		Throwable failure = ErrorResponses.unwrap(thrown);
		Throwable cause = (failure instanceof CommandFailedException) ? failure.getCause() : null;
		if (cause != null && AnnotatedElementUtils.hasAnnotation(cause.getClass(), ResponseStatus.class)) {
			// Rethrow the cause: Spring Boot sees @ResponseStatus only at the top level
			return Mono.error(cause);
		}
		ErrorResponse error = (cause instanceof ErrorResponse own) ? own : responseTo(failure, exchange);
		if (error == null || exchange.getResponse().isCommitted()) {
			return Mono.error(thrown);
		}
		if (error.getStatusCode().is5xxServerError()) {
			ServerRequestObservationContext.findCurrent(exchange.getAttributes())
				.ifPresent((context) -> context.setError(failure));
			ErrorResponses.log(this.log, error, failure);
		}
		return write(error, exchange.getResponse());
	}

	private static @Nullable ErrorResponse responseTo(Throwable failure, ServerWebExchange exchange) {
		SessionFailures session = exchange.getAttribute(SessionFailures.ATTRIBUTE);
		VrException ofSession = (session != null) ? session.findGroupFailure(failure) : null;
		if (session != null && ofSession != null) {
			return session.problemOf(ofSession).toResponse(ofSession);
		}
		if (failure instanceof CommandFailedException && Denial.of(failure) != Denial.NONE) {
			// Answer a handler's security exception here, because it is wrapped, and
			// Spring Security's filter does not look at causes
			HttpStatus status = (Denial.of(failure) == Denial.ACCESS) ? HttpStatus.FORBIDDEN : HttpStatus.UNAUTHORIZED;
			return new Problem(status, "access-denied", "Access is denied.").toResponse(failure);
		}
		return ErrorResponses.of(failure);
	}

	private Mono<Void> write(ErrorResponse error, ServerHttpResponse response) {
		HttpHeaders headers = response.getHeaders();
		List.copyOf(headers.headerNames()).stream().filter(Problem::describesContent).forEach(headers::remove);
		response.setStatusCode(error.getStatusCode());
		headers.setContentType(MediaType.APPLICATION_PROBLEM_JSON);
		headers.setCacheControl(CacheControl.noStore());
		headers.addAll(error.getHeaders());
		return response
			.writeWith(Mono.just(response.bufferFactory().wrap(Problem.json(error.getBody(), this.traceId.get()))));
	}

}
