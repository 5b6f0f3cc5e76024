package dev.viewstamped.internal.protocol.replica.autopilot;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;

/**
 * Keeps a new standby from reporting that it is ready while the group has too few
 * reachable members. During a rolling update, a platform such as Kubernetes stops the
 * next instance once this one is ready, so the standby should be promoted first. The wait
 * is limited, because a standby can serve requests too. It is not limited while the
 * platform could delete a directory that the group still needs.
 */
final class VoteWait {

	private static final long MAX_NANOS = 10_000_000_000L;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	/** When this replica could first have been promoted. */
	private long sinceNanos = Peer.NEVER;

	/** The end of the log with which this replica first became normal. */
	private long firstOpNumber = Long.MAX_VALUE;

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
		this.firstOpNumber = Math.min(this.firstOpNumber, this.state.log().opNumber());
		// After a restart, the release may be among the entries that are not committed
		boolean mayBeReleased = isReleased() || this.state.commitNumber() < this.firstOpNumber;
		if (this.state.identifiesByDirectory() && this.state.isStandby()
				&& (this.state.durability().awaitsFirstWrite() || isLosingMember() || mayBeReleased)) {
			return;
		}
		boolean due = this.state.isStandby() && this.failureDetector.reachable() < options.voters();
		this.over = !due || (this.sinceNanos != Peer.NEVER && this.state.nowNanos() - this.sinceNanos >= MAX_NANOS);
	}

	boolean isWaiting() {
		// A standby that has restarted after its leave is about to join under a new ID
		boolean rejoins = isReleased() && !this.failureDetector.isStopping(this.state.self());
		return (!this.over || rejoins) && this.state.isStandby();
	}

	private boolean isLosingMember() {
		Configuration members = this.state.configuration();
		return this.failureDetector.reachable() < members.size()
				|| members.members().stream().map(Member::memberId).anyMatch(this.failureDetector::isStopping);
	}

	private boolean isReleased() {
		return this.state.knownMembership().membership().isLeaving(this.state.self());
	}

}
