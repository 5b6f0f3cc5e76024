package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.List;

import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how a storage keeps within its bound and its volume.
 * {@code DiskBoundSimulatorTests} checks the bound under random faults.
 */
class DiskBudgetTests {

	private final MemoryDirectory directory = new MemoryDirectory();

	private final ScriptedRun run = new ScriptedRun(this.directory, Expected.NOTHING);

	@Test
	void olderCheckpointStaysWhileThereIsRoom() {
		start(Samples.SMALL.withQuota(100_000));
		writeCheckpoints(4);
		assertThat(checkpoints(this.directory)).hasSize(2);
	}

	@Test
	void olderCheckpointStaysIfADeletionInProgressMakesRoom() {
		start(Samples.SMALL);
		writeCheckpoints(2);
		this.run.append(1, 10);
		this.run.commit(30);
		this.run.flushAndRun();
		this.run.checkpoint(30);
		while (!this.directory.list().contains("checkpoint-30-1")) {
			this.run.lanes.run(1);
		}
		// Register the file, which queues the deletion of the oldest one
		this.run.lanes.run(1);
		this.directory.capacityBytes = this.directory.usedBytes() + 3200;
		this.run.append(1, 3);
		this.run.storage().flush();
		this.run.lanes.deferFirst();
		this.run.lanes.runAll();
		assertThat(checkpoints(this.directory)).containsExactlyInAnyOrder("checkpoint-20-1", "checkpoint-30-1");
	}

	@Test
	void olderCheckpointGoesToKeepTheBound() {
		DurableOptions options = Samples.SMALL.withQuota(900);
		start(options);
		long fixedBytes = this.directory.size(SuperblockFile.FILE) + 1000;
		writeCheckpoints(20);
		assertThat(this.directory.peakBytes).isLessThan(options.boundBytes(0) + fixedBytes);
		assertResumes(this.directory.afterPowerLoss(MemoryDirectory.PowerLoss.FORGETS));
	}

	@Test
	void olderCheckpointStaysIfTheNewerOneIsDamaged() {
		start(Samples.SMALL);
		writeCheckpoints(2);
		this.directory.flip("checkpoint-20-1", 100, 1);
		this.directory.capacityBytes = this.directory.usedBytes() + 1000;
		this.run.append(1, 10);
		this.run.flushAndRun();
		assertThat(checkpoints(this.directory)).containsExactly("checkpoint-10-1");
		assertThat(this.run.storage().poll(0).loss()).contains("'checkpoint-20-1' is damaged");
		assertResumes(this.directory.afterRestart());
	}

	@Test
	void journalWithoutRoomStopsAcknowledgingUntilTheStateIsWrittenAgain() {
		start(Samples.SMALL.withQuota(900));
		this.run.append(1, 60);
		this.run.flushAndRun();
		assertThat(this.run.stored).isLessThan(60);
		assertThat(this.run.storage().poll(0).needsRewrite()).isTrue();
		this.run.storage().rewrite(Samples.checkpoint(60), List.of(), Samples.persistentState(1));
		long sequence = this.run.storage().flush();
		this.run.lanes.runAll();
		assertThat(this.run.stored).isEqualTo(sequence);
	}

	@Test
	void droppedBatchIsNotAcknowledgedIfTheRewriteIsDroppedToo() {
		start(Samples.SMALL.withQuota(900));
		this.run.append(1, 60);
		this.run.flushAndRun();
		long stored = this.run.stored;
		this.run.storage().rewrite(Samples.checkpoint(60), List.of(), Samples.persistentState(1));
		this.run.storage().flush();
		this.run.append(1, 100);
		this.run.lanes.runAll();
		assertThat(this.run.stored).isEqualTo(stored);
		assertThat(this.run.storage().poll(0).needsRewrite()).isTrue();
	}

	@Test
	void replicaOnAFullVolumeFreesItsOwnFilesAndStarts() throws IOException {
		start(Samples.SMALL);
		writeCheckpoints(3);
		MemoryDirectory full = this.directory.afterRestart();
		full.delete(SpareSegment.FILE);
		full.capacityBytes = full.usedBytes();
		assertThat(full.list()).contains("journal-6");
		assertResumes(full);
		assertThat(checkpoints(full)).hasSize(1);
		assertThat(full.list()).doesNotContain("journal-6");
		assertResumes(full.afterPowerLoss(MemoryDirectory.PowerLoss.FORGETS));
	}

	@Test
	void smallVolumeLowersTheQuota() {
		this.directory.capacityBytes = 4 * 700 + 35_000;
		start(Samples.SMALL.withQuota(20_000));
		assertThat(this.run.storage().volumeQuotaBytes()).isEqualTo(10_000);
	}

	@Test
	void firstStateIsRefusedIfTheVolumeCannotHoldIt() {
		this.directory.capacityBytes = 30_000;
		this.run.options = new DurableOptions(15_000, 300, 600, 1 << 20, 10_000, DurableOptions.NO_QUOTA,
				Long.MAX_VALUE);
		assertThat(this.run.open()).isNull();
		this.run.install(50, List.of(), 1);
		this.run.flushAndRun();
		assertThat(this.run.failures).singleElement().asString().contains("Its volume has 30000 bytes");
	}

	private void start(DurableOptions options) {
		this.run.options = options;
		assertThat(this.run.open()).isNull();
		this.run.persist(1);
		this.run.flushAndRun();
	}

	private void writeCheckpoints(int count) {
		for (int i = 1; i <= count; i++) {
			this.run.append(1, 10);
			this.run.commit(10L * i);
			this.run.flushAndRun();
			this.run.checkpoint(10L * i);
			this.run.lanes.runAll();
			assertThat(this.run.stored).isEqualTo(this.run.states.size() - 1);
		}
	}

	private void assertResumes(MemoryDirectory left) {
		ScriptedRun next = new ScriptedRun(left, Expected.NOTHING);
		assertThat(this.run.check(next.open(), next).log()).isNotEmpty();
	}

	private static List<String> checkpoints(MemoryDirectory directory) {
		return directory.list().stream().filter(CheckpointFile::isName).toList();
	}

}
