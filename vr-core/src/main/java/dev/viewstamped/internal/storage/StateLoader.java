package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Restores a replica's state from the superblock, checkpoint and journal at startup, or
 * marks the state as lost if the files are corrupt.
 */
final class StateLoader {

	private final JournalContext context;

	private final StorageDirectory directory;

	private final CheckpointFiles checkpointFiles;

	private final SuperblockFile superblockFile;

	private final Consumer<String> messages;

	/**
	 * The result of loading.
	 *
	 * @param files the state files, ready for use
	 * @param state the stored state, or {@code null} if there is none
	 * @param lost why the directory's content cannot be trusted, or {@code null} if it is
	 * intact or empty
	 */
	record Loaded(StateFiles files, @Nullable StoredState state, @Nullable String lost) {

	}

	StateLoader(JournalContext context, CheckpointFiles checkpointFiles, Consumer<String> messages) {
		this.context = context;
		this.directory = context.directory();
		this.checkpointFiles = checkpointFiles;
		this.superblockFile = new SuperblockFile(context.directory(), context.newestFormat());
		this.messages = messages;
	}

	/**
	 * Read the stored state, and make sure that it is durable.
	 * @param identity the owner of the directory
	 * @throws IOException if a write fails, in which case no data is lost
	 */
	Loaded load(StorageIdentity identity) throws IOException {
		this.context.spare().open();
		if (!this.superblockFile.exists()) {
			boolean hasLeftoverFiles = this.directory.list()
				.stream()
				.anyMatch((name) -> SegmentHeader.segment(name) > 0 || CheckpointFile.isName(name));
			Superblock created = Superblock.empty(identity);
			return hasLeftoverFiles ? lost(created, "The superblock is missing") : create(created, null);
		}
		Superblock found = this.superblockFile.read();
		if (found == null) {
			return lost(Superblock.empty(identity), "No slot of the superblock is readable");
		}
		if (found.state() != Superblock.State.STORED) {
			this.superblockFile.write(found);
			boolean lost = found.state() == Superblock.State.LOST;
			return new Loaded(files(found, null), null, lost ? reportUntrusted() : null);
		}
		return loadStored(found);
	}

	private Loaded loadStored(Superblock found) throws IOException {
		JournalScan scan;
		Checkpoints checkpoints;
		StoredState state;
		try {
			checkpoints = readCheckpoints(found);
			scan = new JournalScan(this.directory, found.generation(), SyncedMark.read(this.directory),
					checkpoints.opNumber());
			scan.read(found.firstSegment());
			state = state(found, scan.replay(), checkpoints.latest());
		}
		catch (IOException ex) {
			return lost(found, String.valueOf(ex.getMessage()));
		}
		Superblock current = found.upgradedFor(state.persistentState(), this.context.newestFormat())
			.withCheckpoints(checkpoints.readable(), found.journalBase(), found.firstSegment());
		// The data just read may not be durable yet, so sync it before deleting anything
		this.superblockFile.write(current);
		removeObsoleteFiles(found.firstSegment(), scan.last().number(), checkpoints.readable());
		Journal journal = Journal.resume(this.context, found.generation(), scan, state.persistentState());
		return new Loaded(files(current, journal), state, null);
	}

	private StoredState state(Superblock found, LogReplay replay, @Nullable Checkpoint checkpoint)
			throws MalformedDataException {
		PersistentState persistentState = replay.persistentState();
		boolean empty = replay.firstOpNumber() == 0;
		long first = empty ? found.journalBase() + 1 : replay.firstOpNumber();
		long last = empty ? found.journalBase() : replay.lastOpNumber();
		if (persistentState == null || first > found.journalBase() + 1 || last < found.latestOpNumber()) {
			throw new MalformedDataException("The journal contains entries %s to %s, but at least %s to %s are required"
				.formatted(first, last, found.journalBase() + 1, found.latestOpNumber()));
		}
		long base = (checkpoint != null) ? checkpoint.opNumber() : 0;

		long commitNumber = Math.min(last, Math.max(base, replay.commitNumber()));
		return new StoredState(persistentState.withCommitNumber(commitNumber), checkpoint, replay.entries());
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

	private Checkpoints readCheckpoints(Superblock found) throws MalformedDataException {
		List<CheckpointFile> readable = new ArrayList<>(found.checkpoints());
		for (CheckpointFile file : found.checkpoints()) {
			try {
				return new Checkpoints(this.checkpointFiles.read(file), readable);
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

	private void removeObsoleteFiles(long firstSegment, long lastSegment, List<CheckpointFile> checkpoints)
			throws IOException {
		List<String> names = checkpoints.stream().map(CheckpointFile::fileName).toList();
		for (String name : this.directory.list()) {
			long segment = SegmentHeader.segment(name);
			boolean obsolete = CheckpointFile.isName(name) && !names.contains(name);
			if (obsolete || (segment > 0 && (segment < firstSegment || segment > lastSegment))) {
				this.directory.delete(name);
			}
		}
	}

	private String reportUntrusted() {
		String description = "The data in the directory %s was marked as untrusted during an earlier start or by an operator"
			.formatted(this.directory.location());
		this.messages.accept(description + ". This member will recover its state from the other members");
		return description;
	}

	private Loaded lost(Superblock superblock, String reason) throws IOException {
		String description = "The data in the directory %s cannot be trusted: %s".formatted(this.directory.location(),
				reason);
		this.messages.accept(description + ". This member treats its state as lost and will recover it from the other "
				+ "members. Until then, the files are left unchanged");
		return create(superblock.lost(), description);
	}

	private Loaded create(Superblock superblock, @Nullable String lost) throws IOException {
		this.superblockFile.create(superblock);
		return new Loaded(files(superblock, null), null, lost);
	}

	private StateFiles files(Superblock superblock, @Nullable Journal journal) {
		return new StateFiles(this.context, this.superblockFile, this.checkpointFiles, superblock, journal);
	}

}
