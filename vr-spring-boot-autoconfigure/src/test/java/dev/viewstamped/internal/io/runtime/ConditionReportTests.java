package dev.viewstamped.internal.io.runtime;

import java.util.List;

import dev.viewstamped.internal.io.transport.ConnectionReport;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.PeerReport;
import dev.viewstamped.internal.protocol.replica.port.QuorumReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.internal.protocol.replica.port.Status;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ConditionReportTests {

	private static final long SECOND = 1_000_000_000;

	private static final Condition REFUSAL = new Condition(Condition.UNAUTHORIZED, "another secret");

	private static final List<ConnectionReport> LINKS_OF_CLIENT = List.of(
			new ConnectionReport(-1, "shop1:8080", false, "unknown host shop1"),
			new ConnectionReport(1, "shop2:8080", true, null));

	private final ConditionReport conditions = new ConditionReport(SECOND);

	@Test
	void conditionWhenAllIsWellIsAbsent() {
		ReplicaReport replica = replica(Status.NORMAL, 2, null, peer(1, 0), peer(2, 0));
		assertThat(this.conditions.condition(replica, List.of(), null)).isNull();
	}

	@Test
	void conditionWithoutQuorumSaysWhatTheLinksSay() {
		ReplicaReport replica = replica(Status.NORMAL, 1, new Condition(Condition.NO_QUORUM, "Waiting"), peer(1, -1),
				peer(2, 4 * SECOND));
		List<ConnectionReport> links = List.of(new ConnectionReport(1, "localhost:8081", false, "connection refused"),
				new ConnectionReport(2, "localhost:8082", true, null));
		assertThat(this.conditions.condition(replica, links, null)).isEqualTo(new Condition("no-quorum",
				"Waiting for 1 more of 3 members: localhost:8081 (connection refused), localhost:8082 (no answer for 4 s)"));
	}

	@Test
	void conditionWithoutQuorumAndLinksNamesTheMembers() {
		ReplicaReport replica = replica(Status.VIEW_CHANGE, 1, null, peer(1, -1), peer(2, 0));
		assertThat(this.conditions.condition(replica, List.of(), null))
			.isEqualTo(new Condition("no-quorum", "Waiting for 1 more of 3 members: host1:8080 (no answer yet)"));
	}

	@Test
	void conditionOfRecoveryKeepsItsMessage() {
		ReplicaReport replica = replica(Status.RECOVERING, 1, new Condition(Condition.RECOVERING, "0 of 2 answered"),
				peer(1, 0), peer(2, -1));
		assertThat(this.conditions.condition(replica, List.of(), null))
			.isEqualTo(new Condition("recovering", "0 of 2 answered. Not in contact: host2:8080 (no answer yet)"));
	}

	@Test
	void refusalWinsWhileTheReplicaIsNotAvailable() {
		ReplicaReport replica = replica(Status.RECOVERING, 1, new Condition(Condition.RECOVERING, "waiting"));
		assertThat(this.conditions.condition(replica, List.of(), REFUSAL)).isEqualTo(REFUSAL);
	}

	@Test
	void refusalOfOneMemberDoesNotMatterWhileTheReplicaIsAvailable() {
		ReplicaReport replica = replica(Status.NORMAL, 2, null, peer(1, 0), peer(2, -1));
		assertThat(this.conditions.condition(replica, List.of(), REFUSAL)).isNull();
	}

	@Test
	void conditionOfStoppedReplicaWins() {
		Condition superseded = new Condition(Condition.SUPERSEDED, "a newer process");
		ReplicaReport replica = replica(Status.STOPPED, 1, superseded, peer(1, -1));
		assertThat(this.conditions.condition(replica, List.of(), REFUSAL)).isEqualTo(superseded);
	}

	@Test
	void conditionWhileThePrimaryDoesNotReachThisMemberSaysSo() {
		ReplicaReport replica = replica(1, Status.NORMAL, 3, null, peer(1, 0), peer(2, 0));
		ConnectionReport other = new ConnectionReport(2, "host2:8080", false, "connection refused");
		assertThat(this.conditions.condition(replica, List.of(new ConnectionReport(1, "host1:8080", true, null), other),
				null))
			.isNull();
		assertThat(this.conditions.condition(replica,
				List.of(new ConnectionReport(1, "host1:8080", false, null), other), null))
			.isNotNull()
			.satisfies((condition) -> assertThat(condition.code()).isEqualTo("no-quorum"))
			.satisfies((condition) -> assertThat(condition.message()).contains("Waiting for the primary, member 1"));
	}

	@Test
	void clientWithoutPrimarySaysWhatTheLinksSay() {
		assertThat(ConditionReport.withoutPrimary(LINKS_OF_CLIENT)).isEqualTo(new Condition("no-quorum",
				"Waiting for a primary: shop1:8080 (unknown host shop1), shop2:8080 (knows none)"));
	}

	@Test
	void replicaWithoutPlaceSaysWhatTheLinksSay() {
		Condition own = new Condition(Condition.RECOVERING, "Waiting for the group");
		assertThat(ConditionReport.withProblems(own, LINKS_OF_CLIENT)).isEqualTo(
				new Condition("recovering", "Waiting for the group. Not in contact: shop1:8080 (unknown host shop1)"));
		assertThat(ConditionReport.withProblems(own, List.of())).isEqualTo(own);
	}

	private static PeerReport peer(int memberId, long silentNanos) {
		return new PeerReport(memberId, -1, -1, silentNanos, false, 0, Build.OLDEST);
	}

	static ReplicaReport replica(Status status, int reachable, @Nullable Condition condition, PeerReport... peers) {
		return replica(-1, status, reachable, condition, peers);
	}

	private static ReplicaReport replica(int primary, Status status, int reachable, @Nullable Condition condition,
			PeerReport... peers) {
		Configuration configuration = new Configuration(0,
				List.of(new Member(0, "host0:8080"), new Member(1, "host1:8080"), new Member(2, "host2:8080")));
		return new ReplicaReport(Header.NO_GROUP, 0, Role.NONE, status, 0, primary, 0, 0, 0, configuration,
				new QuorumReport(2, reachable), condition, List.of(peers), ReplicaStatistics.NONE, false);
	}

}
