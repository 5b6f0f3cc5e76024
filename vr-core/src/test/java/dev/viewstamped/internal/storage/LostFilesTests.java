package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.replica.port.DiskStatus;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.ScriptedRun.Expected;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for files that are removed or replaced while a storage uses them.
 */
class LostFilesTests implements StorageListener {

	private static final int ENTRIES = 30;

	@TempDir
	private Path parent;

	private Path path;

	private FileDirectory directory;

	private DurableStorage storage;

	private final QueuedLanes lanes = new QueuedLanes();

	private final List<String> notices = new ArrayList<>();

	private long stored;

	private long nowNanos;

	private long opNumber;

	@BeforeEach
	void write() throws IOException {
		this.path = this.parent.resolve("data");
		open();
		this.storage.persist(Samples.persistentState(1));
		append(ENTRIES - 1);
		this.storage.checkpoint(Samples.checkpoint(20));
		this.lanes.runAll();
		copy(this.path, this.parent.resolve("older"));
		append(1);
		assertThat(poll()).isEqualTo(DiskStatus.HEALTHY);
	}

	@AfterEach
	void close() {
		this.storage.close();
		this.directory.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "superblock", "synced", "lock", "journal-1", "checkpoint-20-1" })
	void singleFileIsDeleted(String name) throws IOException {
		Files.delete(this.path.resolve(name));
		assertIsWrittenAgain();
	}

	@ParameterizedTest
	@ValueSource(strings = { "superblock", "journal-1", "checkpoint-20-1" })
	void singleFileIsTruncated(String name) throws IOException {
		Files.write(this.path.resolve(name), new byte[0]);
		assertIsWrittenAgain();
	}

	@Test
	void directoryIsMovedAwayWhileEntriesArrive() throws IOException {
		Files.move(this.path, this.parent.resolve("moved"));
		append(20);
		assertIsWrittenAgain();
	}

	@Test
	void directoryIsReplacedWithACopy() throws IOException {
		Files.move(this.path, this.parent.resolve("moved"));
		copy(this.parent.resolve("moved"), this.path);
		assertIsWrittenAgain();
	}

	@Test
	void filesAreOverwrittenWithOlderOnes() throws IOException {
		copy(this.parent.resolve("older"), this.path);
		assertIsWrittenAgain();
	}

	@Test
	void rewriteIsRepeatedUntilTheDirectoryCanBeCreated() throws IOException {
		Files.move(this.path, this.parent.resolve("moved"));
		Files.createFile(this.path);
		rewriteWhenAsked();
		assertThat(poll().loss()).contains("cannot be written again");
		Files.delete(this.path);
		assertIsWrittenAgain();
	}

	@Test
	void directoryOfAnotherMemberIsNotOverwritten() throws IOException {
		Files.move(this.path, this.parent.resolve("moved"));
		try (FileDirectory other = FileDirectory.open(this.parent.resolve("other"))) {
			DurableStorage.open(other, new StorageIdentity("group", 2), Samples.SMALL, new QueuedLanes(), this).load();
		}
		Files.move(this.parent.resolve("other"), this.path);
		byte[] before = Files.readAllBytes(this.path.resolve("superblock"));
		rewriteWhenAsked();
		assertThat(poll().loss()).contains("now belongs to member 2");
		assertThat(this.path.resolve("superblock")).hasBinaryContent(before);
	}

	@Test
	@SuppressWarnings("CheckReturnValue") // The run may end before the crash
	void memberThatCrashesDuringTheRewriteIsNotTakenForNew() throws IOException {
		for (int operation = 1; operation < 40; operation++) {
			ScriptedRun run = new ScriptedRun(new MemoryDirectory(), Expected.NOTHING);
			run.open();
			run.persist(1);
			run.append(1, 3);
			run.flushAndRun();
			for (String name : run.directory.list()) {
				run.directory.delete(name);
			}
			run.storage().poll(0);
			run.storage().poll(1_000_000_000);
			run.lanes.runAll();
			run.storage().rewrite(null, run.last().log(), Samples.persistentState(1));
			run.storage().flush();
			run.directory.crashAt(run.directory.operations() + operation);
			catchThrowable(run.lanes::runAll);
			boolean started = run.directory.size(SuperblockFile.FILE) >= 0;
			ScriptedRun next = new ScriptedRun(run.directory.afterRestart(), Expected.NOTHING);
			StoredState found = next.open();
			assertThat((found != null) ? run.last().matches(found, false)
					: !started || next.storage().whyStateLost() != null)
				.isTrue();
		}
	}

	private void assertIsWrittenAgain() {
		assertThat(poll().loss()).contains(this.path.toString());
		long before = this.stored;
		append(1);
		assertThat(this.stored).as("writes that count as durable").isEqualTo(before);
		rewriteWhenAsked();
		assertThat(this.stored).isEqualTo(this.storage.flush());
		append(1);
		assertThat(poll()).isEqualTo(DiskStatus.HEALTHY);
		assertThat(this.storage.report().losses()).isOne();
		assertThat(this.notices).hasSize(2);
		assertThatThrownBy(() -> FileDirectory.open(this.path)).hasMessageContaining("in use");
		close();
		assertThat(Samples.text(Objects.requireNonNull(open()).entries()))
			.isEqualTo(Samples.text(Samples.entries(1, 21, this.opNumber)));
	}

	private void rewriteWhenAsked() {
		assertThat(poll().needsRewrite()).isTrue();
		this.storage.rewrite(Samples.checkpoint(20), Samples.entries(1, 21, this.opNumber), Samples.persistentState(1));
		this.storage.flush();
		this.lanes.runAll();
	}

	private @Nullable StoredState open() {
		this.directory = FileDirectory.open(this.path);
		this.storage = DurableStorage.open(this.directory, Samples.IDENTITY, Samples.SMALL, this.lanes, this);
		return this.storage.load();
	}

	private void append(int count) {
		for (int i = 0; i < count; i++) {
			this.storage.append(Samples.entry(1, ++this.opNumber));
		}
		this.storage.flush();
		this.lanes.runAll();
	}

	/** Let the storage check its files, and return its status. */
	private DiskStatus poll() {
		DiskStatus status = DiskStatus.HEALTHY;
		for (int i = 0; i < 3; i++) {
			this.nowNanos += 1_000_000_000;
			status = this.storage.poll(this.nowNanos);
			this.lanes.runAll();
		}
		return status;
	}

	/** Copy the files, into the existing ones if there are any. */
	private static void copy(Path from, Path to) throws IOException {
		Files.createDirectories(to);
		try (Stream<Path> files = Files.list(from)) {
			for (Path file : files.toList()) {
				Files.write(to.resolve(file.getFileName()), Files.readAllBytes(file));
			}
		}
	}

	@Override
	public void stored(long sequence) {
		this.stored = sequence;
	}

	@Override
	public void onFailure(String message) {
		throw new AssertionError(message);
	}

	@Override
	public void onNotice(String message) {
		this.notices.add(message);
	}

}
