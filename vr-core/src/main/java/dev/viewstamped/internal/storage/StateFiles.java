package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Updates a replica's set of files atomically. It either installs a new state, or
 * registers a checkpoint file and drops the obsolete journal segments. Writing the
 * superblock is the commit point of each update.
 */
final class StateFiles {

	private final JournalContext context;

	private final SuperblockFile superblockFile;

	private final CheckpointFiles checkpointFiles;

	/** The owner of every state that is installed. */
	private final StorageIdentity owner;

	private volatile Superblock superblock;

	private @Nullable Journal journal;

	StateFiles(JournalContext context, SuperblockFile superblockFile, CheckpointFiles checkpointFiles,
			Superblock superblock, @Nullable Journal journal, StorageIdentity owner) {
		this.owner = owner;
		this.context = context;
		this.superblockFile = superblockFile;
		this.checkpointFiles = checkpointFiles;
		this.superblock = superblock;
		this.journal = journal;
	}

	/**
	 * Return the latest superblock. May be called on any thread.
	 */
	Superblock superblock() {
		return this.superblock;
	}

	/**
	 * Return the journal of the current state.
	 * @return the journal, or {@code null} if no state is stored
	 */
	@Nullable Journal journal() {
		return this.journal;
	}

	JournalContext context() {
		return this.context;
	}

	CheckpointFiles checkpointFiles() {
		return this.checkpointFiles;
	}

	/**
	 * Atomically replace the stored state, if any, with a new one.
	 * @param checkpoint the checkpoint, or {@code null} if the state consists only of the
	 * log
	 * @param suffix the log entries after the checkpoint
	 * @param persistentState the persistent state
	 * @param progress the progress callback for writing the checkpoint
	 * @return the names of the files that can be deleted
	 * @throws IOException if an I/O error occurs
	 */
	List<String> install(@Nullable Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState,
			SequentialOutput.Progress progress) throws IOException {
		StorageDirectory directory = this.context.directory();
		List<String> garbage = new ArrayList<>();
		long generation = Math.max(this.superblock.generation(), SyncedMark.read(directory).generation());
		long segment = this.superblock.firstSegment() - 1;
		for (String name : directory.list()) {
			long number = SegmentHeader.segment(name);
			if (number > 0) {
				SegmentHeader header = SegmentHeader.read(directory, number);
				generation = Math.max(generation, (header != null) ? header.generation() : 0);
				segment = Math.max(segment, number);
			}
			// Skip temporary checkpoint files, which their writer deletes
			if (number > 0 || (CheckpointFile.isName(name) && !CheckpointFiles.isTemporary(name))) {
				garbage.add(name);
			}
		}
		generation++;
		segment++;
		List<CheckpointFile> files = new ArrayList<>();
		if (checkpoint != null) {
			CheckpointFile file = this.checkpointFiles.write(checkpoint, generation,
					this.context.lanes().currentTimeMillis(), Housekeeping.atFullSpeed(this.context), progress);
			this.checkpointFiles.publish(file);
			files.add(file);
			// Do not delete the new checkpoint file if an obsolete one had the same name
			garbage.remove(file.fileName());
		}
		long base = (checkpoint != null) ? checkpoint.opNumber() : 0;
		Journal next = Journal.create(this.context, generation, segment, base, persistentState);
		for (Entry entry : suffix) {
			next.append(entry);
		}
		next.sync();
		directory.syncDirectory();
		write(new Superblock(this.context.newestFormat().forProtocol(persistentState.protocol()), this.owner,
				Superblock.State.STORED, generation, segment, base, files));
		next.mark();
		this.journal = next;
		return garbage;
	}

	/**
	 * Upgrade the directory format if necessary, so that releases that cannot read the
	 * upcoming writes reject the directory.
	 * @param persistentState the persistent state that is about to be written
	 * @throws IOException if an I/O error occurs
	 */
	void prepare(PersistentState persistentState) throws IOException {
		Superblock next = this.superblock.upgradedFor(persistentState, this.context.newestFormat());
		if (next != this.superblock) {
			write(next);
		}
	}

	/**
	 * Register a published checkpoint file. The journal up to the previous checkpoint
	 * becomes obsolete.
	 * @return the names of the files that can be deleted
	 * @throws IOException if an I/O error occurs
	 */
	List<String> register(CheckpointFile file) throws IOException {
		Journal current = this.journal;
		Superblock before = this.superblock;
		if (current == null || before.generation() != file.generation()) {
			return List.of(file.fileName());
		}
		List<CheckpointFile> retained = new ArrayList<>(List.of(file));
		List<String> garbage = new ArrayList<>();
		long base = before.journalBase();
		for (CheckpointFile earlier : before.checkpoints()) {
			if (retained.size() == 1) {
				retained.add(earlier);
				base = earlier.opNumber();
			}
			else {
				garbage.add(earlier.fileName());
			}
		}
		garbage.addAll(current.dropThrough(base));
		write(before.withCheckpoints(retained, base, current.firstSegment()));
		return List.copyOf(garbage);
	}

	/**
	 * Return whether files are kept only for the case that the latest checkpoint turns
	 * out to be damaged.
	 */
	boolean hasFallback() {
		Superblock current = this.superblock;
		return current.checkpoints().size() > 1 || (!current.checkpoints().isEmpty()
				&& Objects.requireNonNull(this.journal).hasSegmentsThrough(current.latestOpNumber()));
	}

	/**
	 * Give up the older checkpoint, and the journal up to the latest one. The caller must
	 * have verified the latest checkpoint.
	 * @return the names of the files that can be deleted
	 * @throws IOException if an I/O error occurs
	 */
	List<String> dropFallback() throws IOException {
		Journal current = Objects.requireNonNull(this.journal);
		Superblock before = this.superblock;
		List<String> garbage = new ArrayList<>(current.dropThrough(before.latestOpNumber()));
		before.checkpoints().stream().skip(1).map(CheckpointFile::fileName).forEach(garbage::add);
		write(before.withCheckpoints(before.checkpoints().subList(0, 1), before.latestOpNumber(),
				current.firstSegment()));
		return garbage;
	}

	/**
	 * Check that the files of the state are still in the directory. Writes to an open
	 * file succeed even after it was deleted, but a restart would not find them.
	 * @return what is wrong, or {@code null} if nothing is
	 */
	@Nullable String findLoss() {
		StorageDirectory directory = this.context.directory();
		Journal current = this.journal;
		Map<String, Long> sizes = new LinkedHashMap<>();
		sizes.put(SuperblockFile.FILE, (long) SuperblockFile.COPIES * SuperblockFile.BLOCK_BYTES);
		if (current != null) {
			sizes.putAll(current.files());
			this.superblock.checkpoints().forEach((file) -> sizes.put(file.fileName(), file.bytes()));
		}
		try {
			for (Map.Entry<String, Long> file : sizes.entrySet()) {
				if (directory.size(file.getKey()) < file.getValue()) {
					return "'%s' is missing or truncated".formatted(file.getKey());
				}
			}
			String replaced = directory.findReplaced(sizes.keySet());
			replaced = (replaced == null && current != null) ? current.findOverwritten() : replaced;
			return (replaced != null) ? "'%s' was removed or replaced".formatted(replaced) : null;
		}
		catch (IOException ex) {
			// Treat the error as a loss: a network file system fails like this if another
			// machine has deleted the file
			return "its files cannot be examined: " + ex;
		}
	}

	/**
	 * Take over the directory again after files were lost, so that the whole state can be
	 * rewritten. If the remaining files could mislead a restart, the superblock is marked
	 * as lost. After a crash before the rewrite, the replica then recovers from the other
	 * members, instead of resuming from outdated files or starting as a new member.
	 * @throws IOException if an I/O error occurs, or the directory now belongs to another
	 * replica
	 */
	void reclaim() throws IOException {
		StorageDirectory directory = this.context.directory();
		directory.reclaim();
		this.context.spare().forget();
		Superblock found = new SuperblockFile(directory, this.context.newestFormat()).read();
		if (found != null && !found.identity().equals(this.superblock.identity())) {
			throw new IOException("The directory now belongs to member %s of group '%s'"
				.formatted(found.identity().memberId(), found.identity().groupName()));
		}
		if (found == null || this.journal == null || !this.journal.isMarked()) {
			this.superblockFile.create(this.superblock.lost());
		}
		this.checkpointFiles.deleteTemporary(directory.list());
	}

	private void write(Superblock next) throws IOException {
		this.superblockFile.write(next);
		this.superblock = next;
	}

}
