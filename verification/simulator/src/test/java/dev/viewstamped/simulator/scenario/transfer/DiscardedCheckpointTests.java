package dev.viewstamped.simulator.scenario.transfer;

import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D20: while a replica fetches a checkpoint, the group takes later ones and discards that
 * checkpoint and the log after it. The data that the replica needs next is always gone,
 * so under load it never catches up.
 * <p>
 * Our rule: a checkpoint is retained for as long as it is being fetched, and so is the
 * log after it, memory permitting. The log of the last complete interval is always
 * retained. If the checkpoint is gone nevertheless, the replica switches to the latest
 * one and reuses the pages that it already has.
 */
class DiscardedCheckpointTests {

	private static final int INTERVAL_OPS = 5;

	private static final int MANY = 100;

	@Test
	void replicaCatchesUpAfterLogTruncation() {
		behindTheLog().heal()
			.eventually("C catches up", (cluster) -> cluster.replica(C).report().appliedNumber() == 61)
			.inspect(C, (report) -> assertThat(report.view()).isZero())
			.writes(10)
			.converges();
	}

	/**
	 * The group takes another checkpoint for every page message that arrives from B.
	 */
	@Test
	void checkpointIsRetainedWhileBeingFetched() {
		Story story = behindTheLog().hold(-1, C, NewPages.class).drop(C, A, GetPages.class).heal();
		boolean[] caughtUp = new boolean[1];
		for (int i = 0; i < MANY && !caughtUp[0]; i++) {
			story.eventuallyHeld(-1, C, NewPages.class)
				.writes(INTERVAL_OPS)
				.release(-1, C, NewPages.class)
				.later(0.05)
				.inspect(C, (report) -> caughtUp[0] = report.appliedNumber() > 60);
		}
		assertThat(caughtUp[0]).as("C has a checkpoint").isTrue();
		story.converges();
	}

	/**
	 * B, which is serving the pages, crashes, and A has only later checkpoints.
	 */
	@Test
	void discardedCheckpointIsReplacedByLaterOne() {
		behindTheLog().hold(-1, C, NewPages.class)
			.drop(C, A, GetPages.class)
			.heal()
			.eventuallyHeld(B, C, NewPages.class)
			.writes(4 * INTERVAL_OPS)
			.crash(B)
			.pass()
			.eventually("C catches up", (cluster) -> cluster.replica(C).report().appliedNumber() >= 81)
			.restart(B)
			.converges();
	}

	@Test
	@Tag("mutation")
	void notOfferingCheckpointForTruncatedLogIsCaught() {
		NaiveRule.replace(
				"|| (keepsState && from == 1 && this.checkpoints.latestId() != null)) { offerLatest(message.header().from()); return; }",
				") { return; }")
			.isCaughtBy(DiscardedCheckpointTests.class, "replicaCatchesUpAfterLogTruncation", "C catches up");
	}

	@Test
	@Tag("mutation")
	void discardingCheckpointDuringTransferIsCaught() {
		NaiveRule
			.replace("return (pinned != null) ? pinned : this.checkpoints.find(id);",
					"return this.checkpoints.find(id);")
			.isCaughtBy(DiscardedCheckpointTests.class, "checkpointIsRetainedWhileBeingFetched", "C has a checkpoint");
	}

	@Test
	@Tag("mutation")
	void retryingDiscardedCheckpointIsCaught() {
		NaiveRule.replace("if (fits && further) {", "if (fits && further && fetching == null) {")
			.and("if (fetching != null && !this.pages.refused()) {", "if (false) {")
			.isCaughtBy(DiscardedCheckpointTests.class, "discardedCheckpointIsReplacedByLaterOne", "C catches up");
	}

	/**
	 * Start a story in which C has an empty log and the others have truncated theirs.
	 */
	private static Story behindTheLog() {
		return Story.group(3)
			.with(CheckpointsEvery.ops(INTERVAL_OPS).retaining(INTERVAL_OPS).inSmallMessages())
			.bootstrap()
			.isolate(C)
			.writes(60)
			.inspect(A, (report) -> assertThat(report.statistics().firstOpNumber()).isGreaterThan(40))
			.inspect(C, (report) -> assertThat(report.opNumber()).isZero());
	}

}
