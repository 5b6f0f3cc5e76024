package dev.viewstamped.internal.protocol.replica.port;

import dev.viewstamped.GroupCondition.Code;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Report on the status of a replica, for operators, health and metrics.
 *
 * @param groupId identity of the group; {@code Header.NO_GROUP} while there is none
 * @param memberId the replica's member id
 * @param role its role
 * @param status its status
 * @param view its view
 * @param primary member id of the primary, -1 while unknown
 * @param opNumber op-number of its last log entry
 * @param commitNumber op-number of the last entry that it knows to be committed
 * @param executedNumber op-number of the last entry that it has executed
 * @param configuration the members
 * @param quorum its contact with them
 * @param condition what keeps it from serving, if anything
 * @param peers the other members
 * @param figures what it has done and keeps
 * @param membership how the group has come to its members
 */
public record ReplicaReport(UUID groupId, int memberId, Role role, Status status, long view, int primary, long opNumber,
		long commitNumber, long executedNumber, Configuration configuration, QuorumReport quorum,
		@Nullable Condition condition, List<PeerReport> peers, ReplicaStatistics figures, MembershipReport membership) {

	private static final int UNKNOWN = -1;

	/**
	 * A report of a replica of a group that has never changed.
	 */
	public ReplicaReport(UUID groupId, int memberId, Role role, Status status, long view, int primary, long opNumber,
			long commitNumber, long executedNumber, Configuration configuration, QuorumReport quorum,
			@Nullable Condition condition, List<PeerReport> peers, ReplicaStatistics figures, boolean formedGroup) {
		this(groupId, memberId, role, status, view, primary, opNumber, commitNumber, executedNumber, configuration,
				quorum, condition, peers, figures,
				new MembershipReport(formedGroup,
						new GroupChange(configuration.epoch(), GroupChange.Phase.NONE, List.of(), null), null,
						List.of(), Versions.FIRST, UpgradeReport.NONE));
	}

	/**
	 * This report with another configuration.
	 * @param other the members
	 * @return the report
	 */
	public ReplicaReport withConfiguration(Configuration other) {
		return new ReplicaReport(this.groupId, this.memberId, this.role, this.status, this.view, this.primary,
				this.opNumber, this.commitNumber, this.executedNumber, other, this.quorum, this.condition, this.peers,
				this.figures, this.membership);
	}

	/**
	 * This report with another condition.
	 * @param other what keeps the replica from serving
	 * @return the report
	 */
	public ReplicaReport withCondition(Condition other) {
		return new ReplicaReport(this.groupId, this.memberId, this.role, this.status, this.view, this.primary,
				this.opNumber, this.commitNumber, this.executedNumber, this.configuration, this.quorum, other,
				this.peers, this.figures, this.membership);
	}

	/**
	 * This report once the replica takes no part in its group any more.
	 * @param newStatus its status since then
	 * @param reachable how many members it is in contact with
	 * @param why what keeps it from serving
	 * @return the report
	 */
	public ReplicaReport outOfGroup(Status newStatus, int reachable, Condition why) {
		return new ReplicaReport(this.groupId, this.memberId, Role.NONE, newStatus, this.view, UNKNOWN, this.opNumber,
				this.commitNumber, this.executedNumber, this.configuration,
				new QuorumReport(this.quorum.needed(), reachable), why, this.peers, this.figures.atRest(),
				this.membership);
	}

	/**
	 * Whether the replica is normal, has executed what it recovered, and is in contact
	 * with a quorum.
	 * @return {@code true} if it can serve
	 */
	public boolean available() {
		boolean recovering = this.condition != null && this.condition.code() == Code.RECOVERING;
		return this.status == Status.NORMAL && this.quorum.reachable() >= this.quorum.needed() && !recovering;
	}

}
