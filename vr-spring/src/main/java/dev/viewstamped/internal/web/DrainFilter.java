package dev.viewstamped.internal.web;

import java.io.IOException;

import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;

/**
 * Reports the requests of a servlet application to a {@link ConnectionDrain}.
 */
public final class DrainFilter implements Filter, Ordered {

	private final ConnectionDrain drain;

	public DrainFilter(ConnectionDrain drain) {
		this.drain = drain;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		Runnable end = this.drain.onRequest(((HttpServletRequest) request).getHeader(HttpHeaders.UPGRADE),
				isHttp1(request) ? () -> ((HttpServletResponse) response).setHeader(HttpHeaders.CONNECTION, "close")
						: null);
		try {
			chain.doFilter(request, response);
		}
		finally {
			if (request.isAsyncStarted()) {
				request.getAsyncContext().addListener(new Completion(end));
			}
			else {
				end.run();
			}
		}
	}

	/** Return whether a request of the Servlet API, or any other, may be HTTP/1. */
	static boolean isHttp1(Object request) {
		return !(request instanceof ServletRequest servlet) || servlet.getProtocol().startsWith("HTTP/1");
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	private record Completion(Runnable end) implements AsyncListener {

		@Override
		public void onComplete(AsyncEvent event) {
			this.end.run();
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
			event.getAsyncContext().addListener(this);
		}

		@Override
		public void onTimeout(AsyncEvent event) {
			// Nothing to do, because the container calls onComplete after a timeout
		}

		@Override
		public void onError(AsyncEvent event) {
			// Nothing to do, because the container calls onComplete after an error
		}

	}

}
