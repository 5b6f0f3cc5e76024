package dev.viewstamped.internal.storage;

import java.util.Objects;

import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the commit-number reaches the disk when no entry follows it.
 */
class IdleCommitTests {

	private static final long MILLI = 1_000_000;

	private final ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);

	@Test
	void commitNumberIsWrittenOnceAfterItHasStoppedChanging() {
		this.run.open();
		this.run.persist(1);
		this.run.append(1, 2);
		this.run.flush();
		this.run.lanes.runAll();
		long stored = this.run.stored;
		this.run.storage().commit(1);
		tick(0);
		this.run.storage().commit(2);
		tick(200);
		tick(400);
		assertThat(commitNumberAfterPowerLoss()).isZero();
		tick(450);
		assertThat(commitNumberAfterPowerLoss()).isEqualTo(2);
		assertThat(this.run.stored).isEqualTo(stored);
		int operations = this.run.directory.operations();
		tick(10_000);
		assertThat(this.run.directory.operations()).isEqualTo(operations);
	}

	private void tick(long millis) {
		this.run.storage().poll(millis * MILLI);
		this.run.lanes.runAll();
	}

	private long commitNumberAfterPowerLoss() {
		ScriptedRun next = new ScriptedRun(this.run.directory.afterPowerLoss(PowerLoss.FORGETS), Expected.NOTHING);
		return Objects.requireNonNull(next.open()).persistentState().commitNumber();
	}

}
