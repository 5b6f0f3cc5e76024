package dev.viewstamped.internal.feature.lock;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.spi.Essential;
import dev.viewstamped.internal.spi.LongPoll;

/**
 * The commands and queries of the distributed lock protocol. All of them are safe to
 * retry after an unknown outcome.
 */
final class LockCommands {

	private LockCommands() {
	}

	/**
	 * Open a lock session, or renew its lease.
	 *
	 * @param session the session ID, which the process generates
	 * @param process the process name that operators see
	 * @param leaseMillis the length of the lease
	 * @param opens whether to create the session if it does not exist; otherwise the
	 * result is {@code false} for an unknown session
	 */
	@UsesGlobalState
	record RenewSession(UUID session, String process, long leaseMillis,
			boolean opens) implements Command<Boolean>, Essential {

	}

	/**
	 * Expire a lease and remove the requests that it covers. Returns whether the command
	 * must be repeated to remove the remaining requests.
	 *
	 * @param id the ID of the lock request or session that owns the lease
	 * @param renewed the latest renewal that the sender knows of, so that a later renewal
	 * voids this command, or 0 to expire the lease unconditionally
	 */
	@UsesGlobalState
	record EndLease(LockRequestId id, long renewed) implements Command<Boolean>, Essential {

		/** Like 0, from a process that has lost its session but keeps running. */
		static final long LOST = -1;

	}

	/**
	 * Request a lock.
	 *
	 * @param id the ID of the lock request
	 * @param lock the name of the lock
	 * @param owner the requester that operators see
	 * @param waits whether to wait if the lock is in use
	 * @param recallable whether the process may keep the lock cached after use. If so,
	 * the group notifies the process when another request wants the lock
	 * @param leaseMillis the length of an explicit lease, or 0 if the lock lasts as long
	 * as the session
	 */
	@UsesGlobalState
	record ClaimLock(LockRequestId id, String lock, String owner, boolean waits, boolean recallable,
			long leaseMillis) implements Command<LockResponse> {

	}

	/**
	 * Report that a contended lock is in use. Returns whether the request holds the lock.
	 *
	 * @param id the request that holds the lock
	 */
	@UsesGlobalState
	record UseLock(LockRequestId id) implements Command<Boolean> {

	}

	/**
	 * Start or renew a request's explicit lease. Returns whether the request holds the
	 * lock.
	 *
	 * @param id the ID of the lock request
	 * @param number the sequence number of the renewal; a renewal that arrives after a
	 * later one is ignored
	 * @param leaseMillis the length of the lease
	 * @param last whether the lock is released when this lease expires
	 * @param reacquires whether the previous lease has expired by the holder's clock
	 */
	@UsesGlobalState
	record RenewLock(LockRequestId id, long number, long leaseMillis, boolean last,
			boolean reacquires) implements Command<Boolean>, Essential {

	}

	/**
	 * Release a lock or withdraw a waiting request. If the group has not received the
	 * request yet, it rejects the request when it arrives. Returns whether the request
	 * held the lock.
	 *
	 * @param id the ID of the lock request
	 */
	@UsesGlobalState
	record ReleaseLock(LockRequestId id) implements Command<Boolean>, Essential {

	}

	/**
	 * Release several requests, each as {@link ReleaseLock} does. Returns how many of
	 * them held their locks. No caller waits for it, so its commit may be delayed.
	 *
	 * @param ids the IDs of the lock requests
	 */
	@UsesGlobalState
	record ReleaseLocks(List<LockRequestId> ids) implements Command<Integer>, Essential {

	}

	/**
	 * Query the state of a lock request.
	 *
	 * @param id the ID of the lock request
	 * @param waitMillis how long to delay the response while the request is still waiting
	 * for its lock
	 */
	@UsesGlobalState
	record FindClaim(LockRequestId id, long waitMillis) implements LongPoll<LockResponse> {

		@Override
		public List<String> maps() {
			return List.of(LockTable.REQUESTS);
		}

		@Override
		public Object key() {
			return this.id;
		}

		@Override
		public boolean isReady(LockResponse result) {
			return !result.isWaiting();
		}

	}

	/**
	 * Long-poll query for the lock requests of a lock session whose locks another process
	 * wants or an operator has force-released. Returns their sequence numbers.
	 *
	 * @param session the session ID
	 * @param known the sequence numbers that the process already knows of
	 * @param waitMillis how long to delay the response while there are no new ones
	 */
	@UsesGlobalState
	record FindRecalled(UUID session, List<Long> known, long waitMillis) implements LongPoll<List<Long>> {

		@Override
		public List<String> maps() {
			return List.of(LockTable.RECALLED_REQUESTS);
		}

		@Override
		public Object key() {
			return this.session;
		}

		@Override
		public boolean isReady(List<Long> result) {
			return !this.known.containsAll(result);
		}

	}

	/**
	 * List leases, ordered by ID.
	 *
	 * @param from the ID at which to start
	 * @param limit the maximum number of leases to list
	 */
	@UsesGlobalState
	record ListLeases(LockRequestId from, int limit) implements Query<List<ListedLease>> {

	}

	/**
	 * A lease in a listing.
	 *
	 * @param id the ID of the lock request or session that owns the lease
	 * @param lease the replicated record of the lease
	 */
	record ListedLease(LockRequestId id, LockLease lease) {

	}

}
