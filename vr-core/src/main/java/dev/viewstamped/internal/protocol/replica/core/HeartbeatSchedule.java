package dev.viewstamped.internal.protocol.replica.core;

/**
 * Decides when pings and the primary's heartbeats are due. Not in the paper.
 * <p>
 * The cost of an idle replica is in waking up. So once a healthy group has appended
 * nothing for a view-change timeout, all its periodic messages are sent together, and
 * less often. The primary sets the pace, and the others send their pings when they
 * receive its ping. Timeouts still count from the last message, so a failure is detected
 * no later.
 */
public final class HeartbeatSchedule {

	private final ReplicaState state;

	private long opNumber;

	/** When the log last changed, or the group was last unhealthy. */
	private long activeNanos;

	private boolean idle;

	/** When the latest exchange of an idle group began. */
	private long exchangeNanos;

	HeartbeatSchedule(ReplicaState state) {
		this.state = state;
	}

	/**
	 * Start an exchange if one is due.
	 * @param healthy whether all members are in contact, and none has a problem or is
	 * stopping
	 */
	void tick(boolean healthy) {
		long now = this.state.nowNanos();
		if (!healthy || this.opNumber != this.state.log().opNumber() || this.opNumber != this.state.commitNumber()) {
			this.opNumber = this.state.log().opNumber();
			this.activeNanos = now;
		}
		boolean wasIdle = this.idle;
		this.idle = now - this.activeNanos >= this.state.timing().viewChangeTimeoutNanos()
				&& this.state.timing().idleIntervalNanos() > this.state.timing().heartbeatIntervalNanos();
		if (!wasIdle || nanosUntilExchange() <= 0) {
			this.exchangeNanos = now;
		}
	}

	public boolean isIdle() {
		return this.idle;
	}

	/**
	 * Join the exchange that the primary has started, unless this replica has just had
	 * one.
	 */
	void onPingOfPrimary() {
		if (this.state.nowNanos() - this.exchangeNanos > this.state.timing().heartbeatIntervalNanos()) {
			this.exchangeNanos = this.state.nowNanos();
		}
	}

	/**
	 * Return the time until a periodic message is due, which is not positive if it is.
	 * @param sentNanos when the message was last sent
	 */
	public long nanosUntilDue(long sentNanos) {
		if (!this.idle) {
			return sentNanos + this.state.timing().heartbeatIntervalNanos() - this.state.nowNanos();
		}
		return (sentNanos - this.exchangeNanos < 0) ? 0 : nanosUntilExchange();
	}

	private long nanosUntilExchange() {
		// Other replicas wait slightly longer, so that the primary's ping arrives first
		long slackNanos = this.state.isPrimary() ? 0 : this.state.timing().heartbeatIntervalNanos() / 5;
		return this.exchangeNanos + this.state.timing().idleIntervalNanos() + slackNanos - this.state.nowNanos();
	}

}
