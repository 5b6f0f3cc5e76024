package dev.viewstamped.internal.protocol.replica.epoch;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import org.jspecify.annotations.Nullable;

/**
 * Lifecycle of a non-voting standby (§7.5): starts this replica as one, and detects when
 * the group has dropped it, so that it can rejoin. A standby begins without a log, asks
 * for that of the view that the members are normal in, and from then on appends and
 * executes like a backup, so that it lacks hardly anything when it becomes a member. As
 * nobody counts on what it says, it has nothing to recover.
 */
public final class StandbyLifecycle {

	/**
	 * A group that is silent for so long may have gone elsewhere, or have forgotten this.
	 */
	static final int SILENT_TIMEOUTS = 30;

	private final ReplicaState state;

	private final Transitions transitions;

	private final FailureDetector liveness;

	/** When a member was in contact last. */
	private long heardNanos;

	public StandbyLifecycle(ReplicaState state, Transitions transitions, FailureDetector liveness) {
		this.state = state;
		this.transitions = transitions;
		this.liveness = liveness;
		this.heardNanos = state.nowNanos();
	}

	/**
	 * Begin to follow the group, if that is what this replica was created for.
	 */
	public void start() {
		GroupLocation located = this.state.options().located();
		Standby self = (located != null) ? located.membership().standby(this.state.self()) : null;
		if (located != null && self != null) {
			this.transitions.startAsStandby(located.groupId(), self.incarnation(), located.membership().crashVector());
		}
	}

	/**
	 * The membership after an entry that was executed. A standby that made room for
	 * another one has no place any more, and neither has one whose address belongs to a
	 * later process.
	 */
	public void executed(Membership membership) {
		if (!this.state.isStandby()) {
			return;
		}
		Standby self = membership.standby(this.state.self());
		boolean goesOn = (self != null) ? self.incarnation() <= this.state.incarnation()
				: membership.nextMemberId() <= this.state.self()
						|| membership.configuration().contains(this.state.self());
		if (!goesOn) {
			this.state.participants().losePlace();
		}
	}

	public void tick() {
		if (!this.state.isStandby() || this.liveness.reachable() > 0) {
			this.heardNanos = this.state.nowNanos();
		}
		else if (this.state.nowNanos() - this.heardNanos > SILENT_TIMEOUTS
				* this.state.timing().viewChangeTimeoutNanos()) {
			this.state.participants().losePlace();
		}
	}

	/**
	 * The replica did not run for a while.
	 */
	public void onGap() {
		this.heardNanos = this.state.nowNanos();
	}

	/**
	 * Where the group is that this standby has no place in any more: its process may ask
	 * for another one.
	 * @return {@code null} while it has one
	 */
	public @Nullable GroupLocation relocation() {
		return this.state.participants().hasLostPlace()
				? new GroupLocation(this.state.groupId(), this.state.participants().membership(), this.state.view())
				: null;
	}

}
