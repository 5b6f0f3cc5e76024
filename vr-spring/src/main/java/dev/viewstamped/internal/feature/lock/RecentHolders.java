package dev.viewstamped.internal.feature.lock;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Remembers which process last held each recently used lock. Only a process that gets a
 * lock twice in a row should cache it, because a cached lock costs the next process two
 * more round trips. This is only a hint, so it lives in the primary's memory.
 */
final class RecentHolders {

	/** The lock session that last held each lock, keyed by the hash of the lock name. */
	private final Map<Integer, UUID> sessions = new LinkedHashMap<>();

	/** Record a grant, and return whether the same session held the lock last. */
	boolean granted(String lock, UUID session) {
		UUID before = this.sessions.remove(lock.hashCode());
		this.sessions.put(lock.hashCode(), session);
		if (this.sessions.size() > LockCache.CAPACITY) {
			this.sessions.remove(this.sessions.keySet().iterator().next());
		}
		return session.equals(before);
	}

}
