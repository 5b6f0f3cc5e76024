package dev.viewstamped.internal.protocol.replica.report;

import java.util.Collection;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.MembershipDecision;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Report on the status of a replica, for operators, health checks and metrics.
 *
 * @param groupId the group ID, or {@code Header.NO_GROUP} if there is no group yet
 * @param memberId the replica's member ID
 * @param role the replica's role
 * @param status the replica's status
 * @param view the replica's view
 * @param primary the member ID of the primary, or -1 if unknown
 * @param opNumber the op-number of the last log entry
 * @param commitNumber the op-number of the last entry known to be committed
 * @param appliedNumber the op-number of the last applied entry
 * @param configuration the members
 * @param quorum the replica's contact with the members
 * @param condition the condition that prevents the replica from serving, if any
 * @param peers the other members
 * @param statistics the replica's statistics
 * @param membership the status of reconfigurations, standbys and upgrades
 */
public record ReplicaReport(UUID groupId, int memberId, Role role, Status status, long view, int primary, long opNumber,
		long commitNumber, long appliedNumber, Configuration configuration, QuorumReport quorum,
		@Nullable Condition condition, List<PeerReport> peers, ReplicaStatistics statistics,
		MembershipReport membership) {

	private static final int UNKNOWN = -1;

	/**
	 * Create a report for a replica whose group has never been reconfigured.
	 */
	public ReplicaReport(UUID groupId, int memberId, Role role, Status status, long view, int primary, long opNumber,
			long commitNumber, long appliedNumber, Configuration configuration, QuorumReport quorum,
			@Nullable Condition condition, List<PeerReport> peers, ReplicaStatistics statistics, boolean formedGroup) {
		this(groupId, memberId, role, status, view, primary, opNumber, commitNumber, appliedNumber, configuration,
				quorum, condition, peers, statistics,
				new MembershipReport(formedGroup,
						new GroupChange(configuration.epoch(), GroupChange.Phase.NONE, List.of(), null), null,
						List.of(), Versions.FIRST, UpgradeReport.NONE));
	}

	public ReplicaReport withConfiguration(Configuration other) {
		return new ReplicaReport(this.groupId, this.memberId, this.role, this.status, this.view, this.primary,
				this.opNumber, this.commitNumber, this.appliedNumber, other, this.quorum, this.condition, this.peers,
				this.statistics, this.membership);
	}

	public ReplicaReport withCondition(Condition other) {
		return new ReplicaReport(this.groupId, this.memberId, this.role, this.status, this.view, this.primary,
				this.opNumber, this.commitNumber, this.appliedNumber, this.configuration, this.quorum, other,
				this.peers, this.statistics, this.membership);
	}

	/**
	 * Return a copy of this report for a replica that no longer participates in its
	 * group.
	 * @param reachable the number of members in contact
	 */
	public ReplicaReport outOfGroup(Status newStatus, int reachable, Condition newCondition) {
		return new ReplicaReport(this.groupId, this.memberId, Role.NONE, newStatus, this.view, UNKNOWN, this.opNumber,
				this.commitNumber, this.appliedNumber, this.configuration, this.quorum.withoutPrimary(reachable),
				newCondition, this.peers, this.statistics.asIdle(), this.membership);
	}

	/**
	 * Return the forced recovery with which this incarnation started its group, once a
	 * crash can no longer undo it.
	 */
	public ForcedRecoveryOutcome.@Nullable Recovered recovered() {
		return (this.membership.recovery().latest() instanceof ForcedRecoveryOutcome.Recovered it
				&& this.commitNumber > it.foundingOpNumber()) ? it : null;
	}

	/**
	 * Return whether the replica is normal, has applied the entries that it recovered,
	 * and is in contact with a quorum and with the primary.
	 */
	public boolean available() {
		boolean recovering = this.condition != null && this.condition.code() == Code.RECOVERING;
		return this.status == Status.NORMAL && this.quorum.hasQuorum() && !recovering
				&& !(this.condition instanceof Condition.PrimaryUnreachable);
	}

	/**
	 * Return whether this is a new standby that is about to get a vote, and should not
	 * report that it is ready before that.
	 */
	public boolean awaitsVote() {
		return this.membership.autopilot() != null && this.membership.autopilot().awaitsVote();
	}

	/**
	 * Return the number of members that are in contact and acknowledge entries, including
	 * this replica.
	 */
	public int acknowledging() {
		boolean own = this.quorum.obstacle() != Obstacle.NONE && this.configuration.contains(this.memberId);
		return Math.max(0, this.quorum.reachable() - (own ? 1 : 0)
				- (int) this.peers.stream().filter(PeerReport::isObstructed).count());
	}

	/**
	 * Return the decisions about members that this replica has applied since an earlier
	 * report, oldest first.
	 */
	public Collection<MembershipDecision> decisionsSince(@Nullable ReplicaReport earlier) {
		AutopilotReport autopilot = this.membership.autopilot();
		return (autopilot != null && earlier != null)
				? autopilot.decisions().tailMap(earlier.appliedNumber + 1).values() : List.of();
	}

}
