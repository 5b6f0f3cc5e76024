package dev.viewstamped.internal.feature.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Combines the releases for which no thread waits. A release is sent at once, unless an
 * earlier one is in flight. It then shares a command with the others that arrive until
 * the group responds.
 */
final class ReleaseQueue {

	private final Function<List<LocalLockRequest>, CompletableFuture<?>> sender;

	private final List<LocalLockRequest> queued = new ArrayList<>();

	/** The number of commands that have no response yet. */
	private int inFlight;

	/**
	 * Create an empty queue.
	 * @param sender sends one command that releases the given requests, and handles its
	 * failure
	 */
	ReleaseQueue(Function<List<LocalLockRequest>, CompletableFuture<?>> sender) {
		this.sender = sender;
	}

	void add(LocalLockRequest request) {
		synchronized (this) {
			this.queued.add(request);
		}
		sendIfDue((_) -> false);
	}

	/**
	 * Send a queued release of a lock now, because a request wants the lock.
	 */
	void expedite(String lock) {
		sendIfDue((request) -> request.lock().equals(lock));
	}

	/**
	 * Send all queued releases now, so that one late response does not hold them up.
	 */
	void flush() {
		sendIfDue((_) -> true);
	}

	private void sendIfDue(Predicate<LocalLockRequest> urgent) {
		List<LocalLockRequest> batch = takeIfDue(urgent);
		if (!batch.isEmpty()) {
			this.sender.apply(batch).whenComplete((_, _) -> onCompleted());
		}
	}

	/** A full batch does not wait, so that releases keep up with acquisitions. */
	private synchronized List<LocalLockRequest> takeIfDue(Predicate<LocalLockRequest> urgent) {
		boolean due = this.inFlight == 0 || this.queued.size() >= LockCache.BATCH_SIZE
				|| this.queued.stream().anyMatch(urgent);
		if (this.queued.isEmpty() || !due) {
			return List.of();
		}
		List<LocalLockRequest> batch = List.copyOf(this.queued);
		this.queued.clear();
		this.inFlight++;
		return batch;
	}

	private void onCompleted() {
		synchronized (this) {
			this.inFlight--;
		}
		sendIfDue((_) -> false);
	}

}
