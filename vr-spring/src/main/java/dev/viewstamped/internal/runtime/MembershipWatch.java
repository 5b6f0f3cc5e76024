package dev.viewstamped.internal.runtime;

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

	private @Nullable Membership removedFrom;

	/**
	 * Create a watch.
	 * @param memberId the replica's ID as a member or standby
	 * @param ownAddress the address of this process
	 * @param mayJoin whether the process rejoins the group after being removed
	 */
	MembershipWatch(int memberId, String ownAddress, boolean mayJoin) {
		this.memberId = memberId;
		this.ownAddress = ownAddress;
		this.mayJoin = mayJoin;
	}

	/**
	 * Record that the group has moved to an epoch in which this incarnation cannot take
	 * part.
	 * @param location the group's current location
	 * @return the member ID of this process in that epoch, or {@link MemberLookup#NONE}
	 * if it is not a member
	 */
	int onRelocation(GroupLocation location) {
		int found = MemberLookup.member(location.membership(), this.memberId, this.ownAddress);
		this.removedFrom = (found == MemberLookup.NONE) ? location.membership() : null;
		return found;
	}

	/**
	 * Mark the report as retired if this process was removed from the group and will not
	 * rejoin.
	 * @param report the report of the replica, which is merely waiting in that case
	 * @return the report to publish
	 */
	ReplicaReport report(ReplicaReport report) {
		Membership membership = this.removedFrom;
		if (membership == null || this.mayJoin || report.status() == Status.STOPPED) {
			return report;
		}

		return report.outOfGroup(Status.RETIRED, report.quorum().reachable(),
				new Condition.NotAMember(this.ownAddress, membership.configuration()));
	}

	/**
	 * Return whether a process that can rejoin by itself came back after its member had
	 * already been removed, so that it has never been a member since it started.
	 * @param report the replica's report
	 */
	boolean shouldRejoin(ReplicaReport report) {
		this.wasMember |= report.status() == Status.NORMAL && report.configuration().contains(this.memberId);
		return this.mayJoin && !this.wasMember && report.status() == Status.RETIRED;
	}

}
