package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The group enforces the smallest state quota among its members.
 */
class StateQuotaTests {

	@Test
	void memberThatIsDownCanStillHoldTheState() {
		Story.group(3)
			.withQuotas()
			.start()
			.writes(3)
			.later(1)
			.crash(1)
			.later(5)
			.writes(3)
			.now("the primary enforces the quota of member 1",
					(cluster) -> cluster.replica(0).report().statistics().quota().quotaBytes() == 2048)
			.restart(1)
			.converges();
	}

	@Test
	@Tag("mutation")
	void enforcingOnlyThePrimarysOwnQuotaIsCaught() {
		NaiveRule.replace("peer.stateQuotaBytes = ping.stateQuotaBytes();", "")
			.isCaughtBy(getClass(), "memberThatIsDownCanStillHoldTheState", "STORY");
	}

}
