package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.storage.StorageLanes.Lane;
import org.jspecify.annotations.Nullable;

/**
 * Performs a replica's queued disk writes. Appends and syncs journal batches (group
 * commit), and writes checkpoint files in the background. The first exception stops all
 * further work.
 */
final class StorageWorker {

	/**
	 * The factor by which checkpoint writes speed up on shutdown, once the journal is
	 * complete.
	 */
	private static final int SHUTDOWN_RATE_FACTOR = 4;

	private final StorageQueue queue;

	private final StateFiles files;

	private final JournalContext context;

	private final StorageLanes lanes;

	private final StorageListener listener;

	private final BooleanSupplier stopped;

	private final Consumer<Exception> failure;

	/** Held from the time a checkpoint is offered until it has been written. */
	private final Semaphore writing = new Semaphore(1);

	private volatile boolean hurried;

	private volatile long writingOpNumber;

	private volatile long writtenBytes;

	private @Nullable Checkpoint offered;

	private boolean preparingSpare;

	/**
	 * A unit of work that may throw an {@link IOException}.
	 */
	@FunctionalInterface
	private interface Work {

		void run() throws IOException;

	}

	StorageWorker(StorageQueue queue, StateFiles files, StorageListener listener, BooleanSupplier stopped,
			Consumer<Exception> failure) {
		this.queue = queue;
		this.files = files;
		this.context = files.context();
		this.lanes = files.context().lanes();
		this.listener = listener;
		this.stopped = stopped;
		this.failure = failure;
	}

	Superblock superblock() {
		return this.files.superblock();
	}

	/**
	 * Wait until no checkpoint is being written, and acquire the permit to write the next
	 * one.
	 * @return whether the next checkpoint may be offered
	 */
	boolean beginWriting(long timeoutNanos) {
		try {
			return this.writing.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	void endWriting() {
		this.writing.release();
	}

	/**
	 * Raise the checkpoint write rate, because the replica is shutting down.
	 * @return the new rate in bytes per second
	 */
	long hurry() {
		this.hurried = true;
		return bytesPerSecond();
	}

	private long bytesPerSecond() {
		return this.context.options().checkpointBytesPerSecond() * (this.hurried ? SHUTDOWN_RATE_FACTOR : 1);
	}

	long writingOpNumber() {
		return this.writingOpNumber;
	}

	long writtenBytes() {
		return this.writtenBytes;
	}

	long latestFileBytes() {
		Superblock current = superblock();
		return current.checkpoints().isEmpty() ? 0 : current.checkpoints().get(0).bytes();
	}

	/**
	 * Write the next batch. Runs in the commit lane.
	 */
	void write() {
		run(() -> {
			StorageQueue.Batch batch = this.queue.take(this.context.options().batchBytes());
			Journal journal = this.files.journal();
			if (journal != null) {
				journal.reserve(batch.bytes());
				if (journal.needsSpareSoon()) {
					prepareSpare();
				}
			}
			for (StorageQueue.Task task : batch.tasks()) {
				perform(task);
			}
			journal = this.files.journal();
			if (journal != null && batch.bytes() > 0) {
				journal.commit(batch.commitNumber());
				journal.write();
			}
			this.lanes.execute(Lane.COMMIT, () -> sync(batch.upTo()));
		});
	}

	private void sync(long upTo) {
		run(() -> {
			Journal journal = this.files.journal();
			if (journal != null) {
				journal.sync();
				journal.mark();
			}
			this.listener.stored(upTo);
			Checkpoint checkpoint = this.offered;
			if (checkpoint != null) {
				// All entries up to the checkpoint are now durable, as the journal reader
				// requires
				this.offered = null;
				long generation = superblock().generation();
				this.lanes.execute(Lane.BACKGROUND, () -> writeTemporary(checkpoint, generation));
			}
			if (this.queue.next()) {
				this.lanes.execute(Lane.COMMIT, this::write);
			}
		});
	}

	private void perform(StorageQueue.Task task) throws IOException {
		Journal journal = this.files.journal();
		if (task instanceof StorageQueue.Append append) {
			if (journal == null) {
				throw new IllegalStateException("The journal is not open");
			}
			journal.append(append.entry());
		}
		else if (task instanceof StorageQueue.Persist persist) {
			if (journal != null) {
				this.files.prepare(persist.persistentState());
				journal.persist(persist.persistentState());
			}
			else {
				startGeneration(new StorageQueue.Replace(0, null, List.of(), persist.persistentState()));
			}
		}
		else if (task instanceof StorageQueue.Replace replace) {
			if (journal != null && replace.checkpoint() == null) {
				this.files.prepare(replace.persistentState());
				journal.replace(replace.keep(), replace.suffix(), replace.persistentState());
			}
			else {
				startGeneration(replace);
			}
		}
		else if (task instanceof StorageQueue.Offer offer) {
			Objects.requireNonNull(journal).restate();
			this.offered = offer.checkpoint();
		}
	}

	private void startGeneration(StorageQueue.Replace state) throws IOException {
		cancelOffer();
		remove(this.files.install(state.checkpoint(), state.suffix(), state.persistentState(), (bytes) -> checkOpen()));
	}

	/**
	 * Discard an offered checkpoint, because it does not match the new state.
	 */
	private void cancelOffer() {
		if (this.offered != null) {
			this.offered = null;
			endWriting();
		}
	}

	/**
	 * Write a checkpoint to a temporary file, subject to the rate limit. Runs in the
	 * background lane.
	 */
	private void writeTemporary(Checkpoint checkpoint, long generation) {
		run(() -> {
			this.writingOpNumber = checkpoint.opNumber();
			CheckpointFile file = this.files.checkpointFiles()
				.write(checkpoint, generation, this.lanes.currentTimeMillis(), this::pace);
			this.lanes.execute(Lane.BACKGROUND, () -> publish(file));
		});
	}

	private void pace(long bytes) throws IOException {
		checkOpen();
		long addedBytes = bytes - this.writtenBytes;
		this.writtenBytes = bytes;
		this.lanes.pause(addedBytes * 1_000_000_000 / bytesPerSecond());
	}

	private void checkOpen() throws IOException {
		if (this.stopped.getAsBoolean()) {
			throw new IOException("The storage is closed");
		}
	}

	private void publish(CheckpointFile file) {
		run(() -> {
			this.files.checkpointFiles().publish(file);
			this.lanes.execute(Lane.COMMIT, () -> retain(file));
		});
	}

	private void retain(CheckpointFile file) {
		run(() -> {
			remove(this.files.register(file));
			this.writingOpNumber = 0;
			this.writtenBytes = 0;
			endWriting();
		});
	}

	private void remove(List<String> files) {
		this.lanes.execute(Lane.BACKGROUND, () -> run(() -> {
			for (String file : files) {
				this.context.spare().recycle(file);
			}
		}));
	}

	private void prepareSpare() {
		if (!this.context.spare().isReady() && !this.preparingSpare) {
			this.preparingSpare = true;
			this.lanes.execute(Lane.BACKGROUND, () -> run(() -> {
				this.context.spare().allocate();
				this.lanes.execute(Lane.COMMIT, () -> this.preparingSpare = false);
			}));
		}
	}

	private void run(Work work) {
		if (this.stopped.getAsBoolean()) {
			return;
		}
		try {
			work.run();
		}
		catch (IOException | RuntimeException ex) {
			this.failure.accept(ex);
			// Unblock any thread that is waiting for the checkpoint
			endWriting();
		}
	}

}
