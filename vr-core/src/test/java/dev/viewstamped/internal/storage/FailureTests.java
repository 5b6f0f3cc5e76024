package dev.viewstamped.internal.storage;

import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for a disk that fails or is full.
 */
@Tag("slow")
class FailureTests {

	@Test
	void failureOfAnyOperationStopsStorageWithoutLosingStoredState() {
		int operations = operations();
		for (int operation = 1; operation <= operations; operation++) {
			ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
			run.directory.failAt(operation);
			check(run);
		}
	}

	@Test
	@Tag("thorough")
	void failureOfAnySyncStopsStorageWithoutLosingStoredState() {
		int operations = operations();
		for (int operation = 1; operation < operations - 1; operation++) {
			ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
			run.directory.failSyncFrom(operation);
			check(run);
		}
	}

	@Test
	void loadWhenDiskIsFullThrowsAndLosesNothing() {
		ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
		run.runFullScript();
		run.lanes.runAll();
		MemoryDirectory directory = run.directory.afterRestart();
		directory.failAt(1);
		ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
		assertThatThrownBy(next::open).isInstanceOf(StorageException.class)
			.hasMessageContaining("No space left")
			.hasMessageContaining("memory");
		ScriptedRun last = new ScriptedRun(directory.afterRestart(), Expected.NOTHING);
		assertThat(run.check(last.open(), last)).isEqualTo(run.last());
	}

	@Test
	void errorOfAnyReadFailsTheStartAndChangesNothing() {
		ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
		run.runFullScript();
		ScriptedRun whole = new ScriptedRun(run.directory.afterRestart(), Expected.NOTHING);
		Expected expected = run.check(whole.open(), whole);
		assertThat(whole.directory.reads()).isGreaterThan(20);
		for (int read = 1; read <= whole.directory.reads(); read++) {
			MemoryDirectory directory = run.directory.afterRestart();
			directory.failRead(read);
			assertThatThrownBy(new ScriptedRun(directory, Expected.NOTHING)::open).isInstanceOf(StorageException.class)
				.hasMessageContaining("cannot be read")
				.hasRootCauseMessage("Input/output error");
			assertThat(directory.operations()).isZero();
			ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
			assertThat(run.check(next.open(), next)).isEqualTo(expected);
		}
	}

	private static int operations() {
		ScriptedRun whole = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
		whole.runFullScript();
		return whole.directory.operations();
	}

	private static void check(ScriptedRun run) {
		boolean opened = true;
		try {
			run.runFullScript();
			run.lanes.runAll();
			assertThat(run.failures).singleElement().asString().contains("memory").contains("restart the application");
			assertThat(run.storage().report().failed()).isTrue();
		}
		catch (StorageException ex) {
			opened = false;
			assertThat(run.stored).isZero();
		}
		int operations = run.directory.operations();
		if (opened) {
			run.append(9, 1);
			run.flush();
			run.lanes.runAll();
			assertThat(run.directory.operations()).isEqualTo(operations);
		}
		ScriptedRun next = new ScriptedRun(run.directory.afterRestart(), Expected.NOTHING);
		next.states.set(0, run.check(next.open(), next));
		ScriptedRun last = new ScriptedRun(next.directory.afterPowerLoss(PowerLoss.FORGETS), Expected.NOTHING);
		assertThat(next.check(last.open(), last)).isEqualTo(next.last());
		ScriptedRun other = new ScriptedRun(run.directory.afterPowerLoss(PowerLoss.FORGETS), Expected.NOTHING);
		run.check(other.open(), other);
	}

}
