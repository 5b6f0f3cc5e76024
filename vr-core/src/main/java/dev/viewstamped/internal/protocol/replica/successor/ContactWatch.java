package dev.viewstamped.internal.protocol.replica.successor;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.Quorums;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;

/**
 * Tracks how long the group may have kept committing without this replica, to judge what
 * a forced recovery may lose. That time begins when the replica was last caught up, and
 * ends when so many members had exited that the rest could neither commit nor recover.
 */
final class ContactWatch {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final BooleanSupplier lagging;

	/**
	 * The replicas whose forced recovery this one has consented to since it was caught
	 * up.
	 */
	private final Set<Integer> supported = new HashSet<>();

	private long consentNanos;

	private long caughtUpNanos;

	private boolean hasCaughtUp;

	private long exitsNanos = Peer.NEVER;

	/**
	 * Create a watch.
	 * @param lagging whether this replica knows of entries that it lacks
	 */
	ContactWatch(ReplicaState state, FailureDetector failureDetector, BooleanSupplier lagging) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.lagging = lagging;
		this.caughtUpNanos = state.nowNanos();
	}

	void tick() {
		QuorumReport quorum = this.failureDetector.quorum();
		if (quorum.hasQuorum() && quorum.primaryInContact() && !this.lagging.getAsBoolean()) {
			this.caughtUpNanos = this.state.nowNanos() - silentNanos();
			this.hasCaughtUp = true;
			if (this.caughtUpNanos - this.consentNanos > 0) {
				this.supported.clear();
			}
		}
		if (this.state.knownMembership().membership().isLeaving(this.state.self())) {
			// This standby has announced that it is leaving, so others may force a
			// recovery without asking it. Assume that any unreachable replica that may
			// have state is doing so, as if this standby had consented
			this.state.knownMembership()
				.others()
				.stream()
				.map(Member::memberId)
				.filter((id) -> !this.failureDetector.isInContact(id) && !lacksState(id))
				.forEach(this::onConsent);
		}
		// Record when too few members were left for the group to commit. That cannot be
		// known during a reconfiguration, because the new members may carry on
		if (!this.state.status().hasLog() || this.state.knownMembership().endsEpoch() || othersMayGoOn()) {
			this.exitsNanos = Peer.NEVER;
		}
		else if (this.exitsNanos == Peer.NEVER) {
			this.exitsNanos = this.state.nowNanos();
		}
	}

	/**
	 * Return how long ago both the primary and a quorum were last heard.
	 */
	private long silentNanos() {
		List<Member> members = this.state.configuration().members();
		long[] heardNanos = new long[members.size()];
		Arrays.setAll(heardNanos, (index) -> -silentNanos(members.get(index).memberId()));
		return Math.max(silentNanos(this.state.primary()),
				-this.state.quorums().reachedByReplicationQuorum(heardNanos));
	}

	private long silentNanos(int memberId) {
		if (memberId == this.state.self()) {
			return 0;
		}
		return this.failureDetector.isInContact(memberId) ? this.failureDetector.silentNanos(memberId) : Long.MAX_VALUE;
	}

	/**
	 * Return whether the group could still commit without this replica. That is so if the
	 * other members with state form a quorum, or are enough for another member to recover
	 * from. This replica counts towards the latter if a member is asking it for state.
	 */
	private boolean othersMayGoOn() {
		int withState = 0;
		boolean helps = false;
		for (Member member : this.state.configuration().members()) {
			if (member.memberId() != this.state.self()) {
				withState += lacksState(member.memberId()) ? 0 : 1;
				helps |= this.state.isMember() && this.failureDetector.isAskingForState(member.memberId());
			}
		}
		Quorums quorums = this.state.quorums();
		return withState > 0 && (withState >= quorums.replication()
				|| withState + (helps ? 1 : 0) >= quorums.neededOthersToRecover());
	}

	/**
	 * Return whether a member is known to have exited or lost its state. Evidence expires
	 * after a view-change timeout, because the member may have recovered since. It stops
	 * expiring once too few members are left for any member to recover.
	 */
	private boolean lacksState(int memberId) {
		long endNanos = (this.exitsNanos != Peer.NEVER) ? this.exitsNanos : this.state.nowNanos();
		return this.failureDetector.lackedStateSince(memberId, endNanos - this.state.timing().viewChangeTimeoutNanos());
	}

	void onConsent(int survivor) {
		this.supported.add(survivor);
		this.consentNanos = this.state.nowNanos();
	}

	/**
	 * Return the replicas that may have forced a recovery with this replica's consent.
	 */
	Set<Integer> supported() {
		return this.supported;
	}

	/**
	 * Return whether it is known when this replica's log was last up to date. For a log
	 * that was read from disk, that is unknown until the replica has caught up.
	 */
	boolean knowsAgeOfLog() {
		return this.hasCaughtUp || !this.state.durability().isDurable();
	}

	long caughtUpNanos() {
		return this.caughtUpNanos;
	}

	/**
	 * Return how long the group may have kept committing without this replica.
	 * @param mayHaveSuccessor whether another survivor may have continued the group
	 */
	long outOfContactNanos(boolean mayHaveSuccessor) {
		long endNanos = (this.exitsNanos != Peer.NEVER && !mayHaveSuccessor) ? this.exitsNanos : this.state.nowNanos();
		return Math.max(0, endNanos - this.caughtUpNanos);
	}

}
