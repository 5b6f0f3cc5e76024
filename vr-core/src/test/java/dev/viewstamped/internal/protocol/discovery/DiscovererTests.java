package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.discovery.Decision.Rule;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAge;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Succession;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.report.Condition.Yielded;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Discoverer} and its rules. Each row has the observations of the
 * instance "a", the rule that applies in the last round, and its action.
 */
class DiscovererTests {

	private static final String TODAY = "1970-01-01";

	private static final UUID OLD = GroupAge.stamp(new UUID(9, -1), 1000);

	private static final UUID YOUNG = GroupAge.stamp(new UUID(1, 0), 2000);

	private static final UUID RESTORED = GroupAge.markRestored(YOUNG);

	private static final List<Member> A_AND_B = List.of(new Member(0, "a"), new Member(1, "b"));

	private static final Viewstamp POSITION = new Viewstamp(0, 0, 5);

	private static final ProbeResult SILENT = new ProbeResult.Unknown("silent");

	private static final ProbeResult REFUSES = new ProbeResult.Unknown("refused", ProbeResult.Unknown.Cause.REFUSED);

	private static final ProbeResult SLOW = new ProbeResult.Unknown("slow", ProbeResult.Unknown.Cause.SLOW);

	private static final ProbeResult STARTING = new ProbeResult.Unknown("starting", ProbeResult.Unknown.Cause.STARTING);

	private static final ProbeResult UNMARKED = new ProbeResult.Unmarked(404);

	// @formatter:off
	static final List<Row> ROWS = List.of(
		// While stopping
		new Row(member(serving(OLD)).stoppingAfter(0).rounds(1),                              Rule.STOP_LAST,             "stop last"),
		new Row(member(serving(OLD)).sees("b", SILENT).stoppingAfter(0).rounds(1),            Rule.STOP_LAST,             "stop last"),
		new Row(member(serving(OLD)).sees("x", REFUSES).stoppingAfter(0).rounds(1),           Rule.AWAIT_REPLACEMENT,     "carry on"),
		new Row(member(serving(OLD)).beside("x").stoppingAfter(0).rounds(1),                  Rule.AWAIT_REPLACEMENT,     "carry on"),
		new Row(member(serving(OLD)).withFailedLookup().stoppingAfter(0).rounds(1),           Rule.AWAIT_REPLACEMENT,     "carry on"),
		new Row(member(serving(OLD)).stoppingAfter(500).rounds(1),                            Rule.AWAIT_REPLACEMENT,     "carry on"),
		new Row(member(serving(OLD)).stoppingAsFounder().rounds(1),                           Rule.AWAIT_REPLACEMENT,     "carry on"),
		// With a directory
		new Row(directory(OLD, 1).withFailedLookup().rounds(99),                              Rule.AWAIT_LOOKUP,          "wait LOOKUP_FAILED [down]"),
		new Row(directory(OLD, 3).sees("x", twin(voters(OLD, 3, false))).rounds(1),           Rule.FENCE_DUPLICATE,       "yield DUPLICATE"),
		new Row(onDisk(stalled(OLD)).sees("x", twin(serving(OLD))).rounds(5),                 Rule.FENCE_DUPLICATE,       "defer"),
		new Row(onDisk(stalled(OLD)).sees("x", twin(serving(OLD))).rounds(6),                 Rule.FENCE_DUPLICATE,       "yield DUPLICATE"),
		new Row(onDisk(serving(OLD)).sees("x", twin(serving(OLD))).rounds(99),                Rule.STAY_IN_GROUP,         "carry on"),
		new Row(directory(OLD, 1).sees("x", movedOn(true, false)).rounds(1),                  Rule.FENCE_OUTDATED_COPY,   "yield OUTDATED_COPY"),
		new Row(directory(OLD, 3).sees("x", successor(true)).rounds(1),                       Rule.JOIN_SUCCESSOR,        "join [x]"),
		new Row(directory(OLD, 3).sees("x", successor(false)).rounds(1),                      Rule.YIELD,                 "yield PREDECESSOR"),
		new Row(directory(YOUNG, 3).sees("x", voters(OLD, 3, true)).rounds(1),                Rule.YIELD,                 "yield NO_QUORUM"),
		new Row(directory(OLD, 3).sees("x", voters(RESTORED, 3, true)).rounds(1),             Rule.YIELD,                 "yield NO_QUORUM"),
		new Row(directory(YOUNG, 3).sees("x", lastWrittenAt(3)).rounds(1),                    Rule.AWAIT_OTHER_GROUP,     "wait OTHER_GROUP [x]"),
		new Row(directory(YOUNG, 3).sees("x", lastWrittenAt(999)).rounds(1),                  Rule.RESUME_DIRECTORY,      "resume"),
		new Row(besideYoungerGroup().rounds(3600),                                            Rule.AWAIT_YOUNGER_GROUP,   "wait YOUNGER_GROUP [a, b, c]"),
		new Row(besideYoungerGroup().rounds(3601),                                            Rule.YIELD,                 "yield WAIT_EXPIRED"),
		new Row(besideYoungerGroup().rounds(1).sees("x", voters(YOUNG, 3, false)).rounds(4),  Rule.AWAIT_YOUNGER_GROUP,   "wait YOUNGER_GROUP [a, b, c]"),
		new Row(besideYoungerGroup().rounds(1).sees("x", voters(YOUNG, 3, false)).rounds(5),  Rule.RESUME_DIRECTORY,      "resume"),
		new Row(onDisk(voters(OLD, 1, true)).sees("x", voters(YOUNG, 3, true)).rounds(1),     Rule.YIELD,                 "yield SMALLER"),
		new Row(onDisk(voters(YOUNG, 3, false)).sees("x", voters(OLD, 1, true)).rounds(99),   Rule.STAY_IN_GROUP,         "carry on"),
		new Row(directory(OLD, 1).sees("x", voters(YOUNG, 3, false)).rounds(99),              Rule.AWAIT_OTHER_GROUP,     "wait OTHER_GROUP [x]"),
		new Row(directory(OLD, 3).sees("x", voters(YOUNG, 1, true)).rounds(99),               Rule.AWAIT_OTHER_GROUP,     "wait OTHER_GROUP [x]"),
		new Row(directory(YOUNG, 3).sees("x", voters(OLD, 3, false)).rounds(1),               Rule.RESUME_DIRECTORY,      "resume"),
		new Row(directory(OLD, 3).withFailedLookup().rounds(1),                               Rule.RESUME_DIRECTORY,      "resume"),
		new Row(directory(OLD, 3).sees("x", SLOW).rounds(5),                                  Rule.RESUME_DIRECTORY,      "defer"),
		new Row(directory(OLD, 3).sees("x", SLOW).rounds(6),                                  Rule.RESUME_DIRECTORY,      "resume"),
		new Row(directory(OLD, 3).sees("x", twin(resuming(OLD, 3))).rounds(99),               Rule.AWAIT_DUPLICATE,       "wait DUPLICATE [x]"),
		new Row(directory(OLD, 1).sees("x", STARTING).rounds(99),                             Rule.AWAIT_OTHER_GROUP,     "wait OTHERS_START [x]"),
		new Row(empty().withUsedDirectory(OLD).sees("x", serving(YOUNG)).rounds(99),          Rule.KEEP_DIRECTORY,        "wait OTHER_GROUP [x]"),
		new Row(empty().withUsedDirectory(OLD).sees("x", successor(false)).rounds(1),         Rule.JOIN,                  "join [x]"),
		// With state
		new Row(member(stalled(OLD)).sees("x", successor(true)).rounds(1),                    Rule.JOIN_SUCCESSOR,        "join [x]"),
		new Row(yielded(Yielded.Reason.PREDECESSOR).rounds(99),                               Rule.STAY_STOPPED,          "carry on"),
		new Row(yielded(Yielded.Reason.NO_QUORUM).sees("x", successor(false)).rounds(1),      Rule.YIELD_FOR_GOOD,        "yield PREDECESSOR"),
		new Row(yielded(Yielded.Reason.NO_QUORUM).sees("x", stalled(YOUNG)).rounds(99),       Rule.STAY_SUSPENDED,        "carry on"),
		new Row(yielded(Yielded.Reason.NO_QUORUM).rounds(99),                                 Rule.STAY_SUSPENDED,        "carry on"),
		new Row(yielded(Yielded.Reason.NO_QUORUM).sees("x", stalled(OLD)).rounds(61),         Rule.REJOIN,                "join [x]"),
		new Row(yielded(Yielded.Reason.NO_QUORUM).expendable().rounds(60),                    Rule.RESUME,                "defer"),
		new Row(yielded(Yielded.Reason.NO_QUORUM).expendable().rounds(61),                    Rule.RESUME,                "resume"),
		new Row(member(serving(YOUNG)).sees("x", serving(OLD)).rounds(1),                     Rule.YIELD,                 "yield YOUNGER"),
		new Row(member(serving(OLD)).sees("x", successor(false)).rounds(1),                   Rule.YIELD,                 "yield PREDECESSOR"),
		new Row(member(stalled(OLD)).sees("x", serving(YOUNG)).rounds(5),                     Rule.YIELD,                 "defer"),
		new Row(member(stalled(OLD)).sees("x", serving(YOUNG)).rounds(6),                     Rule.YIELD,                 "yield NO_QUORUM"),
		new Row(member(stalled(OLD)).sees("x", movedOn(true, true)).rounds(5),                Rule.REJOIN,                "defer"),
		new Row(member(stalled(OLD)).sees("x", movedOn(true, true)).rounds(6),                Rule.REJOIN,                "join [x]"),
		new Row(member(stalled(OLD)).sees("x", movedOn(false, true)).rounds(99),              Rule.STAY_IN_GROUP,         "carry on"),
		new Row(member(serving(YOUNG)).sees("x", serving(OLD)).withFailedLookup().rounds(9),  Rule.STAY_IN_GROUP,         "carry on"),
		new Row(member(stalled(OLD)).sees("x", movedOn(true, false)).rounds(99),              Rule.STAY_IN_GROUP,         "carry on"),
		new Row(member(stalled(OLD)).rounds(99),                                              Rule.STAY_IN_GROUP,         "carry on"),
		new Row(member(serving(OLD)).sees("x", serving(YOUNG)).rounds(99),                    Rule.STAY_IN_GROUP,         "carry on"),
		// Without state
		new Row(founder().sees("c", SILENT).rounds(99),                                       Rule.KEEP_FOUNDING,         "carry on"),
		new Row(founder().drops("c").rounds(5),                                               Rule.ABANDON_FOUNDING,      "defer"),
		new Row(founder().drops("c").rounds(6),                                               Rule.ABANDON_FOUNDING,      "wait UNSETTLED [c]"),
		new Row(heir().rounds(4).running(null, null).rounds(99),                              Rule.KEEP_CONTINUING,       "carry on"),
		new Row(joining().rounds(99),                                                         Rule.KEEP_JOINING,          "carry on"),
		new Row(joining().sees("x", successor(false)).rounds(5),                              Rule.JOIN,                  "defer"),
		new Row(joining().sees("x", successor(false)).rounds(6),                              Rule.JOIN,                  "join [x]"),
		new Row(empty().sees("x", serving(YOUNG)).sees("y", serving(OLD)).rounds(1),          Rule.JOIN,                  "join [y]"),
		// Without a group to join
		new Row(empty().sees("x", serving(OLD)).withFailedLookup().rounds(1),                 Rule.AWAIT_ANSWERS,         "wait LOOKUP_FAILED [down]"),
		new Row(three().drops("a").rounds(99),                                                Rule.AWAIT_ANSWERS,         "wait NOT_LISTED [b, c]"),
		new Row(three().sees("x", SILENT).rounds(99),                                         Rule.AWAIT_ANSWERS,         "wait BLOCKED [x (silent)]"),
		new Row(three().sees("x", REFUSES).rounds(99),                                        Rule.AWAIT_ANSWERS,         "wait BLOCKED [x (refused)]"),
		new Row(dated().afterHours(36).sees("x", UNMARKED).rounds(5),                         Rule.AWAIT_ANSWERS,         "wait UNMARKED [x (HTTP status 404)]"),
		new Row(three().withoutVolume().rounds(99),                                           Rule.AWAIT_VOLUME,          "wait NO_VOLUME_TO_FORM [tmpfs]"),
		new Row(empty().withoutVolume().sees("x", serving(OLD)).rounds(99),                   Rule.AWAIT_VOLUME,          "wait NO_VOLUME_TO_JOIN [tmpfs]"),
		new Row(with(Bootstrap.ON_DATE).beside("b", "c").rounds(99),                          Rule.REFUSE_TO_FORM,        "wait REFUSED [a]"),
		new Row(dated().rounds(1).afterHours(36).rounds(99),                                  Rule.REFUSE_TO_FORM,        "wait REFUSED [a]"),
		new Row(dated().on("1970-01-02").rounds(99),                                          Rule.REFUSE_TO_FORM,        "wait REFUSED [a]"),
		new Row(dated().on("1970-01-02").rounds(9).afterHours(10).rounds(5),                  Rule.FORM,                  "form [a, b, c]"),
		new Row(with(Bootstrap.ON_DATE).sees("x", serving(OLD)).rounds(1),                    Rule.JOIN,                  "join [x]"),
		new Row(three().sees("x", UNMARKED).rounds(99),                                       Rule.AWAIT_ANSWERS,         "wait UNMARKED [x (HTTP status 404)]"),
		new Row(with(Bootstrap.NEVER).beside("b", "c").rounds(99),                            Rule.REFUSE_TO_FORM,        "wait REFUSED [a]"),
		new Row(waitingForOperator().withUsedDirectory(OLD).beside("b", "c").rounds(99),      Rule.REFUSE_TO_FORM,        "wait REFUSED [a]"),
		new Row(three().sees("c", withoutPlan("c", false, true)).rounds(99),                  Rule.REFUSE_TO_FORM,        "wait REFUSED [c]"),
		new Row(needing(2).rounds(99),                                                        Rule.AWAIT_MIN_INSTANCES,   "wait TOO_FEW [a]"),
		new Row(empty().on(TODAY).rounds(99),                                                 Rule.AWAIT_MIN_INSTANCES,   "wait TOO_FEW [a]"),
		new Row(empty().on(TODAY).sees("x", UNMARKED).rounds(99),                             Rule.AWAIT_MIN_INSTANCES,   "wait TOO_FEW [a], no group"),
		new Row(afterLosingGroup(waitingForOperator()).beside("b").rounds(99),                Rule.AWAIT_MIN_INSTANCES,   "wait TOO_FEW [a, b]"),
		new Row(empty().beside("b").rounds(99),                                               Rule.AWAIT_MIN_INSTANCES,   "wait TOO_FEW [a, b]"),
		new Row(afterLosingGroup(empty()).agreeing("x", false, POSITION).rounds(99),          Rule.AWAIT_SILENT_REPLICAS, "wait SILENT_REPLICAS [b]"),
		new Row(afterLosingGroup(heir()).beside("x", "y").rounds(99),                         Rule.AWAIT_SILENT_REPLICAS, "wait RETAINED [b], no group"),
		new Row(heirWithProof().sees("b", group(OLD, false, true)).unlisted("b").rounds(99),  Rule.AWAIT_SILENT_REPLICAS, "wait RETAINED [b], no group"),
		new Row(empty().agreeing("a", false, POSITION).beside("b", "c").rounds(99),           Rule.AWAIT_OPERATOR,        "wait RETAINED [], no group"),
		new Row(three().rounds(3),                                                            Rule.AWAIT_AGREEMENT,       "wait UNSETTLED [a, b, c]"),
		new Row(three().sees("c", withoutPlan("c", false, false)).rounds(99),                 Rule.AWAIT_AGREEMENT,       "wait UNSETTLED [c]"),
		new Row(three().agreeing("d", true, null).rounds(99),                                 Rule.AWAIT_AGREEMENT,       "wait UNSETTLED [d]"),
		new Row(empty().beside("1", "2", "3").rounds(5),                                      Rule.AWAIT_FOUNDERS,        "wait OTHERS_FORM [1, 2, 3]"),
		new Row(heir().agreeing("b", false, new Viewstamp(0, 0, 9)).rounds(5),                Rule.AWAIT_FOUNDERS,        "wait RETAINED_ELSEWHERE [b]"),
		new Row(afterLosingGroup(heir()).beside("b").rounds(5),                               Rule.CONTINUE_FROM_COPY,    "continue"),
		new Row(afterLosingGroup(heirWithProof()).rounds(5),                                  Rule.CONTINUE_FROM_COPY,    "continue"),
		new Row(three().beside("d").rounds(5),                                                Rule.FORM,                  "form [a, b, c]"),
		new Row(needing(2).beside("b").rounds(5),                                             Rule.FORM,                  "form [a, b]"),
		new Row(dated().sees("x", UNMARKED).rounds(5),                                        Rule.FORM,                  "form [a, b, c]"));
	// @formatter:on

	@ParameterizedTest
	@FieldSource("ROWS")
	void observationsLeadToDecision(Row row) {
		assertThat(row.rounds().decision().rule()).isEqualTo(row.rule());
		assertThat(describe(row.rounds().decision().action())).isEqualTo(row.action());
	}

	@Test
	void everyRuleHasARow() {
		assertThat(ROWS).map(Row::rule).contains(Rule.values());
	}

	@Test
	void addressThatMayHoldTheRecordedGroupBlocks() {
		assertThat(describe(dated().sees("x", UNMARKED).withRecordedGroup().rounds(99).decision().action()))
			.contains("may hold the group that the marker records");
	}

	@Test
	void exactlyOneOfTwoGroupsYields() {
		assertYields(serving(OLD), successor(false), Yielded.Reason.PREDECESSOR);
		assertYields(stalled(OLD), serving(YOUNG), Yielded.Reason.NO_QUORUM);
		assertYields(serving(YOUNG), serving(OLD), Yielded.Reason.YOUNGER);
		assertYields(stalled(YOUNG), stalled(OLD), Yielded.Reason.YOUNGER);
		assertYields(serving(OLD), serving(GroupAge.stamp(YOUNG, 1000)), Yielded.Reason.YOUNGER);
	}

	@Test
	void storedProvisionalGroupYieldsToAnOlderOneUntilItHasThreeVoters() {
		UUID provisional = GroupAge.markProvisional(YOUNG);
		assertYields(serving(provisional), stalled(OLD), Yielded.Reason.YOUNGER);
		assertThat(voters(provisional, 1, true).yieldsDirectoriesTo(voters(OLD, 1, false)))
			.isEqualTo(Yielded.Reason.YOUNGER);
		assertThat(voters(provisional, 3, true).yieldsDirectoriesTo(voters(OLD, 3, false))).isNull();
	}

	@Test
	void quorumInBetweenRestartsTheWaitBeforeYielding() {
		Rounds rounds = member(stalled(OLD)).sees("x", serving(YOUNG)).rounds(4);
		rounds.running(serving(OLD), null).rounds(1);
		assertThat(rounds.running(stalled(OLD), null).rounds(5).decision().action()).isInstanceOf(Action.Defer.class);
	}

	@Test
	void standbyThatIsCatchingUpHasState() {
		assertThat(GroupSummary.of(new ReplicaReport(OLD, 2, Role.NONE, Status.RECOVERING, 0, 0, 9, 9, 1,
				new Configuration(0, A_AND_B), new QuorumReport(2, 0), null, List.of(), ReplicaStatistics.NONE, false)))
			.isNotNull();
	}

	@Test
	void replicaVanishesOnceItHasNoStateAndFetchesNone() {
		Rounds rounds = member(stalled(OLD));
		assertThat(rounds.sees("b", REFUSES).rounds(99).findings().vanished()).isEmpty();
		assertThat(rounds.sees("b", withoutPlan("b", true, false)).rounds(99).findings().vanished()).isEmpty();
		assertThat(rounds.beside("b").rounds(5).findings().vanished()).isEmpty();
		assertThat(rounds.rounds(1).findings().vanished()).containsExactly(1);
	}

	@Test
	void operatorNeedNotConfirmAReplicaThatIsProvenGone() {
		assertThat(afterLosingGroup(heirWithProof()).rounds(1).findings().awaited()).isEmpty();
	}

	@Test
	void healthyGroupProbesOnlyOtherAddresses() {
		assertThat(member(serving(OLD)).beside("b", "x").targets()).containsExactly("x");
	}

	private static void assertYields(GroupSummary loser, GroupSummary winner, Yielded.Reason reason) {
		assertThat(loser.yieldsTo(winner)).isEqualTo(reason);
		assertThat(winner.yieldsTo(loser)).isNull();
	}

	private static String describe(Action action) {
		return switch (action) {
			case Action.Wait(var condition) ->
				"wait " + condition.reason() + " " + condition.subjects() + (condition.noGroup() ? ", no group" : "");
			case Action.Form it -> "form " + it.founders().members().stream().map(Member::address).toList();
			case Action.Join it -> "join " + it.seeds();
			case Action.Yield(var condition) -> "yield " + condition.reason();
			default -> action.getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
		};
	}

	private static Rounds with(Bootstrap bootstrap) {
		return new Rounds(bootstrap, null, null);
	}

	private static Rounds needing(int minInstances) {
		return new Rounds(Bootstrap.AUTO, null, minInstances);
	}

	private static Rounds waitingForOperator() {
		return new Rounds(Bootstrap.AUTO, OnStateLoss.WAIT, null);
	}

	private static Rounds empty() {
		return with(Bootstrap.AUTO);
	}

	private static Rounds three() {
		return empty().beside("b", "c");
	}

	private static Rounds dated() {
		return with(Bootstrap.ON_DATE).on(TODAY).beside("b", "c");
	}

	private static Rounds founder() {
		return three().rounds(5).running(null, null);
	}

	private static Rounds heir() {
		return empty().agreeing("a", false, POSITION).expendable();
	}

	private static Rounds heirWithProof() {
		return new Rounds(Bootstrap.AUTO, OnStateLoss.CONTINUE_WITH_PROOF, null).agreeing("a", false, POSITION)
			.expendable()
			.withRecordedGroup();
	}

	private static Rounds joining() {
		return empty().sees("b", serving(OLD)).rounds(1).joining();
	}

	private static Rounds directory(UUID id, int voters) {
		return new Rounds(true, Bootstrap.AUTO, null, null).resuming(resuming(id, voters));
	}

	private static GroupSummary resuming(UUID id, int voters) {
		return summary(id, voters, false, GroupSummary.Activity.RESUMING);
	}

	private static Rounds onDisk(GroupSummary group) {
		return new Rounds(true, Bootstrap.AUTO, null, null).running(group, null);
	}

	/** Return the answer of another process with the ID of "a". */
	private static ProbeResult twin(GroupSummary group) {
		return new ProbeResult.InGroup("x", 0, group);
	}

	private static GroupSummary voters(UUID id, int voters, boolean hasQuorum) {
		return summary(id, voters, hasQuorum, GroupSummary.Activity.RUNNING);
	}

	private static GroupSummary summary(UUID id, int voters, boolean hasQuorum, GroupSummary.Activity activity) {
		List<Member> members = List.of(new Member(0, "a"), new Member(1, "b"), new Member(2, "c"));
		return new GroupSummary(new GroupFacts(id, 0, 0), GroupAncestry.NONE, 0, true, members.subList(0, voters),
				voters, hasQuorum, activity, POSITION, Map.of());
	}

	/** Return the old group without a quorum. */
	private static GroupSummary lastWrittenAt(long seconds) {
		GroupSummary old = voters(OLD, 3, false);
		return new GroupSummary(new GroupFacts(OLD, seconds * 1_000_000_000, 0), old.ancestry(), 0, true,
				old.replicas(), 3, false, old.activity(), POSITION, Map.of());
	}

	private static Rounds besideYoungerGroup() {
		return directory(OLD, 3).sees("x", voters(YOUNG, 3, true));
	}

	private static Rounds member(GroupSummary group) {
		return empty().running(group, null);
	}

	private static Rounds yielded(Yielded.Reason reason) {
		return empty().running(group(OLD, false, true),
				new Yielded(group(OLD, false, true).comparedWith(group(YOUNG, true, false)), List.of("x"), reason));
	}

	/** Let the instance see a group at "b", which then falls silent and leaves DNS. */
	private static Rounds afterLosingGroup(Rounds rounds) {
		return rounds.sees("b", serving(OLD)).rounds(1).drops("b");
	}

	private static ProbeResult withoutPlan(String address, boolean fetching, boolean refuses) {
		return new ProbeResult.NoGroup(address, OLD, fetching, fetching, refuses, null, "", null);
	}

	private static GroupSummary serving(UUID id) {
		return group(id, true, false);
	}

	private static GroupSummary stalled(UUID id) {
		return group(id, false, false);
	}

	private static GroupSummary group(UUID id, boolean hasQuorum, boolean stopped) {
		return summary(id, 2, hasQuorum, stopped ? GroupSummary.Activity.STOPPED : GroupSummary.Activity.RUNNING);
	}

	/** Return the old group in an epoch without "a". */
	private static GroupSummary movedOn(boolean complete, boolean hasQuorum) {
		return new GroupSummary(new GroupFacts(OLD, 0, 0), GroupAncestry.NONE, 1, complete, List.of(), 0, hasQuorum,
				GroupSummary.Activity.RUNNING, POSITION, Map.of());
	}

	private static GroupSummary successor(boolean hasWholeLog) {
		return new GroupSummary(new GroupFacts(YOUNG, 0, 0),
				GroupAncestry.NONE.succeededBy(YOUNG, OLD, List.of(),
						new Succession(hasWholeLog ? POSITION : Viewstamp.ZERO, false, 0, false, false)),
				1, true, List.of(), 0, true, GroupSummary.Activity.RUNNING, POSITION, Map.of());
	}

	record Row(Rounds rounds, Rule rule, String action) {
	}

}
