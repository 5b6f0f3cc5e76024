package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.simulator.story.Story;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Shared steps for the scenarios in which a DoViewChange arrives after the incarnation
 * that sent it has died.
 */
final class StaleDoViewChange {

	private StaleDoViewChange() {
	}

	/**
	 * Let C send B a DoViewChange for view 1 and crash. The message is held.
	 */
	static Story fromC(int replicas) {
		return fromC(Story.bootstrapped(replicas).write().succeeds(), replicas);
	}

	/**
	 * Let C vote, enter view 1, and send B its DoViewChange. All these messages are held.
	 * C then crashes, and the others continue in view 0.
	 */
	static Story fromC(Story story, int replicas) {
		for (int member = 0; member < replicas; member++) {
			if (member != C) {
				story.hold(-1, member, StartViewChange.class);
			}
			if (member != A && member != D) {
				story.drop(A, member, Prepare.class, Commit.class);
			}
		}
		return story.hold(C, B, DoViewChange.class)
			.drop(C, B)
			.eventuallyHeld(C, B, DoViewChange.class)
			.crash(C)
			.pass()
			.later(1.5);
	}

	static Story recoversInViewZero(Story story, int member) {
		return story.eventually("member " + member + " recovers", (cluster) -> cluster.replica(member).isNormal())
			.inspect(member, (report) -> assertThat(report.view()).isZero());
	}

	/**
	 * Let A commit a command that the given members do not receive.
	 */
	static Story commitWithout(Story story, int... members) {
		for (int member : members) {
			story.drop(A, member, Prepare.class, NewState.class);
		}
		return story.write().succeeds();
	}

	/**
	 * Drop all messages from two members to the others, so that no other member joins
	 * their view.
	 */
	static Story mute(Story story, int first, int second, int... others) {
		for (int other : others) {
			story.drop(first, other).drop(second, other);
		}
		return story;
	}

	/**
	 * Wait until two members are in view 1 and have had time to make what progress they
	 * can.
	 */
	static Story inViewOne(Story story, int first, int second) {
		return story
			.eventually("members " + first + " and " + second + " are in view 1",
					(cluster) -> cluster.replica(first).report().view() == 1
							&& cluster.replica(second).report().view() == 1)
			.later(0.2);
	}

}
