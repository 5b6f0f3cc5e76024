package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A handler blocks the event loop of the primary, and would block that of each successor.
 * <p>
 * Our rule: in a group of three or more, handlers run on the loop only while the group
 * could fail over without this primary.
 */
class BlockedLoopTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	@Test
	void successorKeepsItsLoopFreeUntilTheOldPrimaryIsBack() {
		Story story = Story.bootstrapped(3).later(1);
		writeAt(A, true, story).pause(A).eventuallyPrimary(B);
		writeAt(B, false, story).resume(A).later(3);
		writeAt(B, true, story).converges();
	}

	@Test
	@Tag("mutation")
	void blockingTheLastPossiblePrimaryIsCaught() {
		NaiveRule.replace("this.failureDetector.canFailOver()", "true")
			.isCaughtBy(getClass(), "successorKeepsItsLoopFreeUntilTheOldPrimaryIsBack", "STORY");
	}

	@Test
	void groupOfFiveSparesTwoLoops() {
		Story story = Story.bootstrapped(5).pause(A).eventuallyPrimary(B).later(1);
		writeAt(B, true, story).pause(B).eventuallyPrimary(C).later(1);
		writeAt(C, false, story);
	}

	@Test
	void smallerGroupsRunHandlersOnTheLoop() {
		writeAt(A, true, Story.bootstrapped(1));
		writeAt(A, true, Story.bootstrapped(2));
	}

	private static Story writeAt(int primary, boolean onLoop, Story story) {
		return story.writeAt(primary)
			.succeeds()
			.now("the handler runs " + (onLoop ? "on" : "off") + " the loop",
					(cluster) -> cluster.replica(primary).stateMachine().mayBlockLoop() == onLoop);
	}

}
