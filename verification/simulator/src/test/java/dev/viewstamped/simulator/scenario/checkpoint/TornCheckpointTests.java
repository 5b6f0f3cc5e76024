package dev.viewstamped.simulator.scenario.checkpoint;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * D21: a checkpoint that does not represent any single point in time. Either the state
 * keeps changing while the checkpoint is written, or the parts of a fetched checkpoint
 * are installed one by one over a state that the log keeps changing.
 * <p>
 * Our rule: maps are copy-on-write, and a fetched checkpoint is buffered until it is
 * complete. The state, the client table, the log and the applied op-number then change in
 * one step.
 */
class TornCheckpointTests {

	@Test
	void memberResumesFromCheckpointTakenUnderLoad() {
		Story.group(3)
			.with(CheckpointsEvery.ops(5).inSmallMessages())
			.bootstrap()
			.pause(C)
			.busy()
			.later(3)
			.resume(C)
			.later(3)
			.idle()
			.crash(A)
			.eventuallyPrimary(B)
			.writes(3)
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void stateThatChangesWhileItIsWrittenIsCaught() {
		NaiveRule.replace("applied.with(ProtocolSection.NAME", "this.stateMachine.snapshot().with(ProtocolSection.NAME")
			.isCaughtBy(getClass(), "memberResumesFromCheckpointTakenUnderLoad", "S9-SAME-CHECKPOINT",
					"S9-RESTORED-STATE", "NOT-STOPPED");
	}

	@Test
	@Tag("mutation")
	void installingStateAheadOfAppliedNumberIsCaught() {
		NaiveRule
			.replace("this.appliedNumber = opNumber; this.lastWriteNanos = writeNanos;",
					"this.appliedNumber = opNumber - 1; this.lastWriteNanos = writeNanos;")
			.isCaughtBy(getClass(), "memberResumesFromCheckpointTakenUnderLoad", "S1-NO-GAP", "S4-APPLIED-EXECUTED",
					"S10-APPLIED-ONCE", "is not in the log");
	}

}
