package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;
import static dev.viewstamped.simulator.scenario.startup.StaleDoViewChange.recoversInViewZero;

/**
 * CE2: a member recovers from a set of responses that includes one from a dead
 * incarnation. C sends a DoViewChange for view 1 and crashes. D responds to the Recovery
 * of C's next incarnation and then crashes too. D's next incarnation recovers from A, B
 * and E, none of which knows of C's new incarnation. D therefore has no reason to reject
 * C's old DoViewChange, and view 1 starts with B, D and the dead incarnation of C. If C
 * now counted the response of D's dead incarnation along with those of A and E, it would
 * resume in view 0 and help to commit x, which view 1 lacks.
 * <p>
 * Our rule: a response does not count if another response reports a later incarnation of
 * its sender.
 */
class StaleRecoveryResponseTests {

	@Test
	void responseSupersededWithinQuorumDoesNotCount() {
		Story story = StaleDoViewChange.fromC(5)
			.drop(C, B)
			.hold(C, A, Recovery.class)
			.hold(C, E, Recovery.class)
			.drop(D, C, Recovery.class)
			.restart(C)
			.eventuallyHeld(C, E, Recovery.class)
			.later(0.04)
			.drop(C, D)
			.drop(A, C)
			.drop(E, C)
			.drop(D, C)
			.crash(D)
			.restart(D);
		recoversInViewZero(story, D);
		story.drop(B, A).drop(B, E).drop(B, C).drop(D, A).drop(D, E).release(C, B);
		story.eventuallyNormalIn(1, B, D).pass();
		story.separate(B, A, C, E);
		story.separate(D, A, C, E);
		story.release(C, -1, Recovery.class).later(0.1).write().later(0.5).converges();
	}

	@Test
	@Tag("mutation")
	void countingResponsesWithoutCrashVectorsIsCaught() {
		NaiveRule.replace(
				"message.header().incarnation() < this.state.crashVector().get(message.header().from())); if (this.responses.size()",
				"false); if (this.responses.size()")
			.isCaughtBy(StaleRecoveryResponseTests.class, "responseSupersededWithinQuorumDoesNotCount",
					"VIEW-HAS-COMMITTED");
	}

}
