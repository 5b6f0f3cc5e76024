package dev.viewstamped.internal.web;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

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
 * Servlet filter that drains HTTP keep-alive connections before shutdown by adding
 * {@code Connection: close} to each response. Otherwise the web server would close the
 * connections as it stops, including those on which a request has just arrived, and those
 * callers would not know whether their requests were executed.
 */
public final class ConnectionDrain implements Filter, Ordered {

	/**
	 * An active client sends its next request within this time of receiving a response.
	 */
	private static final long QUIET_NANOS = Duration.ofMillis(100).toNanos();

	private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

	private static final long POLL_MILLIS = 5;

	/** Requests whose responses leave the connection open. */
	private final Traffic persistent = new Traffic();

	/** Requests whose responses close the connection. */
	private final Traffic closing = new Traffic();

	private final Runnable closePort;

	private volatile boolean draining;

	/**
	 * Create a new drain.
	 * @param closePort makes the web server stop accepting connections while it still
	 * serves the open ones; a no-op if the server does not support this
	 */
	public ConnectionDrain(Runnable closePort) {
		this.closePort = closePort;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		if (!this.draining) {
			this.persistent.pass(request, response, chain);
		}
		else if (((HttpServletRequest) request).getHeader(HttpHeaders.UPGRADE) != null) {
			chain.doFilter(request, response);
		}
		else {
			((HttpServletResponse) response).setHeader(HttpHeaders.CONNECTION, "close");
			this.closing.pass(request, response, chain);
		}
	}

	/**
	 * Start closing each connection after its next response.
	 */
	public void start() {
		this.draining = true;
	}

	/**
	 * Wait until the active connections have been closed, close the port, and then wait
	 * for requests from clients that connected just before it closed.
	 */
	public void finish() {
		awaitQuiet(this.persistent);
		this.closePort.run();
		this.closing.recordActivity();
		awaitQuiet(this.closing);
	}

	private static void awaitQuiet(Traffic traffic) {
		long start = System.nanoTime();
		try {
			while (!traffic.isQuiet() && System.nanoTime() - start < TIMEOUT_NANOS) {
				TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	/**
	 * Tracks in-flight requests, including asynchronous ones.
	 */
	private static final class Traffic implements AsyncListener {

		private final AtomicInteger inFlight = new AtomicInteger();

		private volatile long latestNanos = System.nanoTime() - QUIET_NANOS;

		void pass(ServletRequest request, ServletResponse response, FilterChain chain)
				throws IOException, ServletException {
			this.inFlight.incrementAndGet();
			try {
				chain.doFilter(request, response);
			}
			finally {
				if (request.isAsyncStarted()) {
					request.getAsyncContext().addListener(this);
				}
				else {
					requestCompleted();
				}
			}
		}

		void recordActivity() {
			this.latestNanos = System.nanoTime();
		}

		private void requestCompleted() {
			recordActivity();
			this.inFlight.decrementAndGet();
		}

		boolean isQuiet() {
			return this.inFlight.get() == 0 && System.nanoTime() - this.latestNanos >= QUIET_NANOS;
		}

		@Override
		public void onComplete(AsyncEvent event) {
			requestCompleted();
		}

		@Override
		public void onStartAsync(AsyncEvent event) {
			event.getAsyncContext().addListener(this);
		}

		@Override
		public void onTimeout(AsyncEvent event) {
			// onComplete is still called
		}

		@Override
		public void onError(AsyncEvent event) {
			// onComplete is still called
		}

	}

}
