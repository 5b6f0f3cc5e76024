package dev.viewstamped.simulator.scenario.checkpoint;

import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * §5.1 takes a checkpoint after each interval, which costs a large state more than its
 * commands do. Without those checkpoints, a member that lacks the state finds none, a
 * disk cannot be written again, the journal grows forever, and no digests are compared.
 * <p>
 * Our rule: the log in memory is truncated anyway, and each of these needs causes a
 * checkpoint.
 */
class CheckpointOnDemandTests {

	private static final int NEVER = 1_000_000;

	@Test
	void laggingMemberCatchesUpWhileCommandsContinue() {
		Story.group(3)
			.with(largeState(NEVER))
			.bootstrap()
			.writes(10)
			.isolate(C)
			.writes(60)
			.inspect(A, (report) -> assertThat(report.statistics().checkpoints().opNumber()).isEqualTo(5))
			.inspect(A, (report) -> assertThat(report.statistics().firstOpNumber()).isGreaterThan(60))
			.hold(A, C, NewCheckpoint.class)
			.heal()
			.later(0.5)
			.writes(30)
			.pass()
			.writes(30)
			.later(1)
			.now("C has caught up", (cluster) -> cluster.replica(C).report().appliedNumber() > 130)
			.inspect(A,
					(report) -> assertThat(report.statistics().checkpoints().taken()).as("checkpoints of A")
						.isEqualTo(2))
			.inspect(B,
					(report) -> assertThat(report.statistics().checkpoints().taken()).as("checkpoints of B").isOne())
			.converges();
	}

	@Test
	@Tag("mutation")
	void neverTakingACheckpointForAMemberIsCaught() {
		NaiveRule.replace("this.fetching.onDemand(null); take();", "")
			.isCaughtBy(getClass(), "laggingMemberCatchesUpWhileCommandsContinue", "C has caught up");
	}

	@Test
	@Tag("mutation")
	void releasingTheCheckpointBeforeTheMemberAsksAgainIsCaught() {
		NaiveRule.replace("return this.progressNanos != null;", "return false;")
			.isCaughtBy(getClass(), "laggingMemberCatchesUpWhileCommandsContinue", "checkpoints of A");
	}

	@Test
	@Tag("mutation")
	void askingABackupForThePrimarysCheckpointIsCaught() {
		NaiveRule.replace("message.scheduled()", "true")
			.isCaughtBy(getClass(), "laggingMemberCatchesUpWhileCommandsContinue", "checkpoints of B");
	}

	@Test
	void memberThatReceivesNoOfferDoesNotPinTheLog() {
		logIsTruncatedAlthoughALaggingMemberLoses(NewCheckpoint.class);
	}

	@Test
	void memberThatReceivesNoPagesDoesNotPinTheLog() {
		logIsTruncatedAlthoughALaggingMemberLoses(NewPages.class);
	}

	private static void logIsTruncatedAlthoughALaggingMemberLoses(Class<?> response) {
		Story.group(3)
			.with(largeState(NEVER))
			.bootstrap()
			.writes(10)
			.isolate(C)
			.writes(60)
			.drop(-1, C, response)
			.heal()
			.later(1)
			.writes(30)
			.later(4)
			.writes(30)
			.now("A has truncated its log", (cluster) -> cluster.replica(A).report().statistics().firstOpNumber() > 90)
			.pass()
			.converges();
	}

	@Test
	@Tag("mutation")
	void takingARepeatedOfferForProgressIsCaught() {
		NaiveRule.replace("offer == null || !offer.equals(this.lastOffer)", "true")
			.isCaughtBy(getClass(), "memberThatReceivesNoOfferDoesNotPinTheLog", "A has truncated its log");
	}

	@Test
	@Tag("mutation")
	void takingARepeatedRequestForProgressIsCaught() {
		NaiveRule.replace("previous != null && !previous.repeats(request)", "true")
			.isCaughtBy(getClass(), "memberThatReceivesNoPagesDoesNotPinTheLog", "A has truncated its log");
	}

	/**
	 * B is next in line and far behind. Its sources are still taking the checkpoint, for
	 * which the lost offers stand.
	 */
	@Test
	void failoverDoesNotWaitForTheCheckpointOfALaggingCandidate() {
		Story.group(5)
			.with(largeState(NEVER))
			.bootstrap()
			.writes(10)
			.isolate(B)
			.writes(60)
			.drop(-1, B, NewCheckpoint.class)
			.kill(A)
			.heal()
			.eventually("the view change starts", (cluster) -> cluster.replica(C).report().view() > 0)
			.later(0.5)
			.now("C is the primary", (cluster) -> cluster.replica(C).isNormalIn(2))
			.converges();
	}

	@Test
	@Tag("mutation")
	void lettingALaggingCandidateWaitForTheCheckpointIsCaught() {
		NaiveRule.replace("isStartingView(message.header().from())", "false")
			.isCaughtBy(getClass(), "failoverDoesNotWaitForTheCheckpointOfALaggingCandidate", "C is the primary");
	}

	@Test
	void deletedFilesAreWrittenAgainAlthoughTheCheckpointWasReleased() {
		Story.group(3)
			.durable()
			.with(largeState(NEVER))
			.bootstrap()
			.writes(30)
			.inspect(A,
					(report) -> assertThat(report.statistics().firstOpNumber() - 1)
						.isGreaterThan(report.statistics().checkpoints().opNumber()))
			.happens(Disks.deleteFiles(A, B, C))
			.later(6)
			.now("all members have written their state again",
					(cluster) -> cluster.members().stream().allMatch((member) -> member.memberState().isOnDisk()))
			.crash(A, B, C)
			.restart(A, B, C)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void neverTakingACheckpointForTheDiskIsCaught() {
		NaiveRule.replace("this.state.durability().awaitsCheckpoint()", "false")
			.isCaughtBy(getClass(), "deletedFilesAreWrittenAgainAlthoughTheCheckpointWasReleased",
					"written their state");
	}

	@Test
	void checkpointIsTakenWhenTheJournalHasOutgrownTheState() {
		Story.group(3)
			.durable()
			.with(largeState(NEVER))
			.bootstrap()
			.writes(200)
			.inspect(A,
					(report) -> assertThat(report.statistics().checkpoints().taken()).as("checkpoints")
						.isBetween(3L, 15L))
			.crash(A, B, C)
			.restart(A, B, C)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void lettingTheJournalGrowIsCaught() {
		NaiveRule.replace("this.state.durability().hasLongJournal()", "false")
			.isCaughtBy(getClass(), "checkpointIsTakenWhenTheJournalHasOutgrownTheState", "checkpoints");
	}

	/**
	 * Too few commands for an interval, and the first announcements are lost.
	 */
	@Test
	void idleMembersCompareTheirStates() {
		Story.group(3)
			.with(largeState(4))
			.bootstrap()
			.writes(2)
			.drop(-1, -1, CheckpointTaken.class)
			.later(12)
			.inspect(B,
					(report) -> assertThat(report.statistics().checkpoints().opNumber())
						.isEqualTo(report.appliedNumber()))
			.pass()
			.hold(A, B, CheckpointTaken.class)
			.eventuallyHeld(A, B, CheckpointTaken.class);
	}

	@Test
	@Tag("mutation")
	void announcingADigestOnlyOnceIsCaught() {
		NaiveRule.replace("announce(last);", "").isCaughtBy(getClass(), "idleMembersCompareTheirStates", "LIVENESS");
	}

	/**
	 * Return the options for a state that counts as large, with no entries retained
	 * beyond the last interval of five.
	 * @param comparisonTimeouts the period of comparisons, in view-change timeouts
	 */
	private static CheckpointsEvery largeState(int comparisonTimeouts) {
		return CheckpointsEvery.ops(5)
			.inSmallMessages()
			.largeState(comparisonTimeouts * SimulatorOptions.quiet(1, 3).viewChangeTimeoutNanos());
	}

}
