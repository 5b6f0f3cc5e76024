package dev.viewstamped.internal.io.runtime;

import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a reconfiguration has removed the local replica from the group, and
 * decides whether it rejoins or is reported as retired.
 */
final class MembershipWatch {

	private final int memberId;

	private final String ownAddress;

	private final boolean mayJoin;

	private boolean wasMember;

	private @Nullable Membership without;

	/**
	 * Create a watch.
	 * @param memberId the place, of a member or of a standby
	 * @param ownAddress where the process is reached
	 * @param mayJoin whether the process asks for another place when it has none
	 */
	MembershipWatch(int memberId, String ownAddress, boolean mayJoin) {
		this.memberId = memberId;
		this.ownAddress = ownAddress;
		this.mayJoin = mayJoin;
	}

	/**
	 * The group has gone to where this life cannot follow.
	 * @param location where that is
	 * @return the member that the process is there, {@link MemberLookup#NONE} if it is
	 * none
	 */
	int moved(GroupLocation location) {
		int found = MemberLookup.member(location.membership(), this.memberId, this.ownAddress);
		this.without = (found == MemberLookup.NONE) ? location.membership() : null;
		return found;
	}

	/**
	 * A report that says so if the process has no place and does not ask for one.
	 * @param report the report of the replica, which only waits
	 * @return the report
	 */
	ReplicaReport report(ReplicaReport report) {
		Membership membership = this.without;
		if (membership == null || this.mayJoin || report.status() == Status.STOPPED) {
			return report;
		}

		return report.outOfGroup(Status.RETIRED, report.quorum().reachable(),
				new Condition.NotAMember(this.ownAddress, membership.configuration()));
	}

	/**
	 * Whether a process that asks for its place by itself has come back too late for the
	 * one that it had: it never was a member since it started.
	 * @param report the report of the replica
	 * @return {@code true} if it should ask for another one
	 */
	boolean isLost(ReplicaReport report) {
		this.wasMember |= report.status() == Status.NORMAL && report.configuration().contains(this.memberId);
		return this.mayJoin && !this.wasMember && report.status() == Status.RETIRED;
	}

}
