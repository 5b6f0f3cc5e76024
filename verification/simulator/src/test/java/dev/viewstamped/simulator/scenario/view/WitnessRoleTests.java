package dev.viewstamped.simulator.scenario.view;

import java.util.List;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import dev.viewstamped.simulator.story.WitnessStories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D42: the role of a witness, whatever it keeps. The paper does not say what happens when
 * the turn to be the primary comes to a witness, or how many a group may have.
 * <p>
 * Our rule: a witness is a backup that passes on its turn, serves no client and follows
 * every release. A group has at most one.
 */
class WitnessRoleTests {

	private static final List<MemberKind> KINDS = List.of(MemberKind.STATE_WITNESS, MemberKind.LOG_WITNESS);

	@Test
	void witnessPassesOnItsTurnWithoutATimeout() {
		for (MemberKind kind : KINDS) {
			WitnessStories.groupOf(3)
				.with(B, kind)
				.start()
				.crash(A)
				.later(1.3)
				.now("C leads view 2", (cluster) -> cluster.replica(C).isNormalIn(2))
				.inspect(B, (report) -> assertThat(report.role()).isEqualTo(Role.WITNESS))
				.writes(1)
				.restart(A)
				.converges();
		}
	}

	/**
	 * The witness passes on view 1, and the primary of view 2 is dead. That is the first
	 * view to fail, so the others wait for one timeout and its jitter, and not for two.
	 */
	@Test
	void viewThatTheWitnessPassesOnDoesNotDoubleTheNextTimeout() {
		WitnessStories.groupOf(5)
			.with(B, MemberKind.STATE_WITNESS)
			.start()
			.crash(A)
			.crash(C)
			.eventually("D waits for view 2", (cluster) -> cluster.replica(D).report().view() == 2)
			.later(1.5)
			.now("D leads view 3", (cluster) -> cluster.replica(D).isNormalIn(3));
	}

	@Test
	@Tag("mutation")
	void witnessThatServesItsViewIsCaught() {
		NaiveRule.replace("!kind().isWitness() || this.configuration.size() == 1", "true")
			.isCaughtBy(getClass(), "witnessPassesOnItsTurnWithoutATimeout", "S27-NEVER-PRIMARY");
	}

	/**
	 * A is dead, and B takes long to write the state that it has fetched from the
	 * witness.
	 */
	@Test
	void primaryDoesNotStepDownWhileItWritesTheStateOfTheWitness() {
		WitnessStories.groupOf(3)
			.with(C, MemberKind.STATE_WITNESS)
			.durable(true)
			.shortLogs()
			.start()
			.isolate(B)
			.writes(40)
			.kill(A)
			.happens(Disks.hang(B))
			.heal()
			.eventuallyPrimary(B)
			.writeAt(B)
			.later(4)
			.inspect(B, (report) -> assertThat(report.view()).isEqualTo(1))
			.happens(Disks.resume(B))
			.restart(A)
			.converges();
	}

	/**
	 * Both full members are replaced, which leaves the witness with the lowest ID.
	 */
	@Test
	void witnessPassesOnViewZeroOfAnEpoch() {
		for (MemberKind kind : KINDS) {
			WitnessStories.groupOf(3)
				.with(C, kind)
				.durable(!kind.keepsState())
				.start()
				.join(D, E)
				.reconfigure(C, D, E)
				.operatorReceives(Outcome.ACCEPTED)
				.later(0.5)
				.now("D leads view 1",
						(cluster) -> cluster.replica(D).isNormalIn(1) && cluster.replica(C).isNormalIn(1))
				.eventuallyRetired(A, B)
				.writes(1)
				.converges();
		}
	}

	@Test
	void leadershipIsNotTransferredToTheWitness() {
		WitnessStories.groupOf(3)
			.with(B, MemberKind.STATE_WITNESS)
			.start()
			.pause(C)
			.writes(1)
			.later(1.5)
			.transferLeadership(A)
			.later(0.5)
			.now("A still leads", (cluster) -> cluster.replica(A).isNormalIn(0))
			.converges();
	}

	/**
	 * The link between the two data centres fails, and both still reach the third site.
	 */
	@Test
	void primaryGoesOnWithTheWitnessWhenTheFullMembersAreSeparated() {
		WitnessStories.groupOf(3)
			.with(C, MemberKind.LOG_WITNESS)
			.start()
			.separate(A, B)
			.later(3)
			.writes(2)
			.read(Consistency.LINEARIZABLE)
			.succeeds()
			.now("the view has not changed", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	/**
	 * B needs a checkpoint and A is dead. A primary that is so far behind normally leaves
	 * its view to a better candidate, but there is none.
	 */
	@Test
	void primaryThatIsFarBehindFetchesFromTheWitness() {
		for (MemberKind kind : KINDS) {
			WitnessStories.groupOf(3)
				.with(C, kind)
				.shortLogs()
				.start()
				.isolate(B)
				.writes(8)
				.crash(A)
				.heal()
				.eventuallyNormalIn(1, B, C)
				.read(Consistency.LINEARIZABLE)
				.succeeds()
				.restart(A)
				.converges();
		}
	}

	@Test
	@Tag("mutation")
	void leavingTheViewToAWitnessIsCaught() {
		NaiveRule.replace("this.doViewChanges.hasFullMemberWith(best) ? this::abandonView : null", "this::abandonView")
			.isCaughtBy(getClass(), "primaryThatIsFarBehindFetchesFromTheWitness", "LIVENESS");
	}

	@Test
	void applicationLevelRisesWhileTheWitnessIsLeftAlone() {
		Versions next = new Versions(Versions.NEWEST_PROTOCOL, 1);
		for (MemberKind kind : KINDS) {
			Story story = WitnessStories.groupOf(3).with(C, kind).start();
			story.happens((cluster) -> cluster.releases().setSoak(0));
			for (int member : new int[] { B, A }) {
				story.crash(member)
					.happens((cluster) -> cluster.releases().set(member, next))
					.restart(member)
					.recovers(member);
			}
			story
				.eventually("the witness has the level",
						(cluster) -> cluster.replica(C).report().membership().versions().equals(next))
				.writes(1)
				.converges()
				.now("its first process still runs", (cluster) -> cluster.replica(C).incarnation() == 1);
		}
	}

	/**
	 * The operator asks for three full members and two witnesses, D and E. If the group
	 * had them, and C lagged: D acknowledges some entries, E skips them and acknowledges
	 * the next ones, and D skips those. Only A and B would have the first ones.
	 */
	@Test
	void secondWitnessIsRefused() {
		WitnessStories.groupOf(3)
			.shortLogs()
			.start()
			.happens(WitnessStories.willJoinAs(D, MemberKind.LOG_WITNESS))
			.happens(WitnessStories.willJoinAs(E, MemberKind.LOG_WITNESS))
			.join(D, E)
			.reconfigure(A, B, C, D, E)
			.later(1)
			.isolate(C)
			.drop(-1, E)
			.writes(6)
			.pass()
			.drop(-1, D)
			.writes(6)
			.pass()
			.later(0.5)
			.operatorReceives(Outcome.INVALID)
			.now("nothing has changed", (cluster) -> cluster.epoch() == 0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void groupWithTwoWitnessesIsCaught() {
		NaiveRule.replace("if (witnesses.size() > 1) {", "if (false) {")
			.isCaughtBy(getClass(), "secondWitnessIsRefused", "S28-OBTAINABLE");
	}

	@Test
	void twoWitnessesThatStartSideBySideAreReportedByEveryMember() {
		Story story = WitnessStories.groupOf(4)
			.with(C, MemberKind.STATE_WITNESS)
			.with(D, MemberKind.STATE_WITNESS)
			.start();
		for (int member = A; member <= D; member++) {
			story.inspect(member, (report) -> assertThat(report.condition())
				.isEqualTo(new Condition.SeveralWitnesses(List.of(C, D))));
		}
	}

}
