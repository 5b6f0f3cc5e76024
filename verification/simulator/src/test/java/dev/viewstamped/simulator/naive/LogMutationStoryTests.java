package dev.viewstamped.simulator.naive;

import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scenarios for mutations in how replicas report and fetch logs. Random runs trigger
 * these too rarely.
 */
class LogMutationStoryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	/**
	 * C receives a command and enters the next view before acknowledging it.
	 */
	@Test
	void pendingAcknowledgementIsNotSentInNextView() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(A, C, Prepare.class)
			.hold(B, C, StartViewChange.class)
			.writeAt(A)
			.eventuallyHeld(A, C, Prepare.class)
			.pause(A)
			.eventually("member 1 has entered view 1", (cluster) -> hasEntered(cluster, B, 1))
			.later(0.1)
			.pause(C)
			.release(A, C, Prepare.class)
			.later(0.05)
			.release(B, C, StartViewChange.class)
			.later(0.05)
			.resume(C)
			.resume(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void acknowledgingTheOldLogInTheNextViewIsCaught() {
		NaiveRule.replace("this.acknowledgementDue && this.state.isBackup()",
				"this.acknowledgementDue && this.state.status() != dev.viewstamped.internal.protocol.replica.report.Status.RECOVERING")
			.isCaughtBy(getClass(), "pendingAcknowledgementIsNotSentInNextView", "S6-ACKNOWLEDGED-IS-HELD");
	}

	/**
	 * C fetches A's log in chunks. Then A is isolated, and the others continue without
	 * the entries that only A and C hold.
	 */
	@Test
	void entriesFetchedFromDifferentLogAreDiscarded() {
		Story story = Story.group(5)
			.withSingleEntries()
			.bootstrap()
			.writeAt(A)
			.succeeds()
			.crash(C)
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.drop(A, D, Prepare.class, Commit.class, NewState.class)
			.drop(A, E, Prepare.class, Commit.class, NewState.class)
			.hold(A, C, NewState.class)
			.writeAt(A)
			.writeAt(A)
			.later(0.05)
			.restart(C);
		AtomicBoolean hasMore = new AtomicBoolean();
		while (!hasMore.get()) {
			story.eventuallyHeld(A, C, NewState.class)
				.release(A, C, NewState.class)
				.later(0.01)
				.happens((cluster) -> hasMore.set(reached(cluster, C) > cluster.replica(B).report().opNumber()));
		}
		story.eventuallyHeld(A, C, NewState.class)
			.pass()
			.isolate(A)
			.eventually("member 1 is primary", (cluster) -> cluster.replica(B).isNormalIn(1))
			.writeAt(B)
			.succeeds()
			.recovers(C)
			.heal()
			.converges();
	}

	@Test
	@Tag("mutation")
	void retainingEntriesFetchedFromDifferentLogIsCaught() {
		NaiveRule.replace("|| !this.history.contains(entry)", "")
			.isCaughtBy(getClass(), "entriesFetchedFromDifferentLogAreDiscarded", "S7-ONE-LOG-IN-VIEW");
	}

	@Test
	@Tag("mutation")
	void waitingForeverForUnavailableLogIsCaught() {
		NaiveRule.replace("if (this.announced && this.state.nowNanos() - progressNanos > timeout) {", "if (false) {")
			.isCaughtBy(getClass(), "entriesFetchedFromDifferentLogAreDiscarded", "LIVENESS");
	}

	/**
	 * D is fetching a log whose tail only B holds, and B crashes.
	 */
	@Test
	void logTransferIsAbortedOnLeavingView() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(B, D, StartView.class)
			.pause(A)
			.eventuallyNormalIn(1, B, C, E)
			.resume(A)
			.eventuallyNormalIn(1, A)
			.drop(B, -1, Prepare.class, NewState.class, Commit.class)
			.writeAt(B)
			.later(0.05)
			.pass()
			.drop(B, -1, Prepare.class, NewState.class, Commit.class)
			.eventually("member 3 is fetching the log of view 1", (cluster) -> isFetching(cluster, D))
			.crash(B)
			.pass()
			.write()
			.succeeds()
			.restart(B)
			.converges();
	}

	@Test
	@Tag("mutation")
	void continuingLogTransferAfterLeavingViewIsCaught() {
		NaiveRule.replace("onLeaveView() { this.stateTransfer.cancel();", "onLeaveView() {")
			.isCaughtBy(getClass(), "logTransferIsAbortedOnLeavingView", "LIVENESS", "STORY");
	}

	/**
	 * A is partitioned as primary of view 0 and receives a read. It then receives the
	 * others' DoViewChange messages for view 3, of which it is also the primary. The
	 * others are already in view 4.
	 */
	@Test
	void pendingReadIsNotServedInLaterView() {
		Story story = Story.bootstrapped(3)
			.write()
			.succeeds()
			.later(1)
			.hold(-1, A, DoViewChange.class)
			.drop(-1, B, DoViewChange.class)
			.drop(-1, C, DoViewChange.class);
		story.separate(A, B, C)
			.eventually("view 3 is entered", (cluster) -> hasEntered(cluster, B, 3) && hasEntered(cluster, C, 3))
			.later(0.05)
			.pass()
			.hold(-1, A, DoViewChange.class)
			.separate(A, B, C)
			.eventuallyNormalIn(4, B, C)
			.writeAt(B)
			.succeeds()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.02)
			.release(-1, A, DoViewChange.class)
			.completesWith(Outcome.OK, Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void servingPendingReadInLaterViewIsCaught() {
		NaiveRule
			.replace("(read) -> read.refuse(Reason.NO_PRIMARY)); this.parked.take(",
					"PendingRead::answer); this.parked.take(")
			.isCaughtBy(getClass(), "pendingReadIsNotServedInLaterView", "S13-LINEARIZABLE-READ");
	}

	private static boolean hasEntered(Cluster cluster, int member, long view) {
		return cluster.replica(member).report().status() == Status.VIEW_CHANGE
				&& cluster.replica(member).report().view() == view;
	}

	private static boolean isFetching(Cluster cluster, int member) {
		return reached(cluster, member) > 0;
	}

	/**
	 * Return the op-number up to which a member has fetched a log.
	 */
	private static long reached(Cluster cluster, int member) {
		Condition condition = cluster.replica(member).report().condition();
		return (condition instanceof Condition.Fetching fetching && fetching.checkpoint() == null) ? fetching.opNumber()
				: 0;
	}

}
