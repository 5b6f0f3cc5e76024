package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for files that are corrupted between two runs.
 */
@Tag("slow")
class DamageTests {

	private final ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);

	@Test
	@Tag("thorough")
	void loadWhenAnyJournalBitIsFlippedNeverReturnsWrongState() {
		writeJournal();
		int lost = 0;
		for (String name : this.run.directory.list()) {
			if (name.startsWith("journal-") || name.equals(SyncedMark.FILE)) {
				int size = (int) this.run.directory.size(name);
				for (int position = 0; position < size; position++) {
					for (int bit = 0; bit < 8; bit += 3) {
						MemoryDirectory directory = this.run.directory.afterRestart();
						directory.flip(name, position, bit);
						lost += verifyAndCheckLost(directory) ? 1 : 0;
					}
				}
			}
		}
		assertThat(lost).isGreaterThan(1000);
	}

	@Test
	void loadWhenJournalIsTruncatedDropsOnlyUnsyncedData() {
		writeJournal();
		String name = this.run.directory.list()
			.stream()
			.filter((each) -> SegmentHeader.segment(each) > 0)
			.reduce((first, second) -> (SegmentHeader.segment(second) > SegmentHeader.segment(first)) ? second : first)
			.orElseThrow();
		SyncedMark mark = readMark();
		assertThat(SegmentHeader.fileName(mark.segment())).isEqualTo(name);
		int recovered = 0;
		for (int size = 0; size <= this.run.directory.size(name); size++) {
			for (boolean zeros : List.of(true, false)) {
				int end = size;
				MemoryDirectory directory = this.run.directory.afterRestart();
				directory.change(name, (bytes) -> zeros ? Arrays.copyOf(Arrays.copyOf(bytes, end), bytes.length)
						: Arrays.copyOf(bytes, end));
				boolean lost = verifyAndCheckLost(directory);
				assertThat(lost).as("Cut at %d with mark %s", size, mark).isEqualTo(size < mark.position());
				recovered += lost ? 0 : 1;
			}
		}
		assertThat(recovered).isGreaterThan(20);
	}

	@Test
	void loadWithoutSyncMarkTreatsOnlyLastBatchAsUnsynced() {
		this.run.open();
		this.run.persist(1);
		this.run.flushAndRun();
		for (int i = 0; i < 4; i++) {
			this.run.append(1, 1);
			this.run.flushAndRun();
		}
		remove(this.run.directory, SyncedMark.FILE);
		this.run.stored--;
		int lost = 0;
		for (int position = 0; position < this.run.directory.size("journal-1"); position++) {
			MemoryDirectory directory = this.run.directory.afterRestart();
			directory.flip("journal-1", position, position % 8);
			lost += verifyAndCheckLost(directory) ? 1 : 0;
		}
		assertThat(lost).isGreaterThan(200);
	}

	@Test
	void loadWhenSegmentIsMissingReportsStateLost() {
		writeJournal();
		for (String name : this.run.directory.list()) {
			if (SegmentHeader.segment(name) > 0) {
				MemoryDirectory directory = this.run.directory.afterRestart();
				remove(directory, name);
				assertThat(verifyAndCheckLost(directory)).isTrue();
			}
		}
	}

	@Test
	void loadWhenAnySuperblockByteIsCorruptRecoversEverything() {
		writeJournal();
		for (int position = 0; position < SuperblockFile.COPIES * SuperblockFile.BLOCK_BYTES; position++) {
			if (position % SuperblockFile.BLOCK_BYTES < 400 || position % 64 == 0) {
				MemoryDirectory directory = this.run.directory.afterRestart();
				directory.flip(SuperblockFile.FILE, position, position % 8);
				assertThat(verifyAndCheckLost(directory)).isFalse();
			}
		}
	}

	@Test
	void loadWithOneIntactSuperblockCopyRecoversEverything() {
		this.run.runFullScript();
		for (int copy = 0; copy < SuperblockFile.COPIES; copy++) {
			MemoryDirectory directory = this.run.directory.afterRestart();
			for (int other = 0; other < SuperblockFile.COPIES; other++) {
				if (other != copy) {
					directory.flip(SuperblockFile.FILE, other * SuperblockFile.BLOCK_BYTES + 20, 1);
				}
			}
			assertThat(verifyAndCheckLost(directory)).isFalse();
		}
	}

	@Test
	void loadWithNoIntactSuperblockCopyReportsStateLost() {
		this.run.runFullScript();
		MemoryDirectory directory = this.run.directory.afterRestart();
		directory.change(SuperblockFile.FILE, (bytes) -> new byte[bytes.length]);
		assertThat(verifyAndCheckLost(directory)).isTrue();
		MemoryDirectory another = this.run.directory.afterRestart();
		remove(another, SuperblockFile.FILE);
		assertThat(verifyAndCheckLost(another)).isTrue();
	}

	@Test
	void loadWhenLatestCheckpointIsCorruptRecoversFromPreviousOne() {
		this.run.runFullScript();
		this.run.lanes.runAll();
		String latest = latestCheckpoint();
		int size = (int) this.run.directory.size(latest);
		for (int position = 0; position < size; position++) {
			MemoryDirectory directory = this.run.directory.afterRestart();
			directory.flip(latest, position, position % 8);
			assertThat(verifyAndCheckLost(directory)).isFalse();
			int end = position;
			MemoryDirectory cut = this.run.directory.afterRestart();
			cut.change(latest, (bytes) -> Arrays.copyOf(bytes, end));
			assertThat(verifyAndCheckLost(cut)).isFalse();
		}
		MemoryDirectory directory = this.run.directory.afterRestart();
		remove(directory, latest);
		ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
		StoredState found = next.open();
		this.run.check(found, next);
		assertThat(next.storage().report().checkpointOpNumber()).isEqualTo(70);
		assertThat(next.notices).singleElement().asString().contains(latest);
	}

	@Test
	void loadWhenNoCheckpointIsReadableReportsStateLost() {
		this.run.runFullScript();
		MemoryDirectory directory = this.run.directory.afterRestart();
		for (String name : directory.list()) {
			if (CheckpointFile.isName(name)) {
				directory.flip(name, 62, 2);
			}
		}
		ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
		assertThat(next.open()).isNull();
		assertThat(next.storage().whyStateLost()).isNotNull();
		// Even if the corruption disappears, state that other members consider lost must
		// not come back
		ScriptedRun third = new ScriptedRun(directory.afterRestart(), Expected.NOTHING);
		assertThat(next.storage().whyStateLost()).contains(directory.location()).contains("No checkpoint can be read");
		assertThat(third.open()).isNull();
		assertThat(third.storage().whyStateLost()).isNotNull();
		third.install(90, List.of(), 9);
		third.flushAndRun();
		ScriptedRun last = new ScriptedRun(directory.afterRestart(), Expected.NOTHING);
		assertThat(last.open()).isNull();
		ScriptedRun recovered = new ScriptedRun(third.directory.afterRestart(), Expected.NOTHING);
		third.check(recovered.open(), recovered);
		assertThat(recovered.storage().whyStateLost()).isNull();
	}

	@Test
	void loadWhenDirectoryIsEmptyReturnsNullWithoutReportingLoss() {
		assertThat(this.run.open()).isNull();
		assertThat(this.run.storage().whyStateLost()).isNull();
		assertThat(this.run.notices).isEmpty();
	}

	/**
	 * Write a journal with a few segments and a final batch that is never synced.
	 */
	private void writeJournal() {
		this.run.open();
		this.run.persist(1);
		this.run.append(1, 4);
		this.run.flushAndRun();
		this.run.append(1, 4);
		this.run.flushAndRun();
		this.run.replace(6, Samples.entries(2, 7, 8), 2);
		this.run.flushAndRun();
		this.run.append(2, 1);
		this.run.flushAndRun();
		this.run.append(2, 1);
		this.run.replace(9, Samples.entries(3, 10, 10), 3);
		this.run.flush();
		this.run.lanes.run(1);
	}

	private SyncedMark readMark() {
		try {
			return SyncedMark.read(this.run.directory);
		}
		catch (IOException ex) {
			throw new AssertionError(ex);
		}
	}

	private String latestCheckpoint() {
		return "checkpoint-78-" + this.run.directory.list()
			.stream()
			.filter((name) -> name.startsWith("checkpoint-78-"))
			.findFirst()
			.orElseThrow()
			.substring("checkpoint-78-".length());
	}

	private static void remove(MemoryDirectory directory, String name) {
		try {
			directory.delete(name);
		}
		catch (IOException ex) {
			throw new AssertionError(ex);
		}
	}

	private boolean verifyAndCheckLost(MemoryDirectory directory) {
		ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
		StoredState found = next.open();
		if (found == null) {
			assertThat(next.storage().whyStateLost()).contains(directory.location());
			assertThat(next.notices).isNotEmpty();
			return true;
		}
		this.run.check(found, next);
		return false;
	}

}
