package dev.viewstamped.internal.spi;

import java.lang.ScopedValue.CallableOp;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.VrException;
import dev.viewstamped.internal.spi.thread.Futures;
import dev.viewstamped.internal.thread.ThreadScopedValue;
import org.jspecify.annotations.Nullable;

/**
 * Retries the application's blocking calls on one thread. Without one, a call fails fast,
 * which suits a thread that has a client waiting for it.
 */
public abstract class CallRetry {

	private static final ThreadScopedValue<CallRetry> BOUND = new ThreadScopedValue<>();

	private boolean calling;

	/**
	 * Wait for the overdue reply to a command, for as long as is appropriate.
	 */
	protected abstract void awaitReply(Future<?> reply);

	/**
	 * Repeat a call that has failed, for as long as is appropriate. A command with an
	 * unknown outcome must not be repeated.
	 * @return the result of the attempt that succeeded
	 * @throws VrException the failure of the last attempt
	 */
	protected abstract <T extends @Nullable Object> T retry(VrException failure, Supplier<T> call);

	/**
	 * Run an operation whose blocking calls on this thread use this retry.
	 */
	public final <T extends @Nullable Object, X extends Throwable> T during(CallableOp<T, X> operation) throws X {
		return BOUND.call(this, operation);
	}

	public static @Nullable CallRetry current() {
		return BOUND.get();
	}

	/**
	 * Make a blocking call, and pass its failure to the thread's retry, if there is one.
	 */
	public static <T extends @Nullable Object> T call(Supplier<T> call) {
		CallRetry retry = BOUND.get();
		if (retry == null || retry.calling) {
			return call.get();
		}
		retry.calling = true;
		try {
			return call.get();
		}
		catch (VrException ex) {
			return retry.retry(ex, call);
		}
		finally {
			retry.calling = false;
		}
	}

	/**
	 * Send the command of a blocking {@link #call}. If the thread has a retry, wait for
	 * the reply to this very request, so that the command takes effect at most once.
	 * @param command sends the command, and is told whether the thread still waits
	 * @return the reply, which fails soon if the thread has stopped waiting
	 */
	public static <T> CompletableFuture<T> send(Duration timeout,
			Function<BooleanSupplier, CompletableFuture<T>> command) {
		CallRetry retry = BOUND.get();
		if (retry == null || !retry.calling) {
			return command.apply(() -> false);
		}
		AtomicBoolean awaited = new AtomicBoolean(true);
		CompletableFuture<T> reply = command.apply(awaited::get);
		try {
			Futures.get(reply, timeout.toNanos());
		}
		catch (TimeoutException _) {
			retry.awaitReply(reply);
		}
		catch (ExecutionException _) {
			// The caller gets the failure from the reply
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
		finally {
			awaited.set(false);
		}
		return reply;
	}

}
