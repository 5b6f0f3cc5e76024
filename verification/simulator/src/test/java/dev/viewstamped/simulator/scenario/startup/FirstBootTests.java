package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D3: a process without state assumes that it is starting for the first time. A and B
 * commit x. B restarts, enters normal status in view 0, and becomes primary of view 1
 * with C, so x is lost.
 * <p>
 * Our rule: a process without state recovers. It bootstraps a group only if all members
 * agree that none exists.
 */
class FirstBootTests {

	@Test
	void restartedMemberIsNotNormalUntilItHasState() {
		Story story = Story.bootstrapped(3)
			.drop(A, C, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.drop(A, B, Prepare.class, Commit.class)
			.crash(B)
			.restart(B)
			.eventually("member 1 is normal", (cluster) -> cluster.replica(B).isNormal())
			.crash(A);
		story.eventuallyNormalIn(1, B, C).pass().write().succeeds().restart(A).converges();
	}

	/**
	 * In durable mode, a member that lost its disk does not count as new, even if the
	 * other members have also restarted.
	 */
	@Test
	void memberWhoseDiskIsLostIsNotNew() {
		Story story = Story.durable(3).drop(A, C, Prepare.class, NewState.class).write().succeeds();
		story.crash(A, B, C)
			.happens(Disks.lose(B))
			.restart(B, C)
			.later(10)
			.now("they form no group and start no view", (cluster) -> !cluster.replica(B).isNormal())
			.pass()
			.restart(A)
			.recovers(B)
			.write()
			.succeeds()
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(2);
	}

	@Test
	@Tag("mutation")
	void startingWithEmptyLogIsCaught() {
		NaiveRule
			.replace("if (this.state.configuration().size() == 1) {",
					"if (true) { form(new UUID(0, 1)); return; } if (this.state.configuration().size() == 1) {")
			.isCaughtBy(FirstBootTests.class, "restartedMemberIsNotNormalUntilItHasState", "RECOVERED-LOG",
					"S4-MONOTONE-INCARNATION");
	}

}
