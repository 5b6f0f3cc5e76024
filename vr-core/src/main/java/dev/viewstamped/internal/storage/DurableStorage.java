package dev.viewstamped.internal.storage;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.DiskStatus;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.storage.StorageLanes.Lane;
import org.jspecify.annotations.Nullable;

/**
 * A replica's on-disk storage, consisting of a write-ahead journal with group commit and
 * of checkpoint files that bound the journal's length. Each instance serves one
 * incarnation of a replica. All methods except {@link #report()}, {@link #salvage()} and
 * {@link #close()} are called on the replica's loop.
 */
public final class DurableStorage implements Storage, AutoCloseable {

	/**
	 * A checkpoint is written once the journal has grown by the size of the previous
	 * checkpoint file divided by this value.
	 */
	private static final int CHECKPOINT_DIVISOR = 2;

	/**
	 * At shutdown, a checkpoint is written if the journal has grown by the size of the
	 * previous checkpoint file divided by this value. From that size on, writing a
	 * checkpoint is faster than replaying the journal at the next start.
	 */
	private static final int SHUTDOWN_CHECKPOINT_DIVISOR = 8;

	/**
	 * How long the commit-number must be unchanged before it is written by itself.
	 */
	private static final long IDLE_NANOS = 250_000_000;

	/** The interval between checks for lost files, and between rewrites of the state. */
	private static final long CHECK_NANOS = 500_000_000;

	private final StorageDirectory directory;

	private final StorageIdentity identity;

	private final boolean replacing;

	private final DurableOptions options;

	private final StorageLanes lanes;

	private final StorageListener listener;

	private final JournalContext context;

	private final StorageQueue queue;

	private final long volumeQuotaBytes;

	private final AtomicBoolean failed = new AtomicBoolean();

	private volatile boolean closed;

	private volatile @Nullable StorageWorker worker;

	private volatile @Nullable String lost;

	private @Nullable StoredState found;

	private boolean hasState;

	private long submittedBytes;

	private long bytesAtOffer;

	private boolean commitUnwritten;

	/** Whether the commit-number has changed since the last tick. */
	private boolean commitChanged;

	private long commitChangedNanos;

	private volatile boolean checking;

	private @Nullable Long checkStartNanos;

	private @Nullable Long rewriteNanos;

	private DurableStorage(StorageDirectory directory, StorageIdentity identity, DurableOptions options,
			StorageLanes lanes, StorageListener listener, DirectoryFormat newest, boolean replacing) {
		this.directory = directory;
		this.replacing = replacing;
		this.identity = identity;
		this.options = options;
		this.lanes = lanes;
		this.listener = listener;
		this.queue = new StorageQueue(options.backlogBytes());
		this.context = JournalContext.of(directory, options, lanes, newest);
		long volumeBytes = directory.totalBytes();
		this.volumeQuotaBytes = options.outgrows(volumeBytes) ? options.quotaWithin(volumeBytes) : Long.MAX_VALUE;
	}

	/**
	 * Open the storage of a replica.
	 * @param directory the storage directory
	 * @param identity the replica that owns the storage
	 * @param options the size limits
	 * @param lanes the executors for disk operations, which are closed with the storage
	 * @param listener the listener for storage events
	 * @throws StorageException if the directory belongs to another replica, was written
	 * by an incompatible version, or cannot be read. The directory is left unchanged
	 */
	public static DurableStorage open(StorageDirectory directory, StorageIdentity identity, DurableOptions options,
			StorageLanes lanes, StorageListener listener) {
		return open(directory, identity, options, lanes, listener, DirectoryFormat.NEWEST);
	}

	/**
	 * Open the storage with a given newest supported format, to simulate another release.
	 */
	static DurableStorage open(StorageDirectory directory, StorageIdentity identity, DurableOptions options,
			StorageLanes lanes, StorageListener listener, DirectoryFormat newest) {
		identity.check(directory, newest);
		return new DurableStorage(directory, identity, options, lanes, listener, newest, false);
	}

	/**
	 * Open the storage of a replica that starts without state. Whatever the directory
	 * holds is not read, and remains until the first write replaces it and its owner
	 * atomically.
	 */
	public static DurableStorage openReplacing(StorageDirectory directory, StorageIdentity identity,
			DurableOptions options, StorageLanes lanes, StorageListener listener) {
		return new DurableStorage(directory, identity, options, lanes, listener, DirectoryFormat.NEWEST, true);
	}

	@Override
	public boolean isDurable() {
		return true;
	}

	/**
	 * {@inheritDoc}
	 * @throws StorageException in the same cases as {@link #readAhead()}
	 */
	@Override
	public @Nullable StoredState load() {
		StoredState state = readAhead();
		this.found = null;
		return state;
	}

	/**
	 * Read the state that {@link #load()} will return.
	 * @return the state, or {@code null} if there is none
	 * @throws StorageException if the existing state cannot be read or made durable, or
	 * was written by an incompatible version of this library. The replica must not start
	 * in that case, and no data is lost
	 */
	@Override
	public @Nullable StoredState readAhead() {
		if (this.worker == null) {
			StateLoader.Loaded loaded = new StateLoader(this.context, new CheckpointFiles(this.directory),
					this.identity, this.listener::onNotice)
				.load(this.replacing);
			this.found = loaded.state();
			this.hasState = this.found != null;
			this.lost = loaded.lost();
			this.submittedBytes = this.context.meter().bytes();
			this.worker = new StorageWorker(this.queue, loaded.files(), this.listener, this::isStopped, this::fail);
		}
		return this.found;
	}

	@Override
	public @Nullable String whyStateLost() {
		StorageWorker current = this.worker;
		return (current != null && current.superblock().state() == Superblock.State.LOST) ? this.lost : null;
	}

	@Override
	public @Nullable StoredState salvage() {
		StorageWorker current = this.worker;
		try {
			return (current != null && whyStateLost() != null)
					? new Salvage(this.directory).read(current.superblock(), this.options.loadLimitBytes()) : null;
		}
		catch (IOException ex) {
			throw StorageException.unreadable(this.directory, ex);
		}
	}

	@Override
	public void append(Entry entry) {
		if (!this.hasState) {
			throw new IllegalStateException("Log entries cannot be stored before the persistent state");
		}
		add(new StorageQueue.Append(entry));
	}

	@Override
	public void persist(PersistentState persistentState) {
		this.hasState = true;
		add(new StorageQueue.Persist(persistentState));
	}

	@Override
	public void replace(long keepUpTo, List<Entry> suffix, PersistentState persistentState) {
		if (!this.hasState && keepUpTo != 0) {
			throw new IllegalStateException("Cannot retain %s entries because there is no log".formatted(keepUpTo));
		}
		this.hasState = true;
		add(new StorageQueue.Replace(keepUpTo, null, suffix, persistentState));
	}

	@Override
	public void install(Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState) {
		this.hasState = true;
		add(new StorageQueue.Replace(checkpoint.opNumber(), checkpoint, suffix, persistentState));
		this.bytesAtOffer = this.submittedBytes;
	}

	@Override
	public void rewrite(@Nullable Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState) {
		long base = (checkpoint != null) ? checkpoint.opNumber() : 0;
		add(new StorageQueue.Rewrite(new StorageQueue.Replace(base, checkpoint, suffix, persistentState)));
		this.bytesAtOffer = this.submittedBytes;
	}

	@Override
	public long volumeQuotaBytes() {
		return this.volumeQuotaBytes;
	}

	@Override
	public boolean wantsCheckpoint() {
		StorageWorker current = this.worker;
		return current != null && isWorthWriting(current, CHECKPOINT_DIVISOR)
				&& !current.checkpointWrite().isInProgress();
	}

	@Override
	public void checkpoint(Checkpoint checkpoint) {
		StorageWorker current = this.worker;
		if (current != null && isWorthWriting(current, CHECKPOINT_DIVISOR)
				&& current.checkpointWrite().awaitPermit(0)) {
			offer(checkpoint, false);
		}
	}

	@Override
	public boolean acceptsPurge() {
		StorageWorker current = this.worker;
		return current != null && this.hasState && !isStopped() && !current.checkpointWrite().isInProgress();
	}

	@Override
	public void purge(Checkpoint checkpoint) {
		if (Objects.requireNonNull(this.worker).checkpointWrite().awaitPermit(0)) {
			offer(checkpoint, true);
		}
	}

	private boolean isWorthWriting(StorageWorker current, int divisor) {
		return this.hasState && !isStopped() && this.submittedBytes - this.bytesAtOffer >= Math
			.max(this.options.checkpointBytes(), current.latestFileBytes() / divisor);
	}

	private void offer(Checkpoint checkpoint, boolean purges) {
		this.bytesAtOffer = this.submittedBytes;
		this.queue.add(new StorageQueue.Offer(checkpoint, purges));
		scheduleWrite();
	}

	/**
	 * Write a last checkpoint to speed up the next start, unless there is little log to
	 * replay after the checkpoint on disk. Call this during a graceful shutdown, after
	 * the loop has stopped.
	 * @param state takes a checkpoint of the applied state, if there is one
	 * @param timeout the maximum time to spend. A write that is incomplete by then is
	 * abandoned, and one that is known to take longer is not started
	 */
	public void finish(Supplier<Optional<Checkpoint>> state, Duration timeout) {
		StorageWorker current = this.worker;
		if (current == null || isStopped() || this.queue.isAbandoned()) {
			return;
		}
		long endNanos = this.lanes.nanoTime() + timeout.toNanos();
		long maxBytes = current.checkpointWrite().hurry() * timeout.toMillis() / 1000;
		this.directory.hurry();
		if (current.checkpointWrite().awaitPermit(timeout.toNanos())
				&& isWorthWriting(current, SHUTDOWN_CHECKPOINT_DIVISOR) && current.latestFileBytes() <= maxBytes) {
			state.get().filter((last) -> last.opNumber() > report().checkpointOpNumber()).ifPresent((last) -> {
				offer(last, false);
				current.checkpointWrite().awaitPermit(endNanos - this.lanes.nanoTime());
			});
		}
	}

	@Override
	public void commit(long commitNumber) {
		this.queue.commit(commitNumber);
		this.commitUnwritten = true;
		this.commitChanged = true;
	}

	@Override
	public DiskStatus poll(long nowNanos) {
		StorageWorker current = this.worker;
		if (current == null || !this.hasState || isStopped()) {
			return DiskStatus.HEALTHY;
		}
		writeIdleCommit(nowNanos);
		long unansweredNanos = check(current, nowNanos);
		boolean needsRewrite = this.queue.needsRewrite()
				&& (this.rewriteNanos == null || nowNanos - this.rewriteNanos >= CHECK_NANOS);
		if (needsRewrite) {
			this.rewriteNanos = nowNanos;
		}
		return new DiskStatus(unansweredNanos, current.loss(), needsRewrite);
	}

	/**
	 * Start the periodic check that the storage files still exist, if it is due.
	 * @return how long the current check has taken so far
	 */
	private long check(StorageWorker current, long nowNanos) {
		if (this.checkStartNanos == null) {
			this.checkStartNanos = nowNanos;
		}
		long elapsedNanos = nowNanos - this.checkStartNanos;
		if (this.checking) {
			return elapsedNanos;
		}
		if (elapsedNanos >= CHECK_NANOS) {
			this.checkStartNanos = nowNanos;
			this.checking = true;
			this.lanes.execute(Lane.COMMIT, () -> {
				current.check();
				this.checking = false;
			});
		}
		return 0;
	}

	/**
	 * Write the commit-number to the journal once the group is idle. Normally it is
	 * written only along with the next log entry. Without this write, a replica that
	 * restarts without a quorum would not know that the last commands are committed, and
	 * would omit them from a backup file.
	 */
	private void writeIdleCommit(long nowNanos) {
		if (this.commitChanged) {
			this.commitChanged = false;
			this.commitChangedNanos = nowNanos;
		}
		else if (this.commitUnwritten && nowNanos - this.commitChangedNanos >= IDLE_NANOS) {
			this.commitUnwritten = false;
			add(new StorageQueue.Commit());
			scheduleWrite();
		}
	}

	@Override
	public long flush() {
		long added = this.queue.added();
		if (added > 0) {
			scheduleWrite();
		}
		return added;
	}

	/**
	 * Return the storage status for operators. May be called on any thread.
	 */
	public StorageReport report() {
		JournalMeter meter = this.context.meter();
		StorageWorker current = this.worker;
		List<CheckpointFile> files = (current != null) ? current.superblock().checkpoints() : List.of();
		CheckpointFile latest = files.isEmpty() ? null : files.getFirst();
		return new StorageReport(this.directory.location(), this.failed.get(), meter.bytes(), meter.segments(),
				meter.syncCount(), meter.totalSyncNanos(), meter.lastSyncNanos(),
				(latest != null) ? latest.opNumber() : 0, (latest != null) ? latest.bytes() : 0,
				(current != null) ? current.losses() : 0);
	}

	/**
	 * Finish the current write and discard all queued ones. The directory remains open.
	 */
	@Override
	public void close() {
		this.closed = true;
		this.lanes.close();
	}

	private void add(StorageQueue.Task task) {
		// Queue the task even after a disk failure, so that it gets a new sequence
		// number. With the previous number, the replica would take it as already durable
		this.submittedBytes += task.bytes();
		this.queue.add(task);
	}

	private void scheduleWrite() {
		StorageWorker current = this.worker;
		if (current == null) {
			throw new IllegalStateException("The state has not been read yet");
		}
		if (!isStopped() && this.queue.requestWrite()) {
			this.lanes.execute(Lane.COMMIT, current::write);
		}
	}

	private boolean isStopped() {
		return this.closed || this.failed.get();
	}

	private void fail(Exception ex) {
		if (!this.closed && this.failed.compareAndSet(false, true)) {
			String problem = (ex instanceof IOException)
					? "The directory %s cannot be written: %s. Check that the disk works and has free space"
					: "The state cannot be stored in the directory %s: %s. Fix the error in the "
							+ "application or the library";
			this.listener.onFailure(
					(problem + ", then restart the application. Until then, this replica is stopped and writes nothing")
						.formatted(this.directory.location(), ex));
		}
	}

}
