package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the checkpoint and the journal that a superblock describes, and writes nothing.
 *
 * @param messages receives notices of damage that has cost no data
 */
record StateReader(StorageDirectory directory, CheckpointFiles checkpointFiles, Consumer<String> messages) {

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
		Checkpoints checkpoints = readCheckpoints(found);
		LogReplay replay = new LogReplay(found.journalBase(), checkpoints.opNumber());
		JournalScan scan = new JournalScan(this.directory, found.generation(), mark, replay);
		scan.read(found.firstSegment());
		StoredState state = replay.state(checkpoints.latest());
		if (state == null || !replay.isComplete() || replay.lastOpNumber() < found.latestOpNumber()) {
			throw new MalformedDataException(Objects.requireNonNullElse(scan.damage(),
					"The journal lacks records after op " + checkpoints.opNumber()));
		}
		if (scan.damage() != null) {
			this.messages.accept(("In the directory %s, %s. Nothing is lost, because a checkpoint and later records "
					+ "make up for it. Check the disk")
				.formatted(this.directory.location(), scan.damage()));
		}
		return new Contents(state, scan, checkpoints.readable());
	}

	/**
	 * The readable checkpoints.
	 *
	 * @param latest the latest readable checkpoint
	 * @param readable the files of the readable checkpoints
	 */
	private record Checkpoints(@Nullable Checkpoint latest, List<CheckpointFile> readable) {

		long opNumber() {
			return (this.latest != null) ? this.latest.opNumber() : 0;
		}

	}

	private Checkpoints readCheckpoints(Superblock found) throws IOException {
		List<CheckpointFile> readable = new ArrayList<>(found.checkpoints());
		for (CheckpointFile file : found.checkpoints()) {
			try {
				return new Checkpoints(this.checkpointFiles.read(file.fileName(), file.id().digest()), readable);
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
		return new Checkpoints(null, readable);
	}

	/** A state, and the intact files that hold it. */
	record Contents(StoredState state, JournalScan scan, List<CheckpointFile> checkpoints) {
	}

}
