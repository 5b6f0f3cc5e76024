package dev.viewstamped.internal.io.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.state.Checkpoint;

import org.jspecify.annotations.Nullable;

/**
 * Updates a replica's set of files atomically: installs a new state, or registers a
 * checkpoint file and drops the journal segments that are no longer needed. A change of
 * the superblock is what makes anything else count.
 */
final class StateFiles {

	private final JournalContext context;

	private final SuperblockFile superblockFile;

	private final CheckpointFiles checkpointFiles;

	private volatile Superblock superblock;

	private @Nullable Journal journal;

	StateFiles(JournalContext context, SuperblockFile superblockFile, CheckpointFiles checkpointFiles,
			Superblock superblock, @Nullable Journal journal) {
		this.context = context;
		this.superblockFile = superblockFile;
		this.checkpointFiles = checkpointFiles;
		this.superblock = superblock;
		this.journal = journal;
	}

	/**
	 * The latest superblock, for any thread.
	 * @return the superblock
	 */
	Superblock superblock() {
		return this.superblock;
	}

	/**
	 * The journal that goes with the state.
	 * @return the journal, {@code null} while no state is kept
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
	 * Keep a new state in place of what there is, if anything: all of it or nothing.
	 * @param checkpoint the state, {@code null} if the log is all there is
	 * @param suffix the log after it
	 * @param promises what is promised
	 * @param progress told how far the checkpoint is written
	 * @return names of files that can be removed
	 * @throws IOException if that fails
	 */
	List<String> begin(@Nullable Checkpoint checkpoint, List<Entry> suffix, PersistentState promises,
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
			// What is being written aside is removed by who writes it
			if (number > 0 || (CheckpointFile.isName(name) && !CheckpointFiles.isAside(name))) {
				garbage.add(name);
			}
		}
		generation++;
		segment++;
		List<CheckpointFile> files = new ArrayList<>();
		if (checkpoint != null) {
			CheckpointFile file = this.checkpointFiles.write(checkpoint, generation,
					this.context.lanes().currentTimeMillis(), progress);
			this.checkpointFiles.publish(file);
			files.add(file);
		}
		Journal next = Journal.create(this.context, generation, segment, promises);
		for (Entry entry : suffix) {
			next.append(entry);
		}
		next.sync();
		directory.syncDirectory();
		long base = (checkpoint != null) ? checkpoint.opNumber() : 0;
		write(new Superblock(DirectoryFormat.of(promises.protocol()), this.superblock.identity(), Superblock.State.KEPT,
				generation, segment, base, files));
		next.mark();
		this.journal = next;
		return garbage;
	}

	/**
	 * Have releases refuse the directory that do not know what is to be written next.
	 * @param promises what will be promised
	 * @throws IOException if that fails
	 */
	void prepare(PersistentState promises) throws IOException {
		Superblock next = this.superblock.before(promises);
		if (next != this.superblock) {
			write(next);
		}
	}

	/**
	 * Count a checkpoint file that was published. The journal before the one written
	 * earlier is not needed any more.
	 * @param file the file
	 * @return names of files that can be removed
	 * @throws IOException if that fails
	 */
	List<String> keep(CheckpointFile file) throws IOException {
		Journal current = this.journal;
		Superblock before = this.superblock;
		if (current == null || before.generation() != file.generation()) {
			return List.of(file.fileName());
		}
		List<CheckpointFile> kept = new ArrayList<>(List.of(file));
		List<String> garbage = new ArrayList<>();
		long base = before.journalBase();
		for (CheckpointFile earlier : before.checkpoints()) {
			if (kept.size() == 1) {
				kept.add(earlier);
				base = earlier.opNumber();
			}
			else {
				garbage.add(earlier.fileName());
			}
		}
		garbage.addAll(current.dropThrough(base));
		write(before.withCheckpoints(kept, base, current.firstSegment()));
		return garbage;
	}

	private void write(Superblock next) throws IOException {
		this.superblockFile.write(next);
		this.superblock = next;
	}

}
