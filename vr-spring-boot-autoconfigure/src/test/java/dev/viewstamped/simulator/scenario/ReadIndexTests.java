package dev.viewstamped.simulator.scenario;

import org.junit.jupiter.api.Test;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.simulator.Invocation.Outcome;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;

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
	void backupAnswersItself() {
		Story.formed(3)
			.write()
			.answered()
			.drop(B, A, Forward.class)
			.separate(C, A, B)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.02)
			.answeredAlready()
			.converges();
	}

	@Test
	void handingTheQueryOnIsCaught() {
		NaiveRule.replace("return this.state.isBackup() && (soon", "return false && (soon")
			.isCaughtBy(getClass(), "backupAnswersItself", "should be answered by now");
	}

	/**
	 * B lacks an acknowledged command.
	 */
	@Test
	void backupWaitsForWhatThePrimaryTells() {
		Story.formed(3)
			.write()
			.answered()
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.write()
			.answered()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.1)
			.pending()
			.pass()
			.answered()
			.converges();
	}

	@Test
	void answeringFromWhatIsThereIsCaught() {
		NaiveRule.replace("each.readIndex = answer.opNumber();", "each.readIndex = 0;")
			.isCaughtBy(getClass(), "backupWaitsForWhatThePrimaryTells", "LINEARIZABLE-READ");
	}

	/**
	 * B has the command but has not learned that it is committed.
	 */
	@Test
	void backupHearsAtOnceWhatIsCommitted() {
		Story story = Story.formed(3).write().answered().later(1);
		for (int i = 0; i < 5; i++) {
			story.drop(A, B, Commit.class)
				.write()
				.answered()
				.pass()
				.readAt(B, Consistency.LINEARIZABLE)
				.later(0.01)
				.answeredAlready()
				.later(0.02);
		}
	}

	/**
	 * C, D and E commit a command in view 2. A and B are still in view 0 and cannot
	 * detect this.
	 */
	@Test
	void twoOfFiveDoNotConfirmAView() {
		Story.formed(5)
			.write()
			.answered()
			.separate(A, C, D, E)
			.separate(B, C, D, E)
			.eventuallyPrimary(C)
			.writeAt(C)
			.answered()
			.readAt(B, Consistency.LINEARIZABLE)
			.ends(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	void takingTheQuestionForAQuorumIsCaught() {
		NaiveRule
			.replace("from != this.state.self() && this.state.quorums().needed() <= 2", "from != this.state.self()")
			.isCaughtBy(getClass(), "twoOfFiveDoNotConfirmAView", "LINEARIZABLE-READ");
	}

	/**
	 * Other members confirm view 0 for a query at A, but their confirmations are delayed.
	 * C, D and E commit a command in view 2, and then B receives a query.
	 */
	@Test
	void roundThatIsUnderWayIsNotForLaterQuestions() {
		Story.formed(5)
			.write()
			.answered()
			.hold(-1, A, ConfirmViewOk.class)
			.readAt(A, Consistency.LINEARIZABLE)
			.eventuallyHeld(C, A, ConfirmViewOk.class)
			.eventuallyHeld(D, A, ConfirmViewOk.class)
			.separate(A, C, D, E)
			.separate(B, C, D, E)
			.eventuallyPrimary(C)
			.writeAt(C)
			.answered()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(ConfirmViewOk.class)
			.ends(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	void joiningARoundThatIsUnderWayIsCaught() {
		NaiveRule
			.replace("this.arrived.put(from, question);",
					"(this.isUnderWay ? this.asked : this.arrived).put(from, question);")
			.isCaughtBy(getClass(), "roundThatIsUnderWayIsNotForLaterQuestions", "LINEARIZABLE-READ");
	}

	/**
	 * A holds a lease, and its ConfirmView messages are lost.
	 */
	@Test
	void onlyLeaseReadsTrustTheLease() {
		Story.formedWithLeases(5)
			.write()
			.answered()
			.drop(A, -1, ConfirmView.class)
			.readAt(B, Consistency.LEASE)
			.later(0.02)
			.answeredAlready()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.02)
			.pending()
			.pass()
			.answered()
			.converges();
	}

	@Test
	void trustingTheLeaseForOtherReadsIsCaught() {
		NaiveRule.replace("question.onLease() &&", "")
			.isCaughtBy(getClass(), "onlyLeaseReadsTrustTheLease", "should be pending");
	}

	/**
	 * C's request from view 0 reaches A late, after B and C have committed a command in
	 * view 1.
	 */
	@Test
	void answerInAnEarlierViewDoesNotCount() {
		Story.formed(3)
			.write()
			.answered()
			.hold(C, A, GetReadIndex.class)
			.readAt(C, Consistency.LINEARIZABLE)
			.eventuallyHeld(C, A, GetReadIndex.class)
			.separate(A, B, C)
			.eventuallyNormalIn(1, B, C)
			.writeAt(B)
			.answered()
			.drop(B, C)
			.readAt(C, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(GetReadIndex.class)
			.pass()
			.answered()
			.converges();
	}

	/**
	 * A sent a read index to B's previous process. The next process also sends its first
	 * request, and lacks a command that was acknowledged in the meantime.
	 */
	@Test
	void answerToAnEarlierProcessDoesNotCount() {
		Story.durable(3)
			.write()
			.answered()
			.hold(A, B, ReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.eventuallyHeld(A, B, ReadIndex.class)
			.kill(B)
			.restart(B)
			.recovers(B)
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.drop(B, A, GetReadIndex.class)
			.write()
			.answered()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.01)
			.release(ReadIndex.class)
			.later(0.01)
			.pass()
			.answered()
			.converges();
	}

	/**
	 * A is waiting for a view confirmation on behalf of a request from B's previous
	 * process.
	 */
	@Test
	void questionOfAnEarlierProcessIsAnotherOne() {
		Story.durable(5)
			.write()
			.answered()
			.drop(A, -1, ConfirmView.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.05)
			.kill(B)
			.restart(B)
			.recovers(B)
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.write()
			.answered()
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.02)
			.pass()
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.later(0.5)
			.pass()
			.answered()
			.converges();
	}

	@Test
	void countingQuestionsAnewIsCaught() {
		NaiveRule.replace("this.question = state.random().nextLong(MAX_FIRST_QUESTION);", "")
			.isCaughtBy(getClass(), "answerToAnEarlierProcessDoesNotCount", "LINEARIZABLE-READ");
	}

	@Test
	void lostQuestionIsAskedAgainSoon() {
		Story.formed(3)
			.write()
			.answered()
			.drop(B, A, GetReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.05)
			.pass()
			.later(0.3)
			.answeredAlready()
			.converges();
	}

	@Test
	void askingOnlyOnceIsCaught() {
		NaiveRule.replace(">= heartbeatNanos) { ask(); }", ">= heartbeatNanos) { }")
			.isCaughtBy(getClass(), "lostQuestionIsAskedAgainSoon", "should be answered by now");
	}

	/**
	 * A crashes before its response reaches B.
	 */
	@Test
	void queryGoesOnInTheNextView() {
		Story.formed(3)
			.write()
			.answered()
			.drop(A, B, ReadIndex.class)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.05)
			.crash(A)
			.answered()
			.converges();
	}

}
