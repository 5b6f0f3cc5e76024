package dev.viewstamped.internal.io.storage;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.viewstamped.internal.io.storage.StorageLanes.Lane;
import dev.viewstamped.internal.protocol.state.Checkpoint;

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
	private static final int HURRY = 4;

	private final StorageQueue queue;

	private final StateFiles files;

	private final JournalContext context;

	private final StorageLanes lanes;

	private final StorageListener listener;

	private final BooleanSupplier over;

	private final Consumer<Exception> failure;

	/** Held from the time a checkpoint is offered until it has been written. */
	private final Semaphore writing = new Semaphore(1);

	private volatile boolean hurried;

	private volatile long writingOpNumber;

	private volatile long writtenBytes;

	private @Nullable Checkpoint offered;

	private boolean makingSpare;

	/**
	 * A unit of work that may throw an {@link IOException}.
	 */
	@FunctionalInterface
	private interface Work {

		void run() throws IOException;

	}

	StorageWorker(StorageQueue queue, StateFiles files, StorageListener listener, BooleanSupplier over,
			Consumer<Exception> failure) {
		this.queue = queue;
		this.files = files;
		this.context = files.context();
		this.lanes = files.context().lanes();
		this.listener = listener;
		this.over = over;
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
		return this.context.options().checkpointBytesPerSecond() * (this.hurried ? HURRY : 1);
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
				makeSpare();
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
				this.lanes.execute(Lane.BACKGROUND, () -> writeAside(checkpoint, generation));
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
		else if (task instanceof StorageQueue.Promise promise) {
			if (journal != null) {
				this.files.prepare(promise.promises());
				journal.promise(promise.promises());
			}
			else {
				begin(new StorageQueue.Replace(0, null, List.of(), promise.promises()));
			}
		}
		else if (task instanceof StorageQueue.Replace replace) {
			if (journal != null && replace.checkpoint() == null) {
				this.files.prepare(replace.promises());
				journal.replace(replace.keep(), replace.suffix(), replace.promises());
			}
			else {
				begin(replace);
			}
		}
		else if (task instanceof StorageQueue.Offer offer) {
			this.offered = offer.checkpoint();
		}
	}

	private void begin(StorageQueue.Replace state) throws IOException {
		cancelOffer();
		remove(this.files.begin(state.checkpoint(), state.suffix(), state.promises(), (bytes) -> goOn()));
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
	private void writeAside(Checkpoint checkpoint, long generation) {
		run(() -> {
			this.writingOpNumber = checkpoint.opNumber();
			CheckpointFile file = this.files.checkpointFiles()
				.write(checkpoint, generation, this.lanes.currentTimeMillis(), this::pace);
			this.lanes.execute(Lane.BACKGROUND, () -> publish(file));
		});
	}

	private void pace(long bytes) throws IOException {
		goOn();
		long more = bytes - this.writtenBytes;
		this.writtenBytes = bytes;
		this.lanes.pause(more * 1_000_000_000 / bytesPerSecond());
	}

	private void goOn() throws IOException {
		if (this.over.getAsBoolean()) {
			throw new IOException("The storage is closed");
		}
	}

	private void publish(CheckpointFile file) {
		run(() -> {
			this.files.checkpointFiles().publish(file);
			this.lanes.execute(Lane.COMMIT, () -> keep(file));
		});
	}

	private void keep(CheckpointFile file) {
		run(() -> {
			remove(this.files.keep(file));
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

	private void makeSpare() {
		if (!this.context.spare().isReady() && !this.makingSpare) {
			this.makingSpare = true;
			this.lanes.execute(Lane.BACKGROUND, () -> run(() -> {
				this.context.spare().make();
				this.lanes.execute(Lane.COMMIT, () -> this.makingSpare = false);
			}));
		}
	}

	private void run(Work work) {
		if (this.over.getAsBoolean()) {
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
