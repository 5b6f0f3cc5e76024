package dev.viewstamped.internal.service.template;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Blocks calling threads on futures, and enforces their timeouts with one shared periodic
 * timer. That is enough, as the futures should end in time by themselves. If each had a
 * timer of its own, virtual threads would do a sixth less with the same processors.
 */
final class WaitingThreads {

	private static final Executor LATER = CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run);

	/** When the time of each is up. */
	private final Map<CompletableFuture<?>, Long> deadlines = new ConcurrentHashMap<>();

	private final AtomicBoolean looking = new AtomicBoolean();

	WaitingThreads() {
		// Later, this process may be able to have no more threads
		lookLater();
	}

	/**
	 * Wait for a future on which nothing else depends.
	 * @param future the future, which fails when the time is up
	 * @param timeout how long to wait at least, unless the future ends
	 * @throws TimeoutException if the time was up, by a fraction of a second
	 */
	<T> T await(CompletableFuture<T> future, Duration timeout)
			throws InterruptedException, ExecutionException, TimeoutException {
		if (future.isDone()) {
			return future.get();
		}
		this.deadlines.put(future, System.nanoTime() + timeout.toNanos());
		lookLater();
		try {
			return future.get();
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof TimeoutException timeUp) {
				throw timeUp;
			}
			throw ex;
		}
		finally {
			this.deadlines.remove(future);
		}
	}

	private void lookLater() {
		if (!this.looking.get() && this.looking.compareAndSet(false, true)) {
			LATER.execute(this::look);
		}
	}

	private void look() {
		// Whoever comes from now on sees to it that there is another look
		this.looking.set(false);
		long now = System.nanoTime();
		this.deadlines.forEach((future, deadline) -> {
			if (now - deadline >= 0) {
				future.completeExceptionally(new TimeoutException());
			}
		});
		if (!this.deadlines.isEmpty()) {
			lookLater();
		}
	}

}
