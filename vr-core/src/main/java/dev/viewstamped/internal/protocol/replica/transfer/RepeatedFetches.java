package dev.viewstamped.internal.protocol.replica.transfer;

import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Notices when commands outrun a state transfer, so that one checkpoint is needed right
 * after another, and then asks the primary to {@link SlowDown slow down}.
 * <p>
 * An attempt consists of waiting while the source hashes a checkpoint, and of fetching
 * its pages. The source must retain the entries of both phases.
 */
final class RepeatedFetches {

	/**
	 * Earlier attempts are forgotten once no page has arrived for this many view-change
	 * timeouts plus their duration. A stuck transfer then no longer slows the group down.
	 */
	private static final int REPETITION_TIMEOUTS = 30;

	private final ReplicaState state;

	/** The longest of the completed attempts that have followed each other, or 0. */
	private long longestAttemptNanos;

	/** The duration of the current attempt up to {@link #lastActivityNanos}. */
	private long attemptNanos;

	private long lastActivityNanos;

	private long lastPagesNanos;

	private long sentNanos;

	private long requestedOpNumber;

	private boolean fetching;

	RepeatedFetches(ReplicaState state) {
		this.state = state;
		this.lastActivityNanos = state.nowNanos();
		this.lastPagesNanos = state.nowNanos();
		this.sentNanos = state.nowNanos();
	}

	/**
	 * Called for each request for entries. A source that has truncated them is silent
	 * until it has hashed a checkpoint, so the same request is repeated meanwhile.
	 */
	void onEntriesRequested(long fromOpNumber) {
		recordActivity();
		if (fromOpNumber != this.requestedOpNumber) {
			this.requestedOpNumber = fromOpNumber;
			this.attemptNanos = 0;
		}
		askToSlowDown(fromOpNumber);
	}

	/**
	 * Called when the fetch of a checkpoint starts. An abandoned fetch does not count
	 * towards the attempt, nor does the wait for the first one, which may be a partition.
	 */
	void onStarted() {
		recordActivity();
		if (this.fetching || this.longestAttemptNanos == 0) {
			this.attemptNanos = 0;
		}
		this.fetching = true;
	}

	void onPagesReceived() {
		recordActivity();
		this.lastPagesNanos = this.state.nowNanos();
		askToSlowDown(SlowDown.FETCHING_CHECKPOINT);
	}

	void onCompleted() {
		this.longestAttemptNanos = Math.max(this.longestAttemptNanos, this.attemptNanos);
		this.attemptNanos = 0;
		this.fetching = false;
	}

	private void recordActivity() {
		long nowNanos = this.state.nowNanos();
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		if (nowNanos - this.lastPagesNanos > REPETITION_TIMEOUTS * timeoutNanos + this.longestAttemptNanos) {
			this.longestAttemptNanos = 0;
		}
		// A long interruption says nothing about the duration of the next attempt
		this.attemptNanos += Math.min(nowNanos - this.lastActivityNanos, timeoutNanos);
		this.lastActivityNanos = nowNanos;
	}

	/** All members are asked, because a recovering replica may not know the primary. */
	private void askToSlowDown(long neededOpNumber) {
		long heartbeatNanos = this.state.timing().heartbeatIntervalNanos();
		if (this.longestAttemptNanos >= heartbeatNanos && this.state.nowNanos() - this.sentNanos >= heartbeatNanos) {
			this.sentNanos = this.state.nowNanos();
			long expectedNanos = Math.max(this.longestAttemptNanos, this.attemptNanos);
			this.state.participants().broadcast(new SlowDown(this.state.header(), neededOpNumber, expectedNanos));
		}
	}

}
