package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.thread.GroupThreads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Tests for the storage on a real file system.
 */
class FileDirectoryTests {

	@TempDir
	private Path parent;

	@Test
	void storageBatchesSyncsAndRecoversEverythingWhenReopened() throws InterruptedException {
		int count = 5_000;
		Path path = this.parent.resolve("a").resolve("b");
		AtomicLong stored = new AtomicLong();
		CountDownLatch allStored = new CountDownLatch(1);
		StorageListener listener = new Recorder((sequence) -> {
			stored.set(sequence);
			if (sequence == count + 2) {
				allStored.countDown();
			}
		});
		try (FileDirectory directory = FileDirectory.open(path); DurableStorage storage = open(directory, listener)) {
			assertThat(storage.load()).isNull();
			assertThat(storage.flush()).isZero();
			storage.persist(Samples.persistentState(1));
			for (int i = 1; i <= count; i++) {
				storage.append(Samples.entry(1, i));
				storage.flush();
				if (i % 1000 == 0) {
					storage.checkpoint(Samples.checkpoint(i));
				}
			}
			storage.commit(count);
			storage.persist(Samples.persistentState(2));
			assertThat(storage.flush()).isEqualTo(count + 2);
			assertThat(allStored.await(30, TimeUnit.SECONDS)).isTrue();
			StorageReport report = storage.report();
			assertThat(report.syncCount()).isBetween(1L, count / 2L);
			assertThat(report.journalBytes()).isPositive();
			assertThat(report.location()).isEqualTo(path.toString());
		}
		try (FileDirectory directory = FileDirectory.open(path); DurableStorage storage = open(directory, listener)) {
			StoredState state = Objects.requireNonNull(storage.load());
			long base = count - state.entries().size();
			assertThat(Samples.text(state.entries())).isEqualTo(Samples.text(Samples.entries(1, base + 1, count)));
			assertThat(state.persistentState().view()).isEqualTo(2);
			assertThat(state.persistentState().commitNumber()).isEqualTo(count);
		}
	}

	@Test
	@Tag("slow")
	void failedSecondOpenLeavesDirectoryLockedForOtherProcesses() throws Exception {
		Path path = this.parent.resolve("member");
		try (FileDirectory directory = FileDirectory.open(path)) {
			assertThatExceptionOfType(StorageException.class).isThrownBy(() -> FileDirectory.open(path))
				.withMessageContaining("in use");
			Process other = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
					"-cp", System.getProperty("java.class.path"), OtherProcess.class.getName(), directory.location())
				.redirectErrorStream(true)
				.start();
			assertThat(other.getInputStream()).asString(StandardCharsets.UTF_8).contains("is in use");
		}
	}

	@Test
	void finishWithLongLogTailWritesLatestCheckpoint() {
		Path path = this.parent.resolve("member");
		Snapshot state = Snapshot.EMPTY.with("replica", new byte[8000]);
		try (FileDirectory directory = FileDirectory.open(path); DurableStorage storage = openSmall(directory)) {
			assertThat(storage.load()).isNull();
			storage.persist(Samples.persistentState(1));
			Samples.entries(1, 1, 30).forEach(storage::append);
			storage.checkpoint(Checkpoint.take(new Viewstamp(0, 1, 30), state));
			Samples.entries(1, 31, 46).forEach(storage::append);
			storage.flush();
			storage.finish(() -> Optional.of(Checkpoint.take(new Viewstamp(0, 1, 46), state)), Duration.ofMinutes(1));
		}
		try (FileDirectory directory = FileDirectory.open(path); DurableStorage storage = openSmall(directory)) {
			StoredState found = Objects.requireNonNull(storage.load());
			assertThat(Objects.requireNonNull(found.checkpoint()).opNumber()).isEqualTo(46);
			assertThat(found.entries()).isEmpty();
		}
	}

	@Test
	void finishWhenTheDiskIsFullDoesNotWaitForTheCheckpoint() {
		List<String> failures = new CopyOnWriteArrayList<>();
		try (FileDirectory directory = FileDirectory.open(this.parent);
				DurableStorage storage = DurableStorage.open(fullAt("checkpoint-46", directory), Samples.IDENTITY,
						Samples.SMALL, new StorageThreads(new GroupThreads()), new FailureRecorder(failures))) {
			storage.load();
			storage.persist(Samples.persistentState(1));
			Snapshot state = Snapshot.EMPTY.with("replica", new byte[8000]);
			Samples.entries(1, 1, 30).forEach(storage::append);
			storage.checkpoint(Checkpoint.take(new Viewstamp(0, 1, 30), state));
			Samples.entries(1, 31, 46).forEach(storage::append);
			storage.flush();
			assertTimeoutPreemptively(Duration.ofSeconds(20), () -> storage
				.finish(() -> Optional.of(Checkpoint.take(new Viewstamp(0, 1, 46), state)), Duration.ofMinutes(1)));
			assertThat(failures).singleElement().asString().contains("No space left");
		}
	}

	private static StorageDirectory fullAt(String fileName, StorageDirectory directory) {
		return (StorageDirectory) Proxy.newProxyInstance(StorageDirectory.class.getClassLoader(),
				new Class<?>[] { StorageDirectory.class }, (proxy, method, arguments) -> {
					if (method.getName().equals("write") && arguments[0].toString().startsWith(fileName)) {
						throw new IOException("No space left on device");
					}
					return method.invoke(directory, arguments);
				});
	}

	private static DurableStorage openSmall(FileDirectory directory) {
		return DurableStorage.open(directory, Samples.IDENTITY, Samples.SMALL, new StorageThreads(new GroupThreads()),
				new Recorder((sequence) -> {
				}));
	}

	@Test
	void openWhenDirectoryIsLockedThrowsException() {
		FileDirectory directory = FileDirectory.open(this.parent);
		assertThatThrownBy(() -> FileDirectory.open(this.parent)).isInstanceOf(StorageException.class)
			.hasMessageContaining(this.parent.toString())
			.hasMessageContaining("vr.storage.directory")
			.hasMessageContaining("in use");
		directory.close();
		FileDirectory.open(this.parent).close();
	}

	/**
	 * This happens when a replica is stopped while it is waiting for disk I/O.
	 */
	@Test
	void useAfterCloseDoesNotAffectNextOwner() throws IOException {
		fill();
		FileDirectory directory = FileDirectory.open(this.parent);
		directory.close();
		directory.close();
		FileDirectory next = FileDirectory.open(this.parent);
		Map<String, String> before = contents();
		assertThatThrownBy(() -> StorageIdentity.markLost(directory)).isInstanceOf(StorageException.class);
		assertThatIOException().isThrownBy(() -> directory.write("new", 0, ByteBuffer.allocate(1)));
		assertThatIOException().isThrownBy(() -> directory.sync(SuperblockFile.FILE));
		assertThatIOException().isThrownBy(() -> directory.trim(SuperblockFile.FILE, 0));
		assertThatIOException().isThrownBy(() -> directory.rename(SuperblockFile.FILE, "new"));
		assertThatIOException().isThrownBy(() -> directory.delete(SuperblockFile.FILE));
		assertThatIOException().isThrownBy(directory::syncDirectory);
		assertThat(contents()).isEqualTo(before);
		next.close();
	}

	@Test
	void filesAreAccessibleOnlyToOwner() throws IOException {
		Path path = this.parent.resolve("a").resolve("b");
		try (FileDirectory directory = FileDirectory.open(path)) {
			directory.write("new", 0, ByteBuffer.allocate(1));
		}
		assertThat(permissions(path)).isEqualTo("rwx------");
		assertThat(permissions(path.resolve("new"))).isEqualTo("rw-------");
		assertThat(permissions(path.resolve(FileDirectory.LOCK))).isEqualTo("rw-------");
		Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
		Files.setPosixFilePermissions(path.resolve("new"), PosixFilePermissions.fromString("rw-r--r--"));
		try (FileDirectory directory = FileDirectory.open(path)) {
			directory.read("new", 0, ByteBuffer.allocate(1));
		}
		assertThat(permissions(path)).as("not created by the library").isEqualTo("rwxr-xr-x");
		assertThat(permissions(path.resolve("new"))).as("copied by hand").isEqualTo("rw-------");
	}

	private static String permissions(Path path) throws IOException {
		return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
	}

	@Test
	void openWhenPathIsFileThrowsException() throws IOException {
		Path file = Files.createFile(this.parent.resolve("file"));
		assertThatThrownBy(() -> FileDirectory.open(file)).isInstanceOf(StorageException.class)
			.hasMessageContaining(file.toString())
			.hasMessageContaining("vr.storage.directory");
		assertThatThrownBy(() -> FileDirectory.open(file.resolve("below"))).isInstanceOf(StorageException.class);
	}

	@Test
	void openWhenDirectoryIsReadOnlyThrowsException() throws IOException {
		assumeFalse("root".equals(System.getProperty("user.name")), "root may write everywhere");
		Path path = Files.createDirectory(this.parent.resolve("read-only"));
		Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("r-xr-xr-x"));
		assertThatThrownBy(() -> FileDirectory.open(path)).isInstanceOf(StorageException.class)
			.hasMessageContaining(path.toString())
			.extracting((ex) -> ((StorageException) ex).getRemedy())
			.asString()
			.contains("vr.storage.directory");
	}

	@Test
	void openWhenDirectoryBelongsToAnotherReplicaLeavesItUnchanged() throws IOException {
		fill();
		Map<String, String> before = contents();
		for (StorageIdentity other : List.of(new StorageIdentity("group", 2), new StorageIdentity("other", 1))) {
			FileDirectory directory = FileDirectory.open(this.parent);
			assertThatThrownBy(() -> DurableStorage.open(directory, other, Samples.SMALL, new QueuedLanes(),
					new Recorder((sequence) -> {
					})))
				.isInstanceOf(StorageException.class)
				.hasMessageContaining("member 1 of group 'group'")
				.hasMessageContaining("member %d of group '%s'".formatted(other.memberId(), other.groupName()));
			directory.close();
		}
		assertThat(contents()).isEqualTo(before);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 99 })
	void openWhenFormatIsUnsupportedLeavesDirectoryUnchanged(int version) {
		ScriptedRun run = new ScriptedRun(new MemoryDirectory(), ScriptedRun.Expected.NOTHING);
		run.runFullScript();
		run.directory.change(SuperblockFile.FILE, (bytes) -> withVersion(bytes, version));
		Map<String, String> before = run.directory.contents();
		ScriptedRun next = new ScriptedRun(run.directory, ScriptedRun.Expected.NOTHING);
		assertThatThrownBy(next::open).isInstanceOf(StorageException.class)
			.hasMessageContaining("written in format " + version);
		assertThat(run.directory.contents()).isEqualTo(before);
	}

	static byte[] withVersion(byte[] bytes, int version) {
		ByteBuffer block = ByteBuffer.wrap(bytes);
		int checksumAt = Long.BYTES + 3 * Integer.BYTES;
		int length = block.getInt(Long.BYTES + Integer.BYTES);
		block.putInt(Long.BYTES, version);
		block.putInt(checksumAt, 0);
		CRC32C crc = new CRC32C();
		crc.update(bytes, 0, checksumAt + Integer.BYTES + length);
		block.putInt(checksumAt, (int) crc.getValue());
		return bytes;
	}

	private void fill() {
		QueuedLanes lanes = new QueuedLanes();
		FileDirectory directory = FileDirectory.open(this.parent);
		DurableStorage storage = DurableStorage.open(directory, Samples.IDENTITY, Samples.SMALL, lanes,
				new Recorder((sequence) -> {
				}));
		storage.load();
		storage.persist(Samples.persistentState(1));
		storage.append(Samples.entry(1, 1));
		storage.flush();
		lanes.runAll();
		storage.close();
		directory.close();
	}

	private Map<String, String> contents() throws IOException {
		Map<String, String> contents = new TreeMap<>();
		try (Stream<Path> files = Files.list(this.parent)) {
			for (Path file : files.toList()) {
				contents.put(file.toString(), new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
			}
		}
		return contents;
	}

	private static DurableStorage open(FileDirectory directory, StorageListener listener) {
		return DurableStorage.open(directory, Samples.IDENTITY, new DurableOptions(1 << 16, 1 << 14, 1 << 16, 1 << 30,
				1 << 30, DurableOptions.NO_QUOTA, Long.MAX_VALUE), new StorageThreads(new GroupThreads()), listener);
	}

	private record FailureRecorder(List<String> failures) implements StorageListener {

		@Override
		public void stored(long sequence) {
		}

		@Override
		public void onFailure(String message) {
			this.failures.add(message);
		}

		@Override
		public void onNotice(String message) {
			throw new AssertionError(message);
		}

	}

	/**
	 * A listener that fails the test on any failure or notice.
	 */
	private record Recorder(LongConsumer onStored) implements StorageListener {

		@Override
		public void stored(long sequence) {
			this.onStored.accept(sequence);
		}

		@Override
		public void onFailure(String message) {
			throw new AssertionError(message);
		}

		@Override
		public void onNotice(String message) {
			throw new AssertionError(message);
		}

	}

	static final class OtherProcess {

		public static void main(String[] args) {
			FileDirectory.open(Path.of(args[0])).close();
		}

	}

}
