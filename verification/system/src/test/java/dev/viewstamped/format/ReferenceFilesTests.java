package dev.viewstamped.format;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Snapshot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts from the files that release 0.2.0 has written, and uses their contents. Those
 * files are never rewritten: see {@code CONTRIBUTING.md}. Once a later format has files
 * of its own, only those need to have each type.
 */
class ReferenceFilesTests {

	private static final Path RELEASED = Path.of("src", "test", "resources", "format-1");

	private static final String DIRECTORY = "directory.zip";

	private static final String BACKUP = "state.vrbackup";

	private static final String TYPES = "types.txt";

	/** The types that the library has had since protocol 2. */
	private static final Path ADDED_TYPES = RELEASED.resolveSibling("format-2").resolve("added-types.txt");

	/** These hold only numbers, and only after a contended lock or a forced recovery. */
	private static final List<String> EMPTY_MAPS = List.of("vr.lock.recalled", "vr.lock.resumed", "vr.recovery");

	/** These are new in protocol 2, which has no reference directory yet. */
	private static final List<String> NEWER_MAPS = List.of("vr.feeds", "vr.feeds.intact");

	@TempDir
	private Path directory;

	@Test
	void releasedDirectoryResumes() throws Exception {
		resume(RELEASED);
	}

	@Test
	void releasedBackupIsRestoredAndHasEachType() throws IOException {
		restore(RELEASED);
	}

	/** Leaves the files for the next format in {@code target/reference}. */
	@Test
	@Tag("thorough")
	void filesOfThisBuildPassTheSameChecks() throws Exception {
		Path files = Path.of("target", "reference");
		FileSystemUtils.deleteRecursively(files);
		Files.createDirectories(files);
		Path written = this.directory.resolve("written");
		try (ReferenceState state = new ReferenceState(written, Map.of("broken", true))) {
			Files.write(files.resolve(TYPES), LibraryTypes.of(state.group()));
			state.write(files.resolve(BACKUP));
		}
		try (FileSystem zip = FileSystems.newFileSystem(files.resolve(DIRECTORY), Map.of("create", "true"))) {
			copy(written, zip.getPath("/"));
		}
		resume(files);
		restore(files);
	}

	private void resume(Path files) throws IOException, InterruptedException {
		Path copy = this.directory.resolve("resumed");
		try (FileSystem zip = FileSystems.newFileSystem(files.resolve(DIRECTORY))) {
			copy(zip.getPath("/"), copy);
		}
		try (ReferenceState state = new ReferenceState(copy, Map.of("broken", false, "vr.bootstrap", "never"))) {
			state.assertLocksAndRateLimitsHold();
			// Backup files have no logins
			assertThat(mapsWithoutAReference(state, state.group().service().snapshot(), true)).isEmpty();
			state.assertLoginsWork();
			state.assertDataWorks();
		}
	}

	private void restore(Path files) throws IOException {
		Path backup = files.resolve(BACKUP);
		Set<String> types = new TreeSet<>(Files.readAllLines(files.resolve(TYPES)));
		types.addAll(Files.readAllLines(ADDED_TYPES));
		try (ReferenceState state = new ReferenceState(this.directory.resolve("restored"),
				Map.of("broken", false, "vr.restore.from", backup.toString()))) {
			assertThat(LibraryTypes.of(state.group())).as("A stored or sent type has changed. See CONTRIBUTING.md")
				.containsExactlyElementsOf(types);
			Snapshot stored = BackupFiles.read(backup, 0).checkpoint().snapshot();
			assertThat(mapsWithoutAReference(state, stored, false)).isEqualTo(EMPTY_MAPS);
			state.assertLoginsHaveEnded();
			state.assertDataWorks();
		}
	}

	/**
	 * Check the library's maps of logins, or its others, and return those that are empty.
	 */
	private static List<String> mapsWithoutAReference(ReferenceState state, Snapshot stored, boolean logins) {
		List<TypedMap<?, ?>> maps = state.group()
			.maps()
			.all()
			.stream()
			.filter((map) -> map.isOfLibrary() && !NEWER_MAPS.contains(map.name()))
			.filter((map) -> state.group().settings().layout().grantsAccess(map.name()) == logins)
			.toList();
		maps.forEach((map) -> assertEncodesAsStored(map, stored));
		return maps.stream().map(TypedMap::name).filter((name) -> !stored.mapNames().contains(name)).toList();
	}

	private static <K, V> void assertEncodesAsStored(TypedMap<K, V> map, Snapshot stored) {
		for (Cursor cursor = stored.map(map.name()).cursor(null, null); cursor.next();) {
			assertThat(map.keyCodec().encode(map.keyCodec().decode(cursor.key()))).as("a key of %s", map)
				.isEqualTo(cursor.key());
			assertThat(map.valueCodec().encode(map.valueCodec().decode(cursor.value()))).as("a value of %s", map)
				.isEqualTo(cursor.value());
		}
	}

	private static void copy(Path from, Path to) throws IOException {
		try (Stream<Path> files = Files.walk(from)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				Path target = to.resolve(from.relativize(file).toString());
				Files.createDirectories(target.getParent());
				Files.copy(file, target);
			}
		}
	}

}
