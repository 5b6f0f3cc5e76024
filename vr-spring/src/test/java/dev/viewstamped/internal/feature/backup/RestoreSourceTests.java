package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.node.TestDisk;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.SampleBackups;
import dev.viewstamped.internal.protocol.replica.checkpoint.WitnessBase;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.storage.StorageIdentity;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link RestoreSource} with real storage directories. None of their entries is
 * recorded as committed, and each writes to a map of its own.
 */
class RestoreSourceTests {

	private static final Configuration MEMBERS = Entries.options(0).start().configuration();

	private static final PersistentState STORED = new PersistentState(new UUID(1, 2), MEMBERS, 0, 0, 0,
			CrashVector.of(), 0, Versions.OLDEST_PROTOCOL);

	@TempDir
	private Path directory;

	@Test
	void wholeLogIsRestoredWithoutTheSessions() throws IOException {
		store(null, "first", "vr.session.data", "last");
		BackupFile backup = source(false).read();
		assertThat(backup.header().group()).isEqualTo("test");
		assertThat(backup.header().opNumber()).isEqualTo(3);
		assertThat(SampleBackups.restore(backup, StandardLayout.DEFAULT, 0).snapshot().mapNames())
			.contains("first", "last")
			.doesNotContain("vr.session.data");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void directoryIsNotChanged(boolean hasLockFile) throws IOException {
		store(null, "first");
		if (!hasLockFile) {
			Files.delete(this.directory.resolve("lock"));
		}
		List<String> before = describeFiles();
		source(true).read();
		assertThat(describeFiles()).isEqualTo(before);
	}

	@Test
	void damagedJournalIsRestoredOnlyOnRequestAndUpToTheDamage() throws IOException {
		store(null, "first", "damaged", "last");
		try (DirectoryStream<Path> journals = Files.newDirectoryStream(this.directory, "journal-*")) {
			for (Path journal : journals) {
				Files.writeString(journal,
						Files.readString(journal, StandardCharsets.ISO_8859_1).replace("damaged", "DAMAGED"),
						StandardCharsets.ISO_8859_1);
			}
		}
		List<String> before = describeFiles();
		assertRefused("vr.restore.salvage=true");
		assertThat(source(true).read().checkpoint().snapshot().mapNames()).containsExactly("first");
		assertThat(describeFiles()).isEqualTo(before);
	}

	@Test
	void directoryWithoutItsSuperblockCanBeSalvaged() throws IOException {
		store(null, "first");
		Files.delete(this.directory.resolve("superblock"));
		assertRefused("vr.restore.salvage=true");
		assertThat(source(true).read().checkpoint().snapshot().mapNames()).containsExactly("first");
	}

	@Test
	void discardedStateCanBeSalvaged() throws IOException {
		store(null, "first");
		TestDisk.use(this.directory, (storage, disk) -> {
			disk.close();
			StorageIdentity.markLost(disk.directory());
		});
		assertRefused("vr.restore.salvage=true");
		assertThat(source(true).read().checkpoint().snapshot().mapNames()).containsExactly("first");
	}

	@Test
	void directoryInUseIsRefused() {
		store(null, "first");
		TestDisk.use(this.directory, (storage, disk) -> assertRefused("in use by a replica"));
	}

	@Test
	void directoryWithoutStateIsRefused() {
		assertRefused("holds no state");
		TestDisk.use(this.directory, (storage, disk) -> disk.open(new StorageIdentity("test", 1), false).load());
		assertRefused("holds no state");
	}

	@Test
	void witnessThatKeepsOnlyTheLogIsRefused() {
		store(new WitnessBase(new History(new Viewstamp(0, 0, 5), List.of()), 1, Membership.first(MEMBERS), 5, 0)
			.toCheckpoint());
		assertRefused("witness");
	}

	@Test
	void oneOfSeveralGroupsIsRefused() {
		Snapshot state = Snapshot.EMPTY.withOnlyEntry(Transactions.DIRECTORY, new byte[0],
				Entries.bytes("{\"version\":1,\"groups\":[]}"));
		store(SampleBackups.of(state, 7, 1, Versions.FIRST).checkpoint());
		assertRefused("several groups");
	}

	@Test
	void laterApplicationLevelIsRefused() {
		store(SampleBackups.of(Snapshot.EMPTY, 7, 1, new Versions(Versions.NEWEST_PROTOCOL, 2)).checkpoint());
		assertRefused("requires application level 2");
	}

	@Test
	void stateThatWouldFillTheHeapIsRefused() {
		store(SampleBackups
			.of(Snapshot.EMPTY.withOnlyEntry("large", new byte[0], new byte[1 << 20]), 7, 1, Versions.FIRST)
			.checkpoint());
		assertRefused("larger -Xmx");
	}

	@Test
	void headerFollowsADirectoryThatIsReplaced() throws IOException {
		store(null, "first");
		RestoreSource source = source(false);
		assertThat(source.read().header()).isSameAs(source.readHeader());
		FileSystemUtils.deleteRecursively(this.directory);
		store(SampleBackups.of(Snapshot.EMPTY, 7, 1, Versions.FIRST).checkpoint());
		assertThat(source.readHeader().opNumber()).isEqualTo(7);
	}

	private void assertRefused(String phrase) {
		assertThatIOException().isThrownBy(source(false)::read)
			.withMessageContainingAll("vr.restore.from=" + this.directory, phrase);
	}

	private RestoreSource source(boolean salvage) {
		return new RestoreSource(new RestoreFile(this.directory, 0, Versions.FIRST, new HeapBudget(1 << 20), false),
				salvage, StandardLayout.DEFAULT);
	}

	private void store(@Nullable Checkpoint checkpoint, String... maps) {
		TestDisk.use(this.directory, (node, disk) -> {
			Storage storage = disk.open(new StorageIdentity("test", 1), false);
			storage.load();
			if (checkpoint != null) {
				storage.install(checkpoint, List.of(), STORED);
			}
			else {
				storage.persist(STORED);
			}
			for (int op = 1; op <= maps.length; op++) {
				WriteSetWriter changes = new WriteSetWriter("put", new byte[0]);
				changes.put(maps[op - 1], new byte[1], new byte[1], null);
				storage.append(
						new Entry(0, 0, op, op, Operation.COMMAND, new UUID(0, 1), 1, op, 0, changes.toByteArray()));
			}
			storage.flush();
			disk.awaitStored();
		});
	}

	private List<String> describeFiles() throws IOException {
		List<String> descriptions = new ArrayList<>();
		try (Stream<Path> files = Files.list(this.directory)) {
			for (Path file : files.sorted().toList()) {
				descriptions.add(
						file + " " + Files.getLastModifiedTime(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
			}
		}
		return descriptions;
	}

}
