package dev.viewstamped.internal.web;

import java.io.IOException;
import java.util.function.Supplier;

import dev.viewstamped.internal.handler.failure.Denial;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.spi.web.Problem;
import dev.viewstamped.internal.spi.web.SessionFailures;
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

	private final ThrottledLog log = ErrorResponses.newLog();

	private final Supplier<@Nullable String> traceId;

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
		Throwable failure = ErrorResponses.unwrap(ex);
		if (response.isCommitted() || isForAFilter(request, failure)) {
			return null;
		}
		ErrorResponse error = ErrorResponses.of(failure);
		if (error == null) {
			return null;
		}
		if (error.getStatusCode().is5xxServerError()) {
			ServerHttpObservationFilter.findObservationContext(request)
				.ifPresent((context) -> context.setError(failure));
			ErrorResponses.log(this.log, error, failure);
		}
		try {
			Problem.write(error, this.traceId.get(), response);
		}
		catch (IOException disconnected) {
			logger.debug("The problem detail could not be sent", disconnected);
		}
		return new ModelAndView();
	}

	private static boolean isForAFilter(HttpServletRequest request, Throwable failure) {
		// Leave security exceptions to Spring Security, and failures to load or save the
		// HTTP session to the session filter
		return Denial.of(failure) != Denial.NONE
				|| (request.getAttribute(SessionFailures.ATTRIBUTE) instanceof SessionFailures session
						&& session.findGroupFailure(failure) != null);
	}

}
