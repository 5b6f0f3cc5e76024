package dev.viewstamped.simulator.scenario.transfer;

import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.replica.report.Status;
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
 * D21: a checkpoint is installed piecemeal over the existing state, or separately from
 * the log that follows it and that log's view. A crash or view change in between then
 * finds neither the old state nor the new one.
 * <p>
 * Our rule: a checkpoint is assembled separately. A backup installs it once it is
 * complete. A replica that is entering another view installs it together with the log and
 * the view.
 */
class AtomicInstallTests {

	private static final int INTERVAL_OPS = 5;

	/**
	 * C has fetched a checkpoint of view 1, but not the entries after it.
	 */
	@Test
	void checkpointIsInstalledTogetherWithLogAndView() {
		Story story = farBehindInView1().drop(-1, C, NewState.class).heal();
		story.eventually("B is primary", (cluster) -> cluster.replica(B).isNormalIn(1))
			.later(5)
			.inspect(C, (report) -> {
				assertThat(report.status()).isEqualTo(Status.VIEW_CHANGE);
				assertThat(report.opNumber()).as("log of C").isZero();
				assertThat(report.appliedNumber()).as("state of C").isZero();
			})
			.pass()
			.eventuallyNormalIn(1, C)
			.inspect(C, (report) -> assertThat(report.appliedNumber()).isGreaterThan(60))
			.restart(A)
			.converges();
	}

	/**
	 * Pages arrive one message at a time, and C crashes after one more message in each
	 * round.
	 */
	@Test
	void crashDuringTransferLeavesNoPartialState() {
		Story story = Story.group(3).with(CheckpointsEvery.ops(INTERVAL_OPS).inSmallMessages()).bootstrap().writes(40);
		for (int messages = 1; messages < 5; messages++) {
			story.crash(C).hold(-1, C, NewPages.class).restart(C);
			for (int i = 0; i < messages; i++) {
				story.eventuallyHeld(-1, C, NewPages.class).release(-1, C, NewPages.class).later(0.02);
			}
			story.inspect(C, (report) -> assertThat(report.appliedNumber()).isIn(0L, report.commitNumber()))
				.pass()
				.writes(1);
		}
		story.recovers(C).converges();
	}

	@Test
	@Tag("mutation")
	void installingCheckpointBeforeLogIsCaught() {
		NaiveRule
			.replace("this.staged = checkpoint; this.stagedView",
					"this.checkpoints.install(checkpoint); this.staged = checkpoint; this.stagedView")
			.isCaughtBy(AtomicInstallTests.class, "checkpointIsInstalledTogetherWithLogAndView", "LOG-KEPT", "log of C",
					"COMMIT", "LOG");
	}

	/**
	 * Start a story in which A has crashed and C has an empty log. The last entries are
	 * not in any checkpoint.
	 */
	private static Story farBehindInView1() {
		return Story.group(3)
			.with(CheckpointsEvery.ops(INTERVAL_OPS).inSmallMessages())
			.bootstrap()
			.isolate(C)
			.writes(62)
			.crash(A);
	}

}
