package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D18: an unreadable journal tail is not the same as one that was never written. A and B
 * commit x, and B's journal is then corrupted at x. If B mistook this for a write that
 * was in progress during a crash and truncated it, B and C would start a view without x.
 * <p>
 * Our rule: the journal records how far it was synced. Corruption before that point means
 * that B has lost its state and must recover it from the others.
 */
class CorruptTailTests {

	@Test
	void memberWithCorruptJournalRecovers() {
		Story.durable(3)
			.writes(20)
			.drop(A, C, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.later(0.2)
			.kill(B)
			.happens(Disks.corruptJournalEnd(B))
			.pause(A)
			.restart(B)
			.inspect(B, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.later(3)
			.now("members 1 and 2 start no view", (cluster) -> !cluster.replica(B).isNormal())
			.resume(A)
			.pass()
			.recovers(B)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void truncatingJournalAtCorruptionIsCaught() {
		NaiveRule.replace("isMarkedWithin(segment, position) || reader.isKnownToBeSynced(position)", "false")
			.and("if (isMarked(last, last().bytes())) {", "if (false) {")
			.and("marked ? this.mark.position() : 0", "0")
			.isCaughtBy(getClass(), "memberWithCorruptJournalRecovers", "S4-DISK-REMEMBERS");
	}

	/**
	 * The damage hides entries of B, and the records after it are intact.
	 */
	@Test
	void memberWithAGapInItsJournalRecovers() {
		Story.durable(3)
			.writes(20)
			.kill(B)
			.happens(Disks.corruptJournalSector(B, 1))
			.restart(B)
			.recovers(B)
			.converges();
	}

	@Test
	@Tag("mutation")
	void skippingAGapThatNothingMakesUpForIsCaught() {
		NaiveRule.replace("state == null || !replay.isComplete()", "state == null")
			.isCaughtBy(getClass(), "memberWithAGapInItsJournalRecovers", "S4-DISK-REMEMBERS");
	}

	@Test
	void damageThatACheckpointCoversNeedsNoRecovery() {
		Story.group(3)
			.durable()
			.with(CheckpointsEvery.ops(20).retaining(5).inSmallMessages())
			.bootstrap()
			.writes(45)
			.later(1)
			.kill(A, B, C)
			.happens(Disks.corruptJournalSector(B, 1))
			.happens(Disks.corruptJournalSector(C, 2))
			.restart(B, C)
			.write()
			.succeeds()
			.restart(A)
			.converges();
	}

}
