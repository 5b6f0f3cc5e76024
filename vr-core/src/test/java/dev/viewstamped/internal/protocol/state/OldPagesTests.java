package dev.viewstamped.internal.protocol.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Digest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link OldPages}, with a state of about 3 MB and 1 MB of room beside it.
 */
class OldPagesTests {

	private static final int ENTRIES = 3000;

	private static final long MEGABYTE = 1 << 20;

	private static final OldPages.Limits LIMITS = new OldPages.Limits(4 * MEGABYTE, 64 * 1024, MEGABYTE, MEGABYTE);

	/** The room, plus the steps between two checks. */
	private static final long BOUND_BYTES = MEGABYTE + 3 * LIMITS.stepBytes();

	private long loadedBytes;

	private long storedBytes;

	private long maxStoredBytes = Long.MAX_VALUE;

	private boolean diskFull;

	private int collections;

	private Executor executor = Runnable::run;

	private final OldPages oldPages = new OldPages(LIMITS, new Overflow(), (sweep) -> this.executor.execute(sweep));

	private final StateMaps state = new StateMaps(StateLayout.UNDIVIDED, this.oldPages);

	@ParameterizedTest
	@ValueSource(ints = { 1000, 300_000 })
	void snapshotsLeaveTheHeapAndKeepTheirDigests(int valueBytes) throws IOException {
		StateMaps plain = new StateMaps();
		List<Snapshot> snapshots = new ArrayList<>();
		List<Digest> digests = new ArrayList<>();
		for (int round = 0; round < 4; round++) {
			write(this.state, round, ENTRIES * 1000 / valueBytes, valueBytes);
			write(plain, round, ENTRIES * 1000 / valueBytes, valueBytes);
			snapshots.add(this.state.snapshot());
			digests.add(Checkpoint.take(Viewstamp.ZERO, plain.snapshot()).digest());
		}
		assertThat(snapshots.subList(0, 3).stream().mapToLong((it) -> residentBytes(it.map("m").root())).sum())
			.isLessThan(BOUND_BYTES);
		for (int round = 0; round < 4; round++) {
			assertThat(Checkpoints.written(Checkpoint.take(Viewstamp.ZERO, snapshots.get(round))).digest())
				.isEqualTo(digests.get(round));
		}
	}

	@Test
	void oldestReadEndsWhenTheOverflowIsFull() {
		this.maxStoredBytes = 2 * MEGABYTE;
		write(this.state, 0);
		ReadSnapshot older = openRead();
		Cursor cursor = older.map("m").cursor(null, null);
		write(this.state, 1, ENTRIES * 3 / 4, 1000);
		ReadSnapshot newer = openRead();
		write(this.state, 2, ENTRIES / 4, 1000);
		assertThatExceptionOfType(SnapshotTooOldException.class).isThrownBy(() -> {
			while (cursor.next()) {
				assertThat(cursor.value()[0]).isZero();
			}
		});
		assertThatExceptionOfType(SnapshotTooOldException.class).isThrownBy(() -> older.map("m").get(Entries.key(0)));
		assertThat(newer.map("m").get(Entries.key(0))).containsOnly(1);
		assertThat(this.oldPages.endedReads()).isOne();
	}

	@Test
	void checkpointSurvivesTheReadWithWhichItSharesPages() {
		this.maxStoredBytes = 0;
		write(this.state, 0);
		Snapshot checkpoint = this.state.snapshot();
		ReadSnapshot same = openRead();
		write(this.state, 1);
		ReadSnapshot later = openRead();
		write(this.state, 2);
		assertThat(same.roots()).isEmpty();
		assertThat(later.roots()).isEmpty();
		assertThat(checkpoint.map("m").get(Entries.key(7))).containsOnly(0);
	}

	@Test
	void smallStateAndFinishedReadsCostNoSweep() {
		this.executor = (sweep) -> {
			throw new AssertionError("A sweep has started");
		};
		List<Object> kept = new ArrayList<>();
		for (int round = 0; round < 10; round++) {
			write(this.state, round, ENTRIES / 4, 1000);
			ReadSnapshot read = this.state.forReads();
			read.open().run();
			kept.addAll(List.of(read, this.state.snapshot()));
		}
		assertThat(kept).hasSize(20);
	}

	@Test
	void growingStateDisplacesOldPages() {
		write(this.state, 0, ENTRIES / 2, 1000);
		Snapshot snapshot = this.state.snapshot();
		write(this.state, 1);
		assertThat(residentBytes(snapshot.map("m").root())).isLessThan(BOUND_BYTES);
	}

	@Test
	void fetchedPagesOverflowAndReturnWhenTheyAreInstalled() {
		write(this.state, 0);
		fetchAndInstall(1);
	}

	@Test
	void pagesOfASecondTransferOverflowToo() {
		write(this.state, 0);
		fetchAndInstall(1);
		fetchAndInstall(2);
	}

	@Test
	void installedCheckpointOverflowsWhenItsEntriesAreRewritten() {
		write(this.state, 0);
		Snapshot installed = fetchAndInstall(1);
		write(this.state, 2);
		assertThat(residentBytes(installed.map("m").root())).isLessThan(BOUND_BYTES);
	}

	/** Make the calls of a state transfer, and check the bound after each response. */
	private Snapshot fetchAndInstall(int round) {
		StateMaps source = new StateMaps();
		write(source, round);
		Checkpoint wanted = Entries.checkpoint(source);
		CheckpointAssembly assembly = new CheckpointAssembly(wanted.digest(), List.of(), null);
		while (!assembly.isComplete()) {
			Checkpoints.fetch(wanted, assembly, 10);
			this.state.onFetched(assembly);
			assertThat(assembly.subtrees().stream().mapToLong(OldPagesTests::residentBytes).sum())
				.isLessThan(BOUND_BYTES);
		}
		Snapshot installed = assembly.checkpoint().snapshot();
		this.state.restore(installed);
		this.state.onFetched(null);
		assertThat(residentBytes(this.state.entries("m").root())).isEqualTo(residentBytes(source.entries("m").root()));
		assertThat(this.state.entries("m").get(Entries.key(0))).containsOnly(round);
		return installed;
	}

	@Test
	void completeCheckpointCountsWhileALaterOneIsFetched() {
		StateMaps source = new StateMaps();
		List<Checkpoint> fetched = new ArrayList<>();
		for (int round = 0; round < 2; round++) {
			write(source, round);
			Checkpoint wanted = Entries.checkpoint(source);
			CheckpointAssembly assembly = new CheckpointAssembly(wanted.digest(), List.of(), null);
			Checkpoints.fetch(wanted, assembly, Integer.MAX_VALUE);
			this.state.onFetched(assembly);
			fetched.add(assembly.checkpoint());
		}
		assertThat(fetched.stream().mapToLong((it) -> residentBytes(it.root())).sum()).isLessThan(LIMITS.heapBytes());
	}

	@Test
	void sweepIsBehindUntilAnInstalledStateIsLoaded() {
		write(this.state, 0);
		Snapshot installed = this.state.snapshot();
		write(this.state, 1);
		List<Runnable> queued = holdSweeps();
		this.state.restore(installed);
		assertThat(this.oldPages.isBehind()).isTrue();
		queued.remove(0).run();
		assertThat(this.oldPages.isBehind()).isFalse();
		this.loadedBytes = 0;
		write(this.state, 2);
		assertThat(this.loadedBytes).as("bytes that the writer read from the disk").isZero();
	}

	@Test
	void writerThatPausesWhileTheSweepIsBehindKeepsTheBound() {
		write(this.state, 0);
		Snapshot snapshot = this.state.snapshot();
		List<Runnable> queued = holdSweeps();
		for (int i = 0; i < ENTRIES; i++) {
			this.state.map("m").put(Entries.key(i), new byte[1000]);
			if (this.oldPages.isBehind()) {
				queued.remove(0).run();
			}
		}
		assertThat(residentBytes(snapshot.map("m").root())).isLessThan(BOUND_BYTES);
	}

	@Test
	void smallEntryThatReplacesEveryPageKeepsTheBoundWithoutPausing() {
		write(this.state, 1);
		Snapshot snapshot = this.state.snapshot();
		WriteSetWriter removals = new WriteSetWriter("purge", new byte[0]);
		for (int i = 0; i < ENTRIES; i += 3) {
			removals.remove("m", Entries.key(i), Objects.requireNonNull(snapshot.map("m").get(Entries.key(i))));
		}
		List<Runnable> queued = holdSweeps();
		this.state.prepareFor(removals.toByteArray());
		assertThat(this.oldPages.isBehind()).isTrue();
		queued.remove(0).run();
		this.state.prepareFor(removals.toByteArray());
		assertThat(this.oldPages.isBehind()).isFalse();
		WriteSet.decode(removals.toByteArray()).applyTo(this.state);
		assertThat(residentBytes(snapshot.map("m").root())).isLessThan(BOUND_BYTES);
		write(this.state, 2);
		assertThat(this.loadedBytes).as("bytes that the writer read from the disk").isZero();
		assertThat(snapshot.map("m").get(Entries.key(0))).containsOnly(1);
	}

	@Test
	void tinyEntryThatChangesLargeValuesWaitsForTheirCopies() {
		write(this.state, 0, 10, 300_000);
		Snapshot snapshot = this.state.snapshot();
		byte[] changed = new byte[300_000];
		changed[0] = 1;
		WriteSetWriter deltas = new WriteSetWriter("touch", new byte[0]);
		for (int i = 0; i < 5; i++) {
			deltas.put("m", Entries.key(i), changed, new byte[300_000]);
		}
		holdSweeps();
		this.state.prepareFor(deltas.toByteArray());
		assertThat(this.oldPages.isBehind()).isTrue();
		assertThat(snapshot.map("m").size()).isEqualTo(10);
	}

	@Test
	void writesWaitUntilAFullDiskHasRoomAgain() {
		write(this.state, 0);
		Snapshot backup = this.state.snapshot();
		rewriteOnAFullDisk();
		for (int millis = 0; millis < 1000; millis++) {
			this.oldPages.retry(millis * 1_000_000L);
			assertThat(this.oldPages.isBehind()).isTrue();
		}
		assertThat(this.collections).isLessThan(15);
		this.diskFull = false;
		this.oldPages.retry(2_000_000_000);
		assertThat(this.oldPages.isBehind()).isFalse();
		assertThat(backup.map("m").get(Entries.key(0))).containsOnly(0);
	}

	@Test
	void writesWaitUntilTheHolderHasEnded() {
		write(this.state, 0);
		List<Snapshot> backups = new ArrayList<>(List.of(this.state.snapshot()));
		rewriteOnAFullDisk();
		backups.clear();
		this.oldPages.retry(0);
		assertThat(this.oldPages.isBehind()).isFalse();
	}

	@Test
	void entryThatReplacesEveryPageWaitsOnAFullDiskUntilTheHolderHasEnded() {
		write(this.state, 1);
		List<Snapshot> backups = new ArrayList<>(List.of(this.state.snapshot()));
		WriteSetWriter removals = new WriteSetWriter("purge", new byte[0]);
		for (int i = 0; i < ENTRIES; i += 3) {
			removals.remove("m", Entries.key(i), new byte[1000]);
		}
		this.diskFull = true;
		for (int attempt = 0; attempt < 2; attempt++) {
			this.state.prepareFor(removals.toByteArray());
			assertThat(this.oldPages.isBehind()).isTrue();
			this.oldPages.retry(attempt);
		}
		this.state.prepareFor(removals.toByteArray());
		backups.clear();
		this.oldPages.retry(10);
		this.state.prepareFor(removals.toByteArray());
		assertThat(this.oldPages.isBehind()).isFalse();
	}

	@Test
	void pagesAreNotCopiedAgainForAnEntryThatHasWaited() {
		write(this.state, 1);
		Snapshot backup = this.state.snapshot();
		WriteSetWriter removals = new WriteSetWriter("purge", new byte[0]);
		IntStream.range(0, ENTRIES).forEach((i) -> removals.remove("m", Entries.key(i), new byte[1000]));
		this.state.prepareFor(removals.toByteArray());
		long copiedBytes = this.storedBytes;
		this.oldPages.retry(0);
		this.state.prepareFor(removals.toByteArray());
		assertThat(this.storedBytes).isPositive().isEqualTo(copiedBytes);
		assertThat(backup.map("m").size()).isEqualTo(ENTRIES);
	}

	private void rewriteOnAFullDisk() {
		this.diskFull = true;
		int written = 0;
		while (written < ENTRIES && !this.oldPages.isBehind()) {
			this.state.map("m").put(Entries.key(written++), new byte[1000]);
		}
		assertThat(written * 1000L).isLessThan(BOUND_BYTES);
	}

	private List<Runnable> holdSweeps() {
		List<Runnable> queued = new ArrayList<>();
		this.executor = queued::add;
		return queued;
	}

	private ReadSnapshot openRead() {
		ReadSnapshot read = this.state.forReads();
		read.open();
		return read;
	}

	private List<Supplier<byte[]>> store(List<byte[]> pages) {
		this.storedBytes += pages.stream().mapToLong((page) -> page.length).sum();
		return (this.storedBytes > this.maxStoredBytes) ? List.of()
				: pages.stream().<Supplier<byte[]>>map((page) -> () -> {
					this.loadedBytes += page.length;
					return page.clone();
				}).toList();
	}

	private static void write(StateMaps maps, int round) {
		write(maps, round, ENTRIES, 1000);
	}

	private static void write(StateMaps maps, int round, int entries, int valueBytes) {
		byte[] value = new byte[valueBytes];
		Arrays.fill(value, (byte) round);
		for (int i = 0; i < entries; i++) {
			maps.map("m").put(Entries.key(i), value);
		}
	}

	private static long residentBytes(Page page) {
		if (page instanceof Branch branch) {
			return Stream.of(branch.children()).mapToLong(OldPagesTests::residentBytes).sum();
		}
		return ((Leaf) page).isInOverflow() ? 0 : page.length();
	}

	private final class Overflow implements PageOverflow {

		@Override
		public List<Supplier<byte[]>> store(List<byte[]> pages, boolean forRead) {
			return isFailing() ? List.of() : OldPagesTests.this.store(pages);
		}

		@Override
		public boolean isFailing() {
			return OldPagesTests.this.diskFull;
		}

		@Override
		public void collectGarbage() {
			OldPagesTests.this.collections++;
			System.gc();
		}

	}

}
