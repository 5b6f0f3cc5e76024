package dev.viewstamped.simulator.story;

import java.util.Set;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Scenarios for bootstrap, and for restarts that look like a bootstrap.
 */
class BootstrapStoryTests {

	/**
	 * A response takes longer to arrive than the coordinator waits before it repeats the
	 * request.
	 */
	@Test
	void groupBootstrapsOnSlowNetwork() {
		Story.start(3)
			.crash(0, 1, 2)
			.slow(2)
			.restart(0, 1, 2)
			.eventually("the group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3);
	}

	/**
	 * Member 2 has fetched part of the log when the others crash, and all three bootstrap
	 * a new group. In the new group, the same viewstamps identify different entries.
	 */
	@Test
	void entriesOfEarlierGroupDoNotLeakIntoNewGroup() {
		Story story = Story.bootstrapped(3)
			.writeAt(0)
			.succeeds()
			.crash(2)
			.drop(0, 1, Prepare.class, NewState.class)
			.writeAt(0)
			.later(0.1)
			.drop(0, 2, NewState.class)
			.copy(1, 2, NewState.class)
			.restart(2)
			.eventuallyHeld(1, 2, NewState.class)
			.later(0.1);
		Set<UUID> before = story.groups();
		story.crash(0, 1)
			.pass()
			.restart(0, 1)
			.eventually("a new group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3);
		assertThat(story.groups()).hasSize(1).doesNotContainAnyElementsOf(before);
		story.drop(0, 2, Prepare.class, NewState.class)
			.write()
			.completesWith(Outcome.OK, Outcome.UNKNOWN)
			.write()
			.succeeds()
			.crash(0)
			.pass()
			.write()
			.succeeds()
			.restart(0)
			.converges();
	}

	/**
	 * A withdrawn proposal reaches member 2 after it has consented to the next proposal
	 * and that group has been bootstrapped.
	 */
	@Test
	void withdrawnProposalGetsNoConsent() {
		Story.start(3)
			.hold(0, 2, Propose.class)
			.eventuallyHeld(0, 2, Propose.class)
			.pass()
			.drop(0, 2, Propose.class)
			.later(1.2)
			.pass()
			.drop(0, 2, StartView.class, Commit.class, Ping.class)
			.drop(1, 2, Ping.class, StartViewChange.class, DoViewChange.class)
			.eventually("member 0 is normal", (cluster) -> cluster.replica(0).isNormal())
			.release(Propose.class)
			.later(0.1)
			.pass()
			.eventually("the group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	void consentIsWithdrawnWhenMemberRestartsDuringBootstrap() {
		Story.start(3)
			.hold(0, 2, Propose.class)
			.later(0.5)
			.crash(1)
			.restart(1)
			.pass()
			.release()
			.eventually("the group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3)
			.write()
			.succeeds()
			.converges();
	}

}
