package dev.viewstamped.internal.protocol.replica.port;

import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Port to the durable storage of a replica. Calls do not block. Writes happen
 * asynchronously, in the order of the calls, and are durable once
 * {@code Replica.onStored} reports them. A crash preserves a prefix of the calls, and
 * each call is atomic. If the disk fails, {@code Replica.stop} is called and further
 * calls have no effect. If the files are removed or too many writes are waiting, the
 * storage drops writes. It then reports nothing as durable until the replica has passed
 * it the whole state through {@link #rewrite}.
 */
public interface Storage {

	// Initialization cannot deadlock, because only this interface uses NoStorage
	@SuppressWarnings("ClassInitializationDeadlock")
	Storage NONE = new NoStorage();

	/**
	 * Return whether this storage persists anything. If it does not, all other methods do
	 * nothing.
	 */
	boolean isDurable();

	/**
	 * Load the state that an earlier process left, and make it durable if it is not
	 * already. Called once, before any other method except {@link #isDurable()}, and may
	 * block. If it returns {@code null}, the first write discards any existing data.
	 * @return the stored state, or {@code null} if there is none or it cannot be trusted,
	 * in which case the replica must recover from the others (§4.3)
	 */
	@Nullable StoredState load();

	/**
	 * Read the stored state early, and return what {@link #load()} will. May block.
	 */
	default @Nullable StoredState readAhead() {
		return null;
	}

	/**
	 * Return why the state that an earlier process left cannot be trusted, as long as no
	 * new state has replaced it. Such a member is not new and must not bootstrap a group.
	 * The result is available once the state has been read.
	 * @return a sentence without a final period that says where the state was and what
	 * was found, or {@code null} if no state was lost
	 */
	default @Nullable String whyStateLost() {
		return null;
	}

	/**
	 * Read what is still intact of a state that was {@linkplain #whyStateLost() lost}:
	 * the newest readable checkpoint, the longest intact prefix of the log after it, and
	 * the last intact persistent state. The result may lack acknowledged entries, so a
	 * replica must never resume from it. Its views and its configuration may be later
	 * than its log, but its commit-number is valid for that log.
	 * <p>
	 * Changes nothing on disk, and may block. May be called on any thread, as long as no
	 * new state is being stored.
	 * @return the remains, or {@code null} if no state was lost or nothing is usable
	 * @throws RuntimeException if the disk cannot be read
	 */
	default @Nullable StoredState salvage() {
		return null;
	}

	void append(Entry entry);

	/**
	 * Write the persistent state without changing the log.
	 */
	void persist(PersistentState persistentState);

	/**
	 * Atomically replace the tail of the log and the persistent state.
	 * @param keep the last op-number to retain
	 * @param suffix the entries after that op-number
	 */
	void replace(long keep, List<Entry> suffix, PersistentState persistentState);

	/**
	 * Atomically replace the log, the application state and the persistent state.
	 * @param checkpoint the new application state
	 * @param suffix the entries after the checkpoint
	 */
	void install(Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState);

	/**
	 * Write the whole state again, after files were lost or writes were dropped. Once it
	 * is durable, all earlier writes count as durable. Call this only when {@link #poll}
	 * asks for it.
	 * @param checkpoint the latest checkpoint, or {@code null} if there is none
	 * @param suffix all entries after it
	 */
	default void rewrite(@Nullable Checkpoint checkpoint, List<Entry> suffix, PersistentState persistentState) {
		throw new IllegalStateException("This storage did not ask for the state");
	}

	/**
	 * Run the timers of the storage, and return its status. Call this every few
	 * milliseconds.
	 */
	default DiskStatus poll(long nowNanos) {
		return DiskStatus.HEALTHY;
	}

	/**
	 * Return the largest state quota for which the volume is large enough.
	 */
	default long volumeQuotaBytes() {
		return Long.MAX_VALUE;
	}

	/**
	 * Return whether the journal is so long that an offered checkpoint would be written.
	 */
	default boolean wantsCheckpoint() {
		return false;
	}

	/**
	 * Offer a new checkpoint of the current state. The storage decides whether it is
	 * worth writing. Once it is written, the storage may delete the log up to the newest
	 * checkpoint on disk.
	 */
	void checkpoint(Checkpoint checkpoint);

	/**
	 * Return whether {@link #purge} may be called now.
	 */
	default boolean acceptsPurge() {
		return false;
	}

	/**
	 * Write a checkpoint of the current state however short the journal is, and erase
	 * what the files hold besides the two latest checkpoints and the log since the older
	 * one. Log entries before that may remain until the next purge. Has no effect if the
	 * checkpoint is already on disk.
	 */
	default void purge(Checkpoint checkpoint) {
		throw new IllegalStateException("This storage accepts no purge");
	}

	/**
	 * Record the commit-number, which is only a hint and triggers no flush. It reaches
	 * the disk with the next write, and never before the log entries that it covers.
	 */
	void commit(long commitNumber);

	/**
	 * Request that all submitted writes be made durable. If they have already reached the
	 * disk along with the previous flush, {@code Replica.onStored} may have been called
	 * before this method returns, and is not called again.
	 * @return a sequence number for {@code Replica.onStored}. This is the number of the
	 * previous flush if no write was submitted since, or 0 if none ever was.
	 */
	long flush();

}
