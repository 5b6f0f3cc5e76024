package dev.viewstamped.simulator.story;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.process.Cluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * General scenarios for a group. The numbered scenarios from
 * docs/internals/protocol-deviations.md are in the {@code scenario} package.
 */
class StoryTests {

	@Test
	void commandIsAppliedByAllReplicas() {
		Story story = Story.bootstrapped(3).write().succeeds().writeAt(2).succeeds().converges();
		assertThat(story.appliedCommands()).isEqualTo(2);
	}

	@Test
	void readsSeePrecedingCommand() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.read(Consistency.LINEARIZABLE)
			.succeeds()
			.readAt(1, Consistency.LINEARIZABLE)
			.succeeds()
			.readAt(2, Consistency.STALE)
			.succeeds()
			.readAt(2, Consistency.CAUSAL)
			.succeeds();
	}

	@Test
	void singleMemberGroupServesRequests() {
		Story.bootstrapped(1).write().succeeds().readAt(0, Consistency.LINEARIZABLE).succeeds();
	}

	@Test
	void backupTakesOverWhenThePrimaryCrashes() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.crash(0)
			.write()
			.succeeds()
			.inspect(1, (report) -> assertThat(report.role()).isEqualTo(Role.PRIMARY))
			.restart(0)
			.eventually("member 0 recovers", (cluster) -> cluster.replica(0).isNormal())
			.converges();
	}

	@Test
	void backupsThatKnowThePrimaryIsGoneDoNotWait() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.crash(0)
			.writeAt(1)
			.reportGone(0, 1)
			.reportGone(0, 2)
			.later(0.3)
			.hasSucceeded()
			.inspect(1, (report) -> assertThat(report.role()).isEqualTo(Role.PRIMARY))
			.restart(0)
			.converges();
	}

	@Test
	void backupCrashesAndRecovers() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.crash(2)
			.write()
			.succeeds()
			.restart(2)
			.eventually("member 2 recovers", (cluster) -> cluster.replica(2).isNormal())
			.converges()
			.inspect(2, (report) -> assertThat(report.view()).isZero());
	}

	@Test
	void groupSurvivesTheCrashOfEachMemberInTurn() {
		Story story = Story.bootstrapped(3);
		for (int i = 0; i < 20; i++) {
			int member = i % 3;
			story.write()
				.succeeds()
				.crash(member)
				.write()
				.succeeds()
				.restart(member)
				.eventually("it recovers", (cluster) -> cluster.replica(member).isNormal());
		}
		assertThat(story.converges().appliedCommands()).isEqualTo(40);
	}

	@Test
	void requestWhoseReplyIsLostIsExecutedOnce() {
		Story story = Story.bootstrapped(3)
			.drop(1, 0, PrepareOk.class)
			.isolate(2)
			.write()
			.later(0.5)
			.pending()
			.pass()
			.heal()
			.succeeds()
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(1);
	}

	@Test
	void formerPrimaryFollowsVoteForLaterView() {
		Story.bootstrapped(3)
			.pause(0)
			.eventually("members 1 and 2 are in view 1",
					(cluster) -> isPrimary(cluster, 1) && cluster.replica(2).isNormal()
							&& cluster.replica(2).report().view() == 1)
			.crash(1)
			.drop(1, 0, StartView.class)
			.resume(0)
			.restart(1)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	void recoveredReplicaDiscardsItsRecoveryResponses() {
		for (int member : new int[] { 1, 3, 4 }) {
			Story.bootstrapped(5)
				.crash(2)
				.restart(2)
				.eventually("member 2 recovers", (cluster) -> cluster.replica(2).isNormal())
				.write()
				.succeeds()
				.later(1)
				.crash(member)
				.restart(member)
				.eventually("it recovers", (cluster) -> cluster.replica(member).isNormal())
				.converges();
		}
	}

	@Test
	void replicaThatLacksEntriesFetchesThem() {
		Story.bootstrapped(3)
			.drop(-1, 2, Prepare.class)
			.write()
			.write()
			.write()
			.succeeds()
			.eventually("member 2 has the entries", (cluster) -> cluster.replica(2).report().appliedNumber() >= 3)
			.drop(-1, 2, Prepare.class, NewState.class, GetState.class)
			.write()
			.succeeds()
			.converges();
	}

	private static boolean isPrimary(Cluster cluster, int member) {
		ReplicaReport report = cluster.replica(member).report();
		return report.status() == Status.NORMAL && report.role() == Role.PRIMARY;
	}

}
