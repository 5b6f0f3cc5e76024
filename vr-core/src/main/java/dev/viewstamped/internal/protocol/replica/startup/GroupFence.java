package dev.viewstamped.internal.protocol.replica.startup;

import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.Condition;

/**
 * Fences off a stale replica. The replica stops if it has no quorum and learns that other
 * members have formed a group with a different ID. A replica that is in contact with a
 * quorum of its own group continues, because the other group must be the stale one.
 */
public final class GroupFence {

	private static final long NEVER = Long.MIN_VALUE;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private long foreignSinceNanos = NEVER;

	public GroupFence(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	/**
	 * Handle a message from a member's address that carries a different group ID.
	 */
	public void onForeign(int memberId, UUID group) {
		if (this.state.options().autopilot() != null) {
			// With discovery, another group may simply be reusing the address. The
			// Discoverer decides which of two groups yields
			return;
		}
		if (this.failureDetector.reachable() >= this.state.quorums().majority()) {
			this.foreignSinceNanos = NEVER;
		}
		else if (this.foreignSinceNanos == NEVER) {
			this.foreignSinceNanos = this.state.nowNanos();
		}
		else if (this.state.nowNanos() - this.foreignSinceNanos >= this.state.timing().viewChangeTimeoutNanos()) {
			this.state.stop(new Condition.OtherGroup(this.state.groupId(), memberId, group));
		}
	}

	public void tick() {
		if (this.foreignSinceNanos != NEVER && this.failureDetector.reachable() >= this.state.quorums().majority()) {
			this.foreignSinceNanos = NEVER;
		}
	}

}
