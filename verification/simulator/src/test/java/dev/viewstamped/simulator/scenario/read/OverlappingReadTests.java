package dev.viewstamped.simulator.scenario.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests for rounds of reads that are in flight together. The first read of each scenario
 * measures the round trip.
 */
class OverlappingReadTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final NaiveRule ONE_ROUND = NaiveRule.replace("(inFlight < MAX_IN_FLIGHT &&", "(false &&");

	private static Story afterAReadAt(int member) {
		return Story.bootstrapped(3).write().succeeds().readAt(member, Consistency.LINEARIZABLE).succeeds();
	}

	@Test
	void readAtABackupDoesNotWaitForTheRoundInFlight() {
		secondReadOvertakes(B, ReadIndex.class);
	}

	@Test
	void readAtThePrimaryDoesNotWaitForTheRoundInFlight() {
		secondReadOvertakes(A, ConfirmViewOk.class);
	}

	private static void secondReadOvertakes(int member, Class<?> answer) {
		afterAReadAt(member).drop(-1, member, answer)
			.readAt(member, Consistency.LINEARIZABLE)
			.later(0.03)
			.pass()
			.readAt(member, Consistency.LINEARIZABLE)
			.later(0.02)
			.hasSucceeded()
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForTheRoundInFlightIsCaught() {
		ONE_ROUND.isCaughtBy(getClass(), "readAtABackupDoesNotWaitForTheRoundInFlight", "should be answered by now");
		ONE_ROUND.isCaughtBy(getClass(), "readAtThePrimaryDoesNotWaitForTheRoundInFlight", "should be answered by now");
	}

	/** B lacks a command that was acknowledged between its two requests. */
	@Test
	void answerServesOnlyReadsFromBeforeItsOwnRequest() {
		afterAReadAt(B).hold(A, B, ReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.eventuallyHeld(A, B, ReadIndex.class)
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.drop(B, A, GetReadIndex.class)
			.writeAt(A)
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(ReadIndex.class)
			.later(0.01)
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void servingTheReadsOfLaterRequestsIsCaught() {
		NaiveRule.replace("each.round <= response.round()", "each.round <= this.round")
			.isCaughtBy(getClass(), "answerServesOnlyReadsFromBeforeItsOwnRequest", "LINEARIZABLE-READ");
	}

	/** B and C confirm view 0, and then commit a command in view 1. */
	@Test
	void confirmationDoesNotCountForALaterRound() {
		afterAReadAt(A).hold(-1, A, ConfirmViewOk.class)
			.readAt(A, Consistency.LINEARIZABLE)
			.eventuallyHeld(C, A, ConfirmViewOk.class)
			.separate(A, B, C)
			.reportGone(A, B)
			.reportGone(A, C)
			.eventuallyPrimary(B)
			.writeAt(B)
			.succeeds()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(ConfirmViewOk.class)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void confirmingAllRoundsAtOnceIsCaught() {
		NaiveRule.replace("each.number() <= answered.number()", "true")
			.isCaughtBy(getClass(), "confirmationDoesNotCountForALaterRound", "LINEARIZABLE-READ");
	}

	/**
	 * The grants of one round arrive after they have expired, and after the next has
	 * started. Rounds overlap from the first view with a slow network.
	 */
	@Test
	void leaseCountsFromTheStartOfItsOwnRound() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.slow(0.01)
			.transferLeadership(A)
			.eventuallyPrimary(B)
			.later(1)
			.write()
			.succeeds()
			.hold(-1, B, ConfirmViewOk.class)
			.eventuallyHeld(C, B, ConfirmViewOk.class)
			.separate(B, A, C)
			.write()
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(ConfirmViewOk.class)
			.later(0.01)
			.readAt(B, Consistency.LEASE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingALeaseFromTheLatestRoundIsCaught() {
		NaiveRule
			.replace("this.lease.granted(answered.lease(), from);", "this.lease.granted(this.latest.lease(), from);")
			.isCaughtBy(getClass(), "leaseCountsFromTheStartOfItsOwnRound", "ONE-LEASE", "LINEARIZABLE-READ");
	}

}
