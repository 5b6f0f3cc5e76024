package dev.viewstamped.internal.protocol.replica.core;

import java.util.LinkedHashSet;
import java.util.Set;

import dev.viewstamped.internal.protocol.message.GetEpoch;

/**
 * Decides whether this replica may take part in forming a new group. It first waits for
 * those who may know of a group, and only time in which it runs counts.
 */
public final class BootstrapConsent {

	/** Any of them can tell where the group is. */
	private static final int MAX_STRANGERS = 8;

	private final ReplicaState state;

	/** Those who have dialled this replica without being members, as far as it knows. */
	private final Set<Integer> strangers = new LinkedHashSet<>();

	private long askedNanos;

	private boolean knowsOfGroup;

	private long leftNanos;

	private long tickedNanos;

	BootstrapConsent(ReplicaState state) {
		this.state = state;
		this.leftNanos = state.options().formationDelayNanos();
		this.tickedNanos = state.nowNanos();
	}

	/**
	 * Not if the operator says so, not if this member has had a state that it has lost,
	 * and not if it has heard of a group.
	 */
	public boolean isAllowed() {
		return this.state.options().mayForm() && !this.knowsOfGroup && this.state.durability().whyStateLost() == null;
	}

	/**
	 * There is a group, in a later epoch than the one that this replica knows.
	 */
	public void groupFound() {
		this.knowsOfGroup = true;
	}

	public boolean knowsOfGroup() {
		return this.knowsOfGroup;
	}

	public void tick() {
		long passedNanos = this.state.nowNanos() - this.tickedNanos;
		this.tickedNanos = this.state.nowNanos();
		this.leftNanos -= Math.min(passedNanos, this.state.timing().heartbeatIntervalNanos());
		if (this.state.nowNanos() - this.askedNanos >= 2 * this.state.timing().heartbeatIntervalNanos()) {
			ask();
		}
	}

	/**
	 * Those who have replaced this member still dial it, and say nothing by themselves.
	 */
	private void ask() {
		this.askedNanos = this.state.nowNanos();
		if (!this.knowsOfGroup) {
			for (int memberId : this.strangers) {
				this.state.send(memberId, new GetEpoch(this.state.header()));
			}
		}
	}

	/**
	 * A replica that is not among the members has dialled this one, and gets time to tell
	 * where the group is.
	 */
	public void onStranger(int memberId) {
		if (this.strangers.size() < MAX_STRANGERS) {
			this.strangers.add(memberId);
		}
		ask();
		this.leftNanos = Math.max(this.state.timing().viewChangeTimeoutNanos(),
				this.state.options().formationDelayNanos());
	}

	public boolean hasListened() {
		return this.leftNanos <= 0;
	}

}
