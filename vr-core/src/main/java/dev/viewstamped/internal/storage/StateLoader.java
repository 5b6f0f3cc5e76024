package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Restores a replica's state from the superblock, checkpoint and journal at startup, or
 * marks the state as lost if data is wrong, truncated or missing. An I/O error says
 * nothing about the data, so it fails the start instead. Every read precedes the first
 * write.
 */
final class StateLoader {

	/** The most segments that the journal may have beyond those that its size needs. */
	private static final int MAX_EXCESS_SEGMENTS = 32;

	private final JournalContext context;

	private final StorageDirectory directory;

	private final CheckpointFiles checkpointFiles;

	private final SuperblockFile superblockFile;

	private final StorageIdentity identity;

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

	StateLoader(JournalContext context, CheckpointFiles checkpointFiles, StorageIdentity identity,
			Consumer<String> messages) {
		this.context = context;
		this.directory = context.directory();
		this.checkpointFiles = checkpointFiles;
		this.superblockFile = new SuperblockFile(context.directory(), context.newestFormat());
		this.identity = identity;
		this.messages = messages;
	}

	/**
	 * Read the stored state, and make sure that it is durable.
	 * @param replacing whether to leave the stored state unread, because another will
	 * replace it
	 * @throws StorageException if an I/O error occurs, in which case no data is lost
	 */
	Loaded load(boolean replacing) {
		List<String> names;
		Writes writes;
		try {
			names = this.directory.list();
			writes = read(names, replacing);
		}
		catch (IOException ex) {
			throw StorageException.unreadable(this.directory, ex);
		}
		try {
			this.checkpointFiles.deleteTemporary(names);
			return writes.perform();
		}
		catch (IOException ex) {
			throw StorageException.unwritable(this.directory, ex);
		}
	}

	private Writes read(List<String> names, boolean replacing) throws IOException {
		this.context.spare().open();
		Superblock found = this.superblockFile.read();
		if (found == null) {
			Superblock created = Superblock.empty(this.identity);
			if (this.superblockFile.exists()) {
				return () -> lost(created, "No slot of the superblock is readable");
			}
			boolean hasLeftoverFiles = names.stream()
				.anyMatch((name) -> SegmentHeader.segment(name) > 0 || CheckpointFile.isName(name));
			return () -> hasLeftoverFiles ? lost(created, "The superblock is missing") : create(created, null);
		}
		if (replacing) {
			return () -> new Loaded(files(found, null), null, null);
		}
		if (found.state() != Superblock.State.STORED) {
			return () -> {
				this.superblockFile.write(found);
				boolean lost = found.state() == Superblock.State.LOST;
				return new Loaded(files(found, null), null, lost ? reportUntrusted() : null);
			};
		}
		try {
			return readStored(found, names);
		}
		catch (MalformedDataException ex) {
			return () -> lost(found, String.valueOf(ex.getMessage()));
		}
	}

	private Writes readStored(Superblock found, List<String> names) throws IOException {
		StateReader.Contents contents = new StateReader(this.directory, this.checkpointFiles,
				this.context.options().loadLimitBytes(), this.messages)
			.read(found);
		StoredState state = contents.state();
		JournalScan scan = contents.scan();
		ByteBuffer unsynced = scan.readUnsynced();
		Superblock intact = found.upgradedFor(state.persistentState(), this.context.newestFormat())
			.withCheckpoints(contents.checkpoints(), found.journalBase(), found.firstSegment());
		boolean full = !this.context.spare().hasRoom();
		Superblock current = (full && !intact.checkpoints().isEmpty()) ? withoutFallback(intact, scan) : intact;
		return () -> {
			// Write and sync the superblock before deleting the files that it makes
			// obsolete, because the previous process may have crashed before syncing it
			this.superblockFile.write(current);
			removeObsoleteFiles(names, current.firstSegment(), scan.last().number(), current.checkpoints());
			if (full) {
				this.directory.trim(SegmentHeader.fileName(scan.last().number()), scan.last().bytes());
			}
			Journal journal = Journal.resume(this.context, current, scan, unsynced, state.persistentState());
			StateFiles files = files(current, journal);
			compact(files, journal, state);
			return new Loaded(files, state, null);
		};
	}

	/**
	 * Write the state again if the journal has many short segments. Each start begins
	 * one, and a replica that writes little takes no checkpoint that would drop them.
	 */
	private void compact(StateFiles files, Journal journal, StoredState state) throws IOException {
		JournalMeter meter = this.context.meter();
		// A segment that has been written to its end can be half empty
		if (meter.segments() - 2 * meter.bytes() / this.context.options().segmentBytes() <= MAX_EXCESS_SEGMENTS) {
			return;
		}
		DiskBudget budget = new DiskBudget(files);
		budget.measure(journal, budget.neededBytes(
				new StorageQueue.Replace(0, state.checkpoint(), state.entries(), state.persistentState()), false));
		if (budget.hasRoom()) {
			List<String> obsolete = files.install(state.checkpoint(), state.entries(), state.persistentState(), (_) -> {
			});
			for (String name : obsolete) {
				this.context.spare().recycle(name, Housekeeping.atFullSpeed(this.context));
			}
		}
	}

	/**
	 * Give up the older checkpoint, and the journal up to the latest one, which has just
	 * been read.
	 */
	private static Superblock withoutFallback(Superblock superblock, JournalScan scan) {
		long base = superblock.latestOpNumber();
		Segment first = scan.segments()
			.stream()
			.filter((segment) -> segment.maxOpNumber() > base)
			.findFirst()
			.orElse(scan.last());
		return superblock.withCheckpoints(superblock.checkpoints().subList(0, 1), base, first.number());
	}

	/**
	 * The disk writes that complete loading, deferred until all reads have succeeded.
	 */
	@FunctionalInterface
	private interface Writes {

		Loaded perform() throws IOException;

	}

	private void removeObsoleteFiles(List<String> present, long firstSegment, long lastSegment,
			List<CheckpointFile> checkpoints) throws IOException {
		List<String> names = checkpoints.stream().map(CheckpointFile::fileName).toList();
		for (String name : present) {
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
		return new StateFiles(this.context, this.superblockFile, this.checkpointFiles, superblock, journal,
				this.identity);
	}

}
