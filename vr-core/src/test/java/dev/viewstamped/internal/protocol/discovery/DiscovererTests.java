package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.port.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering.Reason;
import dev.viewstamped.internal.protocol.replica.port.PolicySettings;
import dev.viewstamped.internal.protocol.replica.port.QuorumReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.internal.protocol.replica.port.Status;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Discoverer}.
 */
class DiscovererTests {

	private static final Probe PROBE = new Probe("", "");

	private static final UUID OLD = GroupAge.stamp(new UUID(9, -1), 1000);

	private static final UUID YOUNG = GroupAge.stamp(new UUID(1, 0), 2000);

	private final Map<String, Discoverer> instances = new TreeMap<>();

	private final Map<String, ProbeResult> others = new TreeMap<>();

	private final Map<String, List<String>> ownAnswers = new TreeMap<>();

	private final Map<String, Decision> decisions = new TreeMap<>();

	private @Nullable ReplicaReport report;

	private boolean firstRollout;

	private boolean continues;

	private long nowNanos;

	@Test
	void lowestAddressesFormTheGroupAfterSomeSeconds() {
		start("d", "c", "b", "a");
		run(3);
		assertWaits("a", false, Reason.UNSETTLED, "a", "b", "c", "d");
		run(2);
		assertThat(this.decisions.get("b")).isEqualTo(new Decision.Form(
				new Configuration(0, List.of(new Member(0, "a"), new Member(1, "b"), new Member(2, "c"))), 1, false));
		assertWaits("d", false, Reason.OTHERS_FORM, "a", "b", "c");
	}

	@Test
	void founderOfAnEarlierPlanBlocksUntilItHasGivenUp() {
		start("a", "b", "c");
		this.others.put("d", new ProbeResult.NoGroup("d", OLD, true, false, false, false, null, "", null));
		run(5);
		UUID plan = ((ProbeResult.NoGroup) Objects.requireNonNull(this.instances.get("a")).answer(PROBE, "a", null))
			.plan();
		this.others.put("d", new ProbeResult.NoGroup("d", OLD, true, false, false, false, plan, "", null));
		run(1);
		assertWaits("a", false, Reason.UNSETTLED, "d");
		this.others.put("d", new ProbeResult.NoGroup("d", OLD, false, false, false, false, plan, "", null));
		run(1);
		assertThat(this.decisions.get("a")).isInstanceOf(Decision.Form.class);
	}

	@Test
	void olderReleaseNeitherCountsNorBlocksInAFirstRollout() {
		this.firstRollout = true;
		start("a", "b");
		this.others.put("x", new ProbeResult.Unmarked(404));
		run(10);
		assertThat(this.decisions.get("a"))
			.isEqualTo(new Decision.Wait(new Discovering(true, Reason.TOO_FEW, List.of("a", "b"), 3)));
		start("c");
		run(5);
		assertThat(this.decisions.get("a")).isInstanceOf(Decision.Form.class);
	}

	@Test
	void silentAddressBlocksAndMayHideGroup() {
		start("a", "b", "c");
		this.others.put("x", new ProbeResult.Unknown("no answer"));
		run(10);
		assertWaits("a", false, Reason.BLOCKED, "x (no answer)");
	}

	@Test
	void unmarkedAnswerBlocksAndMayHideGroup() {
		start("a", "b", "c");
		this.others.put("x", new ProbeResult.Unmarked(403));
		run(10);
		assertWaits("a", false, Reason.UNMARKED, "x (HTTP status 403)");
	}

	@Test
	void participantWithAnotherAnswerBlocks() {
		start("a", "b", "c", "d");
		this.ownAnswers.put("c", List.of("a", "b", "c"));
		run(10);
		assertWaits("a", false, Reason.UNSETTLED, "c");
	}

	@Test
	void instanceThatHasHadStateBlocks() {
		start("d");
		this.instances.values().forEach(Discoverer::onState);
		start("a", "b", "c");
		run(10);
		assertWaits("a", true, Reason.REFUSED, "d");
	}

	@Test
	void instanceJoinsTheGroupThatTakesPrecedenceAndFollowsItsSuccessor() {
		start("a");
		answer("x", group(OLD, true));
		answer("y", group(YOUNG, true));
		run(1);
		assertThat(this.decisions.get("a")).isEqualTo(new Decision.Join(OLD, List.of("x")));
		answer("y", group(YOUNG, true, OLD));
		run(6);
		assertThat(this.decisions.get("a")).isEqualTo(new Decision.Join(YOUNG, List.of("y")));
	}

	@Test
	void exactlyOneOfTwoGroupsYields() {
		assertYields(group(OLD, true), group(YOUNG, false, OLD), Condition.Yielded.Reason.PREDECESSOR);
		assertYields(group(OLD, false), group(YOUNG, true), Condition.Yielded.Reason.NO_QUORUM);
		assertYields(group(YOUNG, true), group(OLD, true), Condition.Yielded.Reason.YOUNGER);
		assertYields(group(YOUNG, false), group(OLD, false), Condition.Yielded.Reason.YOUNGER);
		assertYields(group(OLD, true), group(GroupAge.stamp(YOUNG, 1000), true), Condition.Yielded.Reason.YOUNGER);
	}

	@Test
	void onlyLastingLossOfTheQuorumMakesTheOlderGroupYield() {
		start("a");
		answer("y", group(YOUNG, true));
		for (int reachable : new int[] { 1, 2, 1 }) {
			this.report = member(OLD, reachable);
			run(4);
		}
		assertThat(this.decisions).isEmpty();
		run(2);
		assertThat(this.decisions.get("a")).isInstanceOf(Decision.Yield.class);
	}

	@Test
	void memberKeepsItsStateUntilItsGroupServesWithoutIt() {
		start("a");
		this.report = member(OLD, 1);
		run(60);
		answer("x", group(OLD, false));
		run(60);
		answer("x",
				new GroupSummary(OLD, GroupAncestry.NONE, 1, false, List.of(), true, false, Viewstamp.ZERO, Map.of()));
		run(60);
		assertThat(this.decisions).isEmpty();
		answer("x", group(OLD, true));
		run(6);
		assertThat(this.decisions.get("a")).isEqualTo(new Decision.Join(OLD, List.of("x")));
	}

	@Test
	void standbyThatIsCatchingUpKeepsItsLogWhenTheMembersAreGone() {
		start("c");
		this.report = new ReplicaReport(OLD, 2, Role.NONE, Status.RECOVERING, 0, 0, 9, 9, 1,
				member(OLD, 0).configuration(), new QuorumReport(2, 0), null, List.of(), ReplicaStatistics.NONE, false);
		run(60);
		assertThat(this.decisions).isEmpty();
	}

	@Test
	void memberThatHasMovedJoinsOnlyItsGroupOrTheSuccessor() {
		start("a");
		this.instances.values().forEach((it) -> it.onMoved(OLD, "z"));
		answer("x", group(YOUNG, true));
		run(10);
		assertWaits("a", false, Reason.MOVED, "z");
		answer("x", group(YOUNG, true, OLD));
		run(1);
		assertThat(this.decisions.get("a")).isEqualTo(new Decision.Join(YOUNG, List.of("x")));
	}

	@Test
	void replicaWithoutStateHasNotVanishedWhileItFetchesOne() {
		this.continues = true;
		start("a");
		Discoverer survivor = Objects.requireNonNull(this.instances.get("a"));
		this.report = member(OLD, 1);
		this.others.put("b", new ProbeResult.NoGroup("b", OLD, true, true, false, false, null, "", null));
		run(30);
		assertThat(survivor.findings().vanished()).isEmpty();
		this.others.put("b", new ProbeResult.NoGroup("b", OLD, true, false, false, false, null, "", null));
		run(4);
		assertThat(survivor.findings().vanished()).isEmpty();
		run(2);
		assertThat(survivor.findings().vanished()).containsExactly(1);
	}

	@Test
	void healthyGroupProbesOnlyOtherAddresses() {
		assertThat(discoverer().targets(List.of("a", "b", "x"), member(OLD, 2))).containsExactly("x");
	}

	private Discoverer discoverer() {
		return new Discoverer(new PolicySettings(PolicySettings.Peers.DISCOVERED, false,
				this.firstRollout ? PolicySettings.Bootstrap.FIRST_ROLLOUT : PolicySettings.Bootstrap.AUTO,
				this.continues ? PolicySettings.OnStateLoss.CONTINUE : PolicySettings.OnStateLoss.WAIT, 3, false,
				false), new AutopilotOptions(3, 0, 0, "", false, null, null), new UUID(0, 1));
	}

	private void start(String... addresses) {
		List.of(addresses).forEach((address) -> this.instances.put(address, discoverer()));
	}

	private void answer(String address, GroupSummary group) {
		this.others.put(address, new ProbeResult.InGroup(address, 0, group));
	}

	private void run(int seconds) {
		for (int i = 0; i < seconds; i++) {
			this.nowNanos += 1_000_000_000L;
			Map<String, ProbeResult> results = new TreeMap<>(this.others);
			this.instances.forEach((address, it) -> results.put(address, it.answer(PROBE, address, this.report)));
			this.instances.forEach((address, it) -> {
				List<String> answer = this.ownAnswers.getOrDefault(address, List.copyOf(results.keySet()));
				Decision decision = it.decide(new Round(answer, null, address, results), this.report, true,
						this.nowNanos);
				if (decision != null) {
					this.decisions.put(address, decision);
				}
			});
		}
	}

	private void assertWaits(String address, boolean noGroup, Reason reason, String... subjects) {
		assertThat(this.decisions.get(address))
			.isEqualTo(new Decision.Wait(new Discovering(noGroup, reason, List.of(subjects))));
	}

	private static void assertYields(GroupSummary loser, GroupSummary winner, Condition.Yielded.Reason reason) {
		assertThat(loser.yieldsTo(winner)).isEqualTo(reason);
		assertThat(winner.yieldsTo(loser)).isNull();
	}

	private static GroupSummary group(UUID id, boolean hasQuorum, UUID... predecessors) {
		GroupAncestry ancestry = GroupAncestry.NONE;
		for (UUID predecessor : predecessors) {
			ancestry = ancestry.succeededBy(id, predecessor, List.of(),
					new Succession(Viewstamp.ZERO, false, 0, false, false));
		}
		return new GroupSummary(id, ancestry, 1, true, List.of(), hasQuorum, false, Viewstamp.ZERO, Map.of());
	}

	private static ReplicaReport member(UUID groupId, int reachable) {
		return new ReplicaReport(groupId, 0, Role.PRIMARY, Status.NORMAL, 0, 0, 1, 1, 1,
				new Configuration(0, List.of(new Member(0, "a"), new Member(1, "b"))), new QuorumReport(2, reachable),
				null, List.of(), ReplicaStatistics.NONE, true);
	}

}
