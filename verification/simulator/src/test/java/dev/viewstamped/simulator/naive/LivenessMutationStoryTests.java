package dev.viewstamped.simulator.naive;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scenarios for mutations that lose no data but cause unnecessary delays or view changes.
 */
class LivenessMutationStoryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	@Test
	void lostDoViewChangeIsRetransmittedPromptly() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(C, B, DoViewChange.class)
			.pause(A)
			.eventually("view 1 is entered", (cluster) -> hasEntered(cluster, B, 1) && hasEntered(cluster, C, 1))
			.later(0.05)
			.pass()
			.later(0.3)
			.now("view 1 has started",
					(cluster) -> cluster.replica(B).isNormalIn(1) && cluster.replica(C).isNormalIn(1))
			.resume(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void sendingDoViewChangeOnlyOnceIsCaught() {
		NaiveRule
			.replace(">= this.state.timing().heartbeatIntervalNanos()) { announce(); }",
					">= this.state.timing().heartbeatIntervalNanos()) { this.lastSentNanos = this.state.nowNanos(); }")
			.isCaughtBy(getClass(), "lostDoViewChangeIsRetransmittedPromptly", "STORY");
	}

	/**
	 * C's DoViewChange does not reach B, and B's StartView is lost once.
	 */
	@Test
	void lostStartViewIsSentAgainSoon() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(C, B, DoViewChange.class)
			.drop(B, C, StartView.class)
			.pause(A)
			.eventuallyNormalIn(1, B, D, E)
			.later(0.05)
			.pass()
			.drop(C, B, DoViewChange.class)
			.later(0.3)
			.now("member 2 is in view 1", (cluster) -> cluster.replica(C).isNormalIn(1))
			.resume(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void sendingStartViewOnlyOnceIsCaught() {
		NaiveRule
			.replace("if (message.entered() && view == this.state.view() && this.state.isPrimary()) {", "if (false) {")
			.isCaughtBy(getClass(), "lostStartViewIsSentAgainSoon", "STORY");
	}

	/**
	 * Each backup in turn receives nothing from the primary for a while.
	 */
	@Test
	void expiredVotesDoNotCount() {
		Story story = Story.bootstrapped(5).write().succeeds();
		for (int member : new int[] { C, D, E }) {
			story.drop(A, member).later(2.5).pass().later(3);
		}
		story.now("no view was started", (cluster) -> cluster.maxView() == 0).converges();
	}

	@Test
	@Tag("mutation")
	void countingExpiredVotesIsCaught() {
		NaiveRule.replace(
				"return voted != null && this.state.nowNanos() - voted <= this.state.timing().viewChangeTimeoutNanos();",
				"return voted != null;")
			.isCaughtBy(getClass(), "expiredVotesDoNotCount", "STORY");
	}

	/**
	 * A goes silent as primary of view 0, and later becomes primary of view 3.
	 */
	@Test
	void primaryThatSteppedDownIsActiveInItsNextView() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(-1, A, PrepareOk.class)
			.writeAt(A)
			.eventuallyNormalIn(1, A, B, C)
			.pass()
			.pause(B)
			.eventuallyNormalIn(2, A, C)
			.resume(B)
			.eventuallyNormalIn(2, B)
			.pause(C)
			.eventuallyNormalIn(3, A, B)
			.resume(C)
			.later(10)
			.now("no further view was started", (cluster) -> cluster.maxView() == 3)
			.writeAt(A)
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void stayingSilentIsCaught() {
		NaiveRule
			.replace("this.lastPrimaryContactNanos = now; this.silent = false;", "this.lastPrimaryContactNanos = now;")
			.isCaughtBy(getClass(), "primaryThatSteppedDownIsActiveInItsNextView", "STORY");
	}

	/**
	 * C misses a command and receives the next one. Heartbeats are lost.
	 */
	@Test
	void gapBeforeAPrepareIsFilledSoon() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(A, C, Prepare.class, Commit.class)
			.writeAt(A)
			.succeeds()
			.pass()
			.drop(A, C, Commit.class)
			.writeAt(A)
			.succeeds()
			.later(0.1)
			.now("member 2 has all entries", (cluster) -> opNumber(cluster, C) == opNumber(cluster, A))
			.converges();
	}

	@Test
	@Tag("mutation")
	void leavingTheGapBeforeAPrepareIsCaught() {
		NaiveRule
			.replace("if (parent.opNumber() > log.opNumber()) { this.stateTransfer.fillGap(); return false; }",
					"if (parent.opNumber() > log.opNumber()) { return false; }")
			.isCaughtBy(getClass(), "gapBeforeAPrepareIsFilledSoon", "STORY");
	}

	@Test
	void lostRequestForConfirmationIsSentAgainSoon() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(A, -1, ConfirmView.class)
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.05)
			.pass()
			.later(0.3)
			.hasSucceeded()
			.converges();
	}

	@Test
	@Tag("mutation")
	void askingForConfirmationOnlyOnceIsCaught() {
		NaiveRule.replace("this.fastest = Set.of(); send();", "")
			.isCaughtBy(getClass(), "lostRequestForConfirmationIsSentAgainSoon", "STORY");
	}

	/**
	 * The backups were paused, so they could not have received anything from the primary.
	 */
	@Test
	void silenceDuringOwnPauseDoesNotTriggerVote() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.pause(B, C)
			.later(3)
			.resume(B, C)
			.later(3)
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void votingAfterOwnPauseIsCaught() {
		NaiveRule.replace("this.protocols.failureDetector.reset(); this.protocols.viewChange.resetTimeouts();", "")
			.isCaughtBy(getClass(), "silenceDuringOwnPauseDoesNotTriggerVote", "STORY");
	}

	/**
	 * The request at C is waiting for A, which is unresponsive.
	 */
	@Test
	void requestIsSentAgainAsSoonAsThereIsAPrimary() {
		Story.bootstrapped(3)
			.writeAt(C)
			.succeeds()
			.pause(A)
			.writeAt(C)
			.eventuallyNormalIn(1, B, C)
			.later(0.02)
			.hasSucceeded()
			.resume(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void delayingRetransmissionToNewPrimaryIsCaught() {
		NaiveRule.replace("this.routes.announcePrimary();", "")
			.isCaughtBy(getClass(), "requestIsSentAgainAsSoonAsThereIsAPrimary", "STORY");
	}

	private static long opNumber(Cluster cluster, int member) {
		return cluster.replica(member).report().opNumber();
	}

	private static boolean hasEntered(Cluster cluster, int member, long view) {
		return cluster.replica(member).report().status() == Status.VIEW_CHANGE
				&& cluster.replica(member).report().view() == view;
	}

}
