package dev.viewstamped.simulator.scenario.checkpoint;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The log after a checkpoint that is in progress cannot be truncated. If checkpoints are
 * slow, with large commands that log would exhaust the memory of all members at the same
 * time.
 * <p>
 * Our rule: nothing is appended to a full log while a checkpoint that will allow
 * truncation is in progress.
 */
class FullLogTests {

	private static final long MAX_LOG_BYTES = 400;

	@Test
	@Tag("slow")
	void logStaysSmallAlthoughCheckpointsTakeLong() {
		Story story = Story.group(3).with(CheckpointsEvery.ops(1).maxLogBytes(MAX_LOG_BYTES)).bootstrap().writes(100);
		long[] maxBytes = new long[1];
		for (int i = 0; i < 300; i++) {
			story.writes(1).inspect(A, (report) -> maxBytes[0] = Math.max(maxBytes[0], report.statistics().logBytes()));
		}
		assertThat(maxBytes[0]).isLessThanOrEqualTo(MAX_LOG_BYTES);
		story.converges();
	}

	/**
	 * The log always exceeds its limit.
	 */
	@Test
	void commandsWaitOnlyWhileCheckpointIsInProgress() {
		// Without a member that lacks entries, the log would be empty between commands
		Story.group(3)
			.with(CheckpointsEvery.ops(1).maxLogBytes(1))
			.bootstrap()
			.crash(2)
			.writes(50)
			.restart(2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingWithoutACheckpointIsCaught() {
		NaiveRule.replace("if (isInProgress()) { return maxBytes;", "if (true) { return maxBytes;")
			.isCaughtBy(getClass(), "commandsWaitOnlyWhileCheckpointIsInProgress", "should be [OK]");
	}

}
