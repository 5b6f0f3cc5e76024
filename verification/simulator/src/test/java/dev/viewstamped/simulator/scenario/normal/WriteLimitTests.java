package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit.Cause;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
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
 * The primary's log, or its part that is not applied yet, approaches its limit.
 * <p>
 * Our rule: commands are paced and then stopped, and wait for as long as they have time.
 * The primary names the cause and the member. {@code SharedWaitTests} and
 * {@code OutrunTransferTests} reach the other causes.
 */
@Tag("thorough")
class WriteLimitTests {

	private static final long SECOND = 1_000_000_000L;

	private static final long MAX_LOG_BYTES = 20_000;

	private final Story story = withLog(MAX_LOG_BYTES);

	@Test
	void loneCallWaitsForTheCheckpoint() {
		Story small = withLog(400).happens((cluster) -> cluster.replica(A).occupyBackground(2 * SECOND)).writes(10);
		small.inspect(A, (report) -> assertThat(report.statistics().queue().refusals()).isZero());
		assertLimit(small, Cause.CHECKPOINT, A);
	}

	@Test
	void floodDelaysOnlyItselfAndLeavesRoomForEssentialCommands() {
		this.story.happens((cluster) -> cluster.members().forEach((member) -> member.occupyBackground(60 * SECOND)));
		flood(3);
		assertLimit(this.story, Cause.CHECKPOINT, A);
		assertSucceedsAtOnce("login");
		flood(40);
		this.story.write().completesWith(Outcome.DID_NOT_HAPPEN);
		assertSucceedsAtOnce("essential");
		this.story.inspect(A, (report) -> assertThat(report.statistics().logBytes()).isLessThan(MAX_LOG_BYTES))
			.later(13);
		assertSucceedsAtOnce("import");
	}

	@Test
	@Tag("mutation")
	void pacingEssentialCommandsIsCaught() {
		NaiveRule.replace("(essential && !this.limit.equals(this.catchUp))", "false")
			.isCaughtBy(getClass(), "floodDelaysOnlyItselfAndLeavesRoomForEssentialCommands", "essential");
	}

	@Test
	void slowAcknowledgementsNameTheBackupThatTheQuorumNeeds() {
		Story small = withLog(1000).crash(B)
			.later(2)
			.hold(C, A, PrepareOk.class)
			.write()
			.write()
			.write()
			.write()
			.write()
			.later(0.5);
		assertLimit(small, Cause.REPLICATION, C);
		small.pass().succeeds();
	}

	@Test
	void restartedPrimaryHoldsCommandsUntilItHasAppliedItsJournal() {
		CheckpointOptions checkpoints = CheckpointsEvery.ops(10_000).maxLogBytes(40_000).options();
		Story durable = Story
			.bootstrapped(SimulatorOptions.quietWithDefaultTiming(1, 1).with(checkpoints).with(DiskOptions.quiet()));
		durable.writes(2500).kill(A).restart(A).writes(1);
		assertLimit(durable, Cause.APPLY, A);
	}

	@Test
	void heldCallMovesToTheNextPrimary() {
		withLog(100).happens((cluster) -> cluster.replica(A).occupyBackground(20 * SECOND))
			.writes(2)
			.write()
			.later(1)
			.pending()
			.transferLeadership(A)
			.succeeds();
	}

	private static Story withLog(long maxBytes) {
		CheckpointOptions checkpoints = CheckpointsEvery.ops(1).maxLogBytes(maxBytes).options();
		return Story.bootstrapped(SimulatorOptions.quietWithDefaultTiming(1, 3).with(checkpoints))
			.writes(1)
			.writeAt(C)
			.succeeds()
			.later(1);
	}

	private void flood(int seconds) {
		for (int i = 0; i < 50 * seconds; i++) {
			this.story.later(0.02).submitAt(B, 0, "import");
		}
	}

	private void assertSucceedsAtOnce(String kind) {
		Invocation call = this.story.submitAt(C, 0, kind);
		this.story.later(0.1);
		assertThat(call.outcome()).as(kind).isEqualTo(Outcome.OK);
	}

	private static void assertLimit(Story story, Cause cause, int member) {
		story.inspect(A,
				(report) -> assertThat(report.statistics().queue().limit())
					.extracting(WriteLimit::cause, WriteLimit::memberId)
					.containsExactly(cause, member));
	}

}
