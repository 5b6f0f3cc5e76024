package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;
import static dev.viewstamped.simulator.scenario.startup.StaleDoViewChange.commitWithout;
import static dev.viewstamped.simulator.scenario.startup.StaleDoViewChange.inViewOne;
import static dev.viewstamped.simulator.scenario.startup.StaleDoViewChange.mute;
import static dev.viewstamped.simulator.scenario.startup.StaleDoViewChange.recoversInViewZero;

/**
 * CE3: two incarnations of a member get the same number. The second incarnation of C
 * sends a DoViewChange for view 1 and crashes. The third asks for its number, and only B
 * responds, which does not know of the second. The third incarnation would reuse the
 * number of the second, and the old DoViewChange would appear to be its own.
 * <p>
 * Our rule: an incarnation picks its number only after a quorum of the other members has
 * responded.
 */
class IncarnationQuorumTests {

	@Test
	void incarnationIsLearnedFromQuorum() {
		Story story = Story.bootstrapped(5).write().succeeds().crash(C).drop(C, B).restart(C);
		recoversInViewZero(story, C);
		story = StaleDoViewChange.fromC(story.pass(), 5)
			.hold(C, A, IncarnationRequest.class)
			.hold(C, D, IncarnationRequest.class)
			.hold(C, E, IncarnationRequest.class)
			.restart(C)
			.later(0.3)
			.pass()
			.drop(C, B)
			.release(-1, -1, IncarnationRequest.class);
		recoversInViewZero(story, C);
		commitWithout(story, B, E);
		mute(story, B, E, A, C, D);
		inViewOne(story.release(C, B, StartViewChange.class, DoViewChange.class), B, E).converges();
	}

	@Test
	@Tag("mutation")
	void learningIncarnationFromOneMemberIsCaught() {
		NaiveRule.replace("responseCount >= this.state.quorums().neededOthersToRecover()", "responseCount >= 1")
			.isCaughtBy(IncarnationQuorumTests.class, "incarnationIsLearnedFromQuorum", "NO-ACK-AFTER-PROMISE",
					"S4-MONOTONE-INCARNATION");
	}

}
