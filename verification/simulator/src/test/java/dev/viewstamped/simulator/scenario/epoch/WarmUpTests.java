package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D40: a reconfiguration whose new members have no state blocks the group until they have
 * fetched all of it.
 * <p>
 * Our rule: the group keeps serving until the new members have nearly caught up, and only
 * then appends the reconfiguration.
 */
class WarmUpTests {

	@Test
	void groupServesUntilStandbysAreWarm() {
		Story.bootstrapped(3)
			.join(3, 4, 5)
			.drop(-1, 3, Prepare.class, NewState.class)
			.drop(-1, 4, Prepare.class, NewState.class)
			.writes(80)
			.reconfigure(3, 4, 5)
			.later(2)
			.now("the epoch has not ended", (cluster) -> cluster.epoch() == 0)
			.write()
			.succeeds()
			.pass()
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void promotingColdStandbysIsCaught() {
		NaiveRule.replace("return lagging ? LAGGING : HEALTHY;", "return HEALTHY;")
			.isCaughtBy(getClass(), "groupServesUntilStandbysAreWarm", "the epoch has not ended");
	}

}
