package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.internal.spi.thread.Futures;

/**
 * Blocks calling threads on futures, and enforces their timeouts with one shared periodic
 * timer. A coarse timer is sufficient, because the futures normally time out by
 * themselves. A timer per future would reduce the throughput with virtual threads by one
 * sixth.
 */
final class WaitingThreads {

	private static final long SHORT_PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	/** The period while no deadline is nearer, as during a long poll. */
	private static final long LONG_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The deadline of each awaited future. */
	@SuppressWarnings("UndefinedEquals") // Futures are compared by identity
	private final Map<CompletableFuture<?>, Long> deadlines = new ConcurrentHashMap<>();

	private final AtomicBoolean checkScheduled = new AtomicBoolean();

	WaitingThreads() {
		// Start the timer thread now, because the process may be unable to create threads
		// later
		scheduleCheck(SHORT_PERIOD_NANOS);
	}

	/**
	 * Wait for a future that nothing else depends on, because a timeout completes it
	 * exceptionally.
	 * @param timeout the minimum time to wait for completion
	 * @throws TimeoutException if the timeout elapsed, which is detected within a second
	 */
	@SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity
	<T> T await(CompletableFuture<T> future, Duration timeout)
			throws InterruptedException, ExecutionException, TimeoutException {
		if (future.isDone()) {
			return future.get();
		}
		this.deadlines.put(future, System.nanoTime() + timeout.toNanos());
		scheduleCheck(SHORT_PERIOD_NANOS);
		try {
			return Futures.get(future);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof TimeoutException timedOut) {
				throw timedOut;
			}
			throw ex;
		}
		finally {
			this.deadlines.remove(future);
		}
	}

	private void scheduleCheck(long delayNanos) {
		if (!this.checkScheduled.get() && this.checkScheduled.compareAndSet(false, true)) {
			CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS, Runnable::run)
				.execute(this::checkDeadlines);
		}
	}

	private void checkDeadlines() {
		// Clear the flag before the scan, so that a waiter that the scan misses schedules
		// the next check itself
		this.checkScheduled.set(false);
		long now = System.nanoTime();
		this.deadlines.forEach((future, deadline) -> {
			if (now - deadline >= 0) {
				future.completeExceptionally(new TimeoutException());
			}
		});
		if (!this.deadlines.isEmpty()) {
			boolean near = this.deadlines.values().stream().anyMatch((deadline) -> deadline - now < LONG_PERIOD_NANOS);
			scheduleCheck(near ? SHORT_PERIOD_NANOS : LONG_PERIOD_NANOS);
		}
	}

}
