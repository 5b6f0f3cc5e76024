package dev.viewstamped.simulator.scenario.checkpoint;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * One backup takes long for a checkpoint, while the other two members keep committing. It
 * cannot truncate its log meanwhile.
 * <p>
 * Our rule: it ignores the entries for which it has no memory, and fetches them later.
 */
@Tag("thorough")
class SlowBackupTests {

	private static final long MAX_LOG_BYTES = 3000;

	@Test
	void logOfASlowBackupIsBounded() {
		Story.group(3)
			.with(CheckpointsEvery.ops(1).maxLogBytes(MAX_LOG_BYTES))
			.bootstrap()
			.happens((cluster) -> cluster.replica(C).occupyBackground(5_000_000_000L))
			.writes(100)
			.now("the log of C is bounded",
					(cluster) -> cluster.replica(C).report().statistics().logBytes() < 2 * MAX_LOG_BYTES)
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingEveryEntryIsCaught() {
		NaiveRule.replace("&& !this.checkpoints.isBackupLogFull()", "")
			.isCaughtBy(getClass(), "logOfASlowBackupIsBounded", "the log of C is bounded");
	}

}
