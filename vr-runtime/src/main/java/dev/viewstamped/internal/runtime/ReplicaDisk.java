package dev.viewstamped.internal.runtime;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.ConflictText;
import dev.viewstamped.internal.node.IdentitySource;
import dev.viewstamped.internal.node.NodeDisk;
import dev.viewstamped.internal.node.NodeStorage;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.DurableStorage;
import dev.viewstamped.internal.storage.SetAside;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.internal.storage.StorageListener;
import dev.viewstamped.internal.storage.StorageReport;
import dev.viewstamped.internal.storage.StorageThreads;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Holds the lock on a replica's data directory, and opens the durable storage for each
 * incarnation of the replica. Completed writes and storage failures reach the event loop
 * through its mailbox. Does nothing in memory mode.
 */
final class ReplicaDisk implements NodeDisk {

	private static final Log logger = NonBlockingLog.of(ReplicaRuntime.class);

	private final @Nullable StorageSettings settings;

	private final @Nullable StorageDirectory directory;

	private final Mailbox mailbox;

	private final GroupThreads threads;

	private volatile @Nullable DurableStorage durable;

	private volatile CompletableFuture<?> reading = CompletableFuture.completedFuture(null);

	private volatile Supplier<@Nullable CapturedState> finalState = () -> null;

	private volatile StorageWarnings warnings = StorageWarnings.NONE;

	/**
	 * Lock the directory.
	 * @param settings the storage settings, or {@code null} in memory mode
	 * @throws StorageException if the directory cannot be used
	 */
	ReplicaDisk(@Nullable StorageSettings settings, Mailbox mailbox, GroupThreads threads) {
		this.settings = settings;
		this.mailbox = mailbox;
		this.threads = threads;
		this.directory = (settings != null) ? settings.directory().get() : null;
	}

	/**
	 * Choose what identifies the node, which opens its storage, and unlock the directory
	 * if that fails.
	 */
	IdentitySource identify(Function<NodeStorage, IdentitySource> choice) {
		try {
			return choice.apply(new NodeStorage((this.settings != null) ? this.settings.groupName() : "", this));
		}
		catch (RuntimeException ex) {
			unlock();
			throw ex;
		}
	}

	/**
	 * Start to read the stored state, if there is one, while the application is still
	 * creating its beans.
	 */
	void startReading(NodeStorage storage) {
		Storage current = storage.current();
		this.reading = CompletableFuture.runAsync(() -> {
			if (storage.isUsed()) {
				readWithinHeap(current);
			}
		}, (task) -> this.threads.newThread("reader", task).start());
	}

	private void readWithinHeap(Storage storage) {
		HeapBudget heap = HeapBudget.sharedBy(1);
		long stateBytes = StorageIdentity.peekCheckpointBytes(Objects.requireNonNull(this.directory));
		if (!heap.canLoad(stateBytes)) {
			throw heapTooSmall(heap, stateBytes, null);
		}
		try {
			storage.readAhead();
		}
		catch (OutOfMemoryError ex) {
			// The journal after the checkpoint, or the application, took the rest
			throw heapTooSmall(heap, stateBytes, ex);
		}
	}

	private StorageException heapTooSmall(HeapBudget heap, long stateBytes, @Nullable Throwable cause) {
		HeapShortage shortage = new HeapShortage(heap, stateBytes);
		return new StorageException(
				shortage.problem("in the directory " + Objects.requireNonNull(this.directory).location()),
				shortage.remedy(), cause);
	}

	/**
	 * Wait until the stored state has been read.
	 * @throws StorageException if that has failed
	 */
	void finishReading(NodeStorage storage) {
		try {
			this.reading.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof StorageException failure) ? failure : ex;
		}
		storage.current().readAhead();
	}

	/** Examine the directory at the start, and log what an operator should know. */
	void logWarnings(NodeStorage storage) {
		StorageDirectory locked = Objects.requireNonNull(this.directory);
		StorageWarnings found = new StorageWarnings(Objects.requireNonNull(this.settings).ephemeralWarning().get(),
				smallVolumeWarning(locked, this.settings.options()), new SetAside(locked).paths());
		this.warnings = found;
		if (!storage.isUsed()) {
			logger.info("The directory " + locked.location() + " has no data. " + ConditionText.CHECK_MOUNT);
		}
		if (found.ephemeral() != null) {
			logger.warn(found.ephemeral());
		}
		if (found.smallVolume() != null) {
			logger.warn(found.smallVolume());
		}
		found.setAside().forEach((path) -> logger.warn(ConflictText.setAside(path)));
	}

	private static @Nullable String smallVolumeWarning(StorageDirectory directory, DurableOptions options) {
		long volumeBytes = directory.totalBytes();
		if (!options.outgrows(volumeBytes)) {
			return null;
		}
		return ("The volume of the directory %s has %s MB, but a quota of %s MB needs up to %s MB. The quota is lowered "
				+ "to %s MB, or to the present state if that is more. Enlarge the volume and restart "
				+ "this instance, or lower vr.limits.state-size")
			.formatted(directory.location(), volumeBytes >> 20, options.quotaBytes() >> 20,
					(options.boundBytes(0) >> 20) + 1, options.quotaWithin(volumeBytes) >> 20);
	}

	/** Return the warnings. May be called on any thread. */
	StorageWarnings warnings() {
		StorageWarnings known = this.warnings;
		return known.withSetAside(known.setAside().stream().filter((path) -> Files.exists(Path.of(path))).toList());
	}

	@Override
	public void onSetAside(String path) {
		logger.warn(ConflictText.setAside(path));
		this.warnings = this.warnings.withSetAside(new SetAside(Objects.requireNonNull(this.directory)).paths());
	}

	@Override
	public @Nullable StorageDirectory directory() {
		return this.directory;
	}

	@Override
	public Storage open(StorageIdentity identity, boolean replacing) {
		StorageDirectory locked = Objects.requireNonNull(this.directory);
		DurableOptions options = Objects.requireNonNull(this.settings).options();
		StorageThreads lanes = new StorageThreads(this.threads);
		DurableStorage opened = replacing
				? DurableStorage.openReplacing(locked, identity, options, lanes, new Listener())
				: DurableStorage.open(locked, identity, options, lanes, new Listener());
		this.durable = opened;
		return opened;
	}

	@Override
	public void close() {
		Objects.requireNonNull(this.durable).close();
		this.durable = null;
		this.mailbox.removeIf((event) -> event instanceof LoopEvent.Stored || event instanceof LoopEvent.StorageFailed);
	}

	/**
	 * Return the storage status for operators. May be called on any thread.
	 * @return the report, or {@code null} in memory mode
	 */
	@Nullable StorageReport report() {
		DurableStorage current = this.durable;
		if (current != null) {
			return current.report();
		}
		return (this.directory != null) ? StorageReport.closed(this.directory.location()) : null;
	}

	void onLoopStopped(Supplier<@Nullable CapturedState> state) {
		this.finalState = state;
	}

	/**
	 * Write a final checkpoint, if worthwhile, to speed up the next start. Call this
	 * after the loop has stopped.
	 * @param timeout the maximum time to spend
	 */
	void finish(Duration timeout) {
		DurableStorage current = this.durable;
		if (current != null) {
			current.finish(() -> Optional.ofNullable(this.finalState.get()).map(CapturedState::toCheckpoint), timeout);
		}
	}

	/**
	 * Close the storage and unlock the directory. Call this after the replica has
	 * stopped.
	 */
	void unlock() {
		// A failure to read matters only to a replica that starts
		this.reading.exceptionally((_) -> null).join();
		DurableStorage current = this.durable;
		if (current != null) {
			current.close();
		}
		if (this.directory != null) {
			this.directory.close();
		}
	}

	private final class Listener implements StorageListener {

		@Override
		public void stored(long sequence) {
			ReplicaDisk.this.mailbox.put(new LoopEvent.Stored(sequence));
		}

		@Override
		public void onFailure(String message) {
			ReplicaDisk.this.mailbox.put(new LoopEvent.StorageFailed(message));
		}

		@Override
		public void onNotice(String message) {
			logger.warn(message);
		}

	}

}
