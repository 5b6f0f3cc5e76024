package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.MemoryDirectory.SimulatedCrash;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SetAside}.
 */
class SetAsideTests {

	private static final Instant NOW = Instant.parse("2027-01-02T03:04:05Z");

	private static final String NAME = "set-aside-2027-01-02T03-04-05Z";

	private final ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);

	SetAsideTests() {
		this.run.open();
		this.run.install(5, Samples.entries(1, 6, 8), 1);
		this.run.append(1, 30);
		this.run.flushAndRun();
		this.run.storage().close();
		new FenceFile(this.run.directory).write("A reason");
	}

	@Test
	void movedStateCanBeRestoredAndTheDirectoryCountsAsLost() throws IOException {
		assertThat(new SetAside(this.run.directory).move("group", NOW)).endsWith(NAME);
		assertMoved(this.run.directory);
		assertThat(new ScriptedRun(this.run.directory, Expected.LOST).open()).isNull();
	}

	@Test
	void laterMoveKeepsTheEarlierOne() throws IOException {
		SetAside setAside = new SetAside(this.run.directory);
		List<String> paths = List.of(setAside.move("group", NOW), setAside.move("group", NOW));
		assertThat(setAside.paths()).isEqualTo(paths).doesNotHaveDuplicates();
		assertMoved(this.run.directory);
	}

	@ParameterizedTest
	@EnumSource
	void crashAtAnyPointLosesNothing(PowerLoss loss) throws IOException {
		MemoryDirectory whole = this.run.directory.afterRestart();
		new SetAside(whole).move("group", NOW);
		for (int operation = 1; operation <= whole.operations(); operation++) {
			MemoryDirectory directory = this.run.directory.afterRestart();
			directory.crashAt(operation);
			assertThatExceptionOfType(SimulatedCrash.class)
				.isThrownBy(() -> new SetAside(directory).move("group", NOW));
			MemoryDirectory restarted = directory.afterPowerLoss(loss);
			new SetAside(restarted).completeInterruptedMove();
			if (restarted.list().contains(NAME)) {
				assertMoved(restarted);
			}
			else {
				assertRestorable(restarted);
			}
		}
	}

	private void assertMoved(MemoryDirectory directory) throws IOException {
		assertRestorable(directory.subdirectory(NAME));
		assertThat(new FenceFile(directory).read()).isNull();
		assertThat(StorageIdentity.peek(directory)).isNull();
		assertThat(StorageIdentity.peekFormer(directory)).isEqualTo(Samples.IDENTITY);
		assertThat(StorageIdentity.peekState(directory)).isNull();
	}

	private void assertRestorable(MemoryDirectory directory) throws IOException {
		DirectoryContents contents = DirectoryContents.read(directory, false, Long.MAX_VALUE, (bytes) -> {
		}, this.run::onNotice);
		assertThat(this.run.last().matches(contents.state(), false)).isTrue();
		assertThat(new FenceFile(directory).read()).isEqualTo("A reason");
	}

}
