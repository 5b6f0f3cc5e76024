package dev.viewstamped.internal.feature.lock;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The requests of this process that wait for locks, in the group's order. Only the first
 * of each lock can be granted next, so the others need not ask the group. Thread-safe.
 */
final class LockWaiters {

	private final NavigableMap<QueueKey, LocalLockRequest> waiting = new ConcurrentSkipListMap<>(
			Comparator.comparing(QueueKey::lock).thenComparingLong(QueueKey::opNumber));

	void add(QueueKey place, LocalLockRequest request) {
		this.waiting.put(place, request);
	}

	boolean hasAny(String lock) {
		return !isFirst(new QueueKey(lock, Long.MAX_VALUE));
	}

	boolean isFirst(QueueKey place) {
		QueueKey before = this.waiting.lowerKey(place);
		return before == null || !before.lock().equals(place.lock());
	}

	/** Remove a request, and wake the one that has become the first. */
	void remove(QueueKey place) {
		this.waiting.remove(place);
		Map.Entry<QueueKey, LocalLockRequest> first = this.waiting.ceilingEntry(new QueueKey(place.lock(), 0));
		if (first != null && first.getKey().lock().equals(place.lock())
				&& first.getKey().opNumber() > place.opNumber()) {
			first.getValue().wake();
		}
	}

}
