package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D30: a primary can still send but makes no progress. Its backups keep receiving its
 * heartbeats and wait forever.
 * <p>
 * Our rule: a primary goes silent and votes against itself if it does not hear from a
 * quorum, or if it has waited too long for a quorum to commit an entry or confirm its
 * view. If the members are only partly connected, views rotate until the primary can
 * reach a quorum.
 */
class StepDownTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	private static final NaiveRule NEVER_STEPS_DOWN = NaiveRule.replace("isolated || stalledNanos() > 2 * timeoutNanos",
			"false");

	@Test
	void primaryThatCannotReceiveStepsDown() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.deafen(A)
			.write()
			.eventually("a view is started", (cluster) -> cluster.maxView() >= 1)
			.writeAt(B)
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForeverForAcknowledgementsIsCaught() {
		NEVER_STEPS_DOWN.isCaughtBy(getClass(), "primaryThatCannotReceiveStepsDown", "LIVENESS");
	}

	/**
	 * The primary can send but receives nothing from members or clients, so nothing is
	 * waiting to be committed or confirmed. The others must not wait for it forever.
	 */
	@Test
	void idlePrimaryThatCannotReceiveStopsHeartbeats() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.later(10)
			.drop(-1, A)
			.eventuallyPrimary(B)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void heartbeatsFromPrimaryThatCannotReceiveAreCaught() {
		NaiveRule.replace("isolated || stalledNanos()", "stalledNanos()")
			.isCaughtBy(getClass(), "idlePrimaryThatCannotReceiveStopsHeartbeats", "LIVENESS");
	}

	/**
	 * Two backups do not confirm the primary's view, and a third has crashed. There are
	 * only queries, so nothing is waiting to be committed.
	 */
	@Test
	void primaryThatCannotConfirmItsViewStepsDown() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.later(10)
			.drop(D, A, ConfirmViewOk.class)
			.drop(E, A, ConfirmViewOk.class)
			.crash(B)
			.later(3)
			.inspect(A, (report) -> assertThat(report.view()).isZero())
			.read(Consistency.LINEARIZABLE)
			.completesWith(Outcome.OK, Outcome.DID_NOT_HAPPEN)
			.eventuallyPrimary(C)
			.read(Consistency.LINEARIZABLE)
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForeverForConfirmationsIsCaught() {
		NaiveRule.replace("Math.max(unexcusedNanos, this.reads.stalledNanos())", "unexcusedNanos")
			.isCaughtBy(getClass(), "primaryThatCannotConfirmItsViewStepsDown", "LIVENESS");
	}

	/**
	 * The primary's disk hangs. The others commit the entries that it sends, but it would
	 * have none of them after a restart.
	 */
	@Test
	void primaryWhoseDiskHangsStepsDown() {
		Story.durable(3)
			.write()
			.succeeds()
			.happens(Disks.hang(A))
			.write()
			.succeeds()
			.eventuallyPrimary(B)
			.write()
			.succeeds()
			.happens(Disks.resume(A))
			.converges();
	}

	@Test
	@Tag("mutation")
	void leadingWithADiskThatHangsIsCaught() {
		NaiveRule
			.replace("Math.max(this.normalCase.stalledNanos(), this.state.durability().stalledNanos())",
					"this.normalCase.stalledNanos()")
			.isCaughtBy(getClass(), "primaryWhoseDiskHangsStepsDown", "LIVENESS");
	}

	/**
	 * A and C cannot reach each other, but B reaches both.
	 */
	@Test
	void bridgePartitionCausesNoViewChange() {
		Story.bootstrapped(3)
			.separate(A, C)
			.write()
			.succeeds()
			.later(10)
			.write()
			.succeeds()
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	/**
	 * Only E can reach the others. Views rotate until E is the primary.
	 */
	@Test
	void centerOfStarPartitionBecomesPrimary() {
		Story.bootstrapped(5)
			.separate(A, B, C, D)
			.separate(B, C, D)
			.separate(C, D)
			.write()
			.eventuallyPrimary(E)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForeverForQuorumIsCaught() {
		NEVER_STEPS_DOWN.isCaughtBy(getClass(), "centerOfStarPartitionBecomesPrimary", "LIVENESS");
	}

	/**
	 * A primary that went silent regains its quorum before any other member acts.
	 */
	@Test
	void primaryThatRegainsQuorumContinues() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.later(10)
			.isolate(A)
			.pause(B, C)
			.read(Consistency.LINEARIZABLE)
			.completesWith(Outcome.DID_NOT_HAPPEN)
			.heal()
			.resume(B, C)
			.read(Consistency.LINEARIZABLE)
			.succeeds()
			.later(3)
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

}
