package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.GroupChange;
import dev.viewstamped.internal.protocol.model.GroupChange.MemberProgress;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.TransferReport;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.storage.StorageReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;

/**
 * Sample node reports for tests.
 */
public final class Reports {

	/** The group ID in these reports. */
	public static final UUID GROUP_ID = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");

	private static final Configuration CONFIGURATION = new Configuration(0,
			List.of(new Member(0, "localhost:8080"), new Member(1, "localhost:8081"), new Member(2, "localhost:0")));

	private static final List<ConnectionReport> CONNECTIONS = List.of(
			new ConnectionReport(1, "localhost:8081", true, null),
			new ConnectionReport(2, "localhost:0", false, "connection refused"));

	private static final TransportCounters COUNTERS = new TransportCounters(11, 12, 13, 14);

	private Reports() {
	}

	/**
	 * Return the report of a primary in view 6 that can reach one of its two peers.
	 */
	public static NodeReport primary() {
		return replica(Role.PRIMARY, Status.NORMAL, 2, null);
	}

	/**
	 * Return the report of a replica that cannot reach any peer.
	 */
	public static NodeReport noQuorum() {
		return replica(Role.BACKUP, Status.NORMAL, 1, new Condition.NoQuorum(1, 3));
	}

	/**
	 * Return the report of a backup in a group of five whose replication quorum is two.
	 */
	static NodeReport withLimit(QuorumReport quorum) {
		List<Member> members = IntStream.range(0, 5).mapToObj((id) -> new Member(id, "host" + id + ":1")).toList();
		return new NodeReport("config",
				new ReplicaReport(GROUP_ID, 1, Role.BACKUP, Status.NORMAL, 0, 0, 9, 9, 9,
						new Configuration(1, members, 2), quorum, null, List.of(), ReplicaStatistics.NONE, false),
				0, null, List.of(), COUNTERS, null);
	}

	/**
	 * Return the report of a primary whose first peer has a fast clock, and whose second
	 * peer has not responded.
	 */
	static NodeReport withFastClock() {
		return replica(Role.PRIMARY, Status.NORMAL, 2, null,
				new ClockReport(0, 24_100_000, 0, 0, 1,
						List.of(new MemberClock(0, 0L, 0, 1, false, true),
								new MemberClock(1, 3_500_000_000L, 3_499_000_000L, 1.200004, true, false),
								new MemberClock(2, null, 0, Double.NaN, false, false))));
	}

	static NodeReport replica(Role role, Status status, int reachable, @Nullable Condition condition) {
		return replica(role, status, reachable, condition, ClockReport.NONE);
	}

	static NodeReport replica(Role role, Status status, int reachable, @Nullable Condition condition,
			ClockReport clocks) {
		UUID groupId = (status == Status.RECOVERING) ? Header.NO_GROUP : GROUP_ID;
		int primary = (status == Status.NORMAL) ? 0 : -1;
		List<PeerReport> peers = List.of(new PeerReport(1, 3, 412_345, 1, false, Build.OLDEST, null, Role.NONE),
				new PeerReport(2, -1, -1, -1, false, Build.OLDEST, null, Role.NONE));
		return new NodeReport("config",
				new ReplicaReport(groupId, 0, role, status, 6, primary, 128, 126, 125, CONFIGURATION,
						new QuorumReport(2, reachable), condition, peers,
						new ReplicaStatistics(4, 2, 9, 1, 4096, CheckpointReport.NONE, null, 0, 0, clocks,
								StateQuota.NONE, QueueReport.NONE, List.of(), 0),
						false),
				primary, (condition != null) ? new Diagnosis(condition) : null, CONNECTIONS, COUNTERS, null);
	}

	/**
	 * Return the report of a durable replica that has a checkpoint and is fetching
	 * another.
	 */
	public static NodeReport durable() {
		CheckpointReport checkpoints = new CheckpointReport(100, new Digest(1, 2, 3, 4), 2_500_000_000L, 7, 1_500_000,
				3);
		TransferReport transfer = new TransferReport(300, 2, 0.4567, 65536, 12);
		StorageReport storage = new StorageReport("/data", false, 1 << 20, 2, 42, 84_000_000, 1_234_567, 90, 4711, 0);
		return new NodeReport("config",
				new ReplicaReport(GROUP_ID, 0, Role.BACKUP, Status.NORMAL, 6, 1, 128, 126, 125, CONFIGURATION,
						new QuorumReport(2, 2), null, List.of(),
						new ReplicaStatistics(4, 2, 9, 29, 4096, checkpoints, transfer, 21, 99_000, ClockReport.NONE,
								StateQuota.NONE, QueueReport.NONE, List.of(), 0),
						false),
				1, null, CONNECTIONS, COUNTERS, storage);
	}

	/**
	 * Return the report of a primary in the second epoch, with one standby, after members
	 * 3 and 4 replaced 1 and 2.
	 */
	public static NodeReport reconfigured() {
		return reconfigured(Role.PRIMARY, Status.NORMAL, GroupChange.Phase.COMPLETE);
	}

	public static NodeReport reconfigured(Role role, Status status, GroupChange.Phase phase) {
		Configuration configuration = new Configuration(1, List.of(new Member(0, "localhost:8080"),
				new Member(3, "localhost:8083"), new Member(4, "localhost:8084")));
		List<Standby> standbys = List.of(new Standby(5, "localhost:8085", new UUID(5, 5), 0));
		List<PeerReport> peers = List.of(
				new PeerReport(3, 3, 412_345, 1, false, new Build(Versions.FIRST, "1.9"), Status.NORMAL, Role.BACKUP),
				new PeerReport(5, 70, 500_000, 1, false, Build.OLDEST, null, Role.NONE));
		List<ConnectionReport> connections = List.of(new ConnectionReport(3, "localhost:8083", true, null),
				new ConnectionReport(4, "localhost:8084", false, "connection refused"),
				new ConnectionReport(5, "localhost:8085", true, null));
		int primary = (status == Status.NORMAL) ? 0 : -1;
		return new NodeReport("config",
				new ReplicaReport(GROUP_ID, 0, role, status, 6, primary, 128, 126, 125, configuration,
						new QuorumReport(2, 2), null, peers,
						new ReplicaStatistics(4, 2, 9, 1, 4096, CheckpointReport.NONE, null, 0, 0, ClockReport.NONE,
								StateQuota.NONE, QueueReport.NONE, List.of(), 0),
						new MembershipReport(false, change(phase), CONFIGURATION, standbys, Versions.FIRST,
								new UpgradeReport(new Build(new Versions(2, 2), "1.10"), Versions.FIRST, "member 3"))),
				primary, null, connections, COUNTERS, null);
	}

	/**
	 * Return the change that led to {@link #reconfigured()}.
	 */
	public static GroupChange change(GroupChange.Phase phase) {
		return new GroupChange(1, phase,
				List.of(new MemberProgress(0, "localhost:8080", "member", 0),
						new MemberProgress(1, "localhost:8084", "replaced", -1),
						new MemberProgress(3, "localhost:8083", "member", 3),
						new MemberProgress(4, "localhost:8084", "unreachable", -1)),
				(phase == GroupChange.Phase.COMPLETE) ? null : "Waiting for member 3");
	}

	/**
	 * Return the report of a replica that is still locating its group.
	 */
	public static NodeReport joining() {
		Configuration itself = new Configuration(0, List.of(new Member(-1, "localhost:8086")));
		Condition condition = new Condition.Recovering(Condition.Recovering.Phase.CONNECTING, 0, 1);
		return new NodeReport("config",
				new ReplicaReport(Header.NO_GROUP, -1, Role.NONE, Status.RECOVERING, 0, -1, 0, 0, 0, itself,
						new QuorumReport(1, 0), condition, List.of(), ReplicaStatistics.NONE, false),
				-1, new Diagnosis(condition), List.of(new ConnectionReport(-1, "localhost:8080", true, null)), COUNTERS,
				null);
	}

	static NodeReport client(int primary) {
		return new NodeReport("config", null, primary, null, CONNECTIONS, COUNTERS, null);
	}

}
