package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D38: a replica enters an epoch in a single step, with all previously committed entries
 * and in view 0. If it kept its last normal view number, its log would outrank the logs
 * of the new epoch. If it took part before it had the log, it would vote with an empty
 * one.
 */
class EpochSwitchTests {

	/**
	 * The old group is in view 1 when it is reconfigured. The new group then changes its
	 * view while member 2, which was partitioned, lacks the entries committed in epoch 1.
	 */
	@Test
	void viewNumbersRestartInNewEpoch() {
		Story.bootstrapped(3)
			.join(3)
			.isolate(0)
			.eventuallyNormalIn(1, 1, 2)
			.heal()
			.write()
			.succeeds()
			.eventuallyNormalIn(1, 0, 1, 2)
			.reconfigure(0, 1, 2, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyInEpoch(1, 0, 1, 2, 3)
			.eventuallyChecked(1)
			.drop(0, 2, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.crash(0)
			.pass()
			.write()
			.succeeds()
			.restart(0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void keepingTheLastNormalViewIsCaught() {
		NaiveRule.replace("this.state.setView(0, 0);", "this.state.setView(0, this.state.lastNormalView());")
			.and("this.state.setView(newView, newView);",
					"this.state.setView(newView, Math.max(this.state.lastNormalView(), newView));")
			.isCaughtBy(getClass(), "viewNumbersRestartInNewEpoch", "LOG-VIEW", "VIEW-HAS-COMMITTED",
					"ACKNOWLEDGED-IS-HELD");
	}

	/**
	 * Member 2 is isolated during the reconfiguration, and fetches all missing entries
	 * before it takes part.
	 */
	@Test
	void laggingMemberFetchesLogFirst() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3)
			.isolate(2)
			.write()
			.succeeds()
			.reconfigure(0, 1, 2, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyInEpoch(1, 0, 1, 3)
			.hold(0, 2, NewState.class)
			.hold(1, 2, NewState.class)
			.hold(3, 2, NewState.class)
			.heal()
			.later(1)
			.now("it waits for the log",
					(cluster) -> !cluster.replica(2).isNormalIn(0)
							|| cluster.replica(2).report().configuration().epoch() == 0)
			.pass()
			.eventuallyInEpoch(1, 2)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void takingPartWithoutTheLogIsCaught() {
		NaiveRule.replace("else { this.next = message; this.transitions.leaveEpoch(membership);",
				"else if (true) { enterEpoch(membership, message.history()); } else { this.next = message; this.transitions.leaveEpoch(membership);")
			.isCaughtBy(getClass(), "laggingMemberFetchesLogFirst", "S12-HAS-EPOCH-START", "S6-ACKNOWLEDGED",
					"it waits for the log");
	}

	/**
	 * Member 2 is isolated during the reconfiguration. When it returns, the log has been
	 * truncated past the start of the epoch and the primary is gone. The others need its
	 * vote, so it installs their checkpoint and acts as a backup of that view.
	 */
	@Test
	void laggingMemberInstallsCheckpointOfNewEpoch() {
		Story.group(3)
			.with(CheckpointsEvery.ops(4).inSmallMessages())
			.bootstrap()
			.writes(3)
			.join(3, 4)
			.isolate(2)
			.reconfigure(0, 1, 2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.pause(0)
			.eventuallyNormalIn(1, 1, 3, 4)
			.resume(0)
			.writes(20)
			.crash(0, 1)
			.heal()
			.eventuallyInEpoch(1, 2)
			.write()
			.succeeds()
			.restart(0, 1)
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForTruncatedEntriesIsCaught() {
		NaiveRule.replace("!fits && target != null && startsLater(offer, target)", "false")
			.isCaughtBy(getClass(), "laggingMemberInstallsCheckpointOfNewEpoch", "LIVENESS");
	}

	/**
	 * Member 2 returns when the new epoch is in view 1. Only the primary has the last
	 * entry of that view's log, and the primary then crashes. The others need the vote of
	 * member 2, for which the log up to the start of the epoch is sufficient.
	 */
	@Test
	void memberWaitingForLostLogFallsBackToEpochStart() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4)
			.isolate(2)
			.reconfigure(0, 1, 2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.pause(0)
			.eventuallyNormalIn(1, 1, 3, 4)
			.write()
			.succeeds()
			.crash(0)
			.drop(1, 2, NewState.class)
			.drop(1, 3, Prepare.class, NewState.class)
			.drop(1, 4, Prepare.class, NewState.class)
			.write()
			.later(0.2)
			.heal()
			.later(0.3)
			.crash(1)
			.pass()
			.eventuallyInEpoch(1, 2)
			.write()
			.succeeds()
			.restart(0, 1)
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForALostLogIsCaught() {
		NaiveRule.replace("maybeRetire(); } fallBack();", "maybeRetire(); }")
			.isCaughtBy(getClass(), "memberWaitingForLostLogFallsBackToEpochStart", "LIVENESS");
	}

}
