package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D29: a replica that can send but not receive suspects every primary. Under the paper's
 * rule, all other replicas follow it into each new view.
 * <p>
 * Our rule: a suspicion is only a vote and changes no state. A replica moves to the next
 * view only with a quorum of recent votes that includes its own.
 */
class PreVoteTests {

	private static final int B = 1;

	private static final int C = 2;

	@Test
	void backupThatCannotReceiveCausesNoViewChange() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.deafen(C)
			.later(20)
			.write()
			.succeeds()
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void enteringTheNextViewAloneIsCaught() {
		NaiveRule
			.replace("this.state.knownMembership().broadcast(new StartViewChange(this.state.header(), false));"
					+ " considerVotes();", "enterView(this.state.view() + 1);")
			.isCaughtBy(getClass(), "backupThatCannotReceiveCausesNoViewChange", "no view was started");
	}

	/**
	 * The other members still hear from their primary, so they ignore the votes of a
	 * member that does not.
	 */
	@Test
	@Tag("mutation")
	void followingSingleVoteIsCaught() {
		NaiveRule
			.replace("return isRecent(this.state.self()) && votes >=" + " this.state.quorums().viewChange();",
					"return votes >= 1;")
			.isCaughtBy(getClass(), "backupThatCannotReceiveCausesNoViewChange", "no view was started");
	}

	/**
	 * C loses contact with the primary for a while, and B does so much later.
	 */
	@Test
	void expiredSuspicionDoesNotCount() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.deafen(C)
			.later(2)
			.heal()
			.later(3)
			.deafen(B)
			.later(2)
			.heal()
			.later(1)
			.write()
			.succeeds()
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingVotesForeverIsCaught() {
		NaiveRule
			.replace("return voted != null && this.state.nowNanos() - voted <="
					+ " this.state.timing().viewChangeTimeoutNanos();", "return voted != null;")
			.isCaughtBy(getClass(), "expiredSuspicionDoesNotCount", "no view was started");
	}

	/**
	 * B is wrongly notified that the primary's process is gone.
	 */
	@Test
	void falseSuspicionCausesNoViewChange() {
		Story.bootstrapped(3)
			.reportGone(0, B)
			.later(3)
			.write()
			.succeeds()
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

}
