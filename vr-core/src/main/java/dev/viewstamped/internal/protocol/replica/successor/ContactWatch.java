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
import dev.viewstamped.internal.protocol.replica.port.QuorumReport;

/**
 * Tracks for how long the group may have gone on without this replica. That time begins
 * when the replica was last caught up, and ends when it saw so many members exit that the
 * rest could neither commit nor recover without it.
 */
final class ContactWatch {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final BooleanSupplier lagging;

	/**
	 * The survivors to whose proposals this replica has consented since it was caught up.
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
		if (this.state.participants().membership().isLeaving(this.state.self())) {
			// Those that cannot reach a standby that is leaving go on as if it had
			// consented
			this.state.participants()
				.others()
				.stream()
				.map(Member::memberId)
				.filter((id) -> !this.failureDetector.isInContact(id) && !lacksState(id))
				.forEach(this::onConsent);
		}
		// The members of the next epoch may not be the ones that have exited
		if (!this.state.status().hasLog() || this.state.participants().endsEpoch() || othersMayGoOn()) {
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
	 * Return whether the other members can commit, or let one of them recover. This
	 * replica's own response may be all that one needs for that.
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
	 * An exit is soon outdated as long as the group goes on, because the member may
	 * recover out of this replica's reach.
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
	 * Return the survivors that may have started a successor with this replica's consent.
	 */
	Set<Integer> supported() {
		return this.supported;
	}

	/**
	 * Return whether this watch knows when the log was last current. It does not for one
	 * that has come from a disk, until the replica has caught up.
	 */
	boolean knowsAgeOfLog() {
		return this.hasCaughtUp || !this.state.durability().isDurable();
	}

	long caughtUpNanos() {
		return this.caughtUpNanos;
	}

	/**
	 * Return for how long the group may have gone on without this replica.
	 * @param mayHaveSuccessor whether it may have gone on as another group
	 */
	long outOfContactNanos(boolean mayHaveSuccessor) {
		long endNanos = (this.exitsNanos != Peer.NEVER && !mayHaveSuccessor) ? this.exitsNanos : this.state.nowNanos();
		return Math.max(0, endNanos - this.caughtUpNanos);
	}

}
