package dev.viewstamped.simulator.scenario;

import org.junit.jupiter.api.Test;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.Invocation.Outcome;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * Queries that whoever asks answers itself, without the loop. The first one at a replica
 * finds no state open for it; those after it are direct ones.
 */
class DirectReadTests {

	/**
	 * A's process does not run.
	 */
	@Test
	void callerNeedsNoLoop() {
		Story.formedWithLeases(3)
			.write()
			.answered()
			.readAt(A, Consistency.LEASE)
			.answered()
			.pause(A)
			.readAt(A, Consistency.LEASE)
			.answeredAlready()
			.readAt(A, Consistency.STALE)
			.answeredAlready()
			.readAt(A, Consistency.CAUSAL)
			.answeredAlready()
			.resume(A)
			.converges();
	}

	/**
	 * B and C commit a command in view 1 while A's process does not run.
	 */
	@Test
	void callerLooksWhetherThereIsStillALease() {
		Story.formedWithLeases(3)
			.write()
			.answered()
			.readAt(A, Consistency.LEASE)
			.answered()
			.pause(A)
			.writeAt(B)
			.answered()
			.readAt(A, Consistency.LEASE)
			.resume(A)
			.ends(Outcome.OK, Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	void readingWithoutALeaseIsCaught() {
		NaiveRule.replace("held != null && held.lasts(time)", "held != null")
			.isCaughtBy(getClass(), "callerLooksWhetherThereIsStillALease", "LINEARIZABLE-READ");
	}

	@Test
	void callerSeesWhatWasCommittedSince() {
		Story.formedWithLeases(3)
			.write()
			.answered()
			.readAt(A, Consistency.LEASE)
			.answered()
			.write()
			.answered()
			.readAt(A, Consistency.LEASE)
			.answered()
			.converges();
	}

	@Test
	void leavingTheStateOpenIsCaught() {
		NaiveRule.replace("this.published.close(); this.commitNumber", "this.commitNumber")
			.isCaughtBy(getClass(), "callerSeesWhatWasCommittedSince", "S13-OPEN-STATE", "LINEARIZABLE-READ");
	}

	/**
	 * A commits a command, answers, and dies before the others know. B has a lease on
	 * view 1, and shows what it had executed before.
	 */
	@Test
	void stateThatLacksWhatWasInheritedIsOpenForStaleReadsOnly() {
		Story.formedWithLeases(3)
			.write()
			.answered()
			.later(2)
			.inherits(B, A, C)
			.readAt(B, Consistency.STALE)
			.answered()
			.later(0.1)
			.readAt(B, Consistency.LEASE)
			.later(0.3)
			.pending()
			.pass()
			.answered()
			.converges();
	}

	@Test
	void readingBeforeTheInheritedIsExecutedIsCaught() {
		NaiveRule.replace("(opNumber >= this.announcements.inheritedNumber())", "true")
			.isCaughtBy(getClass(), "stateThatLacksWhatWasInheritedIsOpenForStaleReadsOnly", "LINEARIZABLE-READ");
	}

	/**
	 * C has not heard of the command that the client in its own process was answered.
	 */
	@Test
	void causalReadSeesWhatItsClientHasSeen() {
		Story.formed(3)
			.write()
			.answered()
			.readAt(C, Consistency.STALE)
			.answered()
			.drop(A, C, Prepare.class, Commit.class, NewState.class)
			.writeAt(C)
			.answered()
			.readAt(C, Consistency.CAUSAL)
			.answered()
			.converges();
	}

	@Test
	void causalReadOfWhateverIsThereIsCaught() {
		NaiveRule.replace("this.opNumber >= afterOpNumber &&", "")
			.isCaughtBy(getClass(), "causalReadSeesWhatItsClientHasSeen", "CAUSAL-READ");
	}

}
