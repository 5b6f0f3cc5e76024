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
 * Queries at a backup that see all that was acknowledged (§6.3 has the primary answer
 * them): the backup answers them itself once it has executed what the primary tells. With
 * its question it confirms to the primary that the view still stood after they had come.
 */
class ReadIndexTests {

	/**
	 * Neither is the query handed on, nor is the third member needed.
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
	 * B lacks a command that was acknowledged.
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
	 * B has the command, and has not heard that it is committed.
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
	 * C, D and E commit a command in view 2. A and B are still in view 0, and cannot
	 * tell.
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
	 * Others confirm view 0 for a query at A, and what they say is late. C, D and E
	 * commit a command in view 2. Then a query comes to B.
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
	 * A has a lease, and nobody hears its questions.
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
	 * What B asked in view 0 comes to A late: B and C have committed a command in view 1.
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
	 * A has told B's last process how far to read. The next one asks its first question
	 * too, and lacks a command that was acknowledged since.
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
	 * A waits for others to confirm its view for a question of B's last process.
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
	 * A dies before it has answered B's question.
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
