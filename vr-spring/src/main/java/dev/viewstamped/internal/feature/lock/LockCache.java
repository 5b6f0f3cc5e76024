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
 * holds, so that reacquiring them needs no round trip. When the cache is full, the oldest
 * locks are evicted in batches. This keeps releases cheap for a process that never uses
 * the same name twice.
 */
final class LockCache {

	static final int CAPACITY = 10_000;

	/**
	 * How many locks one command releases. It is small, so that the command does not hold
	 * up others.
	 */
	static final int BATCH_SIZE = 32;

	private final Map<String, LocalLockRequest> byName = new ConcurrentHashMap<>();

	private final Queue<LocalLockRequest> oldestFirst = new ConcurrentLinkedQueue<>();

	/**
	 * Take a cached lock that is not in use.
	 * @return the lock's request, whose lease may have expired, or {@code null} if there
	 * is none
	 */
	@Nullable LocalLockRequest take(String lock) {
		LocalLockRequest request = this.byName.get(lock);
		return (request != null && request.tryTake()) ? request : null;
	}

	boolean contains(LocalLockRequest request) {
		return this.byName.get(request.lock()) == request;
	}

	/**
	 * Add a request's lock to the cache.
	 * @return {@code false} if another request is cached for the same lock, which means
	 * that one of the two was revoked and this process does not know yet
	 */
	boolean add(LocalLockRequest request) {
		return this.byName.merge(request.lock(), request, (other, own) -> other.isFinished() ? own : other) == request
				&& this.oldestFirst.add(request);
	}

	/**
	 * Evict a batch of unused locks if the cache is over capacity.
	 * @return the evicted requests, which the caller must release
	 */
	List<LocalLockRequest> evict() {
		if (this.byName.size() <= CAPACITY) {
			return List.of();
		}
		List<LocalLockRequest> evicted = new ArrayList<>();
		for (int i = 0; i < BATCH_SIZE; i++) {
			LocalLockRequest oldest = this.oldestFirst.poll();
			if (oldest == null) {
				break;
			}
			if (oldest.isFinished()) {
				this.byName.remove(oldest.lock(), oldest);
			}
			else if (oldest.tryTake()) {
				this.byName.remove(oldest.lock(), oldest);
				evicted.add(oldest);
			}
			else {
				this.oldestFirst.add(oldest);
			}
		}
		return List.copyOf(evicted);
	}

	/**
	 * Remove lost and abandoned locks, and expire those that have been unused for the
	 * given time. Must be called periodically, from a single thread.
	 * @return the expired requests, which the caller must release
	 */
	List<LocalLockRequest> expire(long unusedNanos) {
		this.byName.values().removeIf(LocalLockRequest::isFinished);
		this.oldestFirst.removeIf(LocalLockRequest::isFinished);
		List<LocalLockRequest> expired = new ArrayList<>();
		for (LocalLockRequest request : this.oldestFirst) {
			if (request.isUnusedFor(unusedNanos) && request.tryTake()) {
				expired.add(request);
			}
		}
		return expired;
	}

}
