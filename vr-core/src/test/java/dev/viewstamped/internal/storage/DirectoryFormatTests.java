package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.MemoryDirectory.PowerLoss;
import dev.viewstamped.internal.storage.MemoryDirectory.SimulatedCrash;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the backward and forward compatibility of {@link DirectoryFormat}. Each
 * resource is a text dump of a directory written by the first release with that format,
 * and must never change.
 */
class DirectoryFormatTests {

	private static final int LINE_BYTES = 32;

	private static final int LATER_PROTOCOL = Versions.NEWEST_PROTOCOL + 1;

	/** The format of an invented next release. */
	private static final DirectoryFormat NEXT = new DirectoryFormat(DirectoryFormat.NEWEST.number() + 1, LATER_PROTOCOL,
			"9.9.9", DirectoryFormat.NEWEST);

	@Test
	void eachVersionOfTheProtocolHasItsFormat() {
		assertThat(DirectoryFormat.NEWEST.protocol()).isEqualTo(Versions.NEWEST_PROTOCOL);
	}

	@ParameterizedTest
	@MethodSource("supportedFormats")
	void writtenDirectoryMatchesReferenceDump(DirectoryFormat format) throws IOException {
		String text = text(writeAllRecordKinds(format).directory);
		Path written = Files.writeString(Files.createDirectories(Path.of("target")).resolve(resource(format)), text);
		assertThat(text)
			.as("Never change an existing reference file. Put the change into a new format, "
					+ "and add only that format's file (%s) to the resources of this test", written)
			.isEqualTo(read(resource(format)));
	}

	@ParameterizedTest
	@MethodSource("supportedFormats")
	void directoryOfEachFormatIsRead(DirectoryFormat format) throws IOException {
		ScriptedRun next = new ScriptedRun(directory(read(resource(format))), Expected.NOTHING);
		assertThat(writeAllRecordKinds(format).last().matches(next.open(), false)).isTrue();
		assertThat(next.notices).isEmpty();
	}

	static Stream<DirectoryFormat> supportedFormats() {
		return Stream.iterate(DirectoryFormat.NEWEST, Objects::nonNull, DirectoryFormat::previous);
	}

	@Test
	void newerFormatIsRejectedWithRequiredReleaseInMessage() {
		MemoryDirectory directory = writeAllRecordKinds(NEXT).directory;
		assertThatThrownBy(() -> StorageIdentity.peek(directory)).isInstanceOf(StorageException.class)
			.hasMessage("The directory memory was written in format %s, but this version of the library only reads "
					+ "up to format %s", NEXT.number(), NEXT.number() - 1)
			.extracting((ex) -> ((StorageException) ex).getRemedy())
			.isEqualTo(
					"Run the application with vr-spring-boot 9.9.9 or later, or set vr.storage.directory to another directory");
	}

	@ParameterizedTest
	@ValueSource(strings = { "prerelease.txt", "prerelease-2.txt" })
	void directoryWithOtherMagicBytesCountsAsDamagedAndKeepsItsFiles(String resource) throws IOException {
		MemoryDirectory directory = directory(read(resource));
		Map<String, String> before = new HashMap<>(directory.contents());
		assertThat(StorageIdentity.peek(directory)).isNull();
		assertThat(StorageIdentity.isUsed(directory)).isTrue();
		StorageIdentity.markLost(directory);
		Samples.IDENTITY.clearPreviousState(directory);
		assertThat(directory.contents()).isEqualTo(before);

		ScriptedRun run = new ScriptedRun(directory, Expected.NOTHING);
		assertThat(run.open()).isNull();
		assertThat(run.notices).singleElement().asString().contains("No slot of the superblock is readable");
		before.remove(SuperblockFile.FILE);
		assertThat(directory.contents()).containsKey(SuperblockFile.FILE).containsAllEntriesOf(before);
	}

	/**
	 * A release stops at an entry that upgrades to a version it does not support. The
	 * next release must be able to resume from that directory.
	 */
	@Test
	void formatIsUpgradedAfterOlderReleaseStoppedAtUpgradeEntry() throws IOException {
		MemoryDirectory directory = writeAllRecordKinds(NEXT).directory;
		SuperblockFile file = new SuperblockFile(directory, NEXT);
		Superblock found = Objects.requireNonNull(file.read());
		file.write(new Superblock(DirectoryFormat.FIRST, found.identity(), found.state(), found.generation(),
				found.firstSegment(), found.journalBase(), found.checkpoints()));
		assertThat(formats(directory)).containsExactly(DirectoryFormat.FIRST);
		nextRelease(directory, Expected.NOTHING).open();
		assertThat(formats(directory)).containsExactly(NEXT);
	}

	@Test
	void previousReleaseReadsAllOrRefusesAfterCrashDuringUpgradeByLogEntry() {
		forEachCrashPoint((run) -> {
			run.open();
			run.persist(1);
			run.append(1, 3);
			run.flushAndRun();
			run.upgrade(1, LATER_PROTOCOL);
			run.append(1, 2);
			run.flushAndRun();
			run.replace(3, Samples.entries(2, 4, 12), 2);
			run.flushAndRun();
			run.checkpoint(9);
			run.lanes.runAll();
		});
	}

	@Test
	void previousReleaseReadsAllOrRefusesAfterCrashDuringUpgradeByViewChange() {
		forEachCrashPoint((run) -> {
			run.open();
			run.persist(1);
			run.append(1, 3);
			run.flushAndRun();
			run.protocol = LATER_PROTOCOL;
			run.replace(2, List.of(Samples.entry(2, 3, Operation.UPGRADE)), 2);
			run.flushAndRun();
		});
	}

	@Test
	void previousReleaseReadsAllOrRefusesAfterCrashDuringUpgradeByCheckpoint() {
		forEachCrashPoint((run) -> {
			run.open();
			run.persist(1);
			run.append(1, 3);
			run.flushAndRun();
			run.protocol = LATER_PROTOCOL;
			run.install(9, List.of(Samples.entry(2, 10, Operation.UPGRADE)), 2);
			run.flushAndRun();
			run.append(2, 1);
			run.flushAndRun();
		});
	}

	/**
	 * A replica that recovers its state from the others uses the group's format, so it
	 * can be rolled back just as they can.
	 */
	@Test
	void newIncarnationUsesFormatOfItsGroup() {
		ScriptedRun run = writeAllRecordKinds(NEXT);
		run.distrust();
		assertThat(formats(run.directory)).containsExactly(NEXT);
		ScriptedRun next = nextRelease(run.directory, Expected.LOST);
		next.open();
		next.persist(3);
		next.flushAndRun();
		assertThat(formats(run.directory)).containsExactly(DirectoryFormat.FIRST);
	}

	private static void forEachCrashPoint(Consumer<ScriptedRun> script) {
		ScriptedRun whole = nextRelease(new MemoryDirectory(), Expected.NOTHING);
		script.accept(whole);
		Set<Boolean> refused = new HashSet<>();
		for (int operation = 1; operation <= whole.directory.operations() + 1; operation++) {
			ScriptedRun run = nextRelease(new MemoryDirectory(), Expected.NOTHING);
			run.directory.crashAt(operation);
			try {
				script.accept(run);
			}
			catch (SimulatedCrash ex) {
				assertThat(run.failures).isEmpty();
			}
			refused.add(verifyAndCheckRefused(run, run.directory.afterRestart()));
			for (PowerLoss loss : PowerLoss.values()) {
				refused.add(verifyAndCheckRefused(run, run.directory.afterPowerLoss(loss)));
			}
		}
		assertThat(refused).containsExactlyInAnyOrder(true, false);
	}

	/**
	 * Verify that this release reads the directory and that the previous release either
	 * reads or rejects it.
	 */
	private static boolean verifyAndCheckRefused(ScriptedRun run, MemoryDirectory directory) {
		boolean refused = formats(directory).contains(NEXT);
		ScriptedRun next = nextRelease(directory, Expected.NOTHING);
		StoredState found = next.open();
		run.check(found, next);
		if (!refused && found != null) {
			assertThat(found.persistentState().protocol()).isEqualTo(Versions.OLDEST_PROTOCOL);
			assertThat(found.entries()).noneMatch((entry) -> entry.operation() == Operation.UPGRADE);
		}
		return refused;
	}

	/**
	 * Return the formats recorded in the copies of the superblock. A release rejects a
	 * directory if it does not know one of them.
	 */
	private static Set<DirectoryFormat> formats(MemoryDirectory directory) {
		Set<DirectoryFormat> formats = new HashSet<>();
		for (int copy = 0; copy < SuperblockFile.COPIES && directory.size(SuperblockFile.FILE) >= 0; copy++) {
			int offset = copy * SuperblockFile.BLOCK_BYTES;
			MemoryDirectory one = new MemoryDirectory();
			try {
				ByteBuffer block = ByteBuffer.allocate(SuperblockFile.BLOCK_BYTES);
				directory.read(SuperblockFile.FILE, offset, block);
				one.write(SuperblockFile.FILE, 0, block.flip());
				Superblock superblock = new SuperblockFile(one, NEXT).read();
				if (superblock != null) {
					formats.add(superblock.format());
				}
			}
			catch (IOException ex) {
				throw new AssertionError(ex);
			}
		}
		return formats;
	}

	/**
	 * Run a script that writes every kind of record.
	 */
	private static ScriptedRun writeAllRecordKinds(DirectoryFormat format) {
		ScriptedRun run = nextRelease(new MemoryDirectory(), Expected.NOTHING);
		run.open();
		run.persist(1);
		run.append(1, 5);
		run.commit(4);
		run.flushAndRun();
		run.checkpoint(4);
		run.lanes.runAll();
		run.replace(4, Samples.entries(2, 5, 6), 2);
		run.flushAndRun();
		if (format.protocol() > Versions.OLDEST_PROTOCOL) {
			run.upgrade(2, format.protocol());
		}
		for (Operation operation : List.of(Operation.REGISTER, Operation.ACKNOWLEDGE, Operation.ADMIT,
				Operation.RECONFIGURE, Operation.CHECK_EPOCH)) {
			run.append(Samples.entry(2, run.last().log().size() + 1, operation));
		}
		run.flushAndRun();
		return run;
	}

	private static ScriptedRun nextRelease(MemoryDirectory directory, Expected before) {
		ScriptedRun run = new ScriptedRun(directory, before);
		run.newest = NEXT;
		return run;
	}

	private static String resource(DirectoryFormat format) {
		return "format-" + format.number() + ".txt";
	}

	private static String read(String resource) throws IOException {
		try (InputStream in = DirectoryFormatTests.class.getResourceAsStream(resource)) {
			return (in != null) ? new String(in.readAllBytes(), StandardCharsets.UTF_8) : "";
		}
	}

	/**
	 * Return a text dump with the name, size and non-zero lines of each file.
	 */
	private static String text(MemoryDirectory directory) {
		StringBuilder text = new StringBuilder();
		directory.contents().forEach((name, content) -> {
			text.append("%s %d\n".formatted(name, content.length()));
			byte[] bytes = content.getBytes(StandardCharsets.ISO_8859_1);
			for (int from = 0; from < bytes.length; from += LINE_BYTES) {
				String line = HexFormat.of().formatHex(bytes, from, Math.min(from + LINE_BYTES, bytes.length));
				if (!line.matches("0*")) {
					text.append("%6d %s\n".formatted(from, line));
				}
			}
		});
		return text.toString();
	}

	private static MemoryDirectory directory(String text) throws IOException {
		MemoryDirectory directory = new MemoryDirectory();
		String name = "";
		for (String line : text.lines().toList()) {
			String[] words = line.strip().split(" ");
			if (line.startsWith(" ")) {
				directory.write(name, Long.parseLong(words[0]), ByteBuffer.wrap(HexFormat.of().parseHex(words[1])));
			}
			else {
				name = words[0];
				directory.write(name, 0, ByteBuffer.allocate(Integer.parseInt(words[1])));
			}
		}
		return directory;
	}

}
