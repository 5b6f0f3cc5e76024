package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.thread.GroupThreads;

/**
 * Thread pool that dispatches changes and events to listener beans. Fast beans share one
 * thread, and each slow bean adds another. The dispatcher polls while changes arrive in
 * batches, which limits context switches under load, and is woken otherwise.
 */
final class ListenerThreads {

	private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** A round that finds more new changes than this shows load. */
	private static final int FEW_CHANGES = 3;

	/**
	 * A subscriber that runs longer than this counts as slow, and the others get another
	 * thread.
	 */
	private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final List<Subscriber> subscribers;

	private final ChangeRings rings;

	private final Queue<Subscriber> due = new ConcurrentLinkedQueue<>();

	private final AtomicInteger runners = new AtomicInteger();

	private final ExecutorService executor;

	private final Thread thread;

	private volatile boolean stopped;

	private volatile boolean paused;

	ListenerThreads(List<Subscriber> subscribers, ChangeRings rings, GroupThreads threads) {
		this.subscribers = subscribers;
		this.rings = rings;
		this.executor = threads.cachedPool("events");
		this.thread = threads.newThread("events", () -> GroupThreads.runUntilDone(this::dispatch));
	}

	void start() {
		this.thread.start();
	}

	void setPaused(boolean paused) {
		this.paused = paused;
	}

	private void dispatch() {
		long seen = 0;
		while (!this.stopped) {
			// Sleep only if nothing is pending. A delayed notification of a slot move
			// counts as pending, because no signal is raised when its delay ends
			this.rings.signal()
				.await(() -> this.stopped || !this.due.isEmpty()
						|| this.subscribers.stream().anyMatch(Subscriber::isDueSoon), Long.MAX_VALUE);
			long before = seen;
			seen = 0;
			for (ChangeRing ring : this.rings.all()) {
				seen += ring.end();
			}
			int slow = 0;

			for (Subscriber subscriber : this.subscribers) {

				if (!this.paused && subscriber.isDue()) {
					subscriber.markQueued();
					this.due.add(subscriber);
				}
				else if (subscriber.isSlow(SLOW_NANOS)) {
					slow++;
				}
			}
			this.rings.all().forEach(this::releaseRead);
			if (!this.due.isEmpty() && this.runners.get() <= slow) {
				addRunner();
			}
			if (this.paused || seen - before > FEW_CHANGES) {
				LockSupport.parkNanos(INTERVAL_NANOS);
			}
			else {
				this.rings.signal()
					.await(() -> this.stopped || this.subscribers.stream().anyMatch(Subscriber::isDue), INTERVAL_NANOS);
			}
		}
	}

	private void releaseRead(ChangeRing ring) {
		long read = Long.MAX_VALUE;
		for (Subscriber subscriber : this.subscribers) {
			read = Math.min(read, subscriber.position(ring));
		}
		ring.readUpTo(read);
	}

	/**
	 * Dispatch pending changes now instead of after the polling interval.
	 */
	void flush() {
		if (this.subscribers.stream().anyMatch(Subscriber::isDue)) {
			LockSupport.unpark(this.thread);
		}
	}

	private void addRunner() {
		this.runners.incrementAndGet();
		try {
			this.executor.execute(this::runDue);
		}
		catch (OutOfMemoryError ex) {
			this.runners.decrementAndGet();
			throw ex;
		}
	}

	private void runDue() {
		try {
			for (Subscriber next = this.due.poll(); next != null; next = this.due.poll()) {
				next.run();
			}
		}
		finally {
			this.runners.decrementAndGet();
		}
	}

	/**
	 * Stop the threads after the subscribers finish their current events.
	 * @param timeout how long to wait before interrupting the threads
	 */
	void stop(Duration timeout) {
		this.stopped = true;
		this.subscribers.forEach(Subscriber::stop);
		this.rings.signal().raise();
		boolean interrupted = false;
		try {
			this.thread.join(timeout.toMillis());
			this.executor.shutdown();
			this.executor.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException _) {
			interrupted = true;
		}
		this.executor.shutdownNow();
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
	}

}
