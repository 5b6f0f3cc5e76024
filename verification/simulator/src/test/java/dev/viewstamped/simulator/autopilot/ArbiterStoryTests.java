package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

import dev.viewstamped.internal.diagnostics.RecoveryText;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.report.ArbiterReport;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.RecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.autopilot.SimulatedArbiter.Mode;
import dev.viewstamped.simulator.network.PacketSimulator.Direction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;
import static dev.viewstamped.simulator.autopilot.FleetStories.expect;

/**
 * Stories of two voters with an arbiter. {@link ArbiterMutationTests} runs them against
 * simpler rules.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@SuppressWarnings("NullAway.Init") // The roles are known once the group has formed
class ArbiterStoryTests {

	private Fleet fleet = new Fleet(FleetOptions.DEFAULTS, false);

	private SimulatedArbiter arbiter = this.fleet.useArbiter();

	private Instance primary;

	private Instance backup;

	@Test
	void oneSideOfAPartitionContinuesAndTheOtherRejoins() {
		run(2, () -> {
			this.fleet.isolate(this.backup);
			this.fleet.later(8);
			expect(this.primary.isReady() != this.backup.isReady(), "exactly one instance serves");
			Instance loser = this.primary.isReady() ? this.backup : this.primary;
			expect(refusalAt(loser).contains("The arbiter has let"),
					"the loser says why it waits: " + refusalAt(loser));
			this.fleet.heal();
		});
	}

	@Test
	@Tag("thorough")
	void claimsThatOverlapHaveOneWinner() {
		run(2, () -> {
			for (int i = 0; i < 3; i++) {
				this.arbiter.setMode(Mode.SLOW);
				this.fleet.isolate(this.backup);
				this.fleet.later(20);
				repair();
			}
		});
	}

	@Test
	@Tag("thorough")
	void groupResumesWhileTheArbiterIsDown() {
		run(2, () -> {
			this.arbiter.setMode(Mode.DOWN);
			this.fleet.isolate(this.backup);
			this.fleet.later(10);
			this.fleet.heal();
			this.fleet.settle();
			expect(!hasTakenOver() && reportOf(this.primary).failure() != null, "the same group serves, and warns");
			this.arbiter.setMode(Mode.RELIABLE);
			this.fleet.later(3);
			expect(!hasTakenOver(), "a claim that was never sent has been withdrawn");
		});
	}

	@Test
	@Tag("thorough")
	void primaryThatWinsPreparesNothingMore() {
		run(2, () -> {
			claimWithUnknownOutcome(this.primary, this.backup);
			this.arbiter.slowBackgroundWork();
			this.arbiter.setMode(Mode.RELIABLE);
			for (int i = 0; i < 100 && !hasTakenOver(); i++) {
				// These wait at the primary, which executes them one by one
				this.fleet.callers().write(this.backup, "30ms-slow-");
				this.fleet.later(0.02);
			}
			expect(hasTakenOver(), "the primary has taken over");
		});
	}

	@Test
	@Tag("thorough")
	void winnerThatCannotBuildItsSuccessorStaysInItsGroup() {
		run(2, () -> {
			claimWithUnknownOutcome(this.backup, this.primary);
			this.arbiter.failToBuild(true);
			this.arbiter.setMode(Mode.RELIABLE);
			this.fleet.later(5);
			expect(this.primary.isReady() && !hasTakenOver(), "the old group still serves");
			this.arbiter.failToBuild(false);
			this.fleet.until("it has taken over", this::hasTakenOver);
		});
	}

	@Test
	@Tag("thorough")
	void restartInPlaceCostsOneTakeover() {
		run(2, () -> {
			this.backup.crash();
			this.fleet.startAt(this.backup.host());
			this.fleet.later(2);
			expect(this.primary.isReady() && hasTakenOver(), "the survivor serves");
			this.fleet.later(10);
			expect(this.fleet.groups().size() == 2 && !this.fleet.seen().contains("LOSS_REPORTED"),
					"nothing else happens");
		});
	}

	@Test
	@Tag("thorough")
	void arbiterThatHasNeverWorkedDoesNoHarm() {
		this.arbiter.setMode(Mode.DOWN);
		this.fleet.run(2, (formed) -> {
			this.fleet.settle();
			for (Role role : List.of(Role.BACKUP, Role.PRIMARY)) {
				Instance victim = withRole(role);
				victim.crash();
				this.fleet.startAt(victim.host());
				this.fleet.settle();
			}
			expect(!this.fleet.seen().contains("LOSS_REPORTED"), "no loss is reported");
		});
	}

	@Test
	@Tag("thorough")
	void lostReplyIsRetriedAsTheSameClaimant() {
		run(2, () -> {
			this.arbiter.setMode(Mode.NO_REPLIES);
			this.primary.kill();
			this.fleet.later(5);
			this.arbiter.setMode(Mode.RELIABLE);
			this.fleet.later(2);
			expect(this.backup.isReady(), "the survivor serves");
		});
	}

	@Test
	@Tag("thorough")
	void oneOfThreeVotersDoesNotClaim() {
		run(3, () -> {
			this.fleet.isolate(this.backup);
			this.fleet.later(8);
			this.fleet.heal();
		});
	}

	@Test
	@Tag("thorough")
	void anyTwoThatRemainOfThreeCanTakeOver() {
		run(3, () -> {
			this.backup.stop();
			this.fleet.until("it has exited", () -> !this.backup.isUp());
			this.arbiter.setMode(Mode.DOWN);
			this.primary.kill();
			this.fleet.later(2);
			this.arbiter.setMode(Mode.RELIABLE);
			this.fleet.later(3);
			expect(this.fleet.instances().get(0).isReady(), "the survivor serves");
		});
	}

	@Test
	@Tag("thorough")
	void standbyDoesNotClaim() {
		run(2, () -> {
			this.fleet.template().readyAfterNanos = Template.NEVER;
			Instance standby = this.fleet.start();
			this.fleet.until("it is a standby", standby::hasState);
			this.fleet.later(1);
			this.fleet.isolate(standby);
			this.fleet.later(8);
			this.fleet.heal();
			standby.stop();
			this.fleet.template().readyAfterNanos = 0;
		});
	}

	@Test
	@Tag("thorough")
	void standbyDoesNotObstructATakeover() {
		this.fleet.template().usesFeatures = false;
		run(2, () -> {
			this.fleet.load(0);
			Instance standby = this.fleet.start();
			stepUntil(standby::hasState);
			this.fleet.later(0.5);
			this.arbiter.setMode(Mode.DOWN);
			this.primary.kill();
			this.fleet.later(12);
			this.arbiter.setMode(Mode.RELIABLE);
			this.fleet.later(2);
			expect(hasTakenOver(), "the other voter has taken over");
		});
	}

	@Test
	@Tag("thorough")
	void standbyDoesNotObstructAVoterThatHasYetToCheckItsArbiter() {
		this.fleet.template().usesFeatures = false;
		run(2, () -> {
			this.fleet.load(0);
			this.arbiter.setMode(Mode.DOWN);
			this.backup.stop();
			this.fleet.until("it has exited", () -> !this.backup.isUp());
			this.fleet.startReady();
			this.fleet.later(5);
			Instance standby = this.fleet.start();
			stepUntil(standby::hasState);
			this.fleet.later(0.5);
			this.primary.kill();
			this.fleet.later(12);
			this.arbiter.setMode(Mode.RELIABLE);
			this.fleet.later(5);
			expect(hasTakenOver(), "the new voter has taken over");
		});
	}

	@Test
	@Tag("thorough")
	void votersOfThePreviousEpochDoNotReviveTheOldGroup() {
		run(3, () -> {
			Instance leaving = this.fleet.instances()
				.stream()
				.filter((it) -> it != this.primary && it != this.backup)
				.findFirst()
				.orElseThrow();
			leaving.stop();
			ReplicaInternals.OfReplica log = this.primary.replica().inside();
			stepUntil(() -> log.opNumber() > log.commitNumber()
					&& log.entry(log.opNumber()).operation() == Operation.RECONFIGURE);
			stepUntil(() -> log.epoch() > 0);
			this.fleet.isolate(this.primary);
			this.backup.pause(3.5);
			leaving.pause(3.5);
			this.fleet.later(4);
			this.primary.crash();
			this.fleet.heal();
			this.fleet.startAt(this.primary.host());
			this.fleet.later(10);
		});
	}

	@Test
	@Tag("thorough")
	void voterWithAReconfigurationInItsLogDoesNotClaim() {
		run(2, () -> {
			this.fleet.start();
			ReplicaInternals.OfReplica log = this.backup.replica().inside();
			stepUntil(() -> log.opNumber() > log.commitNumber()
					&& log.entry(log.opNumber()).operation() == Operation.RECONFIGURE);
			this.fleet.isolate(Direction.TO_SOME, this.backup);
			this.fleet.later(8);
			this.fleet.heal();
		});
	}

	@Test
	@Tag("thorough")
	void winnerKeepsWhatWasCommittedDuringItsClaimAndOutwaitsItsLease() {
		this.fleet = new Fleet(new FleetOptions(1, 3, 10 * SECOND, false, true, 10), false);
		this.arbiter = this.fleet.useArbiter();
		run(2, () -> {
			claimWithUnknownOutcome(this.backup, this.primary);
			this.fleet.load(200);
			this.fleet.later(1);
			this.arbiter.setMode(Mode.RELIABLE);
			stepUntil(this::hasTakenOver);
			this.fleet.isolate(this.primary);
			this.fleet.later(1);
			this.fleet.heal();
		});
	}

	@Test
	@Tag("thorough")
	void claimIsVoidOnceTheEpochHasChanged() {
		run(2, () -> {
			claimWithUnknownOutcome(this.backup, this.primary);
			Instance replacement = this.fleet.startReady();
			this.primary.stop();
			this.fleet.until("it has exited", () -> !this.primary.isUp());
			this.arbiter.onlyAnswer(replacement);
			this.fleet.later(2);
			this.fleet.isolate(replacement);
			this.arbiter.onlyAnswer(null);
			this.fleet.later(8);
			expect(this.backup.isReady() != replacement.isReady(), "exactly one instance serves");
			this.fleet.heal();
		});
	}

	@Test
	@Tag("thorough")
	void loserKeepsItsStateIfTheWinnerDiesBeforeItContinues() {
		run(2, () -> {
			claimWithUnknownOutcome(this.backup, this.primary);
			this.backup.kill();
			this.arbiter.setMode(Mode.RELIABLE);
			this.fleet.later(20);
			expect(this.primary.hasState() && !this.primary.isReady() && reportOf(this.primary).lost(),
					"the loser waits");
			new FleetOperator(this.fleet).recoverAt(this.primary);
			this.fleet.until("it serves", this.primary::isReady);
			expect(!this.fleet.continuity().hasLostWrites(), "nothing is lost");
		});
	}

	@Test
	@Tag("thorough")
	void winnerThatHasRestartedNeitherRevivesTheOldGroupNorHidesTheLoss() {
		run(2, () -> {
			letBackupWin();
			this.backup.crash();
			this.fleet.heal();
			this.fleet.startAt(this.backup.host());
			this.fleet.until("the loser serves", this.primary::isReady);
			this.fleet.later(2);
			expect(this.fleet.seen().contains("LOSS_REPORTED"), "it reports a loss");
		});
	}

	@Test
	@Tag("thorough")
	void loserWithALongerLogRejoinsAfterTwoTakeovers() {
		run(2, () -> {
			letBackupWin();
			Instance third = this.fleet.startReady();
			this.fleet.until("it can take over",
					() -> this.fleet.checker().voters().size() == 2 && reportOf(third).isReady());
			this.fleet.later(1);
			this.backup.kill();
			this.fleet.later(6);
			expect(third.isReady(), "the third instance serves");
			this.fleet.heal();
		});
	}

	@Test
	@Tag("thorough")
	void deletedRowLetsNobodyElseWin() {
		run(2, () -> {
			this.arbiter.onlyAnswer(this.backup);
			letBackupWin();
			this.arbiter.clear();
			this.arbiter.onlyAnswer(null);
			this.fleet.later(40);
			expect(!this.primary.isReady() && !reportOf(this.primary).isReady(), "the loser waits, and warns");
			this.fleet.heal();
		});
	}

	@Test
	@Tag("thorough")
	void instancesWithDifferentArbitersWarnAndWait() {
		this.fleet.run(1, (formed) -> {
			Instance first = this.fleet.instances().get(0);
			this.fleet.useArbiter();
			Instance second = this.fleet.start();
			this.fleet.settle();
			expect(reportOf(first).unconfirmed().size() == 1 && reportOf(second).unconfirmed().size() == 1,
					"both warn");
			this.fleet.isolate(second);
			this.fleet.later(10);
			expect(!hasTakenOver(), "neither continues");
		});
	}

	@Test
	@Tag("thorough")
	void claimThatAFailoverForgetsHasNotWon() {
		run(2, () -> {
			this.arbiter.onlyAnswer(this.primary);
			this.arbiter.setMode(Mode.UNREPLICATED);
			this.fleet.isolate(this.backup);
			this.fleet.later(8);
			this.arbiter.failOver();
			this.arbiter.onlyAnswer(this.backup);
			this.fleet.later(3);
			expect(this.backup.isReady() && !this.primary.isReady(), "only the side of the new database serves");
			this.arbiter.onlyAnswer(null);
			repair();
		});
	}

	@Test
	@Tag("thorough")
	void copyOfTheArbiterIsNoticedAtTheNextCheck() {
		this.fleet.run(1, (formed) -> {
			Instance second = startWithCopiedArbiter();
			this.fleet.later(32);
			expect(this.fleet.instances().stream().noneMatch((it) -> reportOf(it).isReady()), "both warn");
			this.fleet.isolate(second);
			this.fleet.later(10);
			expect(!hasTakenOver(), "neither continues");
		});
	}

	@Test
	@Tag("thorough")
	void copyOfTheArbiterIsNoticedAtAClaim() {
		this.fleet.run(1, (formed) -> {
			Instance second = startWithCopiedArbiter();
			this.fleet.isolate(second);
			this.fleet.later(70);
			expect(!this.fleet.instances().stream().allMatch(Instance::isReady), "at most one continues");
		});
	}

	private Instance startWithCopiedArbiter() {
		TakeoverRun.awaitProtection(this.fleet);
		this.fleet.useArbiter().copyFrom(this.arbiter);
		Instance second = this.fleet.start();
		this.fleet.settle();
		return second;
	}

	@ParameterizedTest
	@CsvSource({ "true, 0", "false, 0", "true, 0.02", "false, 0.02", "true, 0.3", "false, 0.3" })
	@Tag("thorough")
	void crashDuringACheckDoesNotPreventATakeover(boolean atPrimary, double secondsAfterWrite) {
		run(2, () -> {
			String before = this.arbiter.text();
			while (before.equals(this.arbiter.text())) {
				this.fleet.later(0.001);
			}
			this.fleet.later(secondsAfterWrite);
			(atPrimary ? this.primary : this.backup).kill();
			this.fleet.later(5);
			expect(hasTakenOver(), "the survivor has taken over");
		});
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0, 0.2, 0.35, 0.5, 1, 1.5 })
	@Tag("thorough")
	void survivorsOfAStoppingPrimaryReportTheArbiterAndContinueOnceItWorks(double secondsToKill) {
		run(2, () -> {
			this.arbiter.setMode(Mode.DOWN);
			Instance standby = this.fleet.start();
			stepUntil(standby::hasState);
			this.primary.stop();
			this.fleet.later(secondsToKill);
			if (this.primary.isUp()) {
				this.primary.kill();
			}
			this.fleet.later(35);
			for (Instance it : this.fleet.instances()) {
				expect(it.isReady() || (it.condition() instanceof Condition.NoQuorum && reportOf(it).failure() != null),
						it + " names the arbiter beside " + it.condition());
			}
			this.arbiter.setMode(Mode.RELIABLE);
		});
	}

	@Test
	@Tag("thorough")
	void operatorIsAskedAboutAStandbyWhoseAdmissionIsOnlyLogged() {
		this.fleet = new Fleet(new FleetOptions(1, 5, 10 * SECOND, false, false, 10), false);
		this.fleet.run(5, (formed) -> {
			Instance survivor = withRole(Role.BACKUP);
			ReplicaInternals.OfReplica log = survivor.replica().inside();
			long before = log.opNumber();
			this.fleet.start();
			stepUntil(() -> log.opNumber() > before);
			this.fleet.isolate(survivor);
			this.fleet.later(5);
			expect(log.membership().standbys().isEmpty(), "the survivor has not applied the admission");
			survivor.recover(Set.of(0, 1, 2, 3, 4));
			this.fleet.later(5);
			expect(survivor.askedAbout().equals(List.of(5)), "the refusal names the standby");
		});
	}

	/**
	 * Let one voter claim the epoch while the other is paused, and lose the reply. The
	 * group then serves again, and the arbiter is down.
	 */
	private void claimWithUnknownOutcome(Instance claimant, Instance other) {
		GroupChecker group = this.fleet.checker();
		long epoch = claimant.replica().inside().epoch();
		this.arbiter.setMode(Mode.NO_REPLIES);
		other.pause(4);
		stepUntil(() -> this.arbiter.hasClaim(group, epoch));
		this.arbiter.setMode(Mode.DOWN);
		this.fleet.later(3);
		expect(this.primary.isReady() && this.backup.isReady() && !hasTakenOver(), "the group serves again");
	}

	/**
	 * Cut the primary off with uncommitted commands, and let the backup serve.
	 */
	private void letBackupWin() {
		this.fleet.isolate(this.primary);
		this.fleet.callers().write(this.primary);
		this.fleet.later(0.1);
		this.primary.pause(4);
		this.fleet.later(8);
		expect(this.backup.isReady(), "the backup serves");
	}

	private void stepUntil(BooleanSupplier condition) {
		for (int steps = 0; !condition.getAsBoolean(); steps++) {
			expect(steps < 400_000, "the condition holds in time");
			this.fleet.later(0.00005);
		}
	}

	private void run(int instances, Runnable story) {
		this.fleet.run(instances, (formed) -> {
			TakeoverRun.awaitProtection(this.fleet);
			this.fleet.load(10);
			this.fleet.later(1.5);
			this.primary = withRole(Role.PRIMARY);
			this.backup = withRole(Role.BACKUP);
			story.run();
			this.fleet.settle();
		});
	}

	private void repair() {
		this.arbiter.setMode(Mode.RELIABLE);
		this.fleet.heal();
		TakeoverRun.awaitProtection(this.fleet);
	}

	private Instance withRole(Role role) {
		return this.fleet.instances().stream().filter((it) -> it.report().role() == role).findFirst().orElseThrow();
	}

	private boolean hasTakenOver() {
		return this.fleet.seen().contains("TAKEOVER");
	}

	private static ArbiterReport reportOf(Instance instance) {
		return Objects.requireNonNull(instance.report().membership().recovery().arbiter());
	}

	private static String refusalAt(Instance instance) {
		RecoveryOutcome latest = instance.report().membership().recovery().latest();
		return (latest != null) ? RecoveryText.of(latest) : "";
	}

}
