package dev.viewstamped.simulator.scenario.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.Forward;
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
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;

/**
 * Tests for linearizable queries at a backup. In §6.3, the primary serves them. Here the
 * backup serves them itself, once it has applied the log up to the read index from the
 * primary. Its request for the read index also confirms to the primary that the view was
 * still current after the queries arrived.
 */
class ReadIndexTests {

	/**
	 * The query is not forwarded, and the third member is not needed.
	 */
	@Test
	void backupServesQueryLocally() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(B, A, Forward.class)
			.separate(C, A, B)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.02)
			.hasSucceeded()
			.converges();
	}

	@Test
	@Tag("mutation")
	void forwardingTheQueryIsCaught() {
		NaiveRule.replace("return this.state.isBackup() && (soon", "return false && (soon")
			.isCaughtBy(getClass(), "backupServesQueryLocally", "should be answered by now");
	}

	/** One of B and C is the member that has confirmed the view first. */
	@Test
	void primaryAsksTheOtherMembersIfTheFastestFails() {
		for (int lost : new int[] { B, C }) {
			Story.bootstrapped(3)
				.write()
				.succeeds()
				.readAt(A, Consistency.LINEARIZABLE)
				.later(0.005)
				.hasSucceeded()
				.drop(A, lost, ConfirmView.class)
				.readAt(A, Consistency.LINEARIZABLE)
				.later(0.05)
				.hasSucceeded();
		}
	}

	@Test
	@Tag("mutation")
	void waitingForTheFastestMemberIsCaught() {
		NaiveRule.replace("boolean skipped = this.sentNanos != this.broadcastNanos;", "boolean skipped = false;")
			.isCaughtBy(getClass(), "primaryAsksTheOtherMembersIfTheFastestFails", "should be answered by now");
	}

	/**
	 * B lacks an acknowledged command.
	 */
	@Test
	void backupWaitsForReadIndex() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.write()
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.1)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void ignoringReadIndexIsCaught() {
		NaiveRule.replace("each.readIndex = response.opNumber();", "each.readIndex = 0;")
			.isCaughtBy(getClass(), "backupWaitsForReadIndex", "LINEARIZABLE-READ");
	}

	/**
	 * B has the command but has not learned that it is committed.
	 */
	@Test
	void backupLearnsCommitNumberWithReadIndex() {
		Story story = Story.bootstrapped(3).write().succeeds().later(1);
		for (int i = 0; i < 5; i++) {
			story.drop(A, B, Commit.class)
				.write()
				.succeeds()
				.pass()
				.readAt(B, Consistency.LINEARIZABLE)
				.later(0.01)
				.hasSucceeded()
				.later(0.02);
		}
	}

	/**
	 * C, D and E commit a command in view 2. A and B are still in view 0 and cannot
	 * detect this.
	 */
	@Test
	void twoOfFiveDoNotConfirmAView() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.separate(A, C, D, E)
			.separate(B, C, D, E)
			.eventuallyPrimary(C)
			.writeAt(C)
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void treatingRequestAsQuorumIsCaught() {
		NaiveRule
			.replace("from != this.state.self() && this.state.quorums().replication() <= 2",
					"from != this.state.self()")
			.isCaughtBy(getClass(), "twoOfFiveDoNotConfirmAView", "LINEARIZABLE-READ");
	}

	/**
	 * Other members confirm view 0 for a query at A, but their confirmations are delayed.
	 * C, D and E commit a command in view 2, and then B receives a query.
	 */
	@Test
	void laterRequestDoesNotJoinRoundInProgress() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.hold(-1, A, ConfirmViewOk.class)
			.readAt(A, Consistency.LINEARIZABLE)
			.eventuallyHeld(C, A, ConfirmViewOk.class)
			.eventuallyHeld(D, A, ConfirmViewOk.class)
			.separate(A, C, D, E)
			.separate(B, C, D, E)
			.eventuallyPrimary(C)
			.writeAt(C)
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(ConfirmViewOk.class)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void joiningRoundInProgressIsCaught() {
		NaiveRule
			.replace("this.arrived.put(from, request);",
					"(this.inFlight.isEmpty() ? this.arrived : this.inFlight.getLast().requests()).put(from, request);")
			.isCaughtBy(getClass(), "laterRequestDoesNotJoinRoundInProgress", "LINEARIZABLE-READ");
	}

	/**
	 * A holds a lease, and its ConfirmView messages are lost.
	 */
	@Test
	void onlyLeaseReadsTrustTheLease() {
		Story.group(5)
			.withLeases()
			.bootstrap()
			.write()
			.succeeds()
			.drop(A, -1, ConfirmView.class)
			.readAt(B, Consistency.LEASE)
			.later(0.02)
			.hasSucceeded()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.02)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void trustingTheLeaseForOtherReadsIsCaught() {
		NaiveRule.replace("request.onLease() &&", "")
			.isCaughtBy(getClass(), "onlyLeaseReadsTrustTheLease", "should be pending");
	}

	/**
	 * C's request from view 0 reaches A late, after B and C have committed a command in
	 * view 1.
	 */
	@Test
	void responseFromEarlierViewIsIgnored() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(C, A, GetReadIndex.class)
			.readAt(C, Consistency.LINEARIZABLE)
			.eventuallyHeld(C, A, GetReadIndex.class)
			.separate(A, B, C)
			.eventuallyNormalIn(1, B, C)
			.writeAt(B)
			.succeeds()
			.drop(B, C)
			.readAt(C, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(GetReadIndex.class)
			.pass()
			.succeeds()
			.converges();
	}

	/**
	 * A sent a read index to B's previous process. The next process also sends its first
	 * request, and lacks a command that was acknowledged in the meantime.
	 */
	@Test
	void responseToEarlierProcessIsIgnored() {
		Story.durable(3)
			.write()
			.succeeds()
			.hold(A, B, ReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.eventuallyHeld(A, B, ReadIndex.class)
			.kill(B)
			.restart(B)
			.recovers(B)
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.drop(B, A, GetReadIndex.class)
			.write()
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(ReadIndex.class)
			.later(0.01)
			.pass()
			.succeeds()
			.converges();
	}

	/**
	 * A is waiting for a view confirmation on behalf of a request from B's previous
	 * process.
	 */
	@Test
	void requestOfEarlierProcessIsTreatedAsDistinct() {
		Story.durable(5)
			.write()
			.succeeds()
			.drop(A, -1, ConfirmView.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.05)
			.kill(B)
			.restart(B)
			.recovers(B)
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.write()
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.02)
			.pass()
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.later(0.5)
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void restartingRequestNumbersIsCaught() {
		NaiveRule.replace("this.round = state.random().nextLong(MAX_FIRST_ROUND);", "")
			.isCaughtBy(getClass(), "responseToEarlierProcessIsIgnored", "LINEARIZABLE-READ");
	}

	@Test
	void lostRequestIsRetransmittedPromptly() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(B, A, GetReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.05)
			.pass()
			.later(0.3)
			.hasSucceeded()
			.converges();
	}

	@Test
	@Tag("mutation")
	void sendingRequestOnlyOnceIsCaught() {
		NaiveRule.replace(">= heartbeatNanos) { requestReadIndex(); }", ">= heartbeatNanos) { }")
			.isCaughtBy(getClass(), "lostRequestIsRetransmittedPromptly", "should be answered by now");
	}

	/**
	 * A crashes before its response reaches B.
	 */
	@Test
	void queryContinuesInNextView() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(A, B, ReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.05)
			.crash(A)
			.succeeds()
			.converges();
	}

}
