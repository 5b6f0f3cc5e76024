package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * CE4: in a group of three, a member recovers from only one other member. C sends a
 * DoViewChange for view 1 to B and crashes. Its next incarnation recovers from A alone,
 * in view 0, and helps A to commit x. Then the old DoViewChange reaches B, which knows of
 * no newer incarnation, and view 1 starts without x.
 * <p>
 * Our rule: the recovering member has no state, so it does not count towards its own
 * recovery quorum. In a group of three, it needs both other members.
 */
class RecoveryQuorumTests {

	@Test
	void memberOfThreeRecoversFromBothOthers() {
		StaleDoViewChange.fromC(3)
			.drop(C, B)
			.drop(B, C)
			.restart(C)
			.drop(A, B, Prepare.class, Commit.class, NewState.class)
			.later(0.3)
			.write()
			.later(0.3)
			.release(C, B)
			.eventually("member 1 is in view 1", (cluster) -> cluster.replica(B).report().view() == 1)
			.later(0.2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void recoveryQuorumThatCountsTheMemberItselfIsCaught() {
		NaiveRule.replace("Math.min((this.size + 1) / 2, this.size - 1)", "this.majority - 1")
			.isCaughtBy(RecoveryQuorumTests.class, "memberOfThreeRecoversFromBothOthers", "VIEW-HAS-COMMITTED");
	}

}
