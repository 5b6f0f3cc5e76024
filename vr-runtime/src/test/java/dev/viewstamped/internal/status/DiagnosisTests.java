package dev.viewstamped.internal.status;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.diagnostics.ConditionGuide;
import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.protocol.replica.report.PeerReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

public class DiagnosisTests {

	private static final long SECOND = 1_000_000_000;

	private static final Condition REFUSAL = new Condition.ConnectionRefused(Code.UNAUTHORIZED, "another secret");

	private static final List<ConnectionReport> CLIENT_CONNECTIONS = List.of(
			new ConnectionReport(-1, "shop1:8080", false, "unknown host shop1"),
			new ConnectionReport(1, "shop2:8080", true, null));

	@Test
	void adviceAboutAnUnusableDirectoryNamesTheWayToItsData() {
		UUID id = new UUID(1, 1);
		List<Condition> conditions = List.of(new Condition.OtherMembers(List.of(0), List.of(0, 1, 2)),
				new Condition.Superseded(0), new Condition.OtherGroup(id, 1, id), new Condition.OtherKind(true),
				new Condition.BootstrapRefused(List.of(0), 3, null),
				new Condition.BootstrapRefused(List.of(0), 3, "damaged"),
				new Condition.Discovering(true, Condition.Discovering.Reason.REFUSED, List.of("a", "b")),
				new Condition.LogMismatch(1, 2),
				new Condition.Discovering(false, Condition.Discovering.Reason.OTHER_GROUP, List.of("a")),
				new Condition.Fenced("A copy"));
		assertThat(conditions).map(new ConditionText(true, ShellCommands.GENERIC, LocalDate.EPOCH)::of)
			.allMatch((text) -> text.contains(ConditionText.SAVE_DIRECTORY));
	}

	@Test
	void onlyMemberIsNotToldThatAMajorityProtectsItsData() {
		assertThat(filesLostWithOnlyMember(0)).contains("The data may be at risk");
	}

	@Test
	void standbyIsToldToCheckTheOnlyMember() {
		assertThat(filesLostWithOnlyMember(1)).contains("Check that the other members serve");
	}

	@Test
	void conflictInTheLogIsEvidenceOfLostWrites() {
		Condition conflict = new Condition.LogMismatch(1, 2);
		assertThat(message(replica(Status.STOPPED, 1, conflict), conflict)).contains("Acknowledged writes are at risk");
		assertThat(new Diagnosis(conflict).describe(true).message())
			.containsSubsequence("may have lost acknowledged writes", "vr.restore.from", "repair");
	}

	@Test
	void messageAboutTwoGroupsComparesThemAndFirstKeepsTheData() {
		GroupFacts real = new GroupFacts(GroupAge.stamp(new UUID(1, 0), 1_000), 2 * SECOND, 4_200);
		GroupFacts empty = new GroupFacts(GroupAge.stamp(new UUID(2, 0), 3_000), 0, 0);
		Condition yielded = new Condition.Yielded(new GroupFacts.Pair(real, empty), List.of("a:1"),
				Condition.Yielded.Reason.WAIT_EXPIRED);
		assertThat(new Diagnosis(yielded).describe(true).message()).containsSubsequence(
				"formed at 1970-01-01T00:00:01Z", "last write at 1970-01-01T00:00:02Z", "4.2 kB",
				"younger, and was formed at 1970-01-01T00:00:03Z", "never had a write", "delete the file 'fenced'",
				"repair");
	}

	@Test
	void singleInstanceWithoutUsableDataIsToldHowToFindItFirst() {
		ConditionText text = new ConditionText(true, ShellCommands.GENERIC, LocalDate.EPOCH);
		assertThat(text.of(new Condition.BootstrapRefused(List.of(0), 1, null)))
			.containsSubsequence("volume is mounted", "vr.bootstrap-date=1970-01-01 (VR_BOOTSTRAPDATE=1970-01-01)")
			.doesNotContain("vr.join", "recovery");
		assertThat(text.of(new Condition.BootstrapRefused(List.of(0), 1, "damaged"))).contains("recovery")
			.doesNotContain("vr.restore.from", "vr.join", "vr.bootstrap=auto");
	}

	private static String filesLostWithOnlyMember(int memberId) {
		Condition lost = new Condition.FilesLost("The journal is gone");
		ReplicaReport replica = replica(Status.NORMAL, 1, lost)
			.withConfiguration(new Configuration(0, List.of(new Member(memberId, "host:8080"))));
		return message(replica, lost);
	}

	@Test
	void failedConnectionReportsTheRiskOfTheConditionThatItHides() {
		for (Condition cause : List.of(REFUSAL, new Condition.PrimaryUnreachable(1))) {
			assertThat(message(replica(Status.NORMAL, 1, null), cause)).contains("Do not restart this instance");
			assertThat(message(replica(Status.NORMAL, 2, null), cause)).contains("no data at risk");
		}
		assertThat(message(replica(Status.RECOVERING, 1, null), REFUSAL)).contains("no data at risk");
		assertThat(message(replica(Status.STOPPED, 1, REFUSAL), REFUSAL)).contains("no data at risk");
		assertThat(message(replica(Status.TRANSITIONING, 1, new Condition.NoQuorum(1, 3)), REFUSAL))
			.contains("Do not restart this instance");
		assertThat(message(replica(Status.RECOVERING, 1, new Condition.BootstrapRefused(List.of(0), 3, null)), REFUSAL))
			.contains("Acknowledged writes are at risk");
	}

	@Test
	void standbyWithoutItsPrimaryMayHaveTheOnlyCopy() {
		Condition cutOff = new Condition.PrimaryUnreachable(1);
		// A standby reports this status until an operator makes it a member
		ReplicaReport standby = replica(Status.RECOVERING, 0, cutOff);
		assertThat(message(standby, cutOff)).contains("Do not restart this instance");
	}

	@Test
	void durableReplicaIsToldHowToReadItsDirectoryBeforeARepair() {
		Condition replaced = new Condition.Succeeded(new UUID(0, 1), new UUID(0, 2));
		assertThat(new Diagnosis(replaced).describe(true).message()).containsSubsequence("vr.restore.from", "repair")
			.doesNotContain("consistency=stale");
	}

	@Test
	void durableGroupWithoutStateIsToldToCheckItsVolumesFirst() {
		assertThat(List.of(new Condition.StateLost(List.of(1, 2), 2, 7, OnStateLoss.WAIT),
				new Condition.BootstrapRefused(List.of(0), 3, null),
				new Condition.Discovering(true, Condition.Discovering.Reason.REFUSED, List.of("a")),
				new Condition.Discovering(true, Condition.Discovering.Reason.TOO_FEW, List.of("a")),
				new Condition.Recovering(Phase.PROBING)))
			.map(new ConditionText(true, ShellCommands.GENERIC, LocalDate.EPOCH)::of)
			.allSatisfy((text) -> assertThat(text).contains("mounted").doesNotContain("vr.on-state-loss"));
	}

	@Test
	void offerOfARecoverySaysThatItCanLoseWrites() {
		assertThat(new ConditionText(true, ShellCommands.GENERIC, LocalDate.EPOCH).ifMajorityIsGone(List.of(1, 2)))
			.contains("can lose the latest");
	}

	private static String message(ReplicaReport replica, Condition condition) {
		NodeReport node = new NodeReport("shop", replica, replica.primary(), new Diagnosis(condition), List.of(),
				new TransportCounters(0, 0, 0, 0), null);
		return Objects.requireNonNull(node.condition()).message();
	}

	@Test
	void conditionWhenAllIsWellIsAbsent() {
		ReplicaReport replica = replica(Status.NORMAL, 2, null, peer(1, 0), peer(2, 0));
		assertThat(diagnose(replica, List.of(), null)).isNull();
	}

	@Test
	void conditionWithoutQuorumReportsConnectionProblems() {
		ReplicaReport replica = replica(Status.NORMAL, 1, new Condition.NoQuorum(1, 3), peer(1, -1),
				peer(2, 4 * SECOND));
		List<ConnectionReport> connections = List.of(
				new ConnectionReport(1, "localhost:8081", false, "connection refused"),
				new ConnectionReport(2, "localhost:8082", true, null));
		assertThat(diagnose(replica, connections, null)).isEqualTo(new GroupCondition(Code.NO_QUORUM,
				List.of("localhost:8081", "localhost:8082"),
				"Waiting for 1 more of 3 members: localhost:8081 (connection refused), localhost:8082 (no answer for 4 s)"));
	}

	@Test
	void conditionWithoutQuorumOrConnectionsNamesTheMembers() {
		ReplicaReport replica = replica(Status.VIEW_CHANGE, 1, null, peer(1, -1), peer(2, 0));
		assertThat(diagnose(replica, List.of(), null)).isEqualTo(new GroupCondition(Code.NO_QUORUM,
				List.of("host1:8080"), "Waiting for 1 more of 3 members: host1:8080 (no answer yet)"));
	}

	@Test
	void recoveryIsOfferedOnlyIfTooFewMembersCanBeAlive() {
		ReplicaReport replica = replica(Status.NORMAL, 1, new Condition.NoQuorum(1, 3, true, List.of()), peer(1, -1),
				peer(2, -1));
		ConnectionReport refused = new ConnectionReport(1, "a:1", false, "connection refused");
		assertThat(diagnose(replica, List.of(refused, new ConnectionReport(2, "b:1", false, null, 6, true)), null))
			.extracting(GroupCondition::message)
			.asString()
			.contains("busy or paused")
			.doesNotContain("recovery");
		assertThat(diagnose(replica, List.of(refused, new ConnectionReport(2, "b:1", false, null, 6, false)), null))
			.extracting(GroupCondition::message)
			.asString()
			.contains("recovery");
	}

	@Test
	void conditionOfABrokenLinkNamesThePrimary() {
		ReplicaReport replica = replica(Status.NORMAL, 3, new Condition.PrimaryUnreachable(1), peer(1, 0), peer(2, 0));
		GroupCondition condition = diagnose(replica, List.of(new ConnectionReport(1, "host1:8080", true, null),
				new ConnectionReport(2, "host2:8080", true, null)), null);
		assertThat(condition).isEqualTo(new GroupCondition(Code.NO_QUORUM, List.of("host1:8080"),
				"This replica cannot exchange messages with the primary, member 1. Check the network between the two, "
						+ "in both directions: host1:8080 (no answer)"));
	}

	@Test
	void conditionOfRecoveryKeepsItsMessage() {
		ReplicaReport replica = replica(Status.RECOVERING, 1, new Condition.Recovering(Phase.AWAITING_RESPONSES, 0, 2),
				peer(1, 0), peer(2, -1));
		assertThat(diagnose(replica, List.of(), null)).isEqualTo(new GroupCondition(Code.RECOVERING,
				List.of("host2:8080"),
				"Recovering the state: 0 of 2 required members responded. Unreachable: host2:8080 (no answer yet)"));
	}

	@Test
	void refusalWinsWhileTheReplicaIsNotAvailable() {
		ReplicaReport replica = replica(Status.RECOVERING, 1, new Condition.Recovering(Phase.PROBING));
		assertThat(diagnose(replica, List.of(), REFUSAL)).isEqualTo(new Diagnosis(REFUSAL).describe(false));
	}

	@Test
	void refusalOfOneMemberDoesNotMatterWhileTheReplicaIsAvailable() {
		ReplicaReport replica = replica(Status.NORMAL, 2, null, peer(1, 0), peer(2, -1));
		assertThat(diagnose(replica, List.of(), REFUSAL)).isNull();
	}

	@Test
	void conditionOfStoppedReplicaWins() {
		Condition superseded = new Condition.Superseded(0);
		ReplicaReport replica = replica(Status.STOPPED, 1, superseded, peer(1, -1));
		assertThat(diagnose(replica, List.of(), REFUSAL)).isEqualTo(new Diagnosis(superseded).describe(false));
	}

	@Test
	void conditionWhileThePrimaryDoesNotReachThisMemberSaysSo() {
		ReplicaReport replica = replica(1, Status.NORMAL, 3, null, peer(1, 0), peer(2, 0));
		ConnectionReport other = new ConnectionReport(2, "host2:8080", false, "connection refused");
		assertThat(diagnose(replica, List.of(new ConnectionReport(1, "host1:8080", true, null), other), null)).isNull();
		assertThat(diagnose(replica, List.of(new ConnectionReport(1, "host1:8080", false, null), other), null))
			.isNotNull()
			.satisfies((condition) -> assertThat(condition.code()).isEqualTo(Code.NO_QUORUM))
			.satisfies((condition) -> assertThat(condition.message()).contains("Waiting for the primary, member 1"));
	}

	@Test
	void lostConnectionToThePrimaryNamesItAsUnreachable() {
		ReplicaReport replica = replica(1, Status.NORMAL, 3, null, peer(1, 0), peer(2, 0));
		assertThat(diagnose(replica, List.of(new ConnectionReport(1, "host1:8080", false, "connection refused")), null))
			.isNotNull()
			.satisfies((condition) -> assertThat(condition.unreachable()).containsExactly("host1:8080"));
	}

	@Test
	void clientWithoutPrimaryReportsConnectionProblems() {
		assertThat(Diagnosis.ofClient(new Condition.NoPrimary(-1), CLIENT_CONNECTIONS, null).describe(false))
			.isEqualTo(new GroupCondition(Code.NO_QUORUM, List.of("shop1:8080"),
					"Waiting for a primary: shop1:8080 (unknown host shop1), shop2:8080 (connected, but has named no primary)"));
	}

	@Test
	void joiningReplicaReportsConnectionProblems() {
		Condition own = new Condition.Recovering(Phase.LOCATING, 1, 2);
		assertThat(Diagnosis.ofClient(own, CLIENT_CONNECTIONS, null).describe(false).message())
			.endsWith("has the state. Unreachable: shop1:8080 (unknown host shop1)");
		assertThat(Diagnosis.ofClient(own, List.of(), null)).isEqualTo(new Diagnosis(own));
	}

	@Test
	void remedyDependsOnTheStorageMode() {
		Diagnosis mismatch = new Diagnosis(new Condition.LogMismatch(1, 2));
		assertThat(mismatch.describe(false).message()).contains("Restart this replica");
		assertThat(mismatch.describe(true).message()).contains("POST /actuator/vr/repair");
		// A repair is refused unless the replica has diverged
		assertThat(new Diagnosis(new Condition.Superseded(1)).describe(true).message()).contains("into a subdirectory");
	}

	@Test
	void onlySurvivorIsToldToContinue() {
		assertThat(
				new Diagnosis(new Condition.StateLost(List.of(1, 2), 2, 7, OnStateLoss.WAIT)).describe(false).message())
			.contains("POST /actuator/vr/recovery");
		assertThat(new Diagnosis(new Condition.StateLost(List.of(1, 2), 2, -1, OnStateLoss.WAIT)).describe(false)
			.message()).doesNotContain("POST /actuator/vr/recovery");
	}

	@Test
	void everyKindOfConditionHasItsOwnMessage() {
		Configuration members = new Configuration(1, List.of(new Member(0, "a:1")));
		Condition.Fetching fetching = new Condition.Fetching(Code.STATE_TRANSFER, null, 1, 2, true);
		Digest digest = new Digest(1, 2, 3, 4);
		List<Condition> conditions = new ArrayList<>(List.of(new Condition.NoQuorum(1, 3), new Condition.NoPrimary(0),
				new Condition.PrimaryUnreachable(0), new Condition.Joining("b:1", members), fetching,
				new Condition.EnteringEpoch(2, fetching), new Condition.Standby(3, 1, 0, null),
				new Condition.StateLost(List.of(1), 2, -1, OnStateLoss.WAIT), new Condition.CannotRecover(2, 3),
				new Condition.BootstrapRefused(List.of(1), 3, null),
				new Condition.RestoreBlocked(List.of(1), Map.of(), Map.of(), List.of(2)),
				new Condition.Retired(members, 0, 1, false), new Condition.NotAMember("b:1", members),
				new Condition.Superseded(0), REFUSAL, new Condition.OtherGroup(new UUID(0, 1), 1, new UUID(0, 2)),
				new Condition.Succeeded(new UUID(0, 1), new UUID(0, 2)),
				new Condition.OtherMembers(List.of(0), List.of(1)),
				new Condition.DigestMismatch(new CheckpointId(new Viewstamp(0, 0, 1), digest), digest, List.of(1, 2)),
				new Condition.LogMismatch(1, 2), new Condition.Outdated(Versions.FIRST, Versions.FIRST),
				new Condition.SlowDisk(1000, false), new Condition.AwaitingMemory(WriteLimit.Cause.SWEEP),
				new Condition.SlowProcess(true), new Condition.SlowProcess(false),
				new Condition.FilesLost("The directory has lost files"),
				new Condition.DiskFailed("The disk is full", null), new Condition.UnderReplicated(2, 9, 5, List.of(1)),
				new Condition.MissingEntries(6, 9, List.of(0)), new Condition.SeveralWitnesses(List.of(1, 2)),
				new Condition.OtherKind(true), new Condition.OtherKind(false), new Condition.HeapTooSmall("Too small"),
				new Condition.GroupReplaced("The number is taken"), new Condition.GroupFull(3, 16),
				new Condition.StuckLoop("a socket"), new Condition.Fenced("A copy")));
		Stream.of(Phase.values()).forEach((phase) -> conditions.add(new Condition.Recovering(phase)));
		Stream.of(Condition.Failed.Activity.values())
			.forEach((activity) -> conditions.add(new Condition.Failed(activity, 1, new IllegalStateException())));
		Stream.of(Condition.Discovering.Reason.values())
			.forEach((reason) -> conditions.add(new Condition.Discovering(false, reason, List.of("a:1"))));
		for (Condition.Yielded.Reason reason : Condition.Yielded.Reason.values()) {
			conditions.add(new Condition.Yielded(
					new GroupFacts.Pair(new GroupFacts(new UUID(0, 1), 0, 0), new GroupFacts(new UUID(0, 2), 0, 0)),
					List.of("a:1"), reason));
		}
		assertThat(conditions).<Class<?>>map(Object::getClass).contains(Condition.class.getPermittedSubclasses());
		assertThat(conditions).map(new ConditionText(false, ShellCommands.GENERIC, LocalDate.EPOCH)::of)
			.doesNotHaveDuplicates();
		assertThat(conditions)
			.flatMap((it) -> List.of(ConditionGuide.of(it, true, null), ConditionGuide.of(it, false, null)))
			.allSatisfy((guide) -> assertThat(Path.of("..", guide.split("See ")[1])).isRegularFile());
	}

	private static @Nullable GroupCondition diagnose(ReplicaReport replica, List<ConnectionReport> connections,
			@Nullable Condition refusal) {
		Diagnosis diagnosis = Diagnosis.ofReplica(replica, connections, refusal, SECOND);
		return (diagnosis != null) ? diagnosis.describe(false) : null;
	}

	private static PeerReport peer(int memberId, long silentNanos) {
		return new PeerReport(memberId, -1, -1, silentNanos, false, Build.OLDEST, null, Role.NONE);
	}

	public static ReplicaReport replica(Status status, int reachable, @Nullable Condition condition,
			PeerReport... peers) {
		return replica(-1, status, reachable, condition, peers);
	}

	private static ReplicaReport replica(int primary, Status status, int reachable, @Nullable Condition condition,
			PeerReport... peers) {
		Configuration configuration = new Configuration(0,
				List.of(new Member(0, "host0:8080"), new Member(1, "host1:8080"), new Member(2, "host2:8080")));
		return new ReplicaReport(Header.NO_GROUP, 0, Role.NONE, status, 0, primary, 0, 0, 0, configuration,
				new QuorumReport(2, reachable), condition, List.of(peers), ReplicaStatistics.NONE, false);
	}

	@Test
	void lostStateSaysWhetherTheGroupWaitsForAnOperator() {
		assertThat(
				new Diagnosis(new Condition.StateLost(List.of(1, 2), 2, 7, OnStateLoss.WAIT)).describe(false).message())
			.contains("waits for you")
			.doesNotContain("by itself");
		assertThat(new Diagnosis(new Condition.StateLost(List.of(1, 2), 2, 7, OnStateLoss.CONTINUE)).describe(false)
			.message()).contains("continues by itself");
	}

}
