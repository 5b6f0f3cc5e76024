package dev.viewstamped.internal.protocol.replica.successor;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.message.SuccessorVote.VoterState;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.DirectGroup;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.InstanceInventory;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.Successor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ForcedRecovery} at member 0 of three, whose peers have fallen silent.
 * Each row has its inputs, and then the phase of its attempt or the reason of the
 * refusal.
 */
class ForcedRecoveryTests {

	private static final Viewstamp LATER = new Viewstamp(0, 9, 9);

	// @formatter:off
	static final List<Row> ROWS = List.of(
		// An operator's request
		new Row(waiting().timeouts(9),                                                "none"),
		new Row(waiting().request(1, 2),                                              "Voting"),
		new Row(waiting().request(1).timeouts(2),                                     "SILENT"),
		new Row(waiting().request(1, 2).timeouts(2),                                  "Building"),
		new Row(waiting().request(1, 2).timeouts(2).work(),                           "Built"),
		new Row(waiting().request(1, 2).timeouts(2).stop().work(),                    "NOT_RUNNING"),
		new Row(waiting().request().consent(1).consent(2),                            "Building"),
		new Row(waiting().request(2).vote(1, VoterState.SERVING, LATER).timeouts(2),  "HAS_QUORUM"),
		new Row(waiting().request(2).vote(1, VoterState.INACTIVE, LATER).timeouts(2), "MORE_RECENT_LOG"),
		new Row(waiting().request(2).vote(1, VoterState.BUSY, LATER).timeouts(2),     "BUSY"),
		// Another survivor's proposal
		new Row(waiting().request(2).proposal(false),                                 "IN_PROGRESS"),
		new Row(waiting().request(2).proposal(true),                                  "Voting"),
		new Row(waiting().request(1, 2).timeouts(2).proposal(false),                  "Building"),
		// An automatic attempt
		new Row(continuing().timeouts(1),                                             "none"),
		new Row(continuing().timeouts(3).consent(1),                                  "Voting"),
		new Row(continuing().timeouts(3).consent(1).consent(2),                       "Building"),
		new Row(continuing().vanished(2).timeouts(3).consent(1),                      "Building"),
		new Row(continuing().timeouts(3).proposal(true),                              "IN_PROGRESS"),
		// An automatic attempt with an inventory
		new Row(proving("a").timeouts(3),                                             "Preparing"),
		new Row(proving("a", "b").timeouts(3).work(),                                 "Voting"),
		new Row(proving("a", "x").timeouts(3).work(),                                 "UNKNOWN_INSTANCE"),
		new Row(proving("a").timeouts(3).work(),                                      "Confirming"),
		new Row(proving("a").timeouts(3).work().work(),                               "Building"),
		new Row(proving("a").timeouts(3).work().lists("x").work(),                    "BUSY"),
		new Row(proving("a").timeouts(3).work().request().work().work(),              "Voting"));
	// @formatter:on

	@ParameterizedTest
	@FieldSource("ROWS")
	void inputsLeadToPhase(Row row) {
		assertThat(row.script().result()).isEqualTo(row.result());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# automatic | voter | known as              | inventory | excuse
			false       | 1     |                       |           |
			false       | 1     | CONFIRMED_BY_OPERATOR |           | CONFIRMED_BY_OPERATOR
			false       | 3     |                       |           |
			false       | 4     |                       |           | NOT_A_MEMBER
			true        | 4     |                       |           |
			true        | 4     | LEAVING               |           | LEAVING
			true        | 1     | VANISHED              |           | VANISHED
			true        | 1     |                       | voter     |
			true        | 1     |                       | other     | NOT_IN_INVENTORY
			""")
	void excuseOfMemberOrPromotableStandbyOrOtherStandby(boolean automatic, int voter, @Nullable VoteExemption known,
			@Nullable String listed, @Nullable VoteExemption excuse) {
		Configuration members = Entries.options(0).start().configuration();
		UUID id = new UUID(1, 1);
		SuccessorElection election = new SuccessorElection(
				new SuccessorVote(new Header(id, 0, 0, 0, 0), id, VoterState.ACTIVE, LATER, 0), automatic, id,
				List.of(members), Membership.first(members), Set.of(new Member(3, "standby")),
				(known != null) ? Map.of(voter, known) : Map.of(),
				(listed != null) ? Set.of(new InstanceInventory.Instance(listed, null, null)) : null);
		assertThat(election.exemption(new Member(voter, "voter"))).isEqualTo(Optional.ofNullable(excuse));
	}

	@Test
	void successorHasOnlyTheSurvivorAndExpectsTheOthers() {
		Script script = waiting().request(1, 2).timeouts(2).work();
		Successor successor = Objects.requireNonNull(script.recovery.successor());
		Membership membership = successor.location().membership();
		assertThat(membership.configuration()).isEqualTo(new Configuration(1, List.of(new Member(0, "a"))));
		assertThat(membership.ancestry().absent()).map(Member::memberId).containsExactly(1, 2);
		assertThat(membership.ancestry().predecessors()).containsExactly(script.group.at(0).report().groupId());
		assertThat(successor.outcome().lost()).containsExactly(1, 2);
		assertThat(successor.outcome().complete()).isFalse();
	}

	private static Script waiting() {
		return new Script(OnStateLoss.WAIT);
	}

	private static Script continuing() {
		return new Script(OnStateLoss.CONTINUE);
	}

	private static Script proving(String... addresses) {
		Script script = new Script(OnStateLoss.CONTINUE_WITH_PROOF);
		Stream.of(addresses).forEach(script::lists);
		return script;
	}

	record Row(Script script, String result) {
	}

	static final class Script implements BackgroundExecutor {

		private final Queue<Runnable> tasks = new ArrayDeque<>();

		private final Set<InstanceInventory.Instance> instances = new HashSet<>();

		private final DirectGroup group;

		private final ForcedRecovery recovery;

		private @Nullable ForcedRecoveryOutcome answer;

		Script(OnStateLoss onStateLoss) {
			PolicySettings policy = PolicySettings.resolve(Peers.PLATFORM, false, Bootstrap.AUTO, onStateLoss, null,
					false);
			AutopilotOptions autopilot = policy.acceptsProof()
					? new AutopilotOptions(3, Long.MAX_VALUE, 0, "", null, () -> Set.copyOf(this.instances)) : null;
			this.group = new DirectGroup((options) -> options.withPolicy(policy).withAutopilot(autopilot), this);
			IntStream.range(0, 3).forEach(this.group::start);
			this.recovery = ReplicaInternals.of(this.group.at(0)).forcedRecovery();
			timeouts(2);
			this.group.pause(this.group.at(1));
			this.group.pause(this.group.at(2));
			timeouts(2);
		}

		Script timeouts(int count) {
			this.group.run(count * DirectGroup.TIMEOUT_NANOS);
			return this;
		}

		Script request(Integer... gone) {
			this.recovery.request(Set.of(gone), (outcome) -> this.answer = outcome);
			return this;
		}

		Script consent(int from) {
			return vote(from, VoterState.NO_STATE, Viewstamp.ZERO);
		}

		Script vote(int from, VoterState state, Viewstamp position) {
			ForcedRecoveryPhase.Electing phase = (ForcedRecoveryPhase.Electing) Objects
				.requireNonNull(this.recovery.phase());
			this.recovery
				.on(new SuccessorVote(header(from), phase.election().proposal().successor(), state, position, 0));
			this.recovery.tick();
			return this;
		}

		Script proposal(boolean automatic) {
			this.recovery.on(new ProposeSuccessor(header(1), new UUID(2, 2), LATER, automatic));
			return this;
		}

		Script vanished(int memberId) {
			this.recovery.onDiscovered(Set.of(memberId), List.of());
			return this;
		}

		Script lists(String address) {
			this.instances.add(new InstanceInventory.Instance(address, null, null));
			return this;
		}

		Script stop() {
			this.group.at(0).stop(new Condition.LogMismatch(0, 1));
			return this;
		}

		/** Finish the next background task, if there is one. */
		Script work() {
			Optional.ofNullable(this.tasks.poll()).ifPresent(Runnable::run);
			return this;
		}

		String result() {
			ForcedRecoveryPhase phase = this.recovery.phase();
			if (phase != null) {
				return phase.getClass().getSimpleName();
			}
			ForcedRecoveryOutcome outcome = (this.answer != null) ? this.answer : this.recovery.report().latest();
			return (outcome instanceof ForcedRecoveryOutcome.Refused it) ? it.reason().name() : "none";
		}

		private Header header(int from) {
			return new Header(this.group.at(0).report().groupId(), 0, 0, from, 0);
		}

		@Override
		public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
			this.tasks.add(() -> done.accept(work.get()));
		}

	}

}
