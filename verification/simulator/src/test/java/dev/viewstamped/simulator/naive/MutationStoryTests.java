package dev.viewstamped.simulator.naive;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scenarios for mutations that random runs trigger too rarely. Each scenario runs once
 * with the real code and once with the mutation.
 */
class MutationStoryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	/**
	 * B is the primary of views 1 and 4. C's DoViewChange for view 1 arrives when B is in
	 * view 4. In the meantime, C committed a command in view 2 that B lacks.
	 */
	@Test
	void doViewChangeForEarlierViewIsNotCounted() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(C, B, DoViewChange.class)
			.pause(A)
			.eventually("view 2 has started", (cluster) -> isPrimary(cluster, C, 2) && isNormal(cluster, B, 2))
			.pass()
			.drop(C, B, Prepare.class, NewState.class)
			.resume(A)
			.eventually("member 0 is in view 2", (cluster) -> isNormal(cluster, A, 2))
			.writeAt(C)
			.succeeds()
			.pause(C)
			.hold(B, A, DoViewChange.class)
			.hold(A, B, DoViewChange.class)
			.eventually("member 1 has entered view 4", (cluster) -> hasEntered(cluster, B, 4))
			.release(C, B, DoViewChange.class)
			.later(0.2)
			.resume(C)
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingDoViewChangeForEarlierViewIsCaught() {
		NaiveRule
			.replace("if (view != this.state.view() || this.state.primary() != this.state.self()) {",
					"if (this.state.primary() != this.state.self()) {")
			.isCaughtBy(MutationStoryTests.class, "doViewChangeForEarlierViewIsNotCounted", "VIEW-HAS-COMMITTED");
	}

	/**
	 * A Prepare that A sent as primary of view 0 reaches C when C is a backup in view 1.
	 */
	@Test
	void prepareOfAnEarlierViewIsNotAppended() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(A, B, Prepare.class)
			.drop(A, -1, NewState.class)
			.hold(A, C, Prepare.class)
			.writeAt(A)
			.eventuallyHeld(A, C, Prepare.class)
			.pause(A)
			.eventually("view 1 has started", (cluster) -> isPrimary(cluster, B, 1) && isNormal(cluster, C, 1))
			.release(A, C, Prepare.class)
			.later(0.2)
			.writeAt(B)
			.succeeds()
			.resume(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void appendingPrepareOfEarlierViewIsCaught() {
		NaiveRule
			.replace("header.view() == state.view() && header.from() == state.primary()",
					"header.view() <= state.view()")
			.isCaughtBy(MutationStoryTests.class, "prepareOfAnEarlierViewIsNotAppended", "NOT-STOPPED",
					"ONE-LOG-IN-VIEW");
	}

	/**
	 * C is about to become primary of view 2 and lacks a command that B committed with D
	 * and E. One of the members that C asks for it is A, which has a different entry at
	 * that op-number.
	 */
	@Test
	void entriesOfDifferentLogAreRejected() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(A, -1, Prepare.class, NewState.class)
			.writeAt(A)
			.later(0.05)
			.isolate(A)
			.eventually("view 1 has started",
					(cluster) -> isPrimary(cluster, B, 1) && isNormal(cluster, C, 1) && isNormal(cluster, D, 1)
							&& isNormal(cluster, E, 1))
			.pass()
			.drop(B, C, Prepare.class, NewState.class)
			.writeAt(B)
			.succeeds()
			.drop(D, C, NewState.class)
			.drop(E, C, NewState.class)
			.pause(B)
			.eventually("member 2 has entered view 2", (cluster) -> hasEntered(cluster, C, 2))
			.heal()
			.later(0.8)
			.resume(B)
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingEntriesOfDifferentLogIsCaught() {
		NaiveRule.replace("&& current.history().contains(entry)", "")
			.isCaughtBy(MutationStoryTests.class, "entriesOfDifferentLogAreRejected", "VIEW-HAS-COMMITTED");
	}

	/**
	 * B receives C's DoViewChange for view 1 and is then isolated until view 6, of which
	 * it is also the primary. In the meantime, C, D and E commit a command in view 2.
	 */
	@Test
	void doViewChangesAreDiscardedOnLeavingView() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(D, B, DoViewChange.class)
			.drop(E, B, DoViewChange.class)
			.pause(A)
			.eventually("view 1 is entered",
					(cluster) -> hasEntered(cluster, B, 1) && hasEntered(cluster, C, 1) && hasEntered(cluster, D, 1)
							&& hasEntered(cluster, E, 1))
			.later(0.1)
			.isolate(B)
			.eventually("view 2 has started", (cluster) -> isPrimary(cluster, C, 2))
			.drop(C, A, Prepare.class, NewState.class)
			.resume(A)
			.eventually("all but member 1 are in view 2",
					(cluster) -> isNormal(cluster, A, 2) && isNormal(cluster, D, 2) && isNormal(cluster, E, 2))
			.writeAt(C)
			.succeeds()
			.drop(-1, -1, DoViewChange.class)
			.pause(C)
			.eventually("view 6 is entered", (cluster) -> hasEntered(cluster, A, 6))
			.pass()
			.drop(D, B, DoViewChange.class)
			.drop(E, B, DoViewChange.class)
			.heal()
			.eventually("member 1 has entered view 6", (cluster) -> cluster.replica(B).report().view() == 6)
			.later(0.3)
			.resume(C)
			.converges();
	}

	@Test
	@Tag("mutation")
	void retainingDoViewChangesAfterLeavingViewIsCaught() {
		NaiveRule.replace("this.byMember.clear(); this.own = null;", "this.own = null;")
			.isCaughtBy(MutationStoryTests.class, "doViewChangesAreDiscardedOnLeavingView", "VIEW-HAS-COMMITTED");
	}

	/**
	 * The IncarnationResponse messages for C's second incarnation reach its third. The
	 * second incarnation sent a DoViewChange for view 1.
	 */
	@Test
	void responsesToEarlierIncarnationAreIgnored() {
		Story story = Story.bootstrapped(5)
			.write()
			.succeeds()
			.crash(C)
			.copy(-1, C, IncarnationResponse.class)
			.restart(C)
			.eventually("member 2 recovers", (cluster) -> isNormal(cluster, C, 0))
			.pass();
		for (int member : new int[] { A, B, D, E }) {
			story.hold(-1, member, StartViewChange.class);
		}
		story.hold(C, B, DoViewChange.class)
			.drop(A, B, Prepare.class, Commit.class)
			.drop(A, C, Prepare.class, Commit.class)
			.drop(A, E, Prepare.class, Commit.class)
			.eventuallyHeld(C, B, DoViewChange.class)
			.crash(C)
			.pass()
			.later(1.5)
			.drop(C, -1, IncarnationRequest.class)
			.restart(C)
			.later(0.1)
			.release(-1, C, IncarnationResponse.class)
			.later(0.1)
			.pass()
			.eventually("member 2 recovers", (cluster) -> isNormal(cluster, C, 0))
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingResponsesToEarlierIncarnationIsCaught() {
		NaiveRule.replace("if (this.announced || !message.nonce().equals(this.nonce)) {", "if (this.announced) {")
			.isCaughtBy(MutationStoryTests.class, "responsesToEarlierIncarnationAreIgnored", "NO-ACK-AFTER-PROMISE",
					"S4-MONOTONE-INCARNATION");
	}

	/**
	 * Only B holds a command from its view 1. A and C commit a different command at the
	 * same op-number in view 2.
	 */
	@Test
	void commonLogPrefixEndsWhereViewsDiffer() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.pause(A)
			.eventually("view 1 has started", (cluster) -> isPrimary(cluster, B, 1) && isNormal(cluster, C, 1))
			.resume(A)
			.eventually("member 0 is in view 1", (cluster) -> isNormal(cluster, A, 1))
			.drop(B, -1, Prepare.class, NewState.class)
			.writeAt(B)
			.later(0.05)
			.isolate(B)
			.eventually("view 2 has started", (cluster) -> isPrimary(cluster, C, 2) && isNormal(cluster, A, 2))
			.writeAt(C)
			.succeeds()
			.heal()
			.converges();
	}

	@Test
	@Tag("mutation")
	void ignoringViewsWhenComparingLogsIsCaught() {
		NaiveRule.replace("if (!mine.sameView(theirs)) { break; }", "")
			.isCaughtBy(MutationStoryTests.class, "commonLogPrefixEndsWhereViewsDiffer", "NO-GAP", "AGREEMENT",
					"SAME-COMMITTED", "ONE-LOG-IN-VIEW");
	}

	/**
	 * C confirms the view before the group continues without A. The confirmation arrives
	 * while A is waiting for a later round.
	 */
	@Test
	void confirmationOfAnEarlierRoundDoesNotCount() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.later(1)
			.hold(C, A, ConfirmViewOk.class)
			.readAt(A, Consistency.LINEARIZABLE)
			.succeeds()
			.drop(A, B)
			.drop(A, C)
			.drop(B, A)
			.drop(C, A)
			.eventually("view 1 has started", (cluster) -> isPrimary(cluster, B, 1) && isNormal(cluster, C, 1))
			.writeAt(B)
			.succeeds()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.05)
			.release(C, A, ConfirmViewOk.class)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingConfirmationsOfAnEarlierRoundIsCaught() {
		NaiveRule.replace("find(message.round());", "this.latest;")
			.isCaughtBy(MutationStoryTests.class, "confirmationOfAnEarlierRoundDoesNotCount", "LINEARIZABLE-READ");
	}

	private static boolean isPrimary(Cluster cluster, int member, long view) {
		return isNormal(cluster, member, view) && cluster.replica(member).report().role() == Role.PRIMARY;
	}

	private static boolean isNormal(Cluster cluster, int member, long view) {
		ReplicaReport report = cluster.replica(member).report();
		return report.status() == Status.NORMAL && report.view() == view;
	}

	private static boolean hasEntered(Cluster cluster, int member, long view) {
		ReplicaReport report = cluster.replica(member).report();
		return report.status() == Status.VIEW_CHANGE && report.view() == view;
	}

}
