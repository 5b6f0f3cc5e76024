package dev.viewstamped.simulator.scenario.normal;

import java.util.stream.Stream;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;

/**
 * D5: the paper waits for f other members to commit and for f + 1 members to start a
 * view, which is correct only for groups of 2f + 1. With four members, f is 1, so A and B
 * can commit x while C and D start a view without it.
 * <p>
 * Our rule: by default, a quorum is more than half of the members, whatever the group
 * size.
 */
class EvenGroupTests {

	private static final NaiveRule F_PLUS_ONE = NaiveRule.replace(
			"configuration.replicationQuorum(), configuration.viewChangeQuorum(),",
			"(configuration.size() - 1) / 2 + 1, (configuration.size() - 1) / 2 + 1,");

	/**
	 * A replica's report includes its quorum size, which would expose the mutation
	 * immediately. This variant reports the correct size, so that the effect of the wrong
	 * one becomes visible.
	 */
	private static final NaiveRule HIDDEN = F_PLUS_ONE.and(
			"new QuorumReport(this.state.quorums().replication(), this.state.quorums().viewChange(),",
			"new QuorumReport(this.state.quorums().majority(), this.state.quorums().majority(),");

	/**
	 * Half of the members do not form a quorum, either to commit or to start a view.
	 */
	@Test
	void halfOfGroupIsNotQuorum() {
		Story story = Story.bootstrapped(4).write().succeeds();
		story.separate(A, C, D);
		story.separate(B, C, D);
		story.write().later(6).now("no view was started", (cluster) -> cluster.maxView() == 0).converges();
	}

	/**
	 * With two members, f is 0, so each member would be a quorum on its own.
	 */
	@Test
	void oneOfTwoMembersIsNotQuorum() {
		Story.bootstrapped(2)
			.write()
			.succeeds()
			.separate(A, B)
			.write()
			.later(6)
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	/**
	 * Half of the members, including the primary, have the state. The others recover, and
	 * no member reports lost state in the meantime.
	 */
	@Test
	void halfWithThePrimaryIsEnoughToRecoverFrom() {
		Story.bootstrapped(4)
			.write()
			.succeeds()
			.crash(C, D)
			.drop(A, -1, RecoveryResponse.class)
			.restart(C, D)
			.later(6)
			.now("the state is not lost",
					(cluster) -> Stream.of(A, B, C, D).noneMatch((member) -> isLost(cluster, member)))
			.pass()
			.recovers(C)
			.recovers(D)
			.write()
			.succeeds()
			.converges();
	}

	/**
	 * Half of the members have the state, but the primary is not among them. They are too
	 * few to start a view with a new primary.
	 */
	@Test
	void halfWithoutThePrimaryHasLostTheState() {
		Story.bootstrapped(4)
			.write()
			.succeeds()
			.crash(A, D)
			.restart(A, D)
			.eventuallyCondition(A, Code.STATE_LOST)
			.eventuallyCondition(B, Code.STATE_LOST)
			.eventuallyCondition(C, Code.STATE_LOST)
			.eventuallyCondition(D, Code.STATE_LOST);
	}

	private static boolean isLost(Cluster cluster, int member) {
		Condition condition = cluster.replica(member).report().condition();
		return condition != null && condition.code() == Code.STATE_LOST;
	}

	@Test
	@Tag("mutation")
	void quorumThatIsTooSmallIsCaught() {
		F_PLUS_ONE.isCaughtBy(EvenGroupTests.class, "halfOfGroupIsNotQuorum", "QUORUM");
	}

	@Test
	@Tag("mutation")
	void viewStartedByHalfOfGroupIsCaught() {
		HIDDEN.isCaughtBy(EvenGroupTests.class, "halfOfGroupIsNotQuorum", "HELD-BY-QUORUM");
		HIDDEN.isCaughtBy(EvenGroupTests.class, "oneOfTwoMembersIsNotQuorum", "FORGOTTEN-PROMISE");
	}

}
