package dev.viewstamped.internal.status;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.diagnostics.ConditionGuide;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import dev.viewstamped.internal.storage.StorageReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;

/**
 * Status snapshot of the local node, a replica or a client: whether it is available,
 * which replica it considers the primary, and the state of its connections and storage.
 *
 * @param group the name of the group
 * @param replica the report of the replica, or {@code null} in client mode
 * @param primary the member ID of the primary, or -1 if it is unknown
 * @param diagnosis the reason why the node cannot serve, if any
 * @param connections the connections to other members, in configuration order
 * @param counters the transport statistics
 * @param storage the report of the replica's storage, or {@code null} in memory mode and
 * in client mode
 */
public record NodeReport(String group, @Nullable ReplicaReport replica, int primary, @Nullable Diagnosis diagnosis,
		List<ConnectionReport> connections, TransportCounters counters, @Nullable StorageReport storage) {

	/**
	 * Return whether this node can serve requests. A replica must be available and able
	 * to forward commands to the primary. A client-only application must know the
	 * primary.
	 */
	public boolean isAvailable() {
		return (this.replica != null) ? this.replica.available() && !isCutOff(this.replica, this.connections)
				: this.primary >= 0;
	}

	/**
	 * Return the kind of the local replica.
	 * @return the kind, which is {@link MemberKind#FULL} in client mode
	 */
	public MemberKind kind() {
		return (this.replica != null) ? this.replica.membership().witness().kind() : MemberKind.FULL;
	}

	/**
	 * Return whether this node is connected to a member and in contact with it.
	 * @param peer the report on the member
	 * @return {@code true} if the member is reachable, although it may be recovering
	 */
	public boolean reaches(PeerReport peer) {
		return peer.status() != null && isConnected(peer.memberId());
	}

	/**
	 * Return the IDs of the present members and standbys, other than this node. The
	 * connections of a replica may outlast them.
	 */
	public Set<Integer> peerIds() {
		Set<Integer> peers = new TreeSet<>();
		if (this.replica != null && this.replica.memberId() >= 0) {
			this.replica.configuration().members().forEach((member) -> peers.add(member.memberId()));
			this.replica.membership().standbys().forEach((standby) -> peers.add(standby.memberId()));
			peers.remove(this.replica.memberId());
		}
		else {
			this.connections.stream().map(ConnectionReport::memberId).filter((id) -> id >= 0).forEach(peers::add);
		}
		return peers;
	}

	public boolean isConnected(int memberId) {
		return this.connections.stream()
			.anyMatch((connection) -> connection.memberId() == memberId && connection.connected());
	}

	/**
	 * Return the diagnosis with its message for operators.
	 * @return the condition, or {@code null} if the node is healthy
	 */
	public @Nullable GroupCondition condition() {
		if (this.diagnosis == null) {
			return null;
		}
		boolean durable = this.storage != null;
		GroupCondition it = this.diagnosis.describe(durable);
		return new GroupCondition(it.code(), it.unreachable(),
				it.message() + ". " + ConditionGuide.of(this.diagnosis.condition(), durable, this.replica));
	}

	/**
	 * Return the part of this report that applications can see.
	 */
	public GroupStatus status() {
		return new GroupStatus(this.group, isAvailable(), condition(),
				(this.replica != null) ? status(this.replica) : null);
	}

	private static GroupStatus.Replica status(ReplicaReport replica) {
		List<GroupStatus.Member> members = replica.configuration()
			.members()
			.stream()
			.map((member) -> new GroupStatus.Member(member.memberId(), member.address()))
			.filter((member) -> member.memberId() >= 0)
			.toList();
		return new GroupStatus.Replica(replica.groupId().equals(Header.NO_GROUP) ? null : replica.groupId(),
				replica.memberId(), GroupStatus.Role.valueOf(replica.role().name()), replica.view(),
				members.stream().filter((member) -> member.memberId() == replica.primary()).findFirst().orElse(null),
				replica.configuration().epoch(), members, replica.quorum().hasQuorum());
	}

	/**
	 * Return what this node knows about the clocks of the group.
	 * @return the report, which is empty in client mode
	 */
	public ClockReport clock() {
		return (this.replica != null) ? this.replica.statistics().clock() : ClockReport.NONE;
	}

	/**
	 * Return whether this replica cannot send to the primary even though it receives the
	 * primary's messages. Each pair of members connects in both directions, and the
	 * primary may not yet know this replica's address.
	 */
	static boolean isCutOff(ReplicaReport replica, List<ConnectionReport> connections) {
		return connections.stream()
			.anyMatch((connection) -> connection.memberId() == replica.primary() && !connection.connected());
	}

	/**
	 * Return the part of this report that a platform can see, or {@code null} in client
	 * mode.
	 */
	public @Nullable ReplicaView replicaView() {
		return (this.replica != null) ? new ReplicaView(this.replica, status().isPrimary()) : null;
	}

}
