package dev.viewstamped.internal.feature.session;

import java.io.IOException;
import java.util.function.Supplier;

import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.session.SessionRequest.Caller;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.spi.web.Problem;
import dev.viewstamped.internal.spi.web.SessionFailures;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;

/**
 * Servlet filter that wraps Spring Session's filter. It limits a request to one wait for
 * an unavailable group, responds to session failures with problem details, and saves the
 * session when an asynchronous request completes without a dispatch.
 */
public final class SessionRequestFilter implements Filter {

	private static final Log logger = NonBlockingLog.of(SessionRequestFilter.class);

	private static final String STATE = SessionFailures.ATTRIBUTE;

	private final Supplier<? extends Filter> sessionFilter;

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	private final Supplier<@Nullable String> traceId;

	/**
	 * Create a new filter, which must be registered immediately before Spring Session's.
	 * @param sessionFilter supplies Spring Session's filter, and is not called before the
	 * first request
	 * @param traceId supplies the ID of the calling thread's trace, if there is one
	 */
	public SessionRequestFilter(Supplier<? extends Filter> sessionFilter, Supplier<@Nullable String> traceId) {
		this.traceId = traceId;
		this.sessionFilter = sessionFilter;
	}

	/**
	 * Create the companion filter, which records that a request has reached its servlet.
	 * @return a filter that must be registered after all others
	 */
	public static Filter lastInChain() {
		return (request, response, chain) -> {
			SessionRequest.current().servletReached();
			chain.doFilter(request, response);
		};
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		SessionRequest state = (request.getAttribute(STATE) instanceof SessionRequest known) ? known
				: new SessionRequest();
		request.setAttribute(STATE, state);
		filter(state, (HttpServletRequest) request, (HttpServletResponse) response, chain);
		if (request.isAsyncStarted()) {
			request.getAsyncContext()
				.addListener(new SaveOnCompletion(state, (HttpServletRequest) request, (HttpServletResponse) response));
		}
	}

	private void filter(SessionRequest state, HttpServletRequest request, HttpServletResponse response,
			FilterChain chain) throws IOException, ServletException {
		boolean errorPage = request.getDispatcherType() == DispatcherType.ERROR;
		HttpStatus status = HttpStatus.resolve(response.getStatus());
		state.onDispatch(request, response);
		Runnable unbind = state.bind();
		try {
			if (errorPage) {
				// Do not call Spring Session's filter here, because the servlet container
				// itself runs that filter for an error dispatch
				doFilterAs(Caller.LOOKUP, chain, request, response);
			}
			else {
				filterWithSession(state, request, response, chain);
			}
		}
		catch (IOException | ServletException | RuntimeException ex) {
			VrException failure = state.findGroupFailure(ex);
			if (failure == null || response.isCommitted()) {
				throw ex;
			}
			Problem problem = (errorPage && status != null) ? new Problem(status, "session-unavailable",
					"The error page requires the session, which is unavailable.") : state.problemOf(failure);
			this.throttled.warn(problem.status(),
					"Responding with %s, because the HTTP session or the login could not be loaded or saved: %s"
						.formatted(problem.status().value(), failure.getMessage()),
					null);
			Problem.write(problem.toResponse(failure), this.traceId.get(), response);
		}
		finally {
			unbind.run();
		}
	}

	private void filterWithSession(SessionRequest state, HttpServletRequest request, HttpServletResponse response,
			FilterChain chain) throws IOException, ServletException {
		FilterChain application = (wrapped, wrappedResponse) -> {
			if (state.hasOwnSession()) {
				// Make Spring Session cache whether the session ID is valid. Otherwise it
				// would look the ID up again if application code commits the response
				// after an asynchronous dispatch
				((HttpServletRequest) wrapped).isRequestedSessionIdValid();
			}
			doFilterAs(Caller.APPLICATION, chain, new SessionRequestWrapper((HttpServletRequest) wrapped, state),
					new SessionResponseWrapper((HttpServletResponse) wrappedResponse, state::isSessionUsed));
		};
		doFilterAs(Caller.SPRING_SESSION, (in, out) -> this.sessionFilter.get().doFilter(in, out, application), request,
				response);
	}

	private static void doFilterAs(Caller caller, FilterChain chain, ServletRequest request, ServletResponse response)
			throws IOException, ServletException {
		try {
			SessionRequest.as(caller).call(() -> {
				chain.doFilter(request, response);
				return null;
			});
		}
		catch (IOException | ServletException | RuntimeException ex) {
			throw ex;
		}
		catch (Exception ex) {
			throw new ServletException(ex);
		}
	}

	/**
	 * Passes the request through Spring Session's filter once more on completion. Spring
	 * Session saves at the end of a dispatch, but no dispatch follows
	 * {@code AsyncContext.complete()}.
	 */
	private final class SaveOnCompletion implements AsyncListener {

		private final SessionRequest state;

		private final HttpServletRequest request;

		private final HttpServletResponse response;

		private SaveOnCompletion(SessionRequest state, HttpServletRequest request, HttpServletResponse response) {
			this.state = state;
			this.request = request;
			this.response = response;
		}

		@Override
		public void onComplete(AsyncEvent event) throws IOException {
			try {
				filter(this.state, this.request, this.response, (_, _) -> {
				});
			}
			catch (ServletException ex) {
				throw new IOException("The HTTP session could not be saved", ex);
			}
		}

		@Override
		public void onTimeout(AsyncEvent event) {
		}

		@Override
		public void onError(AsyncEvent event) {
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
			// No need to register again: doFilter adds a listener for each asynchronous
			// cycle
		}

	}

}
