package dev.viewstamped.internal.feature.lock;

import java.time.Instant;
import java.util.List;

import dev.viewstamped.Query;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.spi.LocalQuery;

/**
 * Query for a page of the distributed locks that are currently held, ordered by name.
 *
 * @param from the name at which to start, or an empty string for the first page
 * @param limit the maximum number of locks to list
 */
@UsesGlobalState
public record ListLocks(String from, int limit) implements LocalQuery<List<ListLocks.ListedLock>> {

	/**
	 * A lock that is currently held.
	 *
	 * @param lock the name of the lock
	 * @param process the process that holds the lock
	 * @param owner the requester within that process
	 * @param fencingToken the holder's fencing token
	 * @param since when the lock was granted, in replicated time
	 * @param inUse whether the lock is known to be in use, as opposed to cached by the
	 * process until another process requests it
	 * @param leaseMillis the length of the lease that covers the lock, in milliseconds
	 * @param waiting the number of waiting requests
	 */
	public record ListedLock(String lock, String process, String owner, long fencingToken, Instant since, boolean inUse,
			long leaseMillis, int waiting) {

	}

}
