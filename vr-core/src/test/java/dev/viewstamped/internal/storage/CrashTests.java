package dev.viewstamped.internal.storage;

import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.MemoryDirectory.SimulatedCrash;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that inject a process crash or a power loss at every disk operation.
 */
@Tag("slow")
class CrashTests {

	@Test
	void runWithoutFailuresStoresEverything() {
		ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
		run.runFullScript();
		run.lanes.runAll();
		assertThat(run.failures).isEmpty();
		assertThat(run.notices).isEmpty();
		assertThat(run.stored).isEqualTo(run.states.size() - 1);
		assertThat(run.storage().report().checkpointOpNumber()).isEqualTo(78);
		assertThat(run.directory.list()).noneMatch(CheckpointFiles::isTemporary);
		assertThat(run.directory.list()).filteredOn(CheckpointFile::isName).hasSize(2);
		assertThat(run.storage().report().segments()).isLessThan(12);
	}

	@Test
	void loadAfterCrashAtAnyOperationRecoversStoredState() {
		forEachCrashPoint((run) -> verifyRecovery(run, run.directory.afterRestart()));
	}

	@Test
	@Tag("thorough")
	void loadAfterPowerLossAtAnyOperationRecoversStoredState() {
		forEachCrashPoint((run) -> {
			for (PowerLoss loss : PowerLoss.values()) {
				verifyRecovery(run, run.directory.afterPowerLoss(loss));
			}
		});
	}

	@Test
	@Tag("thorough")
	void loadAfterPowerLossDuringPreviousLoadRecoversStoredState() {
		forEachCrashPoint((run) -> {
			int operation = 1 + run.directory.operations() % 3;
			ScriptedRun second = new ScriptedRun(run.directory.afterRestart(), Expected.NOTHING);
			while (crashesDuringLoad(second, operation)) {
				PowerLoss loss = (operation % 2 == 0) ? PowerLoss.FORGETS : PowerLoss.LOSES_EVEN_PIECES;
				ScriptedRun last = new ScriptedRun(second.directory.afterPowerLoss(loss), Expected.NOTHING);
				run.check(last.open(), last);
				second = new ScriptedRun(run.directory.afterRestart(), Expected.NOTHING);
				operation += 3;
			}
		});
	}

	@Test
	void newIncarnationStartsAtomicallyDespiteCrashAtAnyOperation() {
		int operations = startNewIncarnation(new MemoryDirectory(), Integer.MAX_VALUE).directory.operations();
		for (int operation = 1; operation <= operations; operation++) {
			ScriptedRun run = startNewIncarnation(new MemoryDirectory(), operation);
			verifyRecovery(run, run.directory.afterRestart());
			for (PowerLoss loss : PowerLoss.values()) {
				verifyRecovery(run, run.directory.afterPowerLoss(loss));
			}
		}
	}

	private static ScriptedRun startNewIncarnation(MemoryDirectory directory, int dieAt) {
		ScriptedRun run = new ScriptedRun(directory, Expected.NOTHING);
		directory.crashAt(dieAt);
		try {
			run.open();
			run.persist(1);
			run.append(1, 4);
			run.flushAndRun();
			run.append(1, 1);
			run.flush();
			run.lanes.run(1);
			run.distrust();
			run = new ScriptedRun(directory, Expected.LOST);
			assertThat(run.open()).isNull();
			assertThat(run.storage().whyStateLost()).isNotNull();
			run.install(9, Samples.entries(2, 10, 11), 2);
			run.flushAndRun();
			assertThat(run.storage().whyStateLost()).isNull();
		}
		catch (SimulatedCrash ex) {
			assertThat(dieAt).isLessThan(Integer.MAX_VALUE);
		}
		return run;
	}

	private static boolean crashesDuringLoad(ScriptedRun run, int operation) {
		run.directory.crashAt(operation);
		try {
			run.open();
			return false;
		}
		catch (SimulatedCrash ex) {
			return true;
		}
	}

	private static void forEachCrashPoint(Consumer<ScriptedRun> check) {
		ScriptedRun whole = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
		whole.runFullScript();
		int operations = whole.directory.operations();
		assertThat(operations).isGreaterThan(150);
		for (int operation = 1; operation <= operations; operation++) {
			ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
			run.directory.crashAt(operation);
			try {
				run.runFullScript();
			}
			catch (SimulatedCrash ex) {
				assertThat(run.failures).isEmpty();
			}
			check.accept(run);
		}
	}

	/**
	 * Recover in a new process, write more data, and simulate a power loss as soon as
	 * that data is stored.
	 */
	private static void verifyRecovery(ScriptedRun run, MemoryDirectory directory) {
		ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
		StoredState found = next.open();
		next.states.set(0, run.check(found, next));
		// State that was loaded counts as stored
		ScriptedRun again = new ScriptedRun(directory.afterPowerLoss(PowerLoss.FORGETS), Expected.NOTHING);
		assertThat(next.check(again.open(), again)).isEqualTo(next.states.get(0));
		next.persist(9);
		next.append(9, 1);
		next.flushAndRun();
		assertThat(next.failures).isEmpty();
		ScriptedRun last = new ScriptedRun(directory.afterPowerLoss(PowerLoss.FORGETS), Expected.NOTHING);
		assertThat(next.check(last.open(), last)).isEqualTo(next.last());
	}

}
