package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.MemoryDirectory.SimulatedCrash;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link DurableStorage#purge}.
 */
class StoragePurgeTests {

	private static final Pattern COMMAND = Pattern.compile("command (\\d+) of");

	private static final String MARKER = "confidential";

	private final ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);

	/** The number of entries decides which of the reused files are in use. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 3, 6, 9, 12, 15 })
	void reusedSegmentsKeepNoDroppedEntries(int entries) {
		reuseSegments(this.run, entries);
		long first = purge(this.run);
		assertThat(storedCommands())
			.containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(firstJournalEntry(), first).boxed().toList());
		long second = purge(this.run);
		assertThat(storedCommands()).containsExactly(second);
		assertThat(superblock().checkpoints()).extracting(CheckpointFile::opNumber).containsExactly(second, first);
	}

	/** The segment of a large entry is long enough to become the spare. */
	@Test
	void largeEntryIsErasedFromTheSpare() {
		this.run.open();
		this.run.persist(1);
		appendLargeEntry(MARKER);
		purge(this.run);
		purge(this.run);
		assertThat(filesWith(MARKER)).isEmpty();

		for (String text : List.of(MARKER, "another text")) {
			appendLargeEntry(text);
			this.run.checkpoint(this.run.last().log().size());
			this.run.lanes.runAll();
		}
		assertThat(filesWith(MARKER)).containsExactly(SpareSegment.FILE);
		purge(this.run);
		assertThat(filesWith(MARKER)).isEmpty();
	}

	private void appendLargeEntry(String text) {
		long opNumber = this.run.last().log().size() + 1;
		this.run.append(new Entry(0, 1, opNumber, 1000 * opNumber, Operation.COMMAND, new UUID(1, 1), 1, opNumber, 0,
				text.repeat(100).getBytes(StandardCharsets.UTF_8)));
		this.run.flushAndRun();
	}

	private List<String> filesWith(String text) {
		Map<String, String> contents = this.run.directory.contents();
		return contents.keySet().stream().filter((name) -> contents.getOrDefault(name, "").contains(text)).toList();
	}

	@Test
	void checkpointThatIsAlreadyOnDiskIsNotWrittenAgain() {
		reuseSegments(this.run, 1);
		long last = purge(this.run);
		Superblock before = superblock();
		this.run.storage().purge(Samples.checkpoint(last));
		this.run.lanes.runAll();
		assertThat(superblock()).isEqualTo(before);
		assertThat(this.run.storage().acceptsPurge()).isTrue();
	}

	@Test
	void crashAtAnyStepLosesNothing() {
		reuseSegments(this.run, 3);
		int before = this.run.directory.operations();
		purgeWhileWriting(this.run);
		for (int operation = before + 1; operation <= this.run.directory.operations(); operation++) {
			ScriptedRun crashing = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
			crashing.directory.crashAt(operation);
			reuseSegments(crashing, 3);
			assertThatExceptionOfType(SimulatedCrash.class).isThrownBy(() -> purgeWhileWriting(crashing));
			assertResumes(crashing, crashing.directory.afterRestart());
			for (PowerLoss loss : PowerLoss.values()) {
				assertResumes(crashing, crashing.directory.afterPowerLoss(loss));
			}
		}
	}

	private static void assertResumes(ScriptedRun crashed, MemoryDirectory directory) {
		ScriptedRun next = new ScriptedRun(directory, Expected.NOTHING);
		assertThat(crashed.check(next.open(), next).lost()).isFalse();
		assertThat(next.notices).isEmpty();
	}

	private static void reuseSegments(ScriptedRun run, int furtherEntries) {
		run.open();
		run.persist(1);
		for (int i = 0; i < 5; i++) {
			run.append(1, 12);
			run.flushAndRun();
			run.checkpoint(run.last().log().size());
			run.lanes.runAll();
		}
		run.append(1, furtherEntries);
		run.flushAndRun();
	}

	/** Append one entry, and purge with a checkpoint at it. */
	private static long purge(ScriptedRun run) {
		run.append(1, 1);
		run.flush();
		long opNumber = run.last().log().size();
		run.storage().purge(Samples.checkpoint(opNumber));
		run.lanes.runAll();
		return opNumber;
	}

	private static void purgeWhileWriting(ScriptedRun run) {
		for (int i = 0; i < 2; i++) {
			run.storage().purge(Samples.checkpoint(run.last().log().size()));
			while (!run.storage().acceptsPurge()) {
				run.append(1, 1);
				run.flush();
				run.lanes.run(3);
			}
			run.lanes.runAll();
		}
	}

	private List<Long> storedCommands() {
		return commandsIn(String.join("", this.run.directory.contents().values()));
	}

	private long firstJournalEntry() {
		String segment = SegmentHeader.fileName(superblock().firstSegment());
		return commandsIn(Objects.requireNonNull(this.run.directory.contents().get(segment))).getFirst();
	}

	private static List<Long> commandsIn(String content) {
		return COMMAND.matcher(content).results().map((match) -> Long.valueOf(match.group(1))).toList();
	}

	private Superblock superblock() {
		try {
			return Objects.requireNonNull(new SuperblockFile(this.run.directory, DirectoryFormat.NEWEST).read());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
