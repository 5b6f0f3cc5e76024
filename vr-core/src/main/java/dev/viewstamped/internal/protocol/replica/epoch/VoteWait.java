package dev.viewstamped.internal.protocol.replica.epoch;

import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.AutopilotOptions;

/**
 * Delays the readiness of a new standby while the group lacks a voter. A platform takes
 * readiness as permission to stop another instance, so the standby should get its vote
 * first. The wait is limited, because the standby can serve without a vote.
 */
final class VoteWait {

	private static final long MAX_NANOS = 10_000_000_000L;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	/** When this replica could first have been promoted. */
	private long sinceNanos = Peer.NEVER;

	private boolean over;

	VoteWait(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	void update(AutopilotOptions options) {
		if (this.over || !this.state.isNormal()) {
			return;
		}
		if (this.sinceNanos == Peer.NEVER && this.failureDetector.lifecycle(this.state.self()) != Lifecycle.STARTING) {
			this.sinceNanos = this.state.nowNanos();
		}
		boolean due = this.state.isStandby() && this.failureDetector.reachable() < options.members();
		this.over = !due || (this.sinceNanos != Peer.NEVER && this.state.nowNanos() - this.sinceNanos >= MAX_NANOS);
	}

	boolean isWaiting() {
		return !this.over && this.state.isStandby();
	}

}
