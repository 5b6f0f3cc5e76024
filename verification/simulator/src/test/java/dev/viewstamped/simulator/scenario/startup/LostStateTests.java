package dev.viewstamped.simulator.scenario.startup;

import java.util.Set;
import java.util.UUID;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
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
class LostStateTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	@Test
	void newGroupDoesNotReportLostState() {
		Story.start(3)
			.drop(-1, A, PrepareOk.class, Ping.class, Pong.class)
			.eventuallyNormalIn(0, A)
			.inspect(A, (report) -> assertThat(report.condition()).isEqualTo(new Condition.NoQuorum(1, 3)));
	}

	@Test
	void fullRestartBootstrapsNewGroup() {
		Story story = Story.bootstrapped(3).write().succeeds();
		Set<UUID> before = story.groups();
		story.crash(A, B, C)
			.restart(A, B)
			.later(10)
			.now("two of three form no group", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 0)
			.restart(C)
			.eventually("a group is formed", (cluster) -> cluster.count(SimulatedReplica::isNormal) == 3);
		assertThat(story.groups()).hasSize(1).doesNotContainAnyElementsOf(before);
		story.write().completesWith(Outcome.OK, Outcome.UNKNOWN).writeAt(B).succeeds().write().succeeds().converges();
	}

	/**
	 * In durable mode, nothing is lost when all machines crash simultaneously.
	 */
	@Test
	void fullRestartInDurableModeLosesNothing() {
		Story story = Story.durable(3).writes(5);
		Set<UUID> before = story.groups();
		story.crash(A, B, C)
			.restart(A, B, C)
			.write()
			.succeeds()
			.readAt(C, Consistency.LINEARIZABLE)
			.succeeds()
			.converges();
		assertThat(story.groups()).isEqualTo(before);
		assertThat(story.appliedCommands()).isEqualTo(6);
	}

	@Test
	@Tag("mutation")
	void sendingBeforeStateIsDurableIsCaught() {
		NaiveRule
			.replace("persist(); this.pending.hold(memberId, message, this.unflushed);",
					"this.network.send(memberId, message);")
			.isCaughtBy(getClass(), "fullRestartInDurableModeLosesNothing", "IS-DURABLE");
	}

	/**
	 * A new group with the old ID would accept requests from the old group's sessions.
	 */
	@Test
	@Tag("mutation")
	void reusingOldGroupIdIsCaught() {
		NaiveRule.replace("UUID group = newGroupId();", "UUID group = new UUID(1, 1);")
			.isCaughtBy(getClass(), "fullRestartBootstrapsNewGroup", "VIEW-HAS-COMMITTED");
	}

	@Test
	void onlyStaleReadsAreServedAfterMajorityRestarts() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.crash(B, C)
			.restart(B, C)
			.eventuallyCondition(B, Code.STATE_LOST)
			.eventuallyCondition(C, Code.STATE_LOST)
			.eventuallyCondition(A, Code.STATE_LOST)
			.readAt(A, Consistency.LINEARIZABLE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.readAt(A, Consistency.STALE)
			.succeeds()
			.write()
			.completesWith(Outcome.DID_NOT_HAPPEN, Outcome.UNKNOWN)
			.later(20)
			.now("the restarted members have not recovered",
					(cluster) -> !cluster.replica(B).isNormal() && !cluster.replica(C).isNormal());
	}

	/**
	 * B and C commit x in view 1 and restart. The only survivor is A, which is still the
	 * primary of view 0.
	 */
	@Test
	void membersDoNotRecoverFromLastSurvivor() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.isolate(A)
			.write()
			.succeeds()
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
	@Tag("mutation")
	void recoveringFromLastSurvivorIsCaught() {
		NaiveRule.replace("Math.min((this.size + 1) / 2, this.size - 1)", "1")
			.isCaughtBy(getClass(), "membersDoNotRecoverFromLastSurvivor", "RECOVERED-VIEW");
	}

	/**
	 * The disks of a durable group are unreadable. A group existed, so no new one is
	 * bootstrapped until an operator confirms that the data may be discarded.
	 */
	@Test
	void membersWithDamagedDisksDoNotBootstrap() {
		Story.durable(3)
			.write()
			.succeeds()
			.crash(A, B, C)
			.happens(Disks.corruptSuperblock(A, B, C))
			.restart(A, B, C)
			.eventuallyCondition(A, Code.STATE_LOST)
			.eventuallyCondition(B, Code.STATE_LOST)
			.eventuallyCondition(C, Code.STATE_LOST)
			.inspect(A,
					(report) -> assertThat(report.condition()).isNotNull()
						.satisfies((condition) -> assertThat(ConditionMessages.of(condition)).contains("superblock")))
			.later(20)
			.now("no group is formed", (cluster) -> cluster.normalGroups().isEmpty());
	}

	@Test
	void singleMemberWithDamagedDiskDoesNotBootstrap() {
		Story.durable(1)
			.write()
			.succeeds()
			.crash(A)
			.happens(Disks.corruptSuperblock(A))
			.restart(A)
			.eventuallyCondition(A, Code.STATE_LOST)
			.later(20)
			.now("no group is formed", (cluster) -> cluster.normalGroups().isEmpty());
	}

	@Test
	@Tag("mutation")
	void treatingDamagedDiskAsEmptyIsCaught() {
		NaiveRule naive = NaiveRule.replace("&& this.state.durability().whyStateLost() == null", "");
		naive.isCaughtBy(getClass(), "membersWithDamagedDisksDoNotBootstrap", "STORY", "LIVENESS");
		naive.isCaughtBy(getClass(), "singleMemberWithDamagedDiskDoesNotBootstrap", "STORY", "LIVENESS");
	}

	@Test
	void memberWithADamagedDiskRecoversFromTheOthers() {
		Story.durable(3)
			.write()
			.succeeds()
			.crash(C)
			.happens(Disks.corruptSuperblock(C))
			.restart(C)
			.recovers(C)
			.write()
			.succeeds()
			.converges();
	}

	/**
	 * Two members restart while the third, which has the state, is unreachable.
	 */
	@Test
	void majorityWithoutStateDoesNotBootstrap() {
		Story story = Story.bootstrapped(3)
			.write()
			.succeeds()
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
		assertThat(story.writeAt(A).succeeds().converges().appliedCommands()).isEqualTo(1);
	}

	@Test
	@Tag("mutation")
	void bootstrappingWithOnlyMajorityIsCaught() {
		NaiveRule
			.replace(
					"allMayBootstrap(this.responses) && this.responses.size() == this.state.configuration().size() - 1",
					"allMayBootstrap(this.responses) && this.responses.size() >= this.state.configuration().size() / 2")
			.and("boolean allResponded = this.latest.size() == this.state.configuration().size() - 1",
					"boolean allResponded = this.latest.size() >= this.state.configuration().size() / 2")
			.and("if (this.consents.size() == this.state.configuration().size() - 1 &&",
					"if (this.consents.size() >= this.state.configuration().size() / 2 &&")
			.isCaughtBy(getClass(), "majorityWithoutStateDoesNotBootstrap", "ONE-GROUP");
	}

}
