package dev.viewstamped.internal.protocol.replica.startup;

import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.Condition;

/**
 * Fences off a stale replica: stops it when it has no quorum and hears that other members
 * have formed a new group with a different id. One that is in contact with a quorum of
 * its own group goes on: what it hears is the leftover.
 */
public final class GroupFence {

	private static final long NEVER = Long.MIN_VALUE;

	private final ReplicaState state;

	private final FailureDetector liveness;

	private long foreignSinceNanos = NEVER;

	public GroupFence(ReplicaState state, FailureDetector liveness) {
		this.state = state;
		this.liveness = liveness;
	}

	/**
	 * A member's address answers in the name of another group.
	 */
	public void onForeign(int memberId, UUID group) {
		if (this.liveness.reachable() >= this.state.quorums().needed()) {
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
		if (this.foreignSinceNanos != NEVER && this.liveness.reachable() >= this.state.quorums().needed()) {
			this.foreignSinceNanos = NEVER;
		}
	}

}
