package dev.viewstamped.internal.feature.lock;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Decides which locks a process should cache, from who held them recently. A cached lock
 * costs the next process two more round trips, so a lock that has moved between processes
 * needs a longer series of grants than a load balancer often produces by chance. This is
 * only a hint, so it lives in the primary's memory.
 */
final class RecentHolders {

	/** The grants in a row after which a process caches a lock that only it has used. */
	private static final int GRANTS_IF_UNSHARED = 2;

	/** The same for a lock that another process has held recently. */
	private static final int GRANTS_IF_SHARED = 5;

	/** The latest holder of each lock, keyed by the hash of the lock name. */
	private final SequencedMap<Integer, Holder> holders = new LinkedHashMap<>();

	/** Record a grant, and return whether the session's process should cache the lock. */
	boolean granted(String lock, UUID session) {
		Holder before = this.holders.remove(lock.hashCode());
		int needed = (before == null) ? GRANTS_IF_UNSHARED
				: before.session().equals(session) ? before.grantsLeft() : GRANTS_IF_SHARED;
		this.holders.put(lock.hashCode(), new Holder(session, Math.max(0, needed - 1)));
		if (this.holders.size() > LockCache.CAPACITY) {
			this.holders.pollFirstEntry();
		}
		return needed <= 1;
	}

	private record Holder(UUID session, int grantsLeft) {
	}

}
