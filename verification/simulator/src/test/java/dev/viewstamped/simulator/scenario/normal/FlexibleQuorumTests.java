package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;

/**
 * D41: a replication quorum that is smaller than a majority is safe only if all members
 * agree on it, and if recovery does not shrink with it.
 * <p>
 * Our rules: the quorums belong to the configuration and change only with the epoch.
 * Recovery needs half of the group, rounded up, whatever the other quorums are.
 */
class FlexibleQuorumTests {

	/**
	 * A and B have learned of a replication quorum of two, while C, D and E start a view
	 * with the majority that they know. A must not commit with B alone.
	 */
	@Test
	void quorumsChangeOnlyWithTheEpoch() {
		Story.withoutEarlyCommits(5, false)
			.separate(A, C, D, E)
			.separate(B, C, D, E)
			.limitReplicationQuorum(2, A)
			.operatorStopsRetrying()
			.eventuallyNormalIn(2, C, D, E)
			.now("the request has had no effect", (cluster) -> cluster.epoch() == 0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void usingTheQuorumAsSoonAsAMemberKnowsItIsCaught() {
		NaiveRule
			.replace("this.state.quorums().reachedByReplicationQuorum(reached)",
					"""
							new dev.viewstamped.internal.protocol.replica.core.Quorums(this.applier.lastMembership().configuration())
								.reachedByReplicationQuorum(reached)""")
			.and("public final class NormalCase {", "public final class NormalCase { private final LogApplier applier;")
			.and("this.announcements = new CommitAnnouncements(state, applier);",
					"this.announcements = new CommitAnnouncements(state, applier); this.applier = applier;")
			.isCaughtBy(getClass(), "quorumsChangeOnlyWithTheEpoch", "HELD-BY-QUORUM");
	}

	/**
	 * Two other members would intersect every view-change quorum of four. But E could
	 * then recover through A and C, send a DoViewChange and crash. Its next process would
	 * ask B and D, take the same incarnation, and be a backup of view 0 while its
	 * DoViewChange counts for view 1.
	 */
	@Test
	void recoveryQuorumsOfOneMemberIntersect() {
		Story story = limited(5, false).crash(E).drop(E, B).drop(E, D).restart(E).later(1).pass();
		story.hold(E, B, DoViewChange.class).drop(E, -1);
		for (int member : new int[] { A, B, C, D }) {
			story.drop(-1, member, StartViewChange.class);
		}
		story.drop(A, -1, Prepare.class, Commit.class)
			.later(2)
			.crash(E)
			.pass()
			.drop(E, A, IncarnationRequest.class)
			.drop(E, C, IncarnationRequest.class)
			.restart(E)
			.later(1)
			.pass()
			.recovers(E)
			.converges();
	}

	@Test
	@Tag("mutation")
	void recoveryQuorumThatOnlyIntersectsViewChangesIsCaught() {
		NaiveRule.replace("Math.min((this.size + 1) / 2, this.size - 1)", "this.size - this.viewChange + 1")
			.isCaughtBy(getClass(), "recoveryQuorumsOfOneMemberIntersect", "S4-MONOTONE-INCARNATION");
	}

	@Test
	void primaryAndOneBackupOfFourServe() {
		limited(4, false).crash(C, D)
			.later(3)
			.writes(2)
			.read(Consistency.LINEARIZABLE)
			.succeeds()
			.readAt(B, Consistency.LINEARIZABLE)
			.succeeds()
			.restart(C, D)
			.converges();
	}

	/**
	 * The members resume from their disks with the quorums of their epoch.
	 */
	@Test
	void twoBackupsOfFourWaitForAMemberThatHasTheCommands() {
		limited(4, true).crash(C, D)
			.writes(3)
			.crash(A, B)
			.restart(C, D)
			.later(5)
			.eventuallyCondition(C, Code.NO_QUORUM)
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.restart(B)
			.writes(1)
			.converges();
	}

	private static Story limited(int replicas, boolean durable) {
		return Story.withoutEarlyCommits(replicas, durable)
			.limitReplicationQuorum(2, A)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.later(1);
	}

}
