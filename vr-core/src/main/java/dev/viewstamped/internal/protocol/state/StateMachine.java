package dev.viewstamped.internal.protocol.state;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Versions;
import org.jspecify.annotations.Nullable;

/**
 * The replicated service as the protocol sees it. Its central methods are the two
 * up-calls of VR Revisited. {@link #execute} runs on the primary before the replicas
 * agree, and turns a request into the payload of its log entry (§4.4). {@link #apply}
 * runs on every replica after they have agreed (§4.1 step 5).
 * <p>
 * A service may do its work in either method. In the paper's basic protocol, the entry
 * carries the request, and each replica executes the request when it applies the entry.
 * The default methods implement this behavior. A service that executes requests on the
 * primary stores the outcome in the entry instead, so only applying the outcome must be
 * deterministic.
 * <p>
 * The other methods let the protocol {@linkplain #answer run queries}, take and
 * {@linkplain #restore restore} snapshots, and keep the service informed. All methods are
 * called on the replica's event loop.
 */
public interface StateMachine {

	/**
	 * Return what the service can tell about a call without executing it. By default, it
	 * handles every call.
	 */
	default CallClassifier calls() {
		return (_) -> true;
	}

	/**
	 * Turn a command into the payload of its log entry (§4.4). Called only at the
	 * primary. The command sees the effects of all log entries, committed or not. Its own
	 * entry directly follows them, because nothing is appended until the payload is
	 * known. If the log changes in any other way in the meantime, the payload is
	 * discarded.
	 * @param invocation the position of the future entry and the request that it came
	 * from
	 * @param command the command, which must not be modified
	 * @return the payload, or work that computes it on another thread. An exception from
	 * this method or from that work stops the replica.
	 */
	default HandlerResult execute(Invocation invocation, byte[] command) {
		return HandlerResult.of(command);
	}

	/**
	 * Abort the command that is running on another thread because it is taking too long.
	 * Its result is discarded.
	 * @return a substitute payload for the entry, which reports the abort to the caller
	 */
	default byte[] abort() {
		throw new IllegalStateException("No command is running on another thread");
	}

	/**
	 * Return whether anyone waits for the commit of the command that is about to be
	 * {@linkplain #appended appended}. If not, it may share the sync of the next entry.
	 */
	default boolean isAwaited() {
		return true;
	}

	/**
	 * Called when this primary appends an entry, or finds one in its log when its view
	 * starts. Later commands see the entry's effects.
	 * @param opNumber the op-number of the entry
	 * @param payload the payload that {@link #execute} returned, here or at an earlier
	 * primary
	 */
	default void appended(long opNumber, byte[] payload) {
	}

	/**
	 * Discard all entries that were appended but not applied. Called when a view starts,
	 * possibly with a different log.
	 */
	default void forgetAppended() {
	}

	/**
	 * Return the old pages of the state. No entry is applied while their sweep
	 * {@linkplain OldPages#isBehind() is behind}.
	 */
	default OldPages oldPages() {
		return OldPages.unbounded();
	}

	/**
	 * Called at least once before {@link #apply}, with the same payload. It may start a
	 * sweep for which the entry then waits.
	 */
	default void prepareFor(byte[] payload) {
	}

	/**
	 * Apply a committed entry. The same calls in the same order must produce the same
	 * state and results on every replica. An exception from this method stops the
	 * replica.
	 * @param viewstamp the viewstamp of the entry
	 * @param timestampNanos the replicated time of the entry, in nanoseconds since the
	 * Unix epoch
	 * @param payload the payload of the entry, which must not be modified
	 * @return the result for the client
	 */
	byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload);

	/**
	 * Called after an entry of any type has been applied, and after a checkpoint has been
	 * restored. The arguments are the same on every replica at the same op-number.
	 * @param timestampNanos the replicated time of the last applied entry, in nanoseconds
	 * since the Unix epoch
	 * @param versions the versions that the group had agreed on by that entry
	 */
	default void reached(long timestampNanos, Versions versions) {
	}

	/**
	 * Return when the next map entry in the applied state expires. Queries use the
	 * timestamp of the last applied log entry as the current time. From the returned time
	 * on, a linearizable query must therefore wait for a newer log entry, or it would see
	 * the expired map entry.
	 * @return a time after that of the last applied log entry, in nanoseconds since the
	 * Unix epoch, or {@link Long#MAX_VALUE} if nothing expires
	 */
	default long nextExpiryNanos() {
		return Long.MAX_VALUE;
	}

	/**
	 * Run a query against the applied state, or defer it to another thread if it may be
	 * slow and needs only a snapshot of that state. A handler's exception is returned as
	 * a result. An exception from this method stops the replica, whereas one from the
	 * deferred work does not.
	 * <p>
	 * A query may have to wait, for example until a transaction releases a partition
	 * lock. After the wait, it is passed to this method again.
	 * @param query the query, which must not be modified
	 * @param sinceOpNumber the applied op-number when the query was first tried, or 0 for
	 * a stale read. The query waits only for locks taken up to that op-number
	 * @return the immediate or deferred result
	 */
	HandlerResult answer(byte[] query, long sinceOpNumber);

	/**
	 * Called when the replica starts. A joining replica starts once it has a member ID.
	 */
	default void started(int memberId) {
	}

	/**
	 * Called when the replica has stopped serving its state, at least until it resumes or
	 * is {@linkplain #restore restored}.
	 */
	default void stopped() {
	}

	/**
	 * Return the layout that says how the state quota and a restore treat each map.
	 */
	default StateLayout layout() {
		return StateLayout.UNDIVIDED;
	}

	/**
	 * Return whether the service can do without its latest commands, because it holds
	 * only what is safe to forget or is removed in a recovery, such as caches and logins.
	 */
	default boolean isExpendable() {
		return false;
	}

	/**
	 * Return how much of a quota the applied state uses, for reports.
	 * @param quotaBytes the state quota of the group
	 * @return the usage, or {@link StateQuota#NONE} if the service enforces no quota
	 */
	default StateQuota quota(long quotaBytes) {
		return StateQuota.NONE;
	}

	/**
	 * Return a snapshot of the current state that later entries do not affect. The cost
	 * per map is constant, regardless of its size.
	 */
	Snapshot snapshot();

	/**
	 * Called when a state transfer has made progress. Its pages take memory beside the
	 * state.
	 * @param assembly the pages so far, or {@code null} if the replica has released them
	 */
	default void fetched(@Nullable CheckpointAssembly assembly) {
	}

	/**
	 * Replace the current state with a snapshot. The cost per map is constant, regardless
	 * of its size.
	 * @param opNumber the op-number of the last entry that the snapshot includes, or 0 if
	 * there is none
	 * @param snapshot a snapshot from this service or from another replica's checkpoint,
	 * or {@link Snapshot#EMPTY}
	 */
	void restore(long opNumber, Snapshot snapshot);

}
