package dev.viewstamped.internal.protocol.replica.core;

import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.ReleaseOrder;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.StateCheck;

/**
 * Compares the members' application releases to determine whether another member is newer
 * than this one during a rolling upgrade. The newest release should execute the commands,
 * because it understands the previous release's commands but not vice versa. Not in the
 * paper, where all replicas run the same code.
 */
public final class Releases {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	public Releases(ReplicaState state, FailureDetector failureDetector) {
		this.state = state;
		this.failureDetector = failureDetector;
	}

	/**
	 * Compare two members as primaries. The newer release is preferred once it has
	 * checked the state, unless it alone finds unreadable entries.
	 * @return a positive value if the first is preferred, a negative value if the second
	 * is, or else 0
	 */
	public int compare(int memberId, int other) {
		int order = ReleaseOrder.compare(of(memberId), of(other));
		StateCheck newer = this.failureDetector.stateCheck((order > 0) ? memberId : other);
		StateCheck older = this.failureDetector.stateCheck((order > 0) ? other : memberId);
		return (newer == StateCheck.PASSED || (newer == StateCheck.UNREADABLE && newer == older)) ? order : 0;
	}

	private boolean isNewerThanOwn(int other) {
		return ReleaseOrder.compare(of(other), of(this.state.self())) > 0;
	}

	/**
	 * Return whether another member may run a newer release, and so may have handlers
	 * that this replica lacks. This includes members without state, whose release is
	 * unknown.
	 */
	public boolean mayBeNewerElsewhere() {
		return isNewerElsewhere() || !this.failureDetector.blank().isEmpty();
	}

	/**
	 * Return whether another member or a serving standby runs a newer release and is
	 * eligible. This is called for every command, so it has a fast path for when all
	 * members run the same release.
	 */
	public boolean isNewerElsewhere() {
		if (!this.state.reported().othersRunAnotherRelease()) {
			return false;
		}
		for (Member member : this.state.configuration().members()) {
			if (isNewer(member.memberId())) {
				return true;
			}
		}
		for (Standby standby : this.state.knownMembership().servingStandbys()) {
			if (isNewer(standby.memberId())) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return whether another replica is in contact, is eligible, and runs a newer release
	 * than this one.
	 */
	private boolean isNewer(int other) {
		return other != this.state.self() && this.failureDetector.isInContact(other)
				&& this.failureDetector.isEligible(other) && isNewerThanOwn(other);
	}

	/**
	 * Return whether another replica runs a newer release, but its application has never
	 * been ready. Such a replica is not expected to take over as the primary.
	 */
	public boolean isNewerButStarting(int other) {
		return this.failureDetector.lifecycle(other) == Lifecycle.STARTING && isNewerThanOwn(other);
	}

	/**
	 * Return whether a replica is eligible, and no other eligible replica in contact runs
	 * a newer release.
	 */
	// The argument order of compare(other, memberId) is intended
	@SuppressWarnings("ArgumentSelectionDefectChecker")
	public boolean isNewest(int memberId) {
		if (!this.failureDetector.isEligible(memberId)) {
			return false;
		}
		return !this.state.reported().othersRunAnotherRelease() || Stream
			.concat(Stream.of(this.state.self()),
					this.state.knownMembership()
						.others()
						.stream()
						.map(Member::memberId)
						.filter(this.failureDetector::isInContact))
			.noneMatch((other) -> this.failureDetector.isEligible(other) && compare(other, memberId) > 0);
	}

	public String of(int memberId) {
		Build build = (memberId == this.state.self()) ? this.state.options().upgrades().build()
				: this.state.reported().build(memberId);
		return build.release();
	}

}
