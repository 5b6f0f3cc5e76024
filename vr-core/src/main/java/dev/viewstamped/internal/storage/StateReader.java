package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.spi.codec.MalformedDataException;

/**
 * Reads the checkpoint and the journal that a superblock describes, and writes nothing.
 *
 * @param loadLimitBytes as in {@link DurableOptions}
 * @param messages receives notices of damage that has cost no data
 */
record StateReader(StorageDirectory directory, CheckpointFiles checkpointFiles, long loadLimitBytes,
		Consumer<String> messages) {

	/**
	 * Read the whole state.
	 * @throws MalformedDataException if data is wrong, truncated or missing
	 * @throws IOException if an I/O error occurs
	 */
	Contents read(Superblock found) throws IOException {
		SyncedMark mark = SyncedMark.read(this.directory);
		if (mark.generation() > found.generation()) {
			throw new MalformedDataException("The superblock is older than the journal");
		}
		List<CheckpointFile> readable = new ArrayList<>(found.checkpoints());
		LogReplay replay = startReplay(found, readable);
		JournalScan scan = new JournalScan(this.directory, found.generation(), mark, replay);
		scan.read(found.firstSegment());
		StoredState state = replay.state();
		if (state == null || !replay.isComplete() || replay.lastOpNumber() < found.latestOpNumber()) {
			throw new MalformedDataException(Objects.requireNonNullElse(scan.damage(),
					"The journal lacks records after op " + replay.checkpointOpNumber()));
		}
		if (scan.damage() != null) {
			this.messages.accept(("In the directory %s, %s. Nothing is lost, because a checkpoint and later records "
					+ "make up for it. Check the disk")
				.formatted(this.directory.location(), scan.damage()));
		}
		return new Contents(state, scan, readable);
	}

	/**
	 * Start a replay at the latest readable checkpoint.
	 * @param readable the checkpoint files, from which the unreadable ones are removed
	 */
	private LogReplay startReplay(Superblock found, List<CheckpointFile> readable) throws IOException {
		for (CheckpointFile file : found.checkpoints()) {
			try {
				return new LogReplay(found.journalBase(),
						this.checkpointFiles.read(file.fileName(), file.id().digest()), this.loadLimitBytes);
			}
			catch (MalformedDataException ex) {
				readable.remove(file);
				this.messages.accept(
						"A checkpoint in %s cannot be used: %s".formatted(this.directory.location(), ex.getMessage()));
			}
		}
		if (found.journalBase() > 0) {
			throw new MalformedDataException("No checkpoint can be read");
		}
		return new LogReplay(0, 0);
	}

	/** A state, and the intact files that hold it. */
	record Contents(StoredState state, JournalScan scan, List<CheckpointFile> checkpoints) {
	}

}
