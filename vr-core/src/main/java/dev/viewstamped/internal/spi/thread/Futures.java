package dev.viewstamped.internal.spi.thread;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/**
 * Waits for futures on threads of the application. On a thread of a fork-join pool, a
 * future's own methods would run that pool's queued tasks meanwhile, inside whatever
 * locks the caller holds, and would throw once the pool has no spare threads left.
 */
public final class Futures {

	private Futures() {
	}

	/** Variant of {@link CompletableFuture#get()}. */
	public static <T extends @Nullable Object> T get(CompletableFuture<T> future)
			throws InterruptedException, ExecutionException {
		if (mustNotWaitIn(future)) {
			await(future, Long.MAX_VALUE);
		}
		return future.get();
	}

	/** Variant of {@link CompletableFuture#get(long, TimeUnit)}. */
	public static <T extends @Nullable Object> T get(CompletableFuture<T> future, long nanos)
			throws InterruptedException, ExecutionException, TimeoutException {
		if (mustNotWaitIn(future) && !await(future, nanos)) {
			throw new TimeoutException();
		}
		return future.get(nanos, TimeUnit.NANOSECONDS);
	}

	/** Variant of {@link CompletableFuture#join()}. */
	public static <T extends @Nullable Object> T join(CompletableFuture<T> future) {
		boolean interrupted = false;
		while (mustNotWaitIn(future)) {
			try {
				await(future, Long.MAX_VALUE);
			}
			catch (InterruptedException _) {
				interrupted = true;
			}
		}
		if (interrupted) {
			Thread.currentThread().interrupt();
		}
		return future.join();
	}

	private static boolean mustNotWaitIn(CompletableFuture<?> future) {
		return ForkJoinTask.inForkJoinPool() && !future.isDone();
	}

	private static boolean await(CompletableFuture<?> future, long nanos) throws InterruptedException {
		CountDownLatch done = new CountDownLatch(1);
		future.whenComplete((_, _) -> done.countDown());
		ForkJoinPool.ManagedBlocker blocker = new ForkJoinPool.ManagedBlocker() {

			@Override
			public boolean block() throws InterruptedException {
				return done.await(nanos, TimeUnit.NANOSECONDS) || nanos < Long.MAX_VALUE;
			}

			@Override
			public boolean isReleasable() {
				return future.isDone();
			}

		};
		if (ForkJoinTask.getPool().isTerminating()) {
			// The pool would refuse every wait with an InterruptedException
			blocker.block();
			return future.isDone();
		}
		try {
			ForkJoinPool.managedBlock(blocker);
		}
		catch (RejectedExecutionException _) {
			// The pool cannot replace this thread, so it has one less for a while
			blocker.block();
		}
		return future.isDone();
	}

}
