package dev.viewstamped.internal.storage;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests that the journal files do not pile up, although each start begins a new one.
 */
class ManyRestartsTests {

	private static final DurableOptions LONG_SEGMENTS = new DurableOptions(1 << 15, 300, 1 << 15, 1 << 20, 10_000,
			DurableOptions.NO_QUOTA, Long.MAX_VALUE);

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void journalFilesAreBounded(int writesPerStart) {
		ScriptedRun run = first();
		for (int i = 0; i < 100; i++) {
			run = restart(run, run.directory.afterRestart());
			run.append(1, writesPerStart);
			run.flushAndRun();
			assertThat(journalFiles(run)).isLessThan(36);
		}
	}

	@Test
	void crashWhileTheFilesAreMergedLosesNothing() {
		ScriptedRun before = first();
		before.install(5, Samples.entries(1, 6, 7), 1);
		before.flushAndRun();
		ScriptedRun merged = restart(before, before.directory.afterRestart());
		for (int i = 0; i < 40 && journalFiles(merged) > 1; i++) {
			before = merged;
			merged = restart(before, before.directory.afterRestart());
		}
		assertThat(journalFiles(merged)).isOne();
		for (int operation = 1; operation <= merged.directory.operations(); operation++) {
			ScriptedRun crashing = run(before.directory.afterRestart(), before.last());
			crashing.directory.crashAt(operation);
			assertThat(catchThrowable(crashing::open)).isNotNull();
			for (PowerLoss loss : PowerLoss.values()) {
				restart(before, crashing.directory.afterPowerLoss(loss));
			}
		}
	}

	private static ScriptedRun first() {
		ScriptedRun run = run(new MemoryDirectory(), Expected.NOTHING);
		run.open();
		run.persist(1);
		run.append(1, 2);
		run.flushAndRun();
		return run;
	}

	private static ScriptedRun restart(ScriptedRun previous, MemoryDirectory directory) {
		ScriptedRun run = run(directory, previous.last());
		StoredState found = run.open();
		assertThat(previous.last().matches(found, false)).as("The state is intact").isTrue();
		return run;
	}

	private static ScriptedRun run(MemoryDirectory directory, Expected before) {
		ScriptedRun run = new ScriptedRun(directory, before);
		run.options = LONG_SEGMENTS;
		return run;
	}

	private static long journalFiles(ScriptedRun run) {
		return run.directory.list().stream().filter((name) -> SegmentHeader.segment(name) > 0).count();
	}

}
