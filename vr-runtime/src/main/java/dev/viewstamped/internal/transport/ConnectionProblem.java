package dev.viewstamped.internal.transport;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the latest error or silence of an outbound connection, and describes it for
 * operators.
 */
final class ConnectionProblem {

	private static final long CONNECT_GRACE_NANOS = Duration.ofSeconds(1).toNanos();

	private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

	private final TransportContext context;

	private @Nullable String description = "no connection attempt yet";

	/** Whether a connect attempt is in progress or has timed out. */
	private boolean waiting;

	private long waitingSince;

	ConnectionProblem(TransportContext context) {
		this.context = context;
	}

	synchronized void onConnecting() {
		if (!this.waiting) {
			this.waiting = true;
			this.waitingSince = this.context.nanoTime();
		}
	}

	synchronized void clear() {
		this.description = null;
		this.waiting = false;
	}

	synchronized void set(String problem) {
		this.description = problem;
		this.waiting = false;
	}

	/**
	 * Record why a connect attempt failed.
	 * @return whether the problem differs from the previous one
	 */
	synchronized boolean set(ConnectFailedException failure) {
		String before = this.description;
		this.description = failure.getMessage();
		this.waiting = failure.kind() == ConnectFailedException.Kind.TIMEOUT;
		return this.description != null && !this.description.equals(before);
	}

	synchronized ConnectionReport report(int memberId, String address, boolean connected,
			@Nullable OutboundConnection connection, boolean unanswered) {
		long now = this.context.nanoTime();
		long silentNanos = 0;
		if (this.waiting && now - this.waitingSince > CONNECT_GRACE_NANOS) {
			silentNanos = now - this.waitingSince;
		}
		else if (this.description == null && connection != null
				&& now - connection.lastReceivedNanos() > longestSilenceNanos(connection)) {
			silentNanos = now - connection.lastReceivedNanos();
		}
		if (silentNanos == 0) {
			return new ConnectionReport(memberId, address, connected, this.description);
		}
		return new ConnectionReport(memberId, address, connected,
				unanswered ? "it accepts connections, so it is busy or paused" : null,
				Duration.ofNanos(silentNanos).toSeconds(), unanswered || !this.waiting);
	}

	private long longestSilenceNanos(OutboundConnection connection) {
		// A client hears from an idle replica only in answer to its keep-alives
		return SILENCE_NANOS + (connection.isClient()
				? OutboundConnection.KEEP_ALIVE_INTERVAL.plus(this.context.settings().ioTimeout()).toNanos() : 0);
	}

}
