package dev.viewstamped.internal.protocol.replica.epoch;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import org.jspecify.annotations.Nullable;

/**
 * Lifecycle of a non-voting standby (§7.5). Starts this replica as a standby, and detects
 * when the group has dropped it so that it can rejoin. A standby starts with an empty log
 * and fetches the log of the view in which the members are normal. It then appends and
 * applies entries like a backup, so it is nearly up to date when it becomes a member. No
 * quorum relies on a standby, so it has nothing to recover.
 */
public final class StandbyLifecycle {

	/**
	 * A standby that hears from no member for this many view-change timeouts assumes that
	 * the group has dropped it.
	 */
	static final int SILENT_TIMEOUTS = 30;

	private final ReplicaState state;

	private final Transitions transitions;

	private final FailureDetector failureDetector;

	/** When a member was last in contact. */
	private long contactNanos;

	public StandbyLifecycle(ReplicaState state, Transitions transitions, FailureDetector failureDetector) {
		this.state = state;
		this.transitions = transitions;
		this.failureDetector = failureDetector;
		this.contactNanos = state.nowNanos();
	}

	/**
	 * Start following the group if this replica was created as a standby.
	 */
	public void start() {
		GroupLocation located = this.state.options().start().located();
		Standby self = (located != null) ? located.membership().standby(this.state.self()) : null;
		if (located != null && self != null) {
			// A standby's first log replaces the contents of its directory, so it must
			// not be that of a view from before the admission
			long view = this.state.identifiesByDirectory() ? located.view() : 0;
			this.transitions.startAsStandby(located.groupId(), self.incarnation(), located.membership().crashVector(),
					view);
		}
	}

	/**
	 * Check a membership that this or another replica has applied. This standby has been
	 * dropped if it was dismissed, if another standby displaced it, or if its address now
	 * belongs to a newer process.
	 */
	public void applied(Membership membership) {
		if (!this.state.isStandby()) {
			return;
		}
		Standby self = membership.standby(this.state.self());
		boolean retained = (self != null) ? self.incarnation() <= this.state.incarnation()
				: membership.nextMemberId() <= this.state.self()
						|| membership.configuration().contains(this.state.self()) || isAbsent();
		if (!retained) {
			this.state.knownMembership().markDropped();
		}
	}

	/**
	 * Return whether this standby is a former member that is returning after a forced
	 * recovery. Such a standby never considers itself dropped from the group, because it
	 * may not be configured to join as a new standby.
	 */
	private boolean isAbsent() {
		return this.state.knownMembership().membership().ancestry().isAbsent(this.state.self());
	}

	public void tick() {
		// If the group manages its own members, a standby keeps its state however long
		// they are silent, because they may all be gone and no other replica may have it
		if (!this.state.isStandby() || this.failureDetector.reachable() > 0 || isAbsent()
				|| this.state.hasAutopilot()) {
			this.contactNanos = this.state.nowNanos();
		}
		else if (this.state.nowNanos() - this.contactNanos > SILENT_TIMEOUTS
				* this.state.timing().viewChangeTimeoutNanos()) {
			this.state.knownMembership().markDropped();
		}
	}

	/**
	 * Restart the timeout for contact with the members, after this process was paused.
	 */
	public void onPause() {
		this.contactNanos = this.state.nowNanos();
	}

	/**
	 * Return the location of the group that dropped this standby, so that its process can
	 * ask to join again.
	 * @return the location, or {@code null} if the standby has not been dropped
	 */
	public @Nullable GroupLocation relocation() {
		return this.state.knownMembership().isDropped()
				? new GroupLocation(this.state.groupId(), this.state.knownMembership().membership(), this.state.view())
				: null;
	}

}
