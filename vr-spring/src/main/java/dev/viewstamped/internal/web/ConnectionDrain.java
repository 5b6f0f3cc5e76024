package dev.viewstamped.internal.web;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

/**
 * Drains HTTP keep-alive connections before shutdown by adding {@code Connection: close}
 * to each response. Otherwise the web server would close the connections as it stops,
 * including those on which a request has just arrived, and those callers would not know
 * whether their requests were executed. A filter reports the requests.
 */
public final class ConnectionDrain {

	/** The time without requests after which all clients are considered idle. */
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

	/**
	 * Count a request.
	 * @param protocol the {@code Upgrade} header of the request, if it has one
	 * @param closeConnection adds {@code Connection: close} to the response, or is
	 * {@code null} if the protocol forbids that header, as HTTP/2 does
	 * @return the callback to run once when the request has ended
	 */
	Runnable onRequest(@Nullable String protocol, @Nullable Runnable closeConnection) {
		// The JDK's client offers h2c with every ordinary request
		boolean upgrade = protocol != null && !protocol.equalsIgnoreCase("h2c");
		if (this.draining && !upgrade && closeConnection != null) {
			closeConnection.run();
			return this.closing.begin();
		}
		return upgrade ? () -> {
		} : this.persistent.begin();
	}

	public int openRequests() {
		return this.persistent.inFlight.get() + this.closing.inFlight.get();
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
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Tracks in-flight requests.
	 */
	private static final class Traffic {

		private final AtomicInteger inFlight = new AtomicInteger();

		@SuppressWarnings("UnnecessaryLambda") // Allocated once, for all requests
		private final Runnable end = () -> {
			recordActivity();
			this.inFlight.decrementAndGet();
		};

		private volatile long latestNanos = System.nanoTime() - QUIET_NANOS;

		Runnable begin() {
			this.inFlight.incrementAndGet();
			return this.end;
		}

		void recordActivity() {
			this.latestNanos = System.nanoTime();
		}

		boolean isQuiet() {
			return this.inFlight.get() == 0 && System.nanoTime() - this.latestNanos >= QUIET_NANOS;
		}

	}

}
