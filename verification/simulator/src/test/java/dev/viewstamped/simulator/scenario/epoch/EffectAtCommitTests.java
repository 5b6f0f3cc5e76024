package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D35: a reconfiguration takes effect when it is committed, not when it is appended. A
 * appends a reconfiguration that no other member receives, and is then isolated. View 1
 * puts a different entry at that op-number. A replica that had already moved to the new
 * epoch would be in an epoch that the group never had.
 */
class EffectAtCommitTests {

	@Test
	void uncommittedReconfigurationHasNoEffect() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3)
			.drop(0, -1, Prepare.class, NewState.class)
			.reconfigure(0, 1, 3)
			.eventually("the primary has it in its log",
					(cluster) -> cluster.replica(0).report().opNumber() > cluster.replica(1).report().opNumber())
			.operatorStopsRetrying()
			.isolate(0)
			.eventuallyNormalIn(1, 1, 2)
			.pass()
			.later(1)
			.now("epoch 0 continues", (cluster) -> cluster.replica(1).report().configuration().epoch() == 0)
			.write()
			.succeeds()
			.heal()
			.eventuallyNormalIn(1, 0)
			.reconfigure(0, 1, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.converges();
	}

	/**
	 * The mutation treats a reconfiguration as committed as soon as the primary appends
	 * it.
	 */
	@Test
	@Tag("mutation")
	void reconfiguringOnAppendIsCaught() {
		NaiveRule.replace("this.inFlight.add(entry); appended(Prepare.NO_REPLIER);",
				"this.inFlight.add(entry); appended(Prepare.NO_REPLIER); if (operation == Operation.RECONFIGURE) { this.state.commit(this.state.log().opNumber()); }")
			.isCaughtBy(getClass(), "uncommittedReconfigurationHasNoEffect", "S2-HELD-BY-QUORUM");
	}

}
