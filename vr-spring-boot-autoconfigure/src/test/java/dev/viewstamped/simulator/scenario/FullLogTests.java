package dev.viewstamped.simulator.scenario;

import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The log since the older of two checkpoints cannot be dropped. Where checkpoints take
 * long, fewer are taken, and with large commands such a log would take all memory, at all
 * members together. Our rule: none is left out while the log is large, and nothing is
 * appended to a full log while a checkpoint is made that will let some of it go.
 */
class FullLogTests {

	private static final long MAX_LOG_BYTES = 400;

	@Test
	@Tag("slow")
	void logStaysSmallAlthoughCheckpointsTakeLong() {
		Story story = Story.formedWithSmallLogs(3, MAX_LOG_BYTES).writes(100);
		long[] mostBytes = new long[1];
		for (int i = 0; i < 300; i++) {
			story.writes(1).look(A, (report) -> mostBytes[0] = Math.max(mostBytes[0], report.figures().logBytes()));
		}
		assertThat(mostBytes[0]).isLessThanOrEqualTo(MAX_LOG_BYTES);
		story.converges();
	}

	/**
	 * With so small a log, the bound of the pages that are in memory twice holds it too.
	 */
	@Test
	void leavingOutCheckpointsWithALargeLogIsCaught() {
		NaiveRule.replace("rank != CheckpointSchedule.NOT_DUE && hasLog(2.0 / 3)", "false")
			.and("state.options().checkpoints().maxLogBytes() / LOG_PER_NEW_PAGES", "Long.MAX_VALUE")
			.isCaughtBy(getClass(), "logStaysSmallAlthoughCheckpointsTakeLong", "to be less than or equal to");
	}

	/**
	 * The log is always too large.
	 */
	@Test
	void commandsWaitForACheckpointOnly() {
		Story.formedWithSmallLogs(3, 1).writes(50).converges();
	}

	@Test
	void waitingWithoutACheckpointIsCaught() {
		NaiveRule.replace("this.underWay && hasLog(part)", "hasLog(part)")
			.isCaughtBy(getClass(), "commandsWaitForACheckpointOnly", "should be [OK]");
	}

}
