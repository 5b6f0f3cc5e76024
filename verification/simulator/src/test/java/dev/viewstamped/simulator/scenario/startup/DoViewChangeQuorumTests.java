package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.DoViewChange;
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
 * CE1: a view starts with a DoViewChange from an incarnation that another sender knows to
 * be dead. C sends a DoViewChange for view 1 with an empty log and crashes. Its next
 * incarnation recovers in view 0, announces itself to all members except B, and helps to
 * commit x. B does not know of that incarnation, so it accepts the old DoViewChange.
 * Together with B and with E, which also lacks x, this makes a quorum in a group of five.
 * <p>
 * Our rule: a DoViewChange does not count if any DoViewChange in the quorum reports a
 * later incarnation of its sender. The problem cannot occur with three members, because
 * every quorum then includes the new primary or the restarted member itself.
 */
class DoViewChangeQuorumTests {

	private static final NaiveRule WITHOUT_CONSISTENT_QUORUM = NaiveRule.replace(
			"message.header().incarnation() < this.state.crashVector().get(message.header().from())); return this.byMember.size()",
			"false); return this.byMember.size()");

	@Test
	void doViewChangeSupersededWithinQuorumDoesNotCount() {
		Story story = startViewOneWithoutX();
		inViewOne(story.release(C, B, DoViewChange.class), B, E).converges();
	}

	/**
	 * E's DoViewChange reaches B first, so B already knows that C has restarted when the
	 * DoViewChange from C's dead incarnation arrives.
	 */
	@Test
	void doViewChangeFromDeadIncarnationIsDropped() {
		Story story = startViewOneWithoutX();
		inViewOne(story.release(C, B, StartViewChange.class), B, E).release(C, B, DoViewChange.class)
			.later(0.2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingDoViewChangesWithoutCrashVectorsIsCaught() {
		WITHOUT_CONSISTENT_QUORUM.isCaughtBy(DoViewChangeQuorumTests.class,
				"doViewChangeSupersededWithinQuorumDoesNotCount", "VIEW-HAS-COMMITTED");
	}

	/**
	 * The real code drops the message on arrival and also excludes it when counting the
	 * quorum. The mutation does neither.
	 */
	@Test
	@Tag("mutation")
	void acceptingMessageFromDeadIncarnationIsCaught() {
		WITHOUT_CONSISTENT_QUORUM
			.and("if (header.incarnation() < this.state.crashVector().get(header.from())) {", "if (false) {")
			.isCaughtBy(DoViewChangeQuorumTests.class, "doViewChangeFromDeadIncarnationIsDropped",
					"VIEW-HAS-COMMITTED");
	}

	private static Story startViewOneWithoutX() {
		Story story = StaleDoViewChange.fromC(5).drop(C, B).restart(C);
		recoversInViewZero(story, C);
		commitWithout(story, B, E);
		return mute(story, B, E, A, C, D);
	}

}
