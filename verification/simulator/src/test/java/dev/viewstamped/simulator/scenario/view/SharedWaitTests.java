package dev.viewstamped.simulator.scenario.view;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit.Cause;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import dev.viewstamped.simulator.workload.Ballast;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Several members wait for their disks, checkpoints or sweeps. Nothing commits, which
 * looks like a failed primary, but no other primary could commit either.
 * <p>
 * Our rule: members report what they wait for. The primary then keeps its view, serves
 * reads, and lets commands wait in its queue. It hands over only if it alone is held up.
 */
@Tag("thorough")
class SharedWaitTests {

	private static final long SECOND = 1_000_000_000L;

	private Story story = durable(1000);

	@ParameterizedTest
	@CsvSource({ "1000, 012", "1000, 12", "1000, 01", "200, 012", "200, 12" })
	void viewStaysAndReadsGoOnWhileDisksHang(long timeoutMillis, String members) {
		int[] ids = members.chars().map(Character::getNumericValue).toArray();
		this.story = durable(timeoutMillis).happens(Disks.hang(ids));
		for (int round = 0; round < 10_000 / timeoutMillis; round++) {
			this.story.writeAt((round + 1) % 3).later(0.2).readAt(round % 3, Consistency.LINEARIZABLE).later(0.8);
			assertViewStays();
			this.story.hasSucceeded();
		}
		assertLimit(Cause.DISK, ids);
		this.story.write().happens(Disks.resume(ids)).succeeds().later(10);
		assertViewStays();
		this.story.converges();
	}

	void disksOfBothBackupsHang() {
		viewStaysAndReadsGoOnWhileDisksHang(200, "12");
	}

	@Test
	@Tag("mutation")
	void steppingDownForASharedWaitIsCaught() {
		NaiveRule.replace("this.state.isPrimary() && isWaitShared()", "false")
			.isCaughtBy(getClass(), "disksOfBothBackupsHang", "the view stays");
	}

	@Test
	@Tag("mutation")
	void reportingADiskAfterAFixedSecondIsCaught() {
		NaiveRule.replace("Math.min(MAX_THRESHOLD_NANOS, viewChangeTimeoutNanos)", "MAX_THRESHOLD_NANOS")
			.isCaughtBy(getClass(), "disksOfBothBackupsHang", "the view stays");
	}

	@Test
	@Tag("mutation")
	void waitingForEntriesThatNoBackupHasStoredIsCaught() {
		NaiveRule.replace("return readIndex > lowest() &&", "return false &&")
			.isCaughtBy(getClass(), "disksOfBothBackupsHang", "should be answered");
	}

	/** The next acknowledgement of C would cover the entry, but waits for its disk. */
	@Test
	void readsGoOnIfAStoredEntryWasNotAcknowledgedBeforeTheHang() {
		this.story.happens(Disks.hang(B))
			.drop(C, A, PrepareOk.class)
			.writeAt(B)
			.later(0.05)
			.happens(Disks.hang(C))
			.writeAt(B)
			.later(0.05)
			.pass()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(1)
			.hasSucceeded();
	}

	@Test
	@Tag("mutation")
	void holdingEveryAcknowledgementIsCaught() {
		NaiveRule.replace("this.state.durability().acknowledgeStored();", "")
			.isCaughtBy(getClass(), "readsGoOnIfAStoredEntryWasNotAcknowledgedBeforeTheHang", "should be answered");
	}

	@Test
	void readsGoOnIfOneDiskHasHungForLong() {
		this.story.happens(Disks.hang(B))
			.writes(200)
			.happens(Disks.hang(C))
			.writeAt(C)
			.later(0.05)
			.readAt(A, Consistency.LINEARIZABLE)
			.later(1)
			.hasSucceeded();
	}

	/** B commits early and replies, but the primary does not learn of that. */
	@Test
	void readDuringAStallSeesWhatABackupHasCommitted() {
		this.story.happens(Disks.hang(C))
			.drop(B, A, PrepareOk.class)
			.writeAt(B)
			.succeeds()
			.later(0.3)
			.readAt(C, Consistency.LINEARIZABLE)
			.later(0.5)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void ignoringEarlyCommitsIsCaught() {
		NaiveRule.replace("putIfAbsent(from, message.maxCommitNumber())", "putIfAbsent(from, 0L)")
			.isCaughtBy(getClass(), "readDuringAStallSeesWhatABackupHasCommitted", "S13-LINEARIZABLE-READ");
	}

	@Test
	void callDuringAKnownStallIsRefusedForCertain() {
		this.story.happens(Disks.hang(A, B, C))
			.write()
			.later(2)
			.write()
			.later(4)
			.pending()
			.completesWith(Outcome.DID_NOT_HAPPEN);
	}

	@Test
	void viewStaysIfOneBackupIsDownAndTheOtherWaits() {
		this.story.crash(C).happens(Disks.hang(B)).writeAt(A).later(10).readAt(B, Consistency.LINEARIZABLE).succeeds();
		assertViewStays();
	}

	@Test
	void primaryResumesIfTheOtherDisksHangJustBeforeItStepsDown() {
		this.story.happens(Disks.hang(A)).writes(1).later(1.3).happens(Disks.hang(B, C)).write().later(10);
		assertViewStays();
	}

	@Test
	void primaryWhoseDiskAloneKeepsHangingStepsDown() {
		this.story.happens(Disks.hang(A, B, C))
			.write()
			.later(5)
			.happens(Disks.resume(B, C))
			.eventuallyPrimary(B)
			.writes(1);
	}

	@Test
	void stalledConfirmationStillEndsTheView() {
		this.story.happens(Disks.hang(B, C))
			.drop(-1, A, ConfirmViewOk.class)
			.write()
			.readAt(A, Consistency.LINEARIZABLE)
			.eventually("the view ends", (cluster) -> cluster.replica(A).report().view() > 0);
	}

	@Test
	void viewStaysWhileTheCheckpointsOfBothBackupsStall() {
		this.story = inMemory(60_000)
			.happens((cluster) -> List.of(B, C).forEach((id) -> cluster.replica(id).occupyBackground(12 * SECOND)));
		write(10);
		assertViewStays();
		assertLimit(Cause.CHECKPOINT, B, C);
		for (int member : List.of(A, B)) {
			this.story.readAt(member, Consistency.LINEARIZABLE).later(0.1).hasSucceeded();
		}
		this.story.eventuallyCondition(B, Code.BACKPRESSURE).later(6).writes(1);
		assertViewStays();
		this.story.converges();
	}

	@ParameterizedTest
	@ValueSource(strings = { "012", "12", "01" })
	void viewStaysWhileTheSweepsOfAMajorityHang(String members) {
		int[] ids = members.chars().map(Character::getNumericValue).toArray();
		this.story = inMemory(60_000);
		slowDownSweeps(11, 11, ids);
		write(10);
		assertViewStays();
		assertLimit(Cause.SWEEP, ids);
		this.story.eventuallyCondition(B, Code.BACKPRESSURE).later(15).writes(1);
		assertViewStays();
		this.story.inspect(B, (report) -> assertThat(report.condition()).isNull()).converges();
	}

	void sweepsOfThePrimaryAndABackupHang() {
		viewStaysWhileTheSweepsOfAMajorityHang("01");
	}

	@Test
	@Tag("mutation")
	void handingOverDuringASharedWaitIsCaught() {
		NaiveRule.replace("aloneNanos = this.failureDetector.nanosSinceSharedWait()", "aloneNanos = Long.MAX_VALUE")
			.isCaughtBy(getClass(), "sweepsOfThePrimaryAndABackupHang", "the view stays");
	}

	@Test
	void backupWhoseSweepHangsStopsApplyingAndStillServesItsCallers() {
		this.story = inMemory(Long.MAX_VALUE);
		slowDownSweeps(10, 10, C);
		write(2);
		this.story.writeAt(C)
			.later(0.05)
			.hasSucceeded()
			.readAt(C, Consistency.LINEARIZABLE)
			.later(0.05)
			.hasSucceeded()
			.inspect(C,
					(report) -> assertThat(report.appliedNumber()).as("applied").isLessThan(report.commitNumber() - 10))
			.converges();
	}

	@Test
	@Tag("mutation")
	void applyingAheadOfTheSweepIsCaught() {
		NaiveRule.replace("if (!makeRoomFor(entry))", "if (false)")
			.isCaughtBy(getClass(), "backupWhoseSweepHangsStopsApplyingAndStillServesItsCallers", "applied");
	}

	@Test
	void backupThatLagsBehindShortSweepsForwardsItsQueries() {
		this.story = inMemory(Long.MAX_VALUE);
		slowDownSweeps(0.2, 30, C);
		write(3);
		this.story.happens((cluster) -> cluster.replica(C).stateMachine().sweeper().slowDown(0, 0)).later(0.5);
		slowDownSweeps(0.3, 30, C);
		this.story.writes(5).readAt(C, Consistency.LINEARIZABLE).later(0.05).hasSucceeded();
	}

	@Test
	void eachPrimaryWhoseSweepAloneHangsHandsOver() {
		this.story = inMemory(Long.MAX_VALUE);
		for (int round = 0; round < 2; round++) {
			int primary = primary();
			slowDownSweeps(12, 12, primary);
			write(10);
			assertThat(primary()).isNotEqualTo(primary);
			this.story.writes(1).later(15);
		}
		this.story.converges();
	}

	@Test
	void eachPrimaryWhoseCheckpointAloneHangsHandsOver() {
		this.story = inMemory(5000);
		for (int round = 0; round < 2; round++) {
			int primary = primary();
			this.story.happens((cluster) -> cluster.replica(primary).occupyBackground(30 * SECOND));
			write(25);
			assertThat(primary()).as("the primary").isNotEqualTo(primary);
			this.story.writes(1).later(15);
		}
		this.story.converges();
	}

	@Test
	@Tag("mutation")
	void reportingACheckpointOnlyAtTheLimitOfABackupIsCaught() {
		NaiveRule.replace("logExceeds(STOPPING_FRACTION)", "logExceeds(4.0 / 3)")
			.isCaughtBy(getClass(), "eachPrimaryWhoseCheckpointAloneHangsHandsOver", "the primary");
	}

	@Test
	void viewStaysWhileAllCheckpointsHang() {
		this.story = inMemory(5000)
			.happens((cluster) -> cluster.members().forEach((member) -> member.occupyBackground(30 * SECOND)));
		write(25);
		assertViewStays();
		this.story.later(10).writes(1).converges();
	}

	@Test
	void leadershipDoesNotCircleIfEachPrimaryTakesItsCheckpointsSlowly() {
		this.story = inMemory(5000);
		for (int round = 0; round < 4; round++) {
			int primary = primary();
			this.story.happens((cluster) -> cluster.replica(primary).occupyBackground(7 * SECOND));
			write(12);
		}
		this.story.inspect(A, (report) -> assertThat(report.statistics().viewChanges()).as("view changes").isOne());
	}

	@Test
	@Tag("mutation")
	void notCountingTransfersForCheckpointsIsCaught() {
		NaiveRule.replace("this.failureDetector.obstacleOf(memberId) == Obstacle.CHECKPOINT", "false")
			.isCaughtBy(getClass(), "leadershipDoesNotCircleIfEachPrimaryTakesItsCheckpointsSlowly", "view changes");
	}

	@Test
	void leadershipDoesNotCircleIfEachPrimarySweepsSlowly() {
		this.story = inMemory(Long.MAX_VALUE);
		for (int second = 0; second < 120; second++) {
			slowDownSweeps(0.3, 1, primary());
			write(1);
		}
		this.story.inspect(A, (report) -> assertThat(report.statistics().viewChanges()).isOne());
	}

	private static Story durable(long timeoutMillis) {
		return Story.bootstrapped(SimulatorOptions.quietWith(Ballast.NONE, timeoutMillis).with(DiskOptions.quiet()))
			.writes(1)
			.writeAt(A)
			.succeeds()
			.writeAt(B)
			.succeeds()
			.writeAt(C)
			.succeeds()
			.later(2);
	}

	private static Story inMemory(long maxLogBytes) {
		CheckpointOptions checkpoints = CheckpointsEvery.ops(5).maxLogBytes(maxLogBytes).options();
		return Story.bootstrapped(SimulatorOptions.quietWith(new Ballast(100, 30, 2000), 1000).with(checkpoints))
			.writes(20)
			.writeAt(C)
			.succeeds();
	}

	private void slowDownSweeps(double eachSeconds, long seconds, int... members) {
		for (int member : members) {
			this.story.happens((cluster) -> cluster.replica(member)
				.stateMachine()
				.sweeper()
				.slowDown((long) (eachSeconds * SECOND), seconds * SECOND));
		}
	}

	private void write(int seconds) {
		for (int i = 0; i < 20 * seconds; i++) {
			this.story.write().later(0.05);
		}
	}

	private int primary() {
		int[] primary = new int[1];
		this.story.recovers(C).inspect(C, (report) -> primary[0] = report.primary());
		return primary[0];
	}

	private void assertViewStays() {
		this.story.now("the view stays",
				(cluster) -> cluster.members().stream().allMatch((member) -> !member.isUp() || member.isNormalIn(0)));
	}

	private void assertLimit(Cause cause, int... members) {
		this.story.inspect(A, (report) -> {
			QueueReport queue = report.statistics().queue();
			WriteLimit limit = Objects.requireNonNull(queue.limit());
			assertThat(limit.cause()).isEqualTo(cause);
			assertThat(members).contains(limit.memberId());
			assertThat(queue.heldNanos().get(cause)).isGreaterThan(SECOND);
		});
	}

}
