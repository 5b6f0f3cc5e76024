package dev.viewstamped.internal.io.transport;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the latest error or silence of an outbound connection, and describes it for
 * operators.
 */
final class ConnectionProblem {

	private static final long SHORT_NANOS = Duration.ofSeconds(1).toNanos();

	private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

	private final TransportContext context;

	private @Nullable String text = "no connection attempt yet";

	/** Whether a connect attempt is in progress or has timed out. */
	private boolean waiting;

	private long waitingSince;

	ConnectionProblem(TransportContext context) {
		this.context = context;
	}

	synchronized void dialling() {
		if (!this.waiting) {
			this.waiting = true;
			this.waitingSince = this.context.nanoTime();
		}
	}

	synchronized void clear() {
		this.text = null;
		this.waiting = false;
	}

	synchronized void set(String problem) {
		this.text = problem;
		this.waiting = false;
	}

	/**
	 * Record why a connect attempt failed.
	 * @return whether the problem differs from the previous one
	 */
	synchronized boolean set(ConnectFailedException failure) {
		String before = this.text;
		this.text = failure.getMessage();
		this.waiting = failure.kind() == ConnectFailedException.Kind.NO_ANSWER;
		return this.text != null && !this.text.equals(before);
	}

	synchronized ConnectionReport report(int memberId, String address, boolean connected,
			@Nullable OutboundConnection conversation) {
		long now = this.context.nanoTime();
		long silentNanos = 0;
		if (this.waiting && now - this.waitingSince > SHORT_NANOS) {
			silentNanos = now - this.waitingSince;
		}
		else if (this.text == null && conversation != null && now - conversation.heardNanos() > SILENCE_NANOS) {
			silentNanos = now - conversation.heardNanos();
		}
		return new ConnectionReport(memberId, address, connected, (silentNanos > 0) ? null : this.text,
				Duration.ofNanos(silentNanos).toSeconds());
	}

}
