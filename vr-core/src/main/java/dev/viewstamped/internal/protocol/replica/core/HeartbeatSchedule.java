package dev.viewstamped.internal.protocol.replica.core;

import dev.viewstamped.internal.protocol.model.Membership;
import org.jspecify.annotations.Nullable;

/**
 * Decides when pings and the primary's heartbeats are due. Not in the paper.
 * <p>
 * The cost of a lightly loaded replica is in waking up. So once a group has been healthy
 * for a view-change timeout, it is <i>steady</i>: all its periodic messages are sent
 * together, and less often. Commands do not change that, because their own messages serve
 * as heartbeats. The primary sets the pace, and the others send their pings when they
 * receive its ping. Timeouts still count from the last message, so a failure is detected
 * no later.
 */
public final class HeartbeatSchedule {

	private final ReplicaState state;

	private @Nullable Membership membership;

	/** When the group last changed or was unhealthy. */
	private long activeNanos;

	private boolean steady;

	/** When the latest exchange of a steady group began. */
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
		if (!healthy || isMembershipChanging()) {
			this.membership = this.state.knownMembership().membership();
			onChange();
		}
		boolean wasSteady = this.steady;
		this.steady = now - this.activeNanos >= this.state.timing().viewChangeTimeoutNanos();
		if (!wasSteady || nanosUntilExchange() <= 0) {
			this.exchangeNanos = now;
		}
	}

	/**
	 * Return to the normal interval for a while, because other replicas or timers may
	 * have to react.
	 */
	void onChange() {
		this.activeNanos = this.state.nowNanos();
		this.steady = false;
	}

	@SuppressWarnings("ReferenceEquality") // Every change creates a new one
	private boolean isMembershipChanging() {
		return this.membership != this.state.knownMembership().membership() || this.state.knownMembership().endsEpoch();
	}

	boolean isSteady() {
		return this.steady && !isMembershipChanging();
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
	 * @param hasNews whether a receiver may lack something that the message tells
	 */
	public long nanosUntilDue(long sentNanos, boolean hasNews) {
		if (!this.steady || hasNews
				|| this.state.timing().idleIntervalNanos() == this.state.timing().heartbeatIntervalNanos()) {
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
