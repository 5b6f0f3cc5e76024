package dev.viewstamped.simulator.scenario;

import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.replica.port.Role;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;

import org.junit.jupiter.api.Test;

/**
 * D37: that a reconfiguration is complete is known from CHECKEPOCH only, which the new
 * group has to commit; and who asks for a group that cannot be is told so, where §7.1
 * says nothing.
 */
class D37CheckEpochTests {

	@Test
	void changeIsCompleteWhenCheckEpochIsExecuted() {
		Story.formed(3)
			.write()
			.answered()
			.join(3)
			.drop(0, -1, Prepare.class)
			.pass()
			.reconfigure(0, 1, 3)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.eventually("members report that it is complete",
					(cluster) -> cluster.replica(3).report().membership().change().phase() == Phase.COMPLETE)
			.converges();
	}

	@Test
	void completeBeforeCheckEpochIsCaught() {
		NaiveRule.replace("this.state.participants().isChecked() ? Phase", "true ? Phase")
			.isCaughtBy(getClass(), "changeIsCompleteWhenCheckEpochIsExecuted", "S12-COMPLETE");
	}

	/**
	 * 2 enters epoch 1 as the primary of its first view, which the others have left long
	 * ago, and hears none of them. What it knows of the epoch is no reason to refuse the
	 * next change.
	 */
	@Test
	void primaryWithoutAQuorumRefusesNoChange() {
		Story.durable(3)
			.write()
			.answered()
			.crash(2)
			.join(3, 4, 5)
			.drop(-1, 0, EpochStarted.class)
			.drop(-1, 1, EpochStarted.class)
			.reconfigure(2, 3, 4)
			.operatorIsAnswered(Outcome.ACCEPTED)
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
			.operatorIsAnswered(Outcome.ACCEPTED)
			.converges();
	}

	@Test
	void refusingChangesWithoutAQuorumIsCaught() {
		NaiveRule
			.replace("if (this.liveness.reachable() < this.state.quorums().needed()) {",
					"if (this.liveness.reachable() < 0) {")
			.isCaughtBy(getClass(), "primaryWithoutAQuorumRefusesNoChange", "STORY");
	}

	@Test
	void groupOfTwoIsRefused() {
		Story.formed(3)
			.write()
			.answered()
			.reconfigure(0, 1)
			.operatorIsAnswered(Outcome.INVALID)
			.write()
			.answered()
			.converges();
	}

	/**
	 * Another reconfiguration has come meanwhile: nothing is missing for the first one.
	 */
	@Test
	void epochsFollowOneAnother() {
		Story.formed(3)
			.join(3, 4)
			.reconfigure(0, 1, 2, 3, 4)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.reconfigure(2, 3, 4)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyChecked(2)
			.eventuallyRetired(0, 1)
			.switchOff(0, 1)
			.join(5, 6)
			.reconfigure(2, 3, 4, 5, 6)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyChecked(3)
			.write()
			.answered()
			.converges();
	}

}
