package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * CE7: member 0 is the primary of view 0 in epoch 1 and commits z with member 3. It
 * restarts without state and receives STARTEPOCH again. If that made it the primary of
 * view 0 again, it would assign z's viewstamp to a different entry.
 * <p>
 * Our rule: an epoch starts with the incarnations that its reconfiguration lists. Any
 * other incarnation has to recover in that epoch, and is not available until then.
 */
class ListedIncarnationTests {

	@Test
	void unlistedIncarnationOfPrimaryRecovers() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4)
			.reconfigure(0, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyInEpoch(1, 0, 3, 4)
			.eventuallyChecked(1)
			.drop(0, 4, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.crash(0)
			.happens((cluster) -> cluster.replica(0).start())
			.hold(-1, 0, StartEpoch.class)
			.eventuallyHeld(-1, 0, StartEpoch.class)
			.release(StartEpoch.class)
			.pass()
			.recovers(0)
			.now("it is not the primary of view 0", (cluster) -> !cluster.replica(0).isNormalIn(0))
			.write()
			.succeeds()
			.converges();
	}

	/**
	 * Member 4 restarts after the reconfiguration has listed it, and recovers in the old
	 * epoch. The rollout restarts member 2 as soon as 4 is available. Before the commit,
	 * that would leave the new epoch with member 3 alone.
	 */
	@Test
	void rolloutDuringReconfigurationLeavesAQuorum() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(-1, 0, PrepareOk.class)
			.reconfigure(2, 3, 4)
			.eventually("it is in the log",
					(cluster) -> cluster.replica(4).report().opNumber() > cluster.replica(4).report().commitNumber())
			.crash(4)
			.restart(4)
			.recovers(4)
			.later(0.2)
			.pass()
			.eventually("4 is available", (cluster) -> cluster.replica(4).report().available())
			.crash(2)
			.restart(2)
			.eventuallyInEpoch(1, 2, 3, 4)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void reportingAnUnlistedIncarnationAsAvailableIsCaught() {
		NaiveRule.replace("if (isUnlistedInNextEpoch()) {", "if (false) {")
			.isCaughtBy(getClass(), "rolloutDuringReconfigurationLeavesAQuorum", "LIVENESS");
	}

	/**
	 * Members 1 and 2 are promoted, and restart before the promotion is on their disks.
	 * Each is still the incarnation that the epoch started with. If they ran recovery,
	 * they would wait for each other.
	 */
	@Test
	void listedIncarnationResumesFromStandbyDisk() {
		Story.durable(1)
			.write()
			.succeeds()
			.join(1, 2)
			.later(1)
			.drop(-1, 1, StartEpoch.class, Commit.class)
			.drop(-1, 2, StartEpoch.class, Commit.class)
			.reconfigure(0, 1, 2)
			.operatorReceives(Outcome.ACCEPTED)
			.kill(1, 2)
			.pass()
			.restart(1, 2)
			.eventuallyInEpoch(1, 0, 1, 2)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void discardingStandbyDiskIsCaught() {
		NaiveRule
			.replace("return this.groupId.equals(location.groupId()) &&",
					"return location.membership().standby(memberId) != null &&")
			.isCaughtBy(getClass(), "listedIncarnationResumesFromStandbyDisk", "LIVENESS");
	}

	/**
	 * The disk of member 1 lacks even the entry that promoted it, so this incarnation has
	 * not yet reached the epoch in which it located the group.
	 */
	@Test
	void listedIncarnationUsesMembershipFromItsDisk() {
		Story.durable(1)
			.write()
			.succeeds()
			.join(1, 2)
			.later(1)
			.drop(-1, 1, Prepare.class, NewState.class, StartEpoch.class, Commit.class)
			.drop(-1, 2, Prepare.class, NewState.class, StartEpoch.class, Commit.class)
			.reconfigure(0, 1, 2)
			.operatorReceives(Outcome.ACCEPTED)
			.kill(1)
			.restart(1)
			.eventually("1 is up", (cluster) -> cluster.replica(1).isUp())
			.later(0.2)
			.pass()
			.eventuallyInEpoch(1, 0, 1, 2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void usingMembershipFromGroupLocationIsCaught() {
		NaiveRule.replace("this.state.knownMembership().applied(applied);", "")
			.isCaughtBy(getClass(), "listedIncarnationUsesMembershipFromItsDisk", "S12-COMPLETE");
	}

	/**
	 * Member 2 has lost its disk, so the epoch starts with a different incarnation of it.
	 * Its new disk holds a checkpoint taken at the start of the epoch, but no persistent
	 * state for that epoch.
	 */
	@Test
	void unlistedIncarnationLearnsEpochFromItsCheckpoint() {
		Story.group(3)
			.durable()
			.with(CheckpointsEvery.ops(60).retaining(100).inSmallMessages())
			.bootstrap()
			.writes(56)
			.join(3)
			.later(1)
			.drop(1, 0, PrepareOk.class)
			.drop(2, 0, PrepareOk.class)
			.reconfigure(1, 2, 3)
			.eventually("it is in the log",
					(cluster) -> cluster.replica(1).report().opNumber() > cluster.replica(1).report().commitNumber())
			.now("a checkpoint is due there", (cluster) -> cluster.replica(1).report().opNumber() == 60)
			.crash(2)
			.happens(Disks.lose(2))
			.restart(2)
			.recovers(2)
			.pass()
			.drop(-1, 2, EpochStarted.class)
			.eventually("2 is out", (cluster) -> cluster.replica(2).report().status() == Status.TRANSITIONING)
			.later(0.5)
			.crash(2)
			.pass()
			.restart(2)
			.eventuallyInEpoch(1, 1, 2, 3)
			.converges();
	}

	@Test
	@Tag("mutation")
	void stayingInTheEpochBeforeTheCheckpointIsCaught() {
		NaiveRule
			.replace("if (applied.epoch() > this.state.epoch()) { this.applier",
					"if (this.state.view() < 0) { this.applier")
			.isCaughtBy(getClass(), "unlistedIncarnationLearnsEpochFromItsCheckpoint", "LIVENESS");
	}

	@Test
	@Tag("mutation")
	void startingEpochWithUnlistedIncarnationIsCaught() {
		NaiveRule.replace(
				"else if (this.state.status() == Status.RECOVERING) { this.state.bootstrapConsent().groupFound(); this.relocation =",
				"else if (this.state.status() == Status.RECOVERING && !this.state.hasGroup()) { this.transitions.join(message.header().groupId(), 0, this.state.crashVector()); learn(message); } else if (this.state.status() == Status.RECOVERING) { this.state.bootstrapConsent().groupFound(); this.relocation =")
			.isCaughtBy(getClass(), "unlistedIncarnationOfPrimaryRecovers", "S3-ONE-PRIMARY", "S15-RECOVERED",
					"S2-VIEW-HAS-COMMITTED", "S4-MONOTONE-INCARNATION", "S12-LISTED-LIFE");
	}

}
