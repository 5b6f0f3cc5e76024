package dev.viewstamped.simulator.scenario;

import java.util.Set;
import java.util.UUID;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.simulator.Disks;
import dev.viewstamped.simulator.Invocation.Outcome;
import dev.viewstamped.simulator.SimulatedReplica;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D17: more members restart without a disk than the group tolerates. The paper's recovery
 * then waits forever, and any workaround would silently lose acknowledged commands.
 * <p>
 * Our rule: members report that the state is lost, and those that still have state serve
 * only stale reads. A new group is bootstrapped only when no member has any state. It
 * gets a new ID, so that clients learn of the loss.
 */
class D17LostStateTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	@Test
	void allRestartAndFormANewGroup() {
		Story story = Story.formed(3).write().answered();
		Set<UUID> before = story.groups();
		story.crash(A, B, C)
			.restart(A, B)
			.later(10)
			.now("two of three form no group", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 0)
			.restart(C)
			.eventually("a group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3);
		assertThat(story.groups()).hasSize(1).doesNotContainAnyElementsOf(before);
		story.write().ends(Outcome.OK, Outcome.UNKNOWN).writeAt(B).answered().write().answered().converges();
	}

	/**
	 * In durable mode, nothing is lost when all machines crash simultaneously.
	 */
	@Test
	void allRestartWithTheirDisksAndHaveEverything() {
		Story story = Story.durable(3).writes(5);
		Set<UUID> before = story.groups();
		story.crash(A, B, C)
			.restart(A, B, C)
			.write()
			.answered()
			.readAt(C, Consistency.LINEARIZABLE)
			.answered()
			.converges();
		assertThat(story.groups()).isEqualTo(before);
		assertThat(story.executed()).isEqualTo(6);
	}

	@Test
	void promiseThatDoesNotWaitForTheDiskIsCaught() {
		NaiveRule
			.replace("promise(); this.pending.hold(memberId, message, this.unflushed);",
					"this.network.send(memberId, message);")
			.isCaughtBy(getClass(), "allRestartWithTheirDisksAndHaveEverything", "IS-DURABLE");
	}

	/**
	 * A new group with the old ID would accept requests from the old group's sessions.
	 */
	@Test
	void newGroupUnderTheOldNameIsCaught() {
		NaiveRule.replace("UUID group = this.state.randomId();", "UUID group = new UUID(1, 1);")
			.isCaughtBy(getClass(), "allRestartAndFormANewGroup", "VIEW-HAS-COMMITTED");
	}

	@Test
	void twoOfThreeRestartAndOnlyStaleReadsAreAnswered() {
		Story.formed(3)
			.write()
			.answered()
			.crash(B, C)
			.restart(B, C)
			.eventuallyCondition(B, Code.STATE_LOST)
			.eventuallyCondition(C, Code.STATE_LOST)
			.eventuallyCondition(A, Code.STATE_LOST)
			.readAt(A, Consistency.LINEARIZABLE)
			.ends(Outcome.DID_NOT_HAPPEN)
			.readAt(A, Consistency.STALE)
			.answered()
			.write()
			.ends(Outcome.DID_NOT_HAPPEN, Outcome.UNKNOWN)
			.later(20)
			.now("the restarted members have not recovered",
					(cluster) -> !cluster.replica(B).isNormal() && !cluster.replica(C).isNormal());
	}

	/**
	 * B and C commit x in view 1 and restart. The only survivor is A, which is still the
	 * primary of view 0.
	 */
	@Test
	void stateOfTheLastSurvivorIsNotTaken() {
		Story.formed(3)
			.write()
			.answered()
			.isolate(A)
			.write()
			.answered()
			.later(0.2)
			.crash(B, C)
			.heal()
			.restart(B, C)
			.later(20)
			.eventuallyCondition(B, Code.STATE_LOST)
			.eventuallyCondition(C, Code.STATE_LOST)
			.now("the restarted members have not recovered",
					(cluster) -> !cluster.replica(B).isNormal() && !cluster.replica(C).isNormal());
	}

	@Test
	void takingTheStateOfTheLastSurvivorIsCaught() {
		NaiveRule.replace("Math.min(this.size - needed() + 1, this.size - 1)", "1")
			.isCaughtBy(getClass(), "stateOfTheLastSurvivorIsNotTaken", "RECOVERED-VIEW");
	}

	/**
	 * The disks of a durable group are unreadable. A group existed, so no new one is
	 * bootstrapped until an operator confirms that the data may be discarded.
	 */
	@Test
	void membersWithDamagedDisksFormNothing() {
		Story.durable(3)
			.write()
			.answered()
			.crash(A, B, C)
			.happens(Disks.corruptSuperblock(A, B, C))
			.restart(A, B, C)
			.eventuallyCondition(A, Code.STATE_LOST)
			.eventuallyCondition(B, Code.STATE_LOST)
			.eventuallyCondition(C, Code.STATE_LOST)
			.look(A, (report) -> assertThat(report.condition()).isNotNull()
				.satisfies((condition) -> assertThat(ConditionMessages.of(condition)).contains("superblock")))
			.later(20)
			.now("no group is formed", (cluster) -> cluster.normalGroups().isEmpty());
	}

	@Test
	void singleMemberWithADamagedDiskFormsNothing() {
		Story.durable(1)
			.write()
			.answered()
			.crash(A)
			.happens(Disks.corruptSuperblock(A))
			.restart(A)
			.eventuallyCondition(A, Code.STATE_LOST)
			.later(20)
			.now("no group is formed", (cluster) -> cluster.normalGroups().isEmpty());
	}

	@Test
	void takingADamagedDiskForAnEmptyOneIsCaught() {
		NaiveRule naive = NaiveRule.replace("&& this.state.durability().whyStateLost() == null", "");
		naive.isCaughtBy(getClass(), "membersWithDamagedDisksFormNothing", "STORY", "LIVENESS");
		naive.isCaughtBy(getClass(), "singleMemberWithADamagedDiskFormsNothing", "STORY", "LIVENESS");
	}

	@Test
	void memberWithADamagedDiskRecoversFromTheOthers() {
		Story.durable(3)
			.write()
			.answered()
			.crash(C)
			.happens(Disks.corruptSuperblock(C))
			.restart(C)
			.recovers(C)
			.write()
			.answered()
			.converges();
	}

	/**
	 * Two members restart while the third, which has the state, is unreachable.
	 */
	@Test
	void majorityWithoutStateFormsNothing() {
		Story story = Story.formed(3)
			.write()
			.answered()
			.crash(A, B)
			.isolate(C)
			.restart(A, B)
			.later(10)
			.now("they form no group", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 1)
			.heal()
			.eventuallyCondition(A, Code.STATE_LOST)
			.eventuallyCondition(B, Code.STATE_LOST)
			.crash(C)
			.restart(C)
			.eventually("a group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3);
		assertThat(story.writeAt(A).answered().converges().executed()).isEqualTo(1);
	}

	@Test
	void formingAGroupOfAMajorityIsCaught() {
		NaiveRule
			.replace("allMayForm(this.answers) && this.answers.size() == this.state.configuration().size() - 1",
					"allMayForm(this.answers) && this.answers.size() >= this.state.configuration().size() / 2")
			.and("boolean askedAll = this.latest.size() == this.state.configuration().size() - 1",
					"boolean askedAll = this.latest.size() >= this.state.configuration().size() / 2")
			.and("if (this.consents.size() == this.state.configuration().size() - 1 &&",
					"if (this.consents.size() >= this.state.configuration().size() / 2 &&")
			.isCaughtBy(getClass(), "majorityWithoutStateFormsNothing", "ONE-GROUP");
	}

}
