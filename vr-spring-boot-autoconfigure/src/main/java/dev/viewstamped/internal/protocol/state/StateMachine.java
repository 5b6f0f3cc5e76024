package dev.viewstamped.internal.protocol.state;

import dev.viewstamped.Viewstamp;

/**
 * The replicated service as the protocol sees it, with the two up-calls of VR Revisited.
 * {@link #execute} runs at the primary before the replicas agree, and turns a request
 * into what its log entry will carry (§4.4). {@link #apply} runs at every replica after
 * they have agreed (§4.1 step 5).
 * <p>
 * A service may do its work in either. In the paper's plain form the entry carries the
 * request, and each replica executes it when it is applied; that is what the defaults
 * here do. A service that executes at the primary makes the entry carry the outcome, so
 * that nothing needs to be deterministic but how an outcome is applied.
 * <p>
 * All methods are called on the replica's event loop.
 */
public interface StateMachine {

	/**
	 * Whether the service has a handler for the command. Asked before the command gets a
	 * place in the log.
	 * @param command a command; not to be changed
	 * @return {@code true} if the command can be executed
	 */
	boolean knows(byte[] command);

	/**
	 * Whether the service can read all that is in a command that it knows.
	 * @param command a command; not to be changed
	 * @return {@code false} if it has members or constants that came with a later release
	 */
	default boolean readsAll(byte[] command) {
		return true;
	}

	/**
	 * Whether the service has a handler for the query.
	 * @param query a query; not to be changed
	 * @return {@code false} if {@link #answer} could only say that there is none
	 */
	default boolean answers(byte[] query) {
		return true;
	}

	/**
	 * Turn a command into the payload of its log entry (§4.4). Called at the primary
	 * only. The command sees what all entries of the log lead to, committed or not, and
	 * its own entry comes right after them: nothing is appended before it is known. If
	 * anything else becomes of the log meanwhile, the payload is dropped.
	 * @param invocation the place that the entry will have, and whose request it is
	 * @param command the command; not to be changed
	 * @return the payload, or work that gives it on another thread; what either throws
	 * stops the replica
	 */
	default HandlerResult execute(Invocation invocation, byte[] command) {
		return HandlerResult.of(command);
	}

	/**
	 * Give up the command whose work runs on another thread: it takes too long. The
	 * work's own result is not used any more.
	 * @return the payload of the entry in its place, which says so to the caller
	 */
	default byte[] giveUp() {
		throw new IllegalStateException("No command is running on another thread");
	}

	/**
	 * An entry was appended to the log of this primary, or is found there when its view
	 * begins: later commands see what it leads to.
	 * @param opNumber op-number of the entry
	 * @param payload what {@link #execute} has given for it, here or at an earlier
	 * primary
	 */
	default void appended(long opNumber, byte[] payload) {
	}

	/**
	 * Forget what was appended and is not applied: a view begins, perhaps with another
	 * log.
	 */
	default void forgetAppended() {
	}

	/**
	 * Apply a committed entry. The same calls in the same order lead to the same state
	 * and give the same results on every replica; what this method throws stops the
	 * replica.
	 * @param viewstamp identity of the entry
	 * @param timestampNanos replicated time of the entry, nanoseconds of the Unix epoch
	 * @param payload what the entry carries; not to be changed
	 * @return the result for the client
	 */
	byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload);

	/**
	 * Answer a query from the state as it is now: that of the entries applied so far. A
	 * handler's exception is a result; what this method throws stops the replica.
	 * @param query the query; not to be changed
	 * @return the result
	 */
	byte[] query(byte[] query);

	/**
	 * Answer a query from the state as it is now, or have it worked out elsewhere from a
	 * snapshot of that state, if the query may take long and needs nothing else. What the
	 * work throws has no effect on the replica.
	 * @param query the query; not to be changed
	 * @return the answer
	 */
	default HandlerResult answer(byte[] query) {
		return HandlerResult.of(query(query));
	}

	/**
	 * Return how much of a quota the applied state uses, for reports.
	 * @param quotaBytes the state quota of the group
	 * @return the usage; {@link StateQuota#NONE} if the service enforces no quota
	 */
	default StateQuota quota(long quotaBytes) {
		return StateQuota.NONE;
	}

	/**
	 * The state as it is now, which entries that are applied later do not change. Takes a
	 * moment for each map, however large it is.
	 * @return the snapshot
	 */
	Snapshot snapshot();

	/**
	 * Take the state of a snapshot in place of the present one. Takes a moment for each
	 * map, however large it is.
	 * @param opNumber op-number of the last entry in it, 0 if there is none
	 * @param snapshot a snapshot of this service, of a checkpoint of another replica, or
	 * {@link Snapshot#EMPTY}
	 */
	void restore(long opNumber, Snapshot snapshot);

}
