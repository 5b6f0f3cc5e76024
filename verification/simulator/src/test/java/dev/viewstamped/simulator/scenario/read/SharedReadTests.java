package dev.viewstamped.simulator.scenario.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * Linearizable reads by callers in a replica's own process (§6.3). They see every
 * acknowledged write, and they complete whatever happens to the replica.
 */
class SharedReadTests {

	/**
	 * B lacks an acknowledged command.
	 */
	@Test
	void callersWaitForAcknowledgedCommands() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.write()
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.02)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void ignoringReadIndexIsCaught() {
		NaiveRule.replace("each.readIndex = response.opNumber();", "each.readIndex = 0;")
			.isCaughtBy(getClass(), "callersWaitForAcknowledgedCommands", "LINEARIZABLE-READ");
	}

	/**
	 * Callers that arrive while others are waiting are served next, without any further
	 * event to wake the loop.
	 */
	@Test
	void laterCallersAreServedNext() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(A, B, ReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.eventuallyHeld(A, B, ReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.release(ReadIndex.class)
			.pass()
			.later(0.01)
			.hasSucceeded()
			.converges();
	}

	/**
	 * A crashes before it sends B the read index.
	 */
	@Test
	void callersAskTheNextPrimary() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(B, A, GetReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.01)
			.pending()
			.crash(A)
			.reportGone(A, B)
			.reportGone(A, C)
			.succeeds()
			.restart(A)
			.converges();
	}

	/**
	 * B's request is lost, and no view change occurs.
	 */
	@Test
	void callersDoNotWaitForever() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(B, A, GetReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	/**
	 * A is isolated, and B and C continue without it.
	 */
	@Test
	void callersAtDeposedPrimaryAreNotServed() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.later(1)
			.drop(A, -1, ConfirmView.class)
			.readAt(A, Consistency.LINEARIZABLE)
			.separate(A, B, C)
			.eventuallyNormalIn(1, B, C)
			.writeAt(B)
			.succeeds()
			.readAt(A, Consistency.LINEARIZABLE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void readingWithoutConfirmedViewIsCaught() {
		NaiveRule.replace("return confirmedBy.size() + 1 >= this.state.quorums().replication();", "return true;")
			.isCaughtBy(getClass(), "callersAtDeposedPrimaryAreNotServed", "LINEARIZABLE-READ");
	}

	/**
	 * C's service throws an exception for a command that C must apply before it can serve
	 * the read.
	 */
	@Test
	void callersDoNotWaitForAReplicaThatHasStopped() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(C, A, GetReadIndex.class)
			.readAt(C, Consistency.LINEARIZABLE)
			.happens((cluster) -> cluster.replica(C).breakService())
			.write()
			.readAt(C, Consistency.LINEARIZABLE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.crash(C)
			.restart(C)
			.converges();
	}

}
