package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.List;

import dev.viewstamped.internal.protocol.replica.port.PersistentState;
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

	private final List<String> names;

	private final long[] segments;

	private final SyncedMark mark;

	Salvage(StorageDirectory directory) throws IOException {
		this.directory = directory;
		this.names = directory.list();
		this.segments = this.names.stream().mapToLong(SegmentHeader::segment).filter((it) -> it > 0).sorted().toArray();
		this.mark = SyncedMark.read(directory);
	}

	/**
	 * Read the newest intact checkpoint, and the intact prefix of the log after it.
	 * @param superblock the superblock that marks the state as lost
	 * @param loadLimitBytes as in {@link DurableOptions}
	 * @return the remains, or {@code null} if none are usable
	 * @throws IOException if an I/O error occurs
	 */
	@Nullable StoredState read(Superblock superblock, long loadLimitBytes) throws IOException {
		long generation = generation(superblock.generation());
		StoredState state = scan(generation, startReplay(generation, loadLimitBytes)).state();
		return (state != null && (state.checkpoint() != null || !state.entries().isEmpty())) ? state : null;
	}

	/**
	 * Read the latest intact persistent state, without loading a checkpoint or the log.
	 * @param superblock the superblock, or {@code null} if it is unreadable
	 */
	@Nullable PersistentState readPersistentState(@Nullable Superblock superblock) throws IOException {
		LogReplay replay = new LogReplay(0, Long.MAX_VALUE);
		if (superblock != null && superblock.state() == Superblock.State.STORED) {
			new JournalScan(this.directory, superblock.generation(), this.mark, replay).read(superblock.firstSegment());
		}
		else {
			scan(generation((superblock != null) ? superblock.generation() : 0), replay);
		}
		StoredState state = replay.state();
		return (state != null) ? state.persistentState() : null;
	}

	private LogReplay scan(long generation, LogReplay replay) throws IOException {
		if (this.segments.length > 0) {
			new JournalScan(this.directory, generation, this.mark, replay).read(this.segments[0]);
		}
		return replay;
	}

	private long generation(long storedGeneration) throws IOException {
		long generation = Math.max(storedGeneration, this.mark.generation());
		if (generation > 0) {
			return generation;
		}
		for (long segment : this.segments) {
			SegmentHeader header = SegmentHeader.read(this.directory, segment);
			generation = Math.max(generation, (header != null) ? header.generation() : 0);
		}
		return generation;
	}

	private LogReplay startReplay(long generation, long loadLimitBytes) throws IOException {
		long[] opNumbers = this.names.stream()
			.mapToLong((name) -> CheckpointFile.opNumber(name, generation))
			.sorted()
			.toArray();
		for (int i = opNumbers.length - 1; i >= 0 && opNumbers[i] >= 0; i--) {
			try {
				Checkpoint newest = new CheckpointFiles(this.directory)
					.read(CheckpointFile.fileName(opNumbers[i], generation), null);
				return new LogReplay(newest.opNumber(), newest, loadLimitBytes);
			}
			catch (MalformedDataException _) {
				// Try an earlier checkpoint. The damage was already reported at startup
			}
		}
		return new LogReplay(0, 0);
	}

}
