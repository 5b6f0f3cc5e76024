package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.MemoryDirectory.SimulatedCrash;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Housekeeping} and {@link PeriodicSync}.
 */
class HousekeepingTests {

	private static final int MEGABYTE = 1 << 20;

	private static final String OLD = "checkpoint-7-1";

	private final MemoryDirectory directory = new MemoryDirectory();

	/** The calls that have changed or synced the directory, apart from writes. */
	private final List<String> calls = new ArrayList<>();

	private final JournalContext context = JournalContext.of(recorded(),
			new DurableOptions(MEGABYTE, 1, 1, 1, 1, DurableOptions.NO_QUOTA, 1), new QueuedLanes(),
			DirectoryFormat.NEWEST);

	private final Housekeeping relaxed = new Housekeeping(this.context, () -> false);

	@BeforeEach
	void writeOldCheckpoint() throws IOException {
		this.directory.write(OLD, 0, ByteBuffer.allocate(600 * 1024));
	}

	@Test
	void spareSegmentIsSyncedInSmallSteps() throws IOException {
		this.context.spare().allocate(this.relaxed);
		assertThat(this.calls).filteredOn("sync[journal.spare]"::equals).hasSizeGreaterThanOrEqualTo(4);
	}

	@Test
	void segmentThatAStartWaitsForIsSyncedOnce() throws IOException {
		this.context.spare().useAs(1, true);
		assertThat(this.calls).filteredOn((call) -> call.startsWith("sync")).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource({ "1, false, 64", "10, false, 16", "40, false, 5", "1, true, 4" })
	void stepsGrowOnASlowDiskAndWhileSomethingWaits(long syncMillis, boolean urgent, int expectedSyncs)
			throws IOException {
		AtomicLong nanos = new AtomicLong();
		PeriodicSync sync = new PeriodicSync(() -> nanos.addAndGet(syncMillis * 1_000_000), nanos::get, () -> urgent);
		for (int bytes = 0; bytes < 16 * MEGABYTE; bytes += 1024) {
			sync.onWritten(1024);
		}
		assertThat(nanos.get() / 1_000_000 / syncMillis).isBetween(expectedSyncs - 1L, expectedSyncs + 1L);
	}

	@Test
	void stepsStaySmallOnADiskWithLittleBandwidth() throws IOException {
		AtomicLong nanos = new AtomicLong();
		AtomicLong unsyncedBytes = new AtomicLong();
		PeriodicSync sync = new PeriodicSync(() -> nanos.addAndGet(1_000_000 + 20 * unsyncedBytes.getAndSet(0)),
				nanos::get, () -> false);
		for (int bytes = 0; bytes < 16 * MEGABYTE; bytes += 1024) {
			assertThat(unsyncedBytes.addAndGet(1024)).isLessThan(MEGABYTE);
			sync.onWritten(1024);
		}
	}

	@Test
	void largeFileIsRenamedDurablyBeforeItShrinks() throws IOException {
		this.relaxed.delete(OLD);
		assertThat(this.calls).containsExactly("rename[checkpoint-7-1, checkpoint-obsolete]", "syncDirectory[]",
				"trim[checkpoint-obsolete, 352256]", "sync[checkpoint-obsolete]", "trim[checkpoint-obsolete, 90112]",
				"sync[checkpoint-obsolete]", "delete[checkpoint-obsolete]");
	}

	@Test
	void shrinkingEndsOnceSomethingWaits() throws IOException {
		new Housekeeping(this.context, () -> this.calls.contains("sync[checkpoint-obsolete]")).delete(OLD);
		assertThat(this.calls).filteredOn((call) -> call.startsWith("trim")).hasSize(1);
		assertThat(this.directory.list()).isEmpty();
	}

	@Test
	void fullVolumeGetsItsSpaceAtOnce() throws IOException {
		this.directory.capacityBytes = MEGABYTE;
		this.relaxed.delete(OLD);
		assertThat(this.calls).containsExactly("delete[checkpoint-7-1]");
	}

	@Test
	void startDeletesAFileThatACrashHasLeftShortened() throws IOException {
		int leftovers = 0;
		for (int operation = 1; leftovers < 5; operation++) {
			ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
			run.directory.crashAt(operation);
			assertThatExceptionOfType(SimulatedCrash.class).isThrownBy(run::runFullScript);
			ScriptedRun next = new ScriptedRun(run.directory.afterPowerLoss(PowerLoss.KEEPS), Expected.NOTHING);
			if (next.directory.size(Housekeeping.OBSOLETE_FILE) > 0) {
				leftovers++;
				run.check(next.open(), next);
				assertThat(next.directory.list()).doesNotContain(Housekeeping.OBSOLETE_FILE);
			}
		}
	}

	private StorageDirectory recorded() {
		return (StorageDirectory) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { StorageDirectory.class }, (proxy, method, arguments) -> {
					if (method.getName().matches("sync.*|trim|rename|delete")) {
						this.calls.add(method.getName() + ((arguments != null) ? List.of(arguments) : List.of()));
					}
					return method.invoke(this.directory, arguments);
				});
	}

}
