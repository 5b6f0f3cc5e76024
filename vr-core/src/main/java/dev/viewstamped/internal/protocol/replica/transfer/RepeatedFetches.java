package dev.viewstamped.internal.protocol.replica.transfer;

import org.jspecify.annotations.Nullable;

import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Notices when commands outrun a state transfer, so that one checkpoint is needed right
 * after another, and then asks the primary to {@link SlowDown slow down}.
 * <p>
 * An attempt consists of waiting while the source hashes a checkpoint, and of fetching
 * its pages. The source must retain the entries of both phases.
 * <p>
 * Pacing is limited to a few attempts and minutes, and is followed by a much longer rest.
 * That cannot stop the group: if a quorum needs this replica, nothing commits without it,
 * and so nothing outruns it.
 */
final class RepeatedFetches {

	/**
	 * Earlier attempts are forgotten once no page has arrived for this many view-change
	 * timeouts plus their duration. A stuck transfer then no longer slows the group down.
	 */
	private static final int REPETITION_TIMEOUTS = 30;

	private static final int MAX_PACED_ATTEMPTS = 3;

	/** The longest first period of pacing. It doubles after each rest. */
	private static final long MAX_PACED_NANOS = 120_000_000_000L;

	/**
	 * How many times as long as the pacing the first rest is. That factor doubles too.
	 */
	private static final int REST_FACTOR = 8;

	private static final long MAX_REST_NANOS = 3_600_000_000_000L;

	private static final int MAX_DOUBLINGS = 3;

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

	private int pacedAttempts;

	private long pacedNanos;

	private int rests;

	private long restEndNanos;

	RepeatedFetches(ReplicaState state) {
		this.state = state;
		this.lastActivityNanos = state.nowNanos();
		this.lastPagesNanos = state.nowNanos();
		this.sentNanos = state.nowNanos();
		this.restEndNanos = state.nowNanos();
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
		if (this.pacedAttempts >= MAX_PACED_ATTEMPTS) {
			rest();
		}
	}

	void onPagesReceived() {
		recordActivity();
		this.lastPagesNanos = this.state.nowNanos();
		askToSlowDown(null);
	}

	void onCompleted() {
		this.pacedAttempts += (this.pacedNanos > 0) ? 1 : 0;
		this.longestAttemptNanos = Math.max(this.longestAttemptNanos, this.attemptNanos);
		this.attemptNanos = 0;
		this.fetching = false;
	}

	boolean isResting() {
		return this.state.nowNanos() - this.restEndNanos < 0;
	}

	private void rest() {
		this.restEndNanos = this.state.nowNanos()
				+ Math.min(MAX_REST_NANOS, (REST_FACTOR * this.pacedNanos) << this.rests);
		this.rests = Math.min(this.rests + 1, MAX_DOUBLINGS);
		this.pacedAttempts = 0;
		this.pacedNanos = 0;
	}

	private void recordActivity() {
		long nowNanos = this.state.nowNanos();
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		if (nowNanos - this.lastPagesNanos > REPETITION_TIMEOUTS * timeoutNanos + this.longestAttemptNanos) {
			this.longestAttemptNanos = 0;
			this.pacedAttempts = 0;
			this.pacedNanos = 0;
		}
		if (nowNanos - this.lastActivityNanos > REPETITION_TIMEOUTS * timeoutNanos + this.longestAttemptNanos) {
			// The replica has kept up with the log since its last transfer
			this.rests = 0;
			this.restEndNanos = nowNanos;
		}
		// A long interruption says nothing about the duration of the next attempt
		this.attemptNanos += Math.min(nowNanos - this.lastActivityNanos, timeoutNanos);
		this.lastActivityNanos = nowNanos;
	}

	/** All members are asked, because a recovering replica may not know the primary. */
	private void askToSlowDown(@Nullable Long neededOpNumber) {
		long heartbeatNanos = this.state.timing().heartbeatIntervalNanos();
		long sinceNanos = this.state.nowNanos() - this.sentNanos;
		if (this.longestAttemptNanos < heartbeatNanos || sinceNanos < heartbeatNanos || isResting()) {
			return;
		}
		this.sentNanos = this.state.nowNanos();
		long expectedNanos = Math.max(this.longestAttemptNanos, this.attemptNanos);
		this.state.knownMembership().broadcast(new SlowDown(this.state.header(), neededOpNumber, expectedNanos));
		this.pacedNanos += Math.min(sinceNanos, SlowDown.VALID_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos());
		// The group tolerates fewer failures without a member, so it gets a whole attempt
		long minNanos = this.state.isMember() ? 2 * this.longestAttemptNanos : 0;
		if (this.pacedNanos > Math.max(minNanos, MAX_PACED_NANOS << this.rests)) {
			rest();
		}
	}

}
