package dev.viewstamped.internal.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

import dev.viewstamped.internal.node.DrainRule;
import dev.viewstamped.internal.node.DrainRule.Kind;
import dev.viewstamped.internal.node.DrainRule.Step;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryReport;
import dev.viewstamped.internal.protocol.replica.report.MemberHealth;
import dev.viewstamped.internal.protocol.replica.report.MembershipReport;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.replica.report.WitnessReport;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class DrainRuleTests {

	private static final long SECOND = 1_000_000_000;

	private final DrainRule rule = new DrainRule(SECOND, () -> false);

	@Test
	void backupStopsImmediatelyWhenOthersFormQuorum() {
		assertThat(next(this.rule, report(Role.BACKUP, Status.NORMAL, 3, 0, 0)).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void primaryTransfersLeadershipFirst() {
		assertThat(next(this.rule, report(Role.PRIMARY, Status.NORMAL, 3, 0, 0)).kind())
			.isEqualTo(Kind.TRANSFER_LEADERSHIP);
		assertThat(next(this.rule, report(Role.NONE, Status.VIEW_CHANGE, 3, 0, 0)).kind()).isEqualTo(Kind.DONE);
	}

	@ParameterizedTest
	@EnumSource(names = { "PRIMARY", "BACKUP" })
	void loneMemberDoesNotWait(Role role) {
		assertThat(next(this.rule, report(role, Status.NORMAL, 1, -1, -1)).kind()).isEqualTo(Kind.DONE);
		assertThat(next(this.rule, report(role, Status.NORMAL, 1, 9 * SECOND, 9 * SECOND)).kind()).isEqualTo(Kind.DONE);
	}

	@ParameterizedTest
	@EnumSource(names = { "PRIMARY", "BACKUP" })
	void membersOnOneMachineStopOneAfterTheOther(Role role) {
		Configuration local = group("localhost", 5);
		Kind first = (role == Role.PRIMARY) ? Kind.TRANSFER_LEADERSHIP : Kind.DONE;
		assertThat(next(local, role, 5, 0, 0, 0, 0)).isEqualTo(first);
		assertThat(next(local, role, 4, 0, 0, 0, -1)).isEqualTo(first);
		assertThat(next(local, role, 3, 0, 0, -1, -1)).isEqualTo(Kind.DONE);
		assertThat(next(local, role, 2, 0, -1, -1, -1)).isEqualTo(Kind.DONE);
		assertThat(next(local, role, 1, -1, -1, -1, -1)).isEqualTo(Kind.DONE);
	}

	@Test
	void memberWaitsForAViewChangeQuorumWhileAReplicationQuorumServes() {
		Configuration limited = new Configuration(1,
				IntStream.range(0, 5).mapToObj((id) -> new Member(id, "host" + id + ":8080")).toList(), 2);
		assertThat(next(limited, Role.BACKUP, 5, 0, 0, 0, 0)).isEqualTo(Kind.DONE);
		assertThat(next(limited, Role.BACKUP, 4, 0, 0, 0, -1)).isEqualTo(Kind.WAIT);
		assertThat(next(limited, Role.PRIMARY, 4, 0, 0, 0, -1)).isEqualTo(Kind.TRANSFER_LEADERSHIP);
		assertThat(next(limited, Role.PRIMARY, 2, 0, -1, -1, -1)).isEqualTo(Kind.WAIT);
		assertThat(next(limited, Role.PRIMARY, 1, -1, -1, -1, -1)).isEqualTo(Kind.DONE);
	}

	@Test
	void backupWaitsForRecoveringMemberOnSameMachine() {
		assertThat(next(this.rule, besideRecoveringMember(group("localhost", 3))).kind()).isEqualTo(Kind.WAIT);
	}

	@Test
	void lastMemberDoesNotWaitForOneThatStoppedAMomentAgo() {
		List<PeerReport> peers = List.of(peer(1, SECOND / 2, true), peer(2, -1, false));
		NodeReport report = report(0, group(), Role.BACKUP, Status.NORMAL, 2, peers, List.of());
		assertThat(next(this.rule, report).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void backupWaitsForUnreachableMemberAndNamesIt() {
		Step step = next(this.rule, report(Role.BACKUP, Status.NORMAL, 2, 0, 2 * SECOND));
		assertThat(step.kind()).isEqualTo(Kind.WAIT);
		assertThat(step.reason())
			.isEqualTo("until 2 other members are in normal status (currently 1, missing: host2:8080)");
	}

	@Test
	void backupWaitsForAMemberWhoseDiskHangsAndNamesIt() {
		PeerReport hanging = new PeerReport(2, -1, -1, 0, false, Build.OLDEST, Status.NORMAL, Role.BACKUP,
				Obstacle.DISK, MemberHealth.OBSTRUCTED, StateCheck.PASSED);
		NodeReport report = report(0, group("localhost", 3), Role.BACKUP, Status.NORMAL, 3,
				List.of(peer(1, 0, false), hanging));
		assertThat(next(this.rule, report)).isEqualTo(new Step(Kind.WAIT,
				"until 2 other members are in normal status (currently 1, missing: member 2, because of its disk)"));
	}

	@Test
	void reachableMemberWithoutStateDoesNotCount() {
		assertThat(next(this.rule, besideRecoveringMember(group())).kind()).isEqualTo(Kind.WAIT);
	}

	private static NodeReport besideRecoveringMember(Configuration members) {
		return report(0, members, Role.BACKUP, Status.NORMAL, 2, List.of(peer(1, 0, false),
				new PeerReport(2, -1, -1, 0, false, Build.OLDEST, Status.RECOVERING, Role.NONE)));
	}

	@Test
	void membersThatStopTogetherDoNotWaitForEachOther() {
		NodeReport initial = report(Role.PRIMARY, Status.NORMAL, 3, 0, 0);
		NodeReport othersGone = report(Role.NONE, Status.VIEW_CHANGE, 1, 0, 0);
		assertThat(next(this.rule, initial).kind()).isEqualTo(Kind.TRANSFER_LEADERSHIP);
		assertThat(next(this.rule, othersGone).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void memberDoesNotWaitWhenAllRemainingMembersAreStopping() {
		NodeReport report = report(0, group(), Role.PRIMARY, Status.NORMAL, 2,
				List.of(peer(1, 0, true), peer(2, -1, false)));
		assertThat(next(this.rule, report).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void memberOfGroupOfTwoNeedsOnlyTheOther() {
		Configuration two = new Configuration(0, List.of(new Member(0, "host0:8080"), new Member(1, "host1:8080")));
		assertThat(next(this.rule, report(0, two, Role.BACKUP, Status.NORMAL, 1)).kind()).isEqualTo(Kind.WAIT);
		assertThat(next(this.rule, report(0, two, Role.BACKUP, Status.NORMAL, 2, 0)).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void primaryWithoutBackupsDoesNotTransferLeadership() {
		assertThat(next(this.rule, report(Role.PRIMARY, Status.NORMAL, 3, 0, 0)).kind())
			.isEqualTo(Kind.TRANSFER_LEADERSHIP);
		assertThat(next(this.rule, report(Role.PRIMARY, Status.NORMAL, 1, -1, -1)).kind()).isEqualTo(Kind.DONE);
	}

	@ParameterizedTest
	@EnumSource(names = { "RECOVERING", "STOPPED", "RETIRED" })
	void nonParticipatingReplicaStopsImmediately(Status status) {
		assertThat(next(this.rule, report(Role.NONE, status, 1, -1, -1)).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void replicaThatIsReplacedWaitsUntilItIsRetired() {
		assertThat(next(this.rule, report(Role.NONE, Status.TRANSITIONING, 3, 0, 0)))
			.isEqualTo(new Step(Kind.WAIT, "until the group has removed it"));
		assertThat(next(this.rule, report(Role.NONE, Status.RETIRED, 3, 0, 0)).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void departingReplicaTransfersLeadershipAndWaitsUntilRetired() {
		DrainRule departing = new DrainRule(SECOND, () -> true);
		assertThat(next(departing, report(Role.PRIMARY, Status.NORMAL, 3, 0, 0)).kind())
			.isEqualTo(Kind.TRANSFER_LEADERSHIP);
		assertThat(next(departing, report(Role.BACKUP, Status.NORMAL, 3, 0, 0)).kind()).isEqualTo(Kind.WAIT);
		assertThat(next(departing, report(Role.NONE, Status.RETIRED, 3, 0, 0)).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void singleMemberAndStandbyStopImmediately() {
		Configuration one = new Configuration(0, List.of(new Member(0, "host0:8080")));
		assertThat(next(this.rule, report(0, one, Role.PRIMARY, Status.NORMAL, 1)).kind()).isEqualTo(Kind.DONE);
		assertThat(next(this.rule, report(5, group(), Role.NONE, Status.NORMAL, 3, 0, 0)).kind()).isEqualTo(Kind.DONE);
	}

	@Test
	void primaryDoesNotTakeTheWitnessForASuccessor() {
		assertThat(next(this.rule, besideWitness(report(Role.PRIMARY, Status.NORMAL, 2, -1, 0), false)).kind())
			.isEqualTo(Kind.WAIT);
		assertThat(next(this.rule, besideWitness(report(Role.PRIMARY, Status.NORMAL, 3, 0, 0), false)).kind())
			.isEqualTo(Kind.TRANSFER_LEADERSHIP);
		assertThat(next(this.rule, besideWitness(report(Role.PRIMARY, Status.NORMAL, 2, -1, 0), false)).kind())
			.isEqualTo(Kind.DONE);
	}

	@ParameterizedTest
	@EnumSource(names = { "PRIMARY", "BACKUP" })
	void memberWaitsWhileTheGroupIsUnderReplicated(Role role) {
		NodeReport all = report(role, Status.NORMAL, 3, 0, 0);
		assertThat(next(this.rule, besideWitness(all, true)))
			.isEqualTo(new Step(Kind.WAIT, "until the group is no longer under-replicated"));
		assertThat(next(this.rule, besideWitness(all, false)).kind()).isNotEqualTo(Kind.WAIT);
	}

	/**
	 * Make member 2 a witness.
	 */
	private static NodeReport besideWitness(NodeReport report, boolean underReplicated) {
		ReplicaReport replica = Objects.requireNonNull(report.replica());
		MembershipReport membership = new MembershipReport(false, replica.membership().change(), null, List.of(),
				Versions.FIRST, UpgradeReport.NONE, false, null, new WitnessReport(MemberKind.FULL,
						new TreeMap<>(Map.of(2, MemberKind.LOG_WITNESS)), 0, 0, underReplicated, 0),
				ForcedRecoveryReport.NONE);
		return new NodeReport("test",
				new ReplicaReport(replica.groupId(), 0, replica.role(), replica.status(), 0, -1, 0, 0, 0,
						replica.configuration(), replica.quorum(), null, replica.peers(), replica.statistics(),
						membership),
				-1, null, report.connections(), report.counters(), null);
	}

	private static Configuration group() {
		return new Configuration(0,
				List.of(new Member(0, "host0:8080"), new Member(1, "host1:8080"), new Member(2, "host2:8080")));
	}

	private static Configuration group(String host, int size) {
		return new Configuration(0,
				IntStream.range(0, size).mapToObj((i) -> new Member(i, host + ":" + (9001 + i))).toList());
	}

	private static Kind next(Configuration configuration, Role role, int reachable, long... silentNanos) {
		return next(new DrainRule(SECOND, () -> false),
				report(0, configuration, role, Status.NORMAL, reachable, silentNanos))
			.kind();
	}

	private static NodeReport report(Role role, Status status, int reachable, long... silentNanos) {
		return report(0, group(), role, status, reachable, silentNanos);
	}

	private static NodeReport report(int memberId, Configuration configuration, Role role, Status status, int reachable,
			long... silentNanos) {
		List<PeerReport> peers = new ArrayList<>();
		for (int i = 0; i < silentNanos.length; i++) {
			peers.add(peer(i + 1, silentNanos[i], false));
		}
		return report(memberId, configuration, role, status, reachable, peers);
	}

	private static PeerReport peer(int memberId, long silentNanos, boolean stopping) {
		return new PeerReport(memberId, -1, -1, silentNanos, stopping, Build.OLDEST,
				(silentNanos >= 0 && silentNanos <= SECOND) ? Status.NORMAL : null, Role.NONE);
	}

	private static NodeReport report(int memberId, Configuration configuration, Role role, Status status, int reachable,
			List<PeerReport> peers) {
		List<ConnectionReport> connections = peers.stream()
			.map((peer) -> new ConnectionReport(peer.memberId(), "host" + peer.memberId() + ":8080",
					peer.silentNanos() >= 0, null))
			.toList();
		return report(memberId, configuration, role, status, reachable, peers, connections);
	}

	private static NodeReport report(int memberId, Configuration configuration, Role role, Status status, int reachable,
			List<PeerReport> peers, List<ConnectionReport> connections) {
		ReplicaReport replica = new ReplicaReport(Header.NO_GROUP, memberId, role, status, 0, -1, 0, 0, 0,
				configuration, new QuorumReport(configuration.replicationQuorum(), configuration.viewChangeQuorum(),
						reachable, status == Status.NORMAL),
				null, peers, ReplicaStatistics.NONE, false);
		return new NodeReport("test", replica, -1, null, connections, new TransportCounters(0, 0, 0, 0), null);
	}

	private static Step next(DrainRule rule, NodeReport report) {
		return rule.next(Objects.requireNonNull(report.replica()), report::isConnected);
	}

}
