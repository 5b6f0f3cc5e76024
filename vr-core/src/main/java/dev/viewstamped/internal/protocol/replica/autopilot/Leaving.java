package dev.viewstamped.internal.protocol.replica.autopilot;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.KnownMembership;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.report.AutopilotReport.Drain;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a replica may leave a group that manages its own members: when it may
 * exit, and when it may give up its state to join again. Both need proof that the group
 * does not depend on it (§7.3).
 */
public final class Leaving {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private long stoppingSinceNanos = Peer.NEVER;

	/** When the application reached {@link Lifecycle#STOPPING_LAST}. */
	private long lastSinceNanos = Peer.NEVER;

	public Leaving(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	public void on(Lifecycle lifecycle) {
		if (lifecycle.isStopping() && this.stoppingSinceNanos == Peer.NEVER) {
			this.stoppingSinceNanos = this.state.nowNanos();
		}
		if (lifecycle == Lifecycle.STOPPING_LAST && this.lastSinceNanos == Peer.NEVER) {
			this.lastSinceNanos = this.state.nowNanos();
		}
	}

	/**
	 * Return for how long the application has been about to stop, or -1 if it is not.
	 */
	long stoppingNanos() {
		return (this.stoppingSinceNanos != Peer.NEVER) ? this.state.nowNanos() - this.stoppingSinceNanos : -1;
	}

	Drain drain(AutopilotOptions options) {
		if (this.state.status() == Status.RETIRED || this.state.status() == Status.STOPPED) {
			return Drain.RETIRED;
		}
		if (stoppingNanos() < 0) {
			return Drain.UNANNOUNCED;
		}
		if (isStranded()) {
			return Drain.STRANDED;
		}
		if (this.state.identifiesByDirectory() && mayExitUnrelieved(options)) {
			return Drain.ON_DISK;
		}
		if (areAllOthersLeaving(options)) {
			return this.state.identifiesByDirectory() ? Drain.ON_DISK : Drain.ALL_STOPPING;
		}
		if (this.state.isMember()) {
			return Drain.VOTING;
		}
		if (!this.state.isStandby()) {
			return Drain.TRANSITIONING;
		}
		// A standby may exit once the log marks it as leaving. Committing that entry
		// proves that the group works without this replica
		return this.state.knownMembership().appliedMembership().isLeaving(this.state.self()) ? Drain.RETIRED
				: Drain.UNANNOUNCED;
	}

	/**
	 * Return whether a stop must not reduce the number of voters. A durable group would
	 * otherwise shrink onto the last directory, and a stop would be worse than a crash.
	 */
	boolean keepsSize() {
		int size = this.state.configuration().size();
		return this.state.identifiesByDirectory() && size >= Configuration.MIN_FAULT_TOLERANT
				&& size <= this.state.reported().maxVoters();
	}

	/**
	 * Return whether a durable replica gains nothing by waiting, because no instance is
	 * about to take its vote or to complete the quorum.
	 */
	private boolean mayExitUnrelieved(AutopilotOptions options) {
		// Leave a part of the timeout for the transfer of the leadership
		boolean overdue = stoppingNanos() > options.drainTimeoutNanos() / 4 * 3;
		if (!overdue && !hasAnnouncedLast()) {
			return false;
		}
		if (!this.failureDetector.quorum().hasQuorum()) {
			return this.state.status().hasLog();
		}
		KnownMembership knownMembership = this.state.knownMembership();
		boolean settled = this.state.isNormal() && knownMembership.isChecked() && !knownMembership.endsEpoch();
		return this.state.isMember() && settled && (overdue || (keepsSize()
				&& knownMembership.others().stream().map(Member::memberId).noneMatch(this::isWorthAwaiting)));
	}

	/**
	 * Return whether another replica is a running standby, or a member that is catching
	 * up.
	 */
	private boolean isWorthAwaiting(int memberId) {
		return !this.failureDetector.isSilent(memberId) && !this.failureDetector.isStopping(memberId)
				&& !this.state.knownMembership().isReplaced(memberId)
				&& !(this.state.isMember(memberId) && this.failureDetector.health(memberId) == MemberHealth.HEALTHY);
	}

	/**
	 * Return whether a ping has had the time to announce {@link Lifecycle#STOPPING_LAST}.
	 * If this replica exited earlier, the other members would keep waiting for it.
	 */
	private boolean hasAnnouncedLast() {
		return this.lastSinceNanos != Peer.NEVER
				&& this.state.nowNanos() - this.lastSinceNanos > this.state.timing().heartbeatIntervalNanos();
	}

	/**
	 * Return whether this replica has no state, and hears from no replica that could
	 * provide it. Waiting would only make other stopping instances wait for this one.
	 */
	private boolean isStranded() {
		return this.state.status() == Status.RECOVERING && this.state.knownMembership()
			.others()
			.stream()
			.map(Member::memberId)
			.allMatch(this.failureDetector::isSilent);
	}

	/**
	 * Return whether the whole group is shutting down: a majority has announced that it
	 * is stopping, and no other replica or starting instance could take over. Silent
	 * members do not count towards that majority, because this replica may be cut off.
	 */
	private boolean areAllOthersLeaving(AutopilotOptions options) {
		KnownMembership knownMembership = this.state.knownMembership();
		long stopping = this.state.configuration()
			.members()
			.stream()
			.map(Member::memberId)
			.filter((id) -> id == this.state.self() || this.failureDetector.isStopping(id))
			.count();
		return hasAnnouncedLast() && stopping >= this.state.quorums().majority()
				&& knownMembership.others()
					.stream()
					.map(Member::memberId)
					.allMatch((id) -> knownMembership.isReplaced(id) || isLeavingToo(id)
							|| this.failureDetector.silentNanos(id) > options.replaceAfterNanos());
	}

	/**
	 * Return whether another replica is about to exit. A member must have announced
	 * {@link Lifecycle#STOPPING_LAST}. A standby need only be stopping, because it may
	 * exit before it reaches that stage.
	 */
	private boolean isLeavingToo(int memberId) {
		return this.state.isMember(memberId) ? this.failureDetector.lifecycle(memberId) == Lifecycle.STOPPING_LAST
				: this.failureDetector.isStopping(memberId);
	}

	/**
	 * Return the location of the group if it has removed this replica, whose process
	 * should then join again.
	 */
	public @Nullable GroupLocation relocation() {
		return (this.state.status() == Status.RETIRED && this.state.hasAutopilot())
				? new GroupLocation(this.state.groupId(), this.state.knownMembership().membership(), this.state.view())
				: null;
	}

}
