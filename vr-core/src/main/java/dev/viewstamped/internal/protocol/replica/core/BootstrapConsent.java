package dev.viewstamped.internal.protocol.replica.core;

import java.util.LinkedHashSet;
import java.util.Set;

import dev.viewstamped.internal.protocol.message.GetEpoch;

/**
 * Decides whether this replica may take part in bootstrapping a new group. The replica
 * first listens for peers that may know of an existing group. Time during which the
 * replica is paused does not count towards this listening phase.
 */
public final class BootstrapConsent {

	/** The maximum number of unknown peers to ask whether a group already exists. */
	private static final int MAX_UNKNOWN_PEERS = 8;

	private final ReplicaState state;

	/** IDs of replicas that connected to this one but are not known to be members. */
	private final Set<Integer> unknownPeers = new LinkedHashSet<>();

	private long askedNanos;

	private boolean knowsOfGroup;

	private long remainingNanos;

	private long tickedNanos;

	BootstrapConsent(ReplicaState state) {
		this.state = state;
		this.remainingNanos = state.options().start().bootstrapDelayNanos();
		this.tickedNanos = state.nowNanos();
	}

	/**
	 * Return whether bootstrap is allowed. It is not allowed if the settings forbid it
	 * now, if this member lost its previous state, or if an existing group was
	 * discovered.
	 */
	public boolean isAllowed() {
		return this.state.options().start().mayBootstrap() && !this.knowsOfGroup
				&& this.state.durability().whyStateLost() == null
				&& !this.state.options().policy().awaitsBootstrapDate(this.state.time().wallClockNanos());
	}

	/**
	 * Record that a group exists in a later epoch than the one this replica knows.
	 */
	public void groupFound() {
		this.knowsOfGroup = true;
	}

	public boolean knowsOfGroup() {
		return this.knowsOfGroup;
	}

	public void tick() {
		long elapsedNanos = this.state.nowNanos() - this.tickedNanos;
		this.tickedNanos = this.state.nowNanos();
		this.remainingNanos -= Math.min(elapsedNanos, this.state.timing().heartbeatIntervalNanos());
		if (this.state.nowNanos() - this.askedNanos >= 2 * this.state.timing().heartbeatIntervalNanos()) {
			askUnknownPeers();
		}
	}

	/**
	 * Ask the unknown peers for their epoch. They may be members of an existing group
	 * that has removed this replica, and such members send nothing unless they are asked.
	 */
	private void askUnknownPeers() {
		this.askedNanos = this.state.nowNanos();
		if (!this.knowsOfGroup) {
			for (int memberId : this.unknownPeers) {
				this.state.send(memberId, new GetEpoch(this.state.header()));
			}
		}
	}

	/**
	 * Handle a connection from a replica that is not a known member. This restarts the
	 * listening phase so that the peer has time to report the group's location.
	 */
	public void onUnknownPeer(int memberId) {
		if (this.unknownPeers.size() < MAX_UNKNOWN_PEERS) {
			this.unknownPeers.add(memberId);
		}
		askUnknownPeers();
		this.remainingNanos = Math.max(this.state.timing().viewChangeTimeoutNanos(),
				this.state.options().start().bootstrapDelayNanos());
	}

	public boolean hasListened() {
		return this.remainingNanos <= 0;
	}

}
