package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.startup.StaleDoViewChange.recoversInViewZero;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D2: the paper's diskless recovery (§4.3, §8.2) forgets that a replica joined a view
 * change, even if at most one replica is down at a time. B enters view 1, announces this,
 * crashes, and recovers in view 0. Its announcement reaches C, which follows it into view
 * 1 and sends B a DoViewChange. C crashes and also recovers in view 0. A commits x with
 * C. Then C's old DoViewChange reaches B and completes a quorum with B's own, so view 1
 * starts without x.
 * <p>
 * Our rule: each incarnation of a member has a number, and messages from an incarnation
 * that is known to be dead are dropped.
 */
class CrashVectorTests {

	@Test
	void doViewChangeTriggeredByDeadIncarnationDoesNotCount() {
		Story story = withOldVoteOfB().hold(C, B, StartViewChange.class, DoViewChange.class, Ping.class)
			.hold(C, A, StartViewChange.class)
			.release(B, C, StartViewChange.class)
			.later(0.2)
			.crash(C)
			.restart(C);
		recoversInViewZero(story, C).drop(A, B, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.release(C, B)
			.later(0.3)
			.converges();
	}

	@Test
	void voteFromDeadIncarnationIsIgnored() {
		withOldVoteOfB().hold(C, B, StartViewChange.class, DoViewChange.class)
			.hold(C, A, StartViewChange.class)
			.release(B, C, StartViewChange.class)
			.later(0.2)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.NORMAL))
			.inspect(C, (report) -> assertThat(report.view()).isZero())
			.converges();
	}

	/**
	 * The real code checks incarnations both when a message arrives and when a quorum is
	 * counted. The paper does neither.
	 */
	@Test
	@Tag("mutation")
	void recoveryWithoutCrashVectorsIsCaught() {
		NaiveRule.replace("if (header.incarnation() < this.state.crashVector().get(header.from())) {", "if (false) {")
			.and("message.header().incarnation() < this.state.crashVector().get(message.header().from())); return this.byMember.size()",
					"false); return this.byMember.size()")
			.isCaughtBy(CrashVectorTests.class, "doViewChangeTriggeredByDeadIncarnationDoesNotCount",
					"DEAD-INCARNATION");
	}

	/**
	 * Start a story in which B's votes are held and B has recovered in view 0.
	 */
	private static Story withOldVoteOfB() {
		Story story = Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(-1, A, StartViewChange.class)
			.hold(-1, C, StartViewChange.class)
			.drop(A, B, Prepare.class, Commit.class)
			.drop(A, C, Prepare.class, Commit.class)
			.eventually("member 1 has entered view 1", (cluster) -> cluster.replica(B).report().view() == 1)
			.crash(B)
			.pass()
			.later(1.5)
			.restart(B);
		return recoversInViewZero(story, B);
	}

}
