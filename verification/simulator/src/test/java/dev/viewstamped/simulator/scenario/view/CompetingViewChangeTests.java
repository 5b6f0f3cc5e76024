package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D31: competing view changes prevent each other from completing.
 * <p>
 * Our rule: the timeout doubles with each failed view, and a view that is making progress
 * is not abandoned. A replica that was left behind in a view change keeps asking until it
 * has the view's log. A replica that is ahead of the others pulls them into its view.
 */
class CompetingViewChangeTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	/**
	 * The message latency exceeds the view-change timeout.
	 */
	@Test
	void viewChangeCompletesOnSlowNetwork() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.slow(14)
			.later(3)
			.crash(A)
			.eventually("a later view is started",
					(cluster) -> cluster.count((replica) -> replica.isNormal() && replica.report().view() > 0) == 2)
			.now("few views failed", (cluster) -> cluster.maxView() < 10)
			.converges();
	}

	/**
	 * Requiring votes to leave a view masks much of the problem, so the mutation removes
	 * that rule too.
	 */
	@Test
	@Tag("mutation")
	void viewChangeWithoutBackoffIsCaught() {
		NaiveRule
			.replace("this.state.timing().viewChangeTimeoutNanos() << Math.min(this.failedViews, MAX_DOUBLINGS)",
					"this.state.timing().viewChangeTimeoutNanos()")
			.and("if (this.state.nowNanos() > this.viewChangeDeadlineNanos) { voteToLeave(); }",
					"if (this.state.nowNanos() > this.viewChangeDeadlineNanos) { enterView(this.state.view() + 1); }")
			.isCaughtBy(getClass(), "viewChangeCompletesOnSlowNetwork", "LIVENESS");
	}

	/**
	 * The primary hangs. The backoff between view changes must not delay the first one.
	 */
	@Test
	void silentPrimaryIsReplacedInTime() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.pause(A)
			.later(1.1)
			.now("there is another primary", (cluster) -> cluster.replica(B).report().view() == 1)
			.write()
			.succeeds()
			.resume(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForLongerThanTheTimeoutIsCaught() {
		NaiveRule
			.replace("this.lastPrimaryContactNanos > this.state.timing().viewChangeTimeoutNanos()",
					"this.lastPrimaryContactNanos > 5 * this.state.timing().viewChangeTimeoutNanos() / 4")
			.isCaughtBy(getClass(), "silentPrimaryIsReplacedInTime", "there is another primary");
	}

	/**
	 * The primary and its successor crash together.
	 */
	@Test
	void viewWithDeadPrimaryIsAbandoned() {
		Story.bootstrapped(5).write().succeeds().crash(A, B).eventuallyPrimary(C).write().succeeds().converges();
	}

	@Test
	@Tag("mutation")
	void waitingForADeadPrimaryOfTheNextViewIsCaught() {
		NaiveRule.replace("if (this.state.nowNanos() > this.viewChangeDeadlineNanos)", "if (false)")
			.isCaughtBy(getClass(), "viewWithDeadPrimaryIsAbandoned", "LIVENESS");
	}

	/**
	 * The StartView of view 1 does not reach E, and the others continue.
	 */
	@Test
	void replicaThatMissedTheLogOfItsViewGetsIt() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(B, E, StartView.class)
			.crash(A)
			.eventuallyNormalIn(1, B, C, D)
			.inspect(E, (report) -> assertThat(report.status()).isEqualTo(Status.VIEW_CHANGE))
			.later(0.5)
			.write()
			.succeeds()
			.pass()
			.eventuallyNormalIn(1, E)
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void sendingTheLogOfAViewOnceIsCaught() {
		NaiveRule
			.replace(
					"if (message.entered() && view == this.state.view() && this.state.isPrimary()) {"
							+ " this.state.send(from, startView()); }",
					"if (message.entered() && view == this.state.view() && this.state.isPrimary()) { }")
			.and("if (this.state.isPrimary()) { this.state.send(message.header().from(), startView()); }",
					"if (this.state.isPrimary()) { }")
			.isCaughtBy(getClass(), "replicaThatMissedTheLogOfItsViewGetsIt", "LIVENESS");
	}

	/**
	 * C enters view 1 with B's vote and is immediately partitioned, while B continues in
	 * view 0. When C reconnects, it neither delays the clients nor remains alone in its
	 * view.
	 */
	@Test
	void replicaThatIsAheadBringsTheOthersAlong() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(C, -1, StartViewChange.class, DoViewChange.class)
			.deafen(B)
			.separate(A, C)
			.eventually("member 2 has entered view 1", (cluster) -> cluster.replica(C).report().view() == 1)
			.heal()
			.separate(B, C)
			.later(2)
			.inspect(A, (report) -> assertThat(report.view()).isZero())
			.inspect(B, (report) -> assertThat(report.view()).isZero())
			.write()
			.succeeds()
			.pass()
			.write()
			.succeeds()
			.eventually("all are in one view", (cluster) -> cluster.replica(C).isNormal())
			.converges();
	}

	@Test
	@Tag("mutation")
	void leavingAReplicaAloneInItsViewIsCaught() {
		NaiveRule
			.replace("int from = message.header().from(); if (view > this.state.view()) {" + " enterView(view); }",
					"int from = message.header().from();")
			.and("if (view > this.state.view()) { enterView(view); } if (view != this.state.view()",
					"if (view != this.state.view()")
			.isCaughtBy(getClass(), "replicaThatIsAheadBringsTheOthersAlong", "LIVENESS");
	}

}
