package dev.viewstamped.internal.cli;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import dev.viewstamped.internal.feature.backup.BackupFiles;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.InvalidBackupException;
import dev.viewstamped.internal.protocol.state.StoredTree;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.support.LibraryNames;

/**
 * A verified backup file. It is mapped into memory, so its size does not affect the heap.
 */
final class Backup implements AutoCloseable {

	private final Arena arena = Arena.ofConfined();

	private final List<GroupState> groups = new ArrayList<>();

	private Backup() {
	}

	/**
	 * Open a file, and verify all of it.
	 * @throws IOException if it is not a complete backup that this release can read
	 */
	static Backup open(Path file, Progress progress) throws IOException {
		progress.show("Verifying the backup");
		Backup backup = new Backup();
		try {
			backup.read(file);
			backup.checkSlots();
			return backup;
		}
		catch (IOException ex) {
			backup.close();
			throw new IOException(UserText.of(file) + ": " + ex.getMessage(), ex);
		}
	}

	private void read(Path file) throws IOException {
		BackupHeader whole = BackupFiles.verify(file);
		long takenNanos = Instant.EPOCH.until(whole.takenAt(), ChronoUnit.NANOS);
		try (FileChannel channel = FileChannel.open(file)) {
			for (int number = 0; number < whole.groups(); number++) {
				BackupHeader header = BackupFile.readHeader(Channels.newInputStream(channel.position(0)), number);
				MemorySegment checkpoint = channel.map(MapMode.READ_ONLY, channel.position(), header.checkpointBytes(),
						this.arena);
				// The replicated time of an idle group is that of its last command
				long nowNanos = Math.max(header.timestampNanos(), takenNanos);
				this.groups.add(new GroupState(StoredTree.mapsOf(header, checkpoint), nowNanos));
			}
		}
	}

	private void checkSlots() throws InvalidBackupException {
		BitSet covered = new BitSet();
		int owned = 0;
		for (GroupState group : this.groups) {
			BitSet slots = group.ownership().owned();
			covered.or(slots);
			owned += slots.cardinality();
		}
		if (covered.cardinality() != Partition.SLOTS || owned != Partition.SLOTS) {
			throw new InvalidBackupException("The file is not one consistent state of all groups, because some slots "
					+ "have no owner in it, or several. Take a new backup");
		}
	}

	/** Return the application's maps, in the order of their names. */
	List<BackupMap> maps() {
		return this.groups.stream()
			.flatMap((group) -> group.trees().keySet().stream())
			.filter((name) -> !name.startsWith(LibraryNames.PREFIX))
			.distinct()
			.sorted()
			.map((name) -> new BackupMap(name, this.groups))
			.toList();
	}

	/**
	 * Return the application's maps with the given names.
	 * @throws IOException if the backup lacks one of them
	 */
	List<BackupMap> maps(List<String> names) throws IOException {
		List<BackupMap> chosen = maps().stream().filter((map) -> names.contains(map.name())).toList();
		for (String name : names) {
			if (chosen.stream().map(BackupMap::name).noneMatch(name::equals)) {
				throw new IOException(("The backup has no map '%s' of the application, or the map was empty. "
						+ "Choose from those that the command 'maps' lists")
					.formatted(UserText.of(name)));
			}
		}
		return chosen;
	}

	@Override
	public void close() {
		this.arena.close();
	}

}
