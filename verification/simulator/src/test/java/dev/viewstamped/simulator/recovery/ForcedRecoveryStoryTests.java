package dev.viewstamped.simulator.recovery;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.viewstamped.internal.diagnostics.ForcedRecoveryText;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.Rejoin;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Reason;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Recovered;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome.Refused;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Scripted forced recoveries. {@link RecoveryMutationTests} runs them without their
 * rules.
 */
class ForcedRecoveryStoryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	private static void tell(RecoveryOptions options, Consumer<World> story) {
		new World(options, false).run(story);
	}

	private static void assertRefused(ForcedRecoveryOutcome outcome, Reason reason, Integer... members) {
		assertThat(outcome).as("STORY").isInstanceOfSatisfying(Refused.class, (refused) -> {
			assertThat(refused.reason()).as("STORY").isEqualTo(reason);
			assertThat(refused.replicas()).as("STORY").map(Member::memberId).containsExactly(members);
		});
	}

	private static Recovered assertRecovered(ForcedRecoveryOutcome outcome) {
		assertThat(outcome).as("STORY").isInstanceOf(Recovered.class);
		return (Recovered) outcome;
	}

	static void assertWaits(World world, int survivor, Reason reason, Integer... members) {
		world.later(15);
		assertThat(world.checker().recoveries()).as("STORY").isEmpty();
		assertRefused(Objects.requireNonNull(world.machine(survivor).report().membership().recovery().latest()), reason,
				members);
	}

	/**
	 * B has an entry that the primary has acknowledged, but does not know that it is
	 * committed.
	 */
	@Test
	void keepsEntriesThatAreNotKnownToBeCommitted() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.drop(A, B, Commit.class);
			String token = world.commit(A);
			world.wipe(A, C);
			Recovered outcome = assertRecovered(world.recover(B));
			assertThat(outcome.uncommitted()).isPositive();
			assertThat(outcome.lost()).containsExactly(A, C);
			assertThat(outcome.complete()).isFalse();
			world.heal();
			assertThat(world.converge(A, B, C)).contains(token);
		});
	}

	@Test
	void servesAloneAndTakesMembersBackOneByOne() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.lose(A, B);
			assertRefused(world.recover(C), Reason.SILENT, A, B);
			ForcedRecoveryOutcome second = world.recover(C, A);
			assertRefused(second, Reason.SILENT, B);
			assertThat(ForcedRecoveryText.of(second)).contains("{\"gone\":[0,1]}");
			assertRecovered(world.recover(C, A, B));
			world.commit(C);
			world.machine(C).crash();
			world.start(C, B);
			world.converge(B, C);
			world.start(A);
			world.converge(A, B, C);
			world.wipe(C);
			world.commit(A);
			world.converge(A, B, C);
		});
	}

	@Test
	void losesNothingIfTooFewAreLostToCommit() {
		tell(RecoveryOptions.of(2), (world) -> {
			world.wipe(A);
			assertThat(assertRecovered(world.recover(B)).complete()).isTrue();
			world.converge(A, B);
		});
	}

	@Test
	void refusesWhileThereIsAQuorum() {
		tell(RecoveryOptions.of(3), (world) -> {
			assertRefused(world.recover(A), Reason.HAS_QUORUM, A, B, C);
			world.lose(C);
			assertRefused(world.recover(A, B, C), Reason.HAS_QUORUM, A, B);
		});
	}

	/**
	 * E reaches only D, which is in contact with the rest.
	 */
	@Test
	void refusesIfAnotherMemberHasAQuorum() {
		tell(RecoveryOptions.of(5), (world) -> {
			for (int other : List.of(A, B, C)) {
				world.drop(E, other);
				world.drop(other, E);
			}
			world.later(2);
			assertRefused(world.recover(E, A, B, C), Reason.HAS_QUORUM, D, E);
		});
	}

	@Test
	void refusesIfAnotherMemberHasAMoreRecentLog() {
		tell(RecoveryOptions.of(5), (world) -> {
			world.isolate(E);
			String token = world.commit(A);
			world.later(0.5);
			world.wipe(A, B, C);
			world.later(2);
			world.heal();
			assertRefused(world.recover(E), Reason.MORE_RECENT_LOG, D);
			assertRecovered(world.recover(D));
			assertThat(world.converge(A, B, C, D, E)).contains(token);
		});
	}

	@Test
	void refusesWhileAStandbyIsSilent() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.addStandby(A);
			world.isolate(C);
			String token = world.commit(A);
			world.later(1);
			world.wipe(A, B);
			world.heal();
			world.isolate(D);
			world.later(2);
			assertRefused(world.recover(C), Reason.SILENT, D);
			world.heal();
			assertRefused(world.recover(C), Reason.MORE_RECENT_LOG, D);
			assertRecovered(world.recover(D));
			assertThat(world.converge(A, B, C, D)).contains(token);
		});
	}

	@Test
	void survivorsWithEqualLogsDoNotBothContinue() {
		tell(RecoveryOptions.of(5), (world) -> {
			world.later(1);
			world.lose(A, B, C);
			world.later(2);
			world.drop(-1, -1, StartEpoch.class);
			List.of(world.request(D, A, B, C), world.request(E, A, B, C)).forEach(world::await);
			world.later(1);
		});
	}

	/**
	 * The members that were confirmed to be gone still serve, and only one of them ever
	 * reaches E.
	 */
	@Test
	void predecessorStopsOnContactDespiteItsQuorum() {
		tell(RecoveryOptions.of(5), (world) -> {
			world.checker().operatorIsMisinformed();
			world.isolate(E);
			assertRecovered(world.recover(E, A, B, C, D));
			world.commit(A);
			world.commit(E);
			List.of(A, B, C).forEach((other) -> world.drop(E, other));
			world.packets().heal();
			world.later(3);
			assertThat(world.running()).as("STORY")
				.filteredOn((machine) -> machine.report().status() == Status.STOPPED)
				.hasSize(4);
			world.heal();
			world.wipe(A, B, C, D);
			world.converge(A, B, C, D, E);
		});
	}

	/**
	 * The new group of two has lost its quorum when a member of the predecessor appears.
	 */
	@Test
	void predecessorDoesNotStopItsSuccessor() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.machine(A).crash();
			world.wipe(B);
			assertRecovered(world.recover(C, A));
			world.converge(B, C);
			world.machine(B).crash();
			world.drop(C, A);
			world.start(A);
			world.later(5);
			world.heal();
			world.until("A has stopped", () -> world.machine(A).report().status() == Status.STOPPED);
		});
	}

	/**
	 * D has consented, but then follows the members that were confirmed to be gone.
	 */
	@Test
	void memberWhoseLogHasGrownSinceItsConsentKeepsIt() {
		tell(RecoveryOptions.of(5), (world) -> {
			world.checker().operatorIsMisinformed();
			world.later(1);
			world.isolate(D, E);
			world.later(2);
			world.drop(E, -1, StartEpoch.class);
			assertRecovered(world.recover(E, A, B, C));
			world.packets().heal();
			String token = world.commit(A);
			world.until("D has it", () -> world.machine(D).applied().contains(token));
			world.heal();
			List.of(A, B, C).forEach((other) -> world.drop(E, other));
			world.later(3);
			assertThat(world.machine(D).applied()).as("STORY").contains(token);
		});
	}

	/**
	 * The primary reappears while the survivor builds the successor.
	 */
	@Test
	void survivorAcknowledgesNothingOnceItHasDecided() {
		tell(RecoveryOptions.of(3).withSlowBackground(), (world) -> {
			world.checker().operatorIsMisinformed();
			world.isolate(B);
			CompletableFuture<ForcedRecoveryOutcome> outcome = world.request(B, A, C);
			world.later(2.1);
			world.heal();
			world.write(A);
			assertRecovered(world.await(outcome));
		});
	}

	@Test
	void successorIsAnnouncedOnlyOnceItIsDurable() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.checker().operatorIsMisinformed();
			world.later(1);
			world.isolate(C);
			world.machine(C).hangDisk();
			assertRecovered(world.recover(C, A, B));
			world.heal();
			world.later(2);
			world.machine(C).crash();
			world.start(C);
			world.commit(A);
			world.converge(A, B, C);
			assertThat(world.checker().recoveries()).isEmpty();
		});
	}

	/**
	 * B could complete its recovery with a response from C's previous process.
	 */
	@Test
	void memberThatHasVotedForgetsEarlierResponses() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.hold(C, B, RecoveryResponse.class);
			world.wipe(B);
			world.untilHeld(C, B, RecoveryResponse.class);
			world.lose(C);
			world.request(A, C);
			world.later(0.1);
			world.release(RecoveryResponse.class);
			world.later(0.5);
			assertThat(world.machine(B).report().status()).as("STORY").isEqualTo(Status.RECOVERING);
		});
	}

	/**
	 * C crashes before its successor is on disk, and is still the only one with the
	 * state.
	 */
	@Test
	void survivorKeepsItsDiskUntilTheSuccessorIsDurable() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			String token = world.commit(C);
			world.later(1);
			world.lose(A, B);
			world.machine(C).hangDisk();
			CompletableFuture<ForcedRecoveryOutcome> outcome = world.request(C, A, B);
			while (!outcome.isDone()) {
				world.later(0.0001);
			}
			world.machine(C).crash();
			world.start(C);
			world.later(1);
			assertThat(world.machine(C).logged()).as("STORY").contains(token);
		});
	}

	@Test
	void consentingMemberReturnsWithoutItsOldState() {
		tell(RecoveryOptions.of(5).withDisks(), (world) -> {
			world.later(1);
			world.wipe(A, B, C);
			world.later(3);
			assertRecovered(world.recover(D));
			world.converge(A, B, C, D, E);
		});
	}

	@Test
	void predecessorThatHasMetItsSuccessorNeverServesAfterARestart() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.machine(A).crash();
			world.machine(B).crash();
			assertRecovered(world.recover(C, A, B));
			world.commit(C);
			for (int returning : List.of(A, B)) {
				world.start(returning);
				world.until("it stops", () -> world.machine(returning).report().status() == Status.STOPPED);
				world.machine(returning).crash();
			}
			world.isolate(C);
			world.start(A, B);
			world.later(5);
			assertThat(world.machine(A).report().quorum().hasQuorum()).as("STORY").isFalse();
			world.heal();
			world.converge(A, B, C);
		});
	}

	@Test
	void repairedMemberOfThePredecessorJoinsTheSuccessor() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.machine(A).crash();
			world.wipe(B);
			assertRecovered(world.recover(C, A));
			world.start(A);
			world.until("A awaits a repair", () -> world.machine(A).repair());
			world.converge(A, B, C);
		});
	}

	/**
	 * B restarts without state while a reconfiguration that names its previous
	 * incarnation is in the log.
	 */
	@Test
	void incarnationThatAnEpochDoesNotListStartsOver() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.addStandby(A);
			world.later(1);
			world.drop(-1, A, PrepareOk.class);
			world.askToReconfigure(A, A, B, C, D);
			world.later(0.1);
			world.wipe(B);
			world.until("B has recovered", () -> world.machine(B).report().status() != Status.RECOVERING);
			world.heal();
			world.converge(A, B, C, D);
		});
	}

	/**
	 * B has state, but cannot start over without D. A must not take B for a backup, or it
	 * would report no problem and refuse the recovery.
	 */
	@Test
	void incarnationThatAnEpochDoesNotListCountsForNoQuorum() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.addStandby(A);
			world.later(1);
			world.drop(-1, A, PrepareOk.class);
			world.askToReconfigure(A, A, B, D);
			world.later(0.1);
			world.wipe(B);
			world.until("B has recovered", () -> world.machine(B).report().status() != Status.RECOVERING);
			world.lose(D);
			world.heal();
			world.later(5);
			assertThat(world.machine(B).report().status()).as("STORY").isEqualTo(Status.TRANSITIONING);
			assertThat(world.machine(A).report().available()).as("STORY").isFalse();
			assertRecovered(world.recover(A, D));
			world.converge(A, B);
		});
	}

	@Test
	void survivorHelpsNoMemberToRecoverDuringItsElection() {
		tell(RecoveryOptions.of(2), (world) -> {
			world.hold(B, A, SuccessorVote.class);
			world.wipe(B);
			world.request(A);
			world.later(1.5);
			assertThat(world.machine(B).report().status()).as("STORY").isEqualTo(Status.RECOVERING);
		});
	}

	/**
	 * The request of B's first process arrives after its second has been admitted.
	 */
	@Test
	void delayedRequestToRejoinReplacesNoLaterProcess() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.hold(B, A, Rejoin.class);
			world.wipe(B);
			world.lose(C);
			assertRecovered(world.recover(A, C));
			world.untilHeld(B, A, Rejoin.class);
			world.heal();
			world.wipe(B);
			world.drop(B, A, PrepareOk.class, Ping.class, Pong.class, GetView.class);
			world.later(4);
			world.release(Rejoin.class);
			world.later(1);
			assertThat(Objects.requireNonNull(world.membership(A).standby(B)).incarnation()).as("STORY").isZero();
			world.heal();
			world.converge(A, B);
		});
	}

	@Test
	void witnessWithTheStateAdmitsTheFullMembers() {
		tell(RecoveryOptions.of(3).withWitness(MemberKind.STATE_WITNESS), (world) -> {
			String token = world.commit(A);
			world.later(1);
			world.lose(A, B);
			assertRecovered(world.recover(C, A, B));
			world.start(A, B);
			assertThat(world.converge(A, B, C)).contains(token);
			world.commit(B);
		});
	}

	@Test
	void witnessWithoutTheStateRefuses() {
		tell(RecoveryOptions.of(3).withWitness(MemberKind.LOG_WITNESS), (world) -> {
			world.wipe(A, B);
			assertRefused(world.recover(C), Reason.LOG_ONLY);
			assertRefused(world.recover(A), Reason.NO_STATE);
		});
	}

	@Test
	void continuesByItselfOnceAllHaveConsented() {
		tell(RecoveryOptions.of(3).continuing(), (world) -> {
			String token = world.commit(B);
			world.lose(A);
			world.wipe(C);
			assertWaits(world, B, Reason.SILENT, A);
			world.start(A);
			assertThat(world.converge(A, B, C)).contains(token);
			assertThat(world.checker().recoveries()).singleElement().matches(Recovered::automatic);
		});
	}

	@Test
	void automaticAttemptsDoNotInterruptAnOperator() {
		tell(RecoveryOptions.of(5).continuing(), (world) -> {
			world.later(1);
			world.lose(A, B, C);
			world.later(10);
			assertRecovered(world.recover(D, A, B, C));
		});
	}

	@Test
	void stoppedMemberDoesNotClaimToWaitForAnAutomaticRecovery() {
		tell(RecoveryOptions.of(3).continuing(), (world) -> {
			world.checker().operatorIsMisinformed();
			world.lose(B);
			world.isolate(C);
			assertWaits(world, A, Reason.SILENT, B, C);
			assertRecovered(world.recover(C, A, B));
			world.heal();
			world.until("A has stopped", () -> world.machine(A).report().status() == Status.STOPPED);
			assertThat(world.machine(A).report().membership().recovery().latest()).as("STORY").isNull();
		});
	}

	@Test
	void silentStandbyBlocksUntilItsAddressAsksToJoin() {
		tell(RecoveryOptions.of(3).continuing(), (world) -> {
			world.addStandby(A);
			UUID processId = Objects.requireNonNull(world.membership(A).standby(D)).processId();
			world.lose(D);
			world.wipe(B, C);
			assertWaits(world, A, Reason.SILENT, D);
			world.until("A has continued", () -> {
				world.askToJoin(A, D, new UUID(1, 1), processId);
				return !world.checker().recoveries().isEmpty();
			});
			world.converge(A, B, C);
		});
	}

	@Test
	void standbyCanBeTheSurvivor() {
		tell(RecoveryOptions.of(3).continuing(), (world) -> {
			world.addStandby(A);
			String token = world.commit(A);
			world.later(1);
			world.wipe(A, B, C);
			assertThat(world.converge(A, B, C, D)).contains(token);
		});
	}

	/**
	 * C has been replaced without knowing it, by a member that it has never heard of.
	 */
	@Test
	void laterEpochBlocksTheSurvivor() {
		tell(RecoveryOptions.of(3).continuing(), (world) -> {
			world.isolate(C);
			world.addStandby(A);
			world.reconfigure(A, A, B, D);
			world.converge(A, B, D);
			world.commit(A);
			world.lose(B);
			world.wipe(A);
			world.start(B);
			world.drop(-1, D, SuccessorVote.class);
			world.later(3);
			world.packets().heal();
			world.isolate(D);
			assertWaits(world, C, Reason.LATER_EPOCH, A, B);
		});
	}

	/**
	 * Three of five could commit if a delayed message let one of them start a view.
	 */
	@Test
	void survivorWaitsIfTheOthersCouldCommitWithoutIt() {
		tell(RecoveryOptions.of(5).continuing(), (world) -> {
			world.limitReplicationQuorum(A, 2);
			world.converge(A, B, C, D, E);
			world.wipe(A, B);
			assertWaits(world, C, Reason.HAS_QUORUM, C, D, E);
			assertRecovered(world.recover(C));
			world.converge(A, B, C, D, E);
		});
	}

	/**
	 * The other clocks have outvoted that of B, which is the only one in the successor.
	 */
	@Test
	void wrongClockOfTheSurvivorCountsAsAStep() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.later(3);
			world.machine(B).clock().jumpWallClock(Duration.ofDays(365).toNanos());
			world.later(3);
			world.commit(A);
			world.wipe(A, C);
			world.drop(A, B, Rejoin.class);
			world.drop(C, B, Rejoin.class);
			assertRecovered(world.recover(B));
			world.commit(B);
			world.heal();
			world.converge(A, B, C);
			world.commit(B);
			world.later(3);
			assertThat(Duration.ofNanos(world.machine(A).report().statistics().clock().aheadNanos())).as("STORY")
				.isLessThan(Duration.ofMinutes(1));
		});
	}

	@Test
	void survivorWhoseClockIsBehindSkipsOpNumbersForTheWholeOutage() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.later(3);
			world.machine(B).clock().jumpWallClock(-Duration.ofDays(1).toNanos());
			world.later(3);
			world.commit(A);
			world.wipe(A, C);
			long wallNanos = world.machine(A).clock().wallClockNanos();
			world.later(20);
			Duration outage = Duration.ofNanos(world.machine(A).clock().wallClockNanos() - wallNanos);
			Recovered outcome = assertRecovered(world.recover(B));
			// A billion, and one for each microsecond. Right clocks differ a little
			assertThat(outcome.foundingOpNumber() - outcome.lastOpNumber()).as("STORY")
				.isGreaterThan(1_000_000_000 + outage.minusSeconds(1).toNanos() / 1000);
		});
	}

	/**
	 * B is still a standby of the successor, and does not know that C has become a
	 * member.
	 */
	@Test
	void absentMemberMustConsentToTheNextRecovery() {
		tell(RecoveryOptions.of(3).continuing(), (world) -> {
			world.lose(B, C);
			assertRecovered(world.recover(A, B, C));
			world.drop(B, A, PrepareOk.class, Ping.class, Pong.class);
			world.start(B);
			world.until("B has the state", () -> !world.machine(B).applied().isEmpty());
			world.isolate(B);
			world.later(2);
			world.start(C);
			world.converge(A, C);
			String token = world.commit(A);
			world.heal();
			world.isolate(C);
			world.wipe(A);
			world.later(10);
			assertThat(world.checker().recoveries()).as("STORY").hasSize(1);
			assertRefused(world.recover(B), Reason.SILENT, C);
			world.heal();
			assertThat(world.converge(A, B, C)).contains(token);
		});
	}

	/**
	 * B and D would be a quorum of the next epoch, but nobody knows that it has started.
	 */
	@Test
	void epochThatHasNotStartedHasNoQuorum() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.addStandby(A);
			world.later(1);
			world.drop(B, A, PrepareOk.class);
			world.drop(C, A, PrepareOk.class);
			world.askToReconfigure(A, A, B, D);
			world.later(0.5);
			world.lose(C);
			world.wipe(A);
			world.heal();
			world.later(10);
			assertThat(world.machine(B).report().available()).isFalse();
			assertRecovered(world.recover(B, C));
			world.converge(A, B, D);
		});
	}

	/**
	 * E has consented to the first recovery, and still has its log when the second asks
	 * it.
	 */
	@Test
	void logOfAPredecessorDoesNotBlockTheNextRecovery() {
		tell(RecoveryOptions.of(5), (world) -> {
			world.later(1);
			world.wipe(A, B, C);
			world.later(3);
			List.of(A, B, C, D).forEach((primary) -> world.drop(E, primary, Rejoin.class));
			assertRecovered(world.recover(D));
			world.converge(A, B, C, D);
			world.wipe(B, C, D);
			world.later(3);
			assertRecovered(world.recover(A));
			world.heal();
			world.converge(A, B, C, D, E);
		});
	}

	@Test
	void successorDoesNotUpgradeWithoutItsAbsentMembers() {
		tell(RecoveryOptions.of(3).withDisks(), (world) -> {
			world.machine(A).crash();
			world.machine(A).deploy(1);
			world.start(A);
			world.converge(A, B, C);
			world.lose(B, C);
			assertRecovered(world.recover(A, B, C));
			world.later(5);
			assertThat(world.membership(A).versions().level()).as("STORY").isZero();
			world.start(B, C);
			world.converge(A, B, C);
		});
	}

	/**
	 * The survivor is not in the settings of the others, and is slow to admit them.
	 */
	@Test
	void membersThatKnowOfASuccessorFormNoEmptyGroup() {
		tell(RecoveryOptions.of(3), (world) -> {
			world.addStandby(A);
			world.lose(A, B, C);
			assertRecovered(world.recover(D, A, B, C));
			world.drop(-1, D, Rejoin.class);
			List.of(A, B, C).forEach((member) -> world.machine(member).letNextProcessBootstrap());
			world.start(A);
			world.later(2);
			world.start(B, C);
			world.later(5);
			assertThat(world.machine(A).report().status()).as("STORY").isEqualTo(Status.RECOVERING);
			world.heal();
			world.converge(A, B, C, D);
		});
	}

	@Test
	void longestIntactPrefixIsRecoveredOnlyOnRequest() {
		tell(RecoveryOptions.of(3).withDisks().continuing(), (world) -> {
			world.isolate(C);
			List<String> tokens = Stream.generate(() -> world.commit(A)).limit(60).toList();
			world.lose(B);
			world.machine(A).damageJournal();
			world.machine(C).damageJournal();
			world.heal();
			world.start(A, B, C);
			world.later(15);
			assertThat(world.checker().recoveries()).as("STORY").isEmpty();
			assertRefused(world.recover(B), Reason.NO_STATE);
			assertThat(assertRecovered(world.recover(A)).complete()).isFalse();
			assertThat(world.converge(A, B, C)).containsAll(tokens.subList(0, 50));
		});
	}

}
