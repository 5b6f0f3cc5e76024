package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.List;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Reads what is intact in a directory whose state is lost. The superblock may be among
 * the damaged files, so the files are found by their names.
 */
final class Salvage {

	private final StorageDirectory directory;

	Salvage(StorageDirectory directory) {
		this.directory = directory;
	}

	/**
	 * Read the newest intact checkpoint, and the intact prefix of the log after it.
	 * @param superblock the superblock that marks the state as lost
	 * @return the remains, or {@code null} if none are usable
	 * @throws IOException if an I/O error occurs
	 */
	@Nullable StoredState read(Superblock superblock) throws IOException {
		List<String> names = this.directory.list();
		long[] segments = names.stream().mapToLong(SegmentHeader::segment).filter((it) -> it > 0).sorted().toArray();
		if (segments.length == 0) {
			return null;
		}
		SyncedMark mark = SyncedMark.read(this.directory);
		long known = Math.max(superblock.generation(), mark.generation());
		long generation = (known > 0) ? known : latestGeneration(segments);
		Checkpoint checkpoint = newestCheckpoint(names, generation);
		long base = (checkpoint != null) ? checkpoint.opNumber() : 0;
		LogReplay replay = new LogReplay(base, base);
		new JournalScan(this.directory, generation, mark, replay).read(segments[0]);
		StoredState state = replay.state(checkpoint);
		return (state != null && (checkpoint != null || !state.entries().isEmpty())) ? state : null;
	}

	private long latestGeneration(long[] segments) throws IOException {
		long generation = 0;
		for (long segment : segments) {
			SegmentHeader header = SegmentHeader.read(this.directory, segment);
			generation = Math.max(generation, (header != null) ? header.generation() : 0);
		}
		return generation;
	}

	private @Nullable Checkpoint newestCheckpoint(List<String> names, long generation) throws IOException {
		long[] opNumbers = names.stream()
			.mapToLong((name) -> CheckpointFile.opNumber(name, generation))
			.sorted()
			.toArray();
		for (int i = opNumbers.length - 1; i >= 0 && opNumbers[i] >= 0; i--) {
			try {
				return new CheckpointFiles(this.directory).read(CheckpointFile.fileName(opNumbers[i], generation),
						null);
			}
			catch (MalformedDataException ex) {
				// Try an earlier checkpoint. The damage was already reported at startup
			}
		}
		return null;
	}

}
