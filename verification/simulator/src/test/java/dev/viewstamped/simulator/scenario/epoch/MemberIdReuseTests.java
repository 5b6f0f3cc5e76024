package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D39: a removed member returns with its old disk and acts as if it were still a member,
 * or another process is given its ID.
 * <p>
 * Our rule: IDs are never reused, and the state on an old disk belongs to an epoch that
 * has ended.
 */
class MemberIdReuseTests {

	@Test
	void removedMemberRetiresWhenRestartedWithOldDisk() {
		Story.durable(3)
			.write()
			.succeeds()
			.join(3)
			.crash(2)
			.reconfigure(0, 1, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.restart(2)
			.eventuallyRetired(2)
			.now("it has retired", (cluster) -> cluster.replica(2).report().status() == Status.RETIRED)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	void newcomersGetNewIds() {
		Story.bootstrapped(3)
			.join(3)
			.reconfigure(0, 1, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyRetired(2)
			.switchOff(2)
			.join(4)
			.reconfigure(0, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void reusingMemberIdsIsCaught() {
		NaiveRule.replace("nextMemberId++;", "nextMemberId;")
			.isCaughtBy(getClass(), "newcomersGetNewIds", "S12-ID-REUSED", "gets id 4");
	}

}
