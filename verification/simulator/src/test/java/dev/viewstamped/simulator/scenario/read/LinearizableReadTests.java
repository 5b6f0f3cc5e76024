package dev.viewstamped.simulator.scenario.read;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D26: reads that bypass the log. A primary that reads its own state may have been
 * deposed without knowing it, and a new primary may not yet have applied the commands
 * that its predecessor acknowledged.
 * <p>
 * Our rule: the primary has a quorum confirm its view, in a round that starts after the
 * read arrived. It responds once it has applied everything that was committed at that
 * time and everything that its view inherited. Reads at backups have weaker guarantees: a
 * causal read waits for the state that its client has seen. See {@link ReadLeaseTests}
 * for leases.
 */
class LinearizableReadTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final NaiveRule NO_CONFIRMATION = NaiveRule
		.replace("return confirmedBy.size() + 1 >= this.state.quorums().replication();", "return true;");

	/**
	 * B and C commit a command in view 1 while A is still the primary of view 0.
	 */
	@Test
	void isolatedPrimaryServesOnlyStaleReads() {
		Story.bootstrappedWithLateCommits(3)
			.write()
			.succeeds()
			.isolate(A)
			.write()
			.succeeds()
			.readAt(A, Consistency.STALE)
			.succeeds()
			.readAt(A, Consistency.LINEARIZABLE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void readingWithoutConfirmationIsCaught() {
		NO_CONFIRMATION.isCaughtBy(getClass(), "isolatedPrimaryServesOnlyStaleReads", "LINEARIZABLE-READ");
	}

	/**
	 * A's process is paused while B and C commit a command in view 1.
	 */
	@Test
	void pausedPrimaryReturnsNoStaleResultAfterResuming() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.pause(A)
			.writeAt(B)
			.succeeds()
			.resume(A)
			.readAt(A, Consistency.LINEARIZABLE)
			.completesWith(Outcome.OK, Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void readingAfterAPauseIsCaught() {
		NO_CONFIRMATION.isCaughtBy(getClass(), "pausedPrimaryReturnsNoStaleResultAfterResuming", "LINEARIZABLE-READ");
	}

	/**
	 * B and C confirm view 0 for a first read, but their confirmations are delayed. They
	 * commit a command in view 1, and then A receives a second read.
	 */
	@Test
	void confirmationFromBeforeTheReadDoesNotCount() {
		Story.bootstrappedWithLateCommits(3)
			.write()
			.succeeds()
			.hold(-1, A, ConfirmViewOk.class)
			.readAt(A, Consistency.LINEARIZABLE)
			.eventuallyHeld(C, A, ConfirmViewOk.class)
			.separate(A, B, C)
			.write()
			.succeeds()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.05)
			.release(ConfirmViewOk.class)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void joiningRoundInProgressIsCaught() {
		NaiveRule.replace("&& each.round <= response.round()", "")
			.isCaughtBy(getClass(), "confirmationFromBeforeTheReadDoesNotCount", "LINEARIZABLE-READ");
	}

	/**
	 * A commits a command with both backups, replies, and crashes before they learn of
	 * the commit. B starts view 1 but cannot commit the inherited entry immediately.
	 */
	@Test
	void readAtNewPrimaryWaitsForInheritedEntries() {
		Story.bootstrappedWithLateCommits(3)
			.write()
			.succeeds()
			.later(2)
			.inherits(B, A, C)
			.readAt(B, Consistency.LINEARIZABLE)
			.later(0.3)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void readingBeforeInheritedEntriesAreAppliedIsCaught() {
		NaiveRule.replace("Math.max(this.state.commitNumber(), this.inheritedNumber)", "this.state.commitNumber()")
			.isCaughtBy(getClass(), "readAtNewPrimaryWaitsForInheritedEntries", "LINEARIZABLE-READ");
	}

	/**
	 * The client in C's process has received the reply to a command that C has not
	 * received.
	 */
	@Test
	void causalReadSeesWhatItsClientHasSeen() {
		Story.bootstrapped(3)
			.drop(A, C, Prepare.class, Commit.class, NewState.class)
			.writeAt(C)
			.succeeds()
			.readAt(C, Consistency.CAUSAL)
			.succeeds()
			.readAt(C, Consistency.STALE)
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void causalReadThatIgnoresItsTokenIsCaught() {
		NaiveRule
			.replace("Math.max(read.afterOpNumber(), this.applier.firstCommitNumber())",
					"this.applier.firstCommitNumber()")
			.isCaughtBy(getClass(), "causalReadSeesWhatItsClientHasSeen", "CAUSAL-READ");
	}

	@Test
	@Tag("mutation")
	void neverForwardingACausalReadIsCaught() {
		NaiveRule.replace("!each.read.waitsIndefinitely() && each.sinceNanos < beforeNanos", "false")
			.isCaughtBy(getClass(), "causalReadSeesWhatItsClientHasSeen", "should be [OK]");
	}

}
