package dev.viewstamped.internal.feature.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.jspecify.annotations.Nullable;

/**
 * Client-side cache of locks that the application has released but the process still
 * holds, so that reacquiring them needs no round trip. When it is full, the oldest ones
 * are evicted, many at a time: a process that never takes a name twice then pays little
 * for giving them back.
 */
final class LockCache {

	static final int CAPACITY = 10_000;

	/** Few enough for one command to release them while others wait. */
	static final int BATCH = 32;

	private final Map<String, LocalLockRequest> byName = new ConcurrentHashMap<>();

	private final Queue<LocalLockRequest> oldestFirst = new ConcurrentLinkedQueue<>();

	/**
	 * Take a lock that nobody uses.
	 * @return its claim, whose lease may be over; {@code null} if there is none
	 */
	@Nullable LocalLockRequest take(String lock) {
		LocalLockRequest claim = this.byName.get(lock);
		return (claim != null && claim.takeFree()) ? claim : null;
	}

	boolean contains(LocalLockRequest claim) {
		return this.byName.get(claim.lock()) == claim;
	}

	/**
	 * Keep the lock of a claim from now on.
	 * @return {@code false} if another claim is kept for it: one of the two was taken
	 * away, which nobody here knows yet
	 */
	boolean add(LocalLockRequest claim) {
		return this.byName.merge(claim.lock(), claim, (other, own) -> other.isOver() ? own : other) == claim
				&& this.oldestFirst.add(claim);
	}

	/**
	 * Evict some locks that nobody uses, if there are too many.
	 * @return their claims, which the caller has to give up
	 */
	List<LocalLockRequest> evict() {
		if (this.byName.size() <= CAPACITY) {
			return List.of();
		}
		List<LocalLockRequest> evicted = new ArrayList<>();
		for (int i = 0; i < BATCH; i++) {
			LocalLockRequest oldest = this.oldestFirst.poll();
			if (oldest == null) {
				break;
			}
			if (oldest.isOver()) {
				this.byName.remove(oldest.lock(), oldest);
			}
			else if (oldest.takeFree()) {
				this.byName.remove(oldest.lock(), oldest);
				evicted.add(oldest);
			}
			else {
				this.oldestFirst.add(oldest);
			}
		}
		return evicted;
	}

	/**
	 * Forget the locks that were lost or given up, and take those that nobody has used
	 * for some time. To be called regularly, by one thread.
	 * @return their claims, which the caller has to give up
	 */
	List<LocalLockRequest> expire(long unusedNanos) {
		this.byName.values().removeIf(LocalLockRequest::isOver);
		this.oldestFirst.removeIf(LocalLockRequest::isOver);
		List<LocalLockRequest> expired = new ArrayList<>();
		for (LocalLockRequest claim : this.oldestFirst) {
			if (claim.isUnusedFor(unusedNanos) && claim.takeFree()) {
				expired.add(claim);
			}
		}
		return expired;
	}

}
