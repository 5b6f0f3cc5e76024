package dev.viewstamped.internal.feature.lock;

import java.time.Instant;
import java.util.List;

import dev.viewstamped.Query;

/**
 * Query for a page of the distributed locks that are currently held, ordered by name.
 *
 * @param from the name to begin at, empty for the first one
 * @param limit the most locks to list
 */
public record ListLocks(String from, int limit) implements Query<List<ListLocks.ListedLock>> {

	/**
	 * A lock that somebody has.
	 *
	 * @param lock the lock's name
	 * @param process the process that has it
	 * @param owner who has asked for it there
	 * @param fencingNumber fencing number of the holder
	 * @param since when it was granted, by replicated time
	 * @param inUse whether it is known to be in use: a process may keep a lock that was
	 * released until others want it
	 * @param leaseMillis length of the lease that it ends with, in milliseconds
	 * @param waiting how many wait for it
	 */
	public record ListedLock(String lock, String process, String owner, long fencingNumber, Instant since,
			boolean inUse, long leaseMillis, int waiting) {

	}

}
