package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.storage.StorageLanes.Lane;
import org.jspecify.annotations.Nullable;

/**
 * Performs a replica's queued disk writes. Appends and syncs journal batches (group
 * commit), and writes checkpoint files in the background. An exception stops all further
 * work, unless it was caused by the removal of files. In that case, nothing is reported
 * as durable until the whole state has been written again.
 * <p>
 * A batch waits if the {@link DiskBudget} has no room for it. The worker then frees space
 * by finishing the checkpoint in progress, by dropping the older checkpoint, or as a last
 * resort by writing the whole state again.
 */
final class StorageWorker {

	private final StorageQueue queue;

	private final StateFiles files;

	private final JournalContext context;

	private final DiskBudget budget;

	private final StorageLanes lanes;

	private final StorageListener listener;

	private final BooleanSupplier stopped;

	private final Consumer<Exception> failure;

	private final CheckpointWrite checkpointWrite;

	private final Housekeeping housekeeping;

	private StorageQueue.@Nullable Offer offered;

	private boolean preparingSpare;

	/**
	 * Describes the loss if storage files were deleted or replaced while in use. Reset to
	 * {@code null} once the whole state has been written again.
	 */
	private volatile @Nullable String loss;

	/** The number of file losses. Background work from before a loss is abandoned. */
	private volatile long losses;

	private long checkedSyncCount;

	/** Whether background work was submitted since a batch last waited for it. */
	private volatile boolean hasBackgroundWork;

	private boolean droppingFallback;

	/** The obsolete files that are yet to be deleted, which may make enough room. */
	private final Set<String> obsolete = ConcurrentHashMap.newKeySet();

	/** Whether the last batch had several tasks, which suggests concurrent commands. */
	private boolean sharedLastSync;

	/** Whether a batch was dropped, and the whole state has not been written since. */
	private boolean hasDroppedBatch;

	@FunctionalInterface
	private interface Work {

		void run() throws IOException;

	}

	StorageWorker(StorageQueue queue, StateFiles files, StorageListener listener, BooleanSupplier stopped,
			Consumer<Exception> failure) {
		this.queue = queue;
		this.files = files;
		this.context = files.context();
		this.budget = new DiskBudget(files);
		this.lanes = files.context().lanes();
		this.checkpointWrite = new CheckpointWrite(this.context);
		this.housekeeping = new Housekeeping(this.context, this::isHousekeepingUrgent);
		this.listener = listener;
		this.stopped = stopped;
		this.failure = failure;
	}

	Superblock superblock() {
		return this.files.superblock();
	}

	CheckpointWrite checkpointWrite() {
		return this.checkpointWrite;
	}

	@Nullable String loss() {
		return this.loss;
	}

	long losses() {
		return this.losses;
	}

	long latestFileBytes() {
		return superblock().latestFileBytes();
	}

	/**
	 * Check that the storage files still exist. If nothing was synced since the last
	 * check, also sync a file, to detect a hanging disk. Runs on the journal's thread.
	 */
	void check() {
		run(() -> {
			if (this.loss != null || this.files.journal() == null) {
				return;
			}
			String problem = this.files.findLoss();
			if (problem != null) {
				lose(problem);
			}
			else if (this.checkedSyncCount == this.context.meter().syncCount()) {
				this.context.directory().sync(SyncedMark.FILE);
			}
			this.checkedSyncCount = this.context.meter().syncCount();
		});
	}

	/**
	 * Write the next batch of queued tasks to the journal. Runs on the journal's thread.
	 */
	void write() {
		if (this.sharedLastSync) {
			// On a saturated CPU, this thread would otherwise preempt those that are
			// about to add entries, and each sync would cover only a few
			this.lanes.yieldCpu();
		}
		StorageQueue.Batch batch = this.queue.take(this.context.options().batchBytes());
		this.sharedLastSync = batch.tasks().size() > 1;
		writeWhenRoom(batch);
	}

	private void writeWhenRoom(StorageQueue.Batch batch) {
		Step step = Step.WRITE;
		try {
			step = this.stopped.getAsBoolean() ? step : nextStep(batch);
		}
		catch (IOException | RuntimeException ex) {
			onError(ex);
		}
		switch (step) {
			case WRITE -> {
				run(() -> write(batch));
				if (!this.stopped.getAsBoolean()) {
					this.lanes.execute(Lane.COMMIT, () -> sync(batch.upTo()));
				}
			}
			case AWAIT_BACKGROUND_WORK -> {
				this.hasBackgroundWork = false;
				this.lanes.execute(Lane.BACKGROUND, () -> this.lanes.execute(Lane.COMMIT, () -> writeWhenRoom(batch)));
			}
			case AWAIT_WHOLE_STATE -> {
				this.hasDroppedBatch = true;
				this.queue.abandon();
				writeNext();
			}
		}
	}

	private Step nextStep(StorageQueue.Batch batch) throws IOException {
		Journal journal = journal();
		StorageQueue.Replace state = batch.wholeState();
		if (journal == null) {
			return Step.WRITE;
		}
		long neededBytes = (state != null) ? this.budget.neededBytes(state, this.checkpointWrite.isInProgress())
				: journal.growthBytes(batch.bytes());
		if (neededBytes == 0 && this.budget.isMeasured()) {
			return Step.WRITE;
		}
		this.budget.measure(journal, neededBytes);
		if (this.budget.shouldDropFallback() && !this.droppingFallback && this.obsolete.isEmpty()) {
			verifyAndDropFallback(superblock().checkpoints().getFirst());
		}
		if (this.budget.hasRoom()) {
			return Step.WRITE;
		}
		if (this.hasBackgroundWork) {
			return Step.AWAIT_BACKGROUND_WORK;
		}
		// If nothing can free space, use what is left. The volume may yet be enlarged
		return (state == null && this.budget.isWorthRewriting(journal)) ? Step.AWAIT_WHOLE_STATE : Step.WRITE;
	}

	private void verifyAndDropFallback(CheckpointFile latest) {
		this.droppingFallback = true;
		inBackground(this.losses, () -> {
			// A new state may have replaced the file meanwhile
			boolean intact = !isLatest(latest) || this.files.checkpointFiles().isIntact(latest, true);
			this.lanes.execute(Lane.COMMIT, () -> run(() -> {
				this.droppingFallback = false;
				if (this.loss != null || !isLatest(latest)) {
					return;
				}
				if (intact) {
					remove(this.files.dropFallback());
				}
				else {
					this.context.directory().delete(latest.fileName());
					lose("'%s' is damaged".formatted(latest.fileName()));
				}
			}));
		});
	}

	private boolean isLatest(CheckpointFile file) {
		return superblock().checkpoints().indexOf(file) == 0;
	}

	private void write(StorageQueue.Batch batch) throws IOException {
		Journal journal = journal();
		if (journal != null && batch.wholeState() == null) {
			journal.reserve(batch.bytes());
			if (journal.needsSpareSoon()) {
				prepareSpare();
			}
		}
		for (StorageQueue.Task task : batch.tasks()) {
			perform(task);
		}
		journal = journal();
		if (journal != null && batch.bytes() > 0) {
			journal.commit(batch.commitNumber());
			journal.write();
		}
	}

	private @Nullable Journal journal() {
		return (this.loss == null) ? this.files.journal() : null;
	}

	private void sync(long upTo) {
		run(() -> {
			Journal journal = journal();
			if (journal != null) {
				journal.sync();
				journal.mark();
			}
			if (this.loss == null && !this.hasDroppedBatch) {
				this.listener.stored(upTo);
				writeOffered();
			}
		});
		writeNext();
	}

	private void writeNext() {
		if (!this.stopped.getAsBoolean() && this.queue.next()) {
			this.lanes.execute(Lane.COMMIT, this::write);
		}
	}

	private void writeOffered() {
		StorageQueue.Offer offer = this.offered;
		if (offer != null && offer.checkpoint().opNumber() <= superblock().latestOpNumber()) {
			// Its file would take the name of a retained one
			cancelOffer();
		}
		else if (offer != null) {
			// Write the checkpoint file only now that the journal is synced, because a
			// restart expects the journal to reach at least to the checkpoint
			this.offered = null;
			long generation = superblock().generation();
			long before = this.losses;
			inBackground(before, () -> writeTemporary(offer, generation, before));
		}
	}

	private void perform(StorageQueue.Task task) throws IOException {
		Journal journal = this.files.journal();
		switch (task) {
			case StorageQueue.Append(var entry) -> {
				if (journal == null) {
					throw new IllegalStateException("The journal is not open");
				}
				journal.append(entry);
			}
			case StorageQueue.Persist(var persistentState) when journal != null -> {
				this.files.prepare(persistentState);
				journal.persist(persistentState);
			}
			case StorageQueue.Persist(var persistentState) ->
				startGeneration(new StorageQueue.Replace(0, null, List.of(), persistentState));
			case StorageQueue.Replace replace when journal != null && replace.checkpoint() == null -> {
				this.files.prepare(replace.persistentState());
				journal.replace(replace.keep(), replace.suffix(), replace.persistentState());
			}
			case StorageQueue.Replace replace -> startGeneration(replace);
			case StorageQueue.Rewrite(var state) -> rewrite(state);
			case StorageQueue.Offer offer -> {
				Objects.requireNonNull(journal).repeatStateRecord();
				this.offered = offer;
			}
			case StorageQueue.Commit _ -> {
			}
		}
	}

	private void rewrite(StorageQueue.Replace state) throws IOException {
		if (this.loss != null) {
			this.files.reclaim();
		}
		startGeneration(state);
		this.listener.onNotice("The whole state was written to the directory %s again, because %s"
			.formatted(this.context.directory().location(), (this.loss != null) ? "files were lost"
					: "too many entries were waiting for the disk or for room on it"));
		this.loss = null;
		this.hasDroppedBatch = false;
		this.checkpointWrite.end();
	}

	private void startGeneration(StorageQueue.Replace state) throws IOException {
		cancelOffer();
		checkVolumeHolds(state.checkpoint());
		remove(this.files.install(state.checkpoint(), state.suffix(), state.persistentState(), (_) -> checkOpen()));
	}

	/**
	 * Refuse the first state of a replica if its volume is too small for it.
	 */
	private void checkVolumeHolds(@Nullable Checkpoint checkpoint) throws IOException {
		if (checkpoint != null && this.files.journal() == null) {
			long stateBytes = checkpoint.snapshot().encodedBytes();
			long neededBytes = this.context.options().minVolumeBytes(stateBytes);
			long volumeBytes = this.context.directory().totalBytes();
			if (volumeBytes < neededBytes) {
				throw new IOException("Its volume has %s bytes, and the state of %s bytes needs a volume of at least %s"
					.formatted(volumeBytes, stateBytes, neededBytes));
			}
		}
	}

	/**
	 * Discard an offered checkpoint, because it does not follow the stored state.
	 */
	private void cancelOffer() {
		if (this.offered != null) {
			this.offered = null;
			this.checkpointWrite.end();
		}
	}

	/**
	 * Write a checkpoint to a temporary file, subject to the rate limit. Runs in the
	 * background lane.
	 */
	private void writeTemporary(StorageQueue.Offer offer, long generation, long lossesBefore) throws IOException {
		CheckpointFile file = this.files.checkpointFiles()
			.write(offer.checkpoint(), generation, this.lanes.currentTimeMillis(), this.housekeeping, this::pace);
		inBackground(lossesBefore, () -> {
			boolean replacesPrevious = this.budget.shouldReplacePrevious(file)
					&& this.files.checkpointFiles().isIntact(file, false);
			this.files.checkpointFiles().publish(file);
			Runnable retain = () -> retain(file, replacesPrevious, offer.purges());
			this.lanes.execute(Lane.COMMIT, offer.purges() ? () -> renewSpare(lossesBefore, retain) : retain);
		});
	}

	/**
	 * Replace the spare, which may be a former segment, with a file of zeros.
	 * @param next runs on the journal's thread afterwards
	 */
	private void renewSpare(long lossesBefore, Runnable next) {
		if (this.losses == lossesBefore) {
			run(this.context.spare()::discard);
		}
		inBackground(lossesBefore, () -> {
			this.context.spare().allocate(this.housekeeping);
			this.lanes.execute(Lane.COMMIT, next);
		});
	}

	private void pace(long bytes) throws IOException {
		checkOpen();
		this.checkpointWrite.pace(bytes, this.budget.isCheckpointUrgent(bytes));
	}

	/**
	 * Return whether the journal or a shutdown waits for background work, or soon may.
	 */
	private boolean isHousekeepingUrgent() {
		return !this.budget.hasRoom() || this.checkpointWrite.isHurried() || this.stopped.getAsBoolean()
				|| (this.checkpointWrite.isInProgress()
						&& this.budget.isCheckpointUrgent(this.checkpointWrite.writtenBytes()));
	}

	private void checkOpen() throws IOException {
		if (this.stopped.getAsBoolean()) {
			throw new IOException("The storage is closed");
		}
	}

	private void retain(CheckpointFile file, boolean replacesPrevious, boolean purges) {
		run(() -> {
			if (this.loss == null) {
				if (purges) {
					// Do this first, because a restart repeats a purge only until its
					// checkpoint is registered
					Objects.requireNonNull(journal()).closeSegments();
				}
				remove(this.files.register(file), !purges);
				if (replacesPrevious && isLatest(file)) {
					remove(this.files.dropFallback());
				}
			}
			this.checkpointWrite.end();
		});
	}

	private void remove(List<String> files) {
		remove(files, true);
	}

	private void remove(List<String> files, boolean reusable) {
		this.obsolete.addAll(files);
		inBackground(this.losses, () -> {
			for (String file : files) {
				if (reusable) {
					this.context.spare().recycle(file, this.housekeeping);
				}
				else {
					this.housekeeping.delete(file);
				}
				this.obsolete.remove(file);
			}
		});
	}

	private void prepareSpare() {
		if (!this.context.spare().isReady() && !this.preparingSpare) {
			this.preparingSpare = true;
			inBackground(this.losses, () -> {
				this.context.spare().allocate(this.housekeeping);
				this.lanes.execute(Lane.COMMIT, () -> this.preparingSpare = false);
			});
		}
	}

	/**
	 * Run work on the background I/O thread, unless storage files are lost before then.
	 */
	private void inBackground(long lossesBefore, Work work) {
		this.lanes.execute(Lane.BACKGROUND, () -> {
			try {
				if (!this.stopped.getAsBoolean() && this.losses == lossesBefore) {
					work.run();
				}
			}
			catch (IOException | RuntimeException ex) {
				this.lanes.execute(Lane.COMMIT, () -> {
					if (this.losses == lossesBefore) {
						onError(ex);
					}
				});
			}
		});
		this.hasBackgroundWork = true;
	}

	private void run(Work work) {
		try {
			if (!this.stopped.getAsBoolean()) {
				work.run();
			}
		}
		catch (IOException | RuntimeException ex) {
			onError(ex);
		}
	}

	private void onError(Exception ex) {
		if (this.stopped.getAsBoolean()) {
			return;
		}
		if (this.loss != null) {
			// Rewriting the lost files has failed. Try again later instead of stopping
			// the replica, because its memory may hold the only remaining state
			this.loss = describe("it cannot be written again: " + ex);
			this.queue.abandon();
			return;
		}
		String problem = (ex instanceof NoSuchFileException) ? ex.getMessage() + " is missing" : this.files.findLoss();
		if (problem != null) {
			lose(problem);
		}
		else {
			this.failure.accept(ex);
			// Unblock any thread that is waiting for the checkpoint
			this.checkpointWrite.end();
		}
	}

	@SuppressWarnings("NonAtomicVolatileUpdate") // Only the worker thread writes
	private void lose(String problem) {
		this.loss = describe(problem);
		this.losses++;
		this.preparingSpare = false;
		this.droppingFallback = false;
		this.obsolete.clear();
		this.queue.abandon();
		this.listener
			.onNotice(this.loss + ". This member does not count as durable until it has written its state again");
	}

	private String describe(String problem) {
		return "The directory %s has lost files while in use: %s".formatted(this.context.directory().location(),
				problem);
	}

	/** What to do with a batch. */
	private enum Step {

		WRITE, AWAIT_BACKGROUND_WORK, AWAIT_WHOLE_STATE

	}

}
