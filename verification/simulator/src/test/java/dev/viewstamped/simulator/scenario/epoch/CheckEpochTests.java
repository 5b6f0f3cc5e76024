package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D37: a reconfiguration is known to be complete only once the new group has committed
 * CHECKEPOCH. A request for an invalid configuration is rejected explicitly, whereas §7.1
 * drops it silently.
 */
class CheckEpochTests {

	@Test
	void reconfigurationCompletesWhenCheckEpochIsApplied() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3)
			.drop(0, -1, Prepare.class)
			.pass()
			.reconfigure(0, 1, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.eventually("members report that it is complete",
					(cluster) -> cluster.replica(3).report().membership().change().phase() == Phase.COMPLETE)
			.converges();
	}

	@Test
	@Tag("mutation")
	void completingBeforeCheckEpochIsCaught() {
		NaiveRule.replace("this.state.knownMembership().isChecked() ? Phase", "true ? Phase")
			.isCaughtBy(getClass(), "reconfigurationCompletesWhenCheckEpochIsApplied", "S12-COMPLETE");
	}

	/**
	 * Member 2 enters epoch 1 as the primary of its first view, which the others left
	 * long ago, and cannot reach any of them. It must not refuse the next reconfiguration
	 * based on its outdated knowledge of the epoch.
	 */
	@Test
	void primaryWithoutQuorumDoesNotRefuseReconfiguration() {
		Story.durable(3)
			.write()
			.succeeds()
			.crash(2)
			.join(3, 4, 5)
			.drop(-1, 0, EpochStarted.class)
			.drop(-1, 1, EpochStarted.class)
			.reconfigure(2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.separate(2, 3, 4)
			.restart(2)
			.eventually("member 2 believes that it is the primary",
					(cluster) -> cluster.replica(2).report().role() == Role.PRIMARY)
			.reconfigureAt(2, 3, 4, 5)
			.later(0.1)
			.now("it still does", (cluster) -> cluster.replica(2).report().role() == Role.PRIMARY)
			.pass()
			.heal()
			.operatorReceives(Outcome.ACCEPTED)
			.converges();
	}

	@Test
	@Tag("mutation")
	void refusingChangesWithoutAQuorumIsCaught() {
		NaiveRule
			.replace("if (this.failureDetector.reachable() < this.state.quorums().replication()) {",
					"if (this.failureDetector.reachable() < 0) {")
			.isCaughtBy(getClass(), "primaryWithoutQuorumDoesNotRefuseReconfiguration", "STORY");
	}

	@Test
	void groupOfTwoIsRefused() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.reconfigure(0, 1)
			.operatorReceives(Outcome.INVALID)
			.write()
			.succeeds()
			.converges();
	}

	/**
	 * A further reconfiguration follows, which does not leave the earlier one incomplete.
	 */
	@Test
	void epochsFollowOneAnother() {
		Story.bootstrapped(3)
			.join(3, 4)
			.reconfigure(0, 1, 2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.reconfigure(2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(2)
			.eventuallyRetired(0, 1)
			.switchOff(0, 1)
			.join(5, 6)
			.reconfigure(2, 3, 4, 5, 6)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(3)
			.write()
			.succeeds()
			.converges();
	}

}
