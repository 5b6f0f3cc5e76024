package dev.viewstamped.internal.feature.lock;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import dev.viewstamped.Command;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.spi.Essential;
import dev.viewstamped.internal.spi.thread.Futures;
import dev.viewstamped.internal.template.RequestThreads;
import dev.viewstamped.internal.template.VrTemplate;

/**
 * The time by which all calls for one lock acquisition must complete. Without a deadline,
 * each call is bounded only by the request timeout. Not thread-safe.
 */
final class Deadline {

	private final Time time;

	private final boolean bounded;

	private final long endNanos;

	private boolean timedOut;

	private Deadline(Time time, boolean bounded, long endNanos) {
		this.time = time;
		this.bounded = bounded;
		this.endNanos = endNanos;
	}

	static Deadline after(long nanos, Time time) {
		return new Deadline(time, true, time.monotonicNanos() + nanos);
	}

	static Deadline none(Time time) {
		return new Deadline(time, false, 0);
	}

	long remainingNanos() {
		if (!this.bounded) {
			return Long.MAX_VALUE;
		}
		return this.timedOut ? 0 : Math.max(0, this.endNanos - this.time.monotonicNanos());
	}

	boolean hasExpired() {
		return remainingNanos() == 0;
	}

	<R> CommandResult<R> execute(VrOperations operations, Command<R> command) throws InterruptedException {
		if (!this.bounded) {
			return operations.executeForResult(command);
		}
		return (command instanceof Essential) ? await(operations.submit(command))
				: awaitGroup(operations, () -> operations.submit(command));
	}

	/**
	 * Make a call and wait for it, unless too many request threads wait for the group.
	 * The template counts only the threads that it blocks itself.
	 */
	<T> T awaitGroup(VrOperations operations, Supplier<CompletableFuture<T>> call) throws InterruptedException {
		RequestThreads.Wait wait = (operations instanceof VrTemplate template)
				? template.requestThreads().enter("vr.lock.claim") : RequestThreads.Wait.UNCOUNTED;
		try {
			return await(call.get());
		}
		finally {
			wait.end();
		}
	}

	<R> QueryResult<R> query(VrOperations operations, Query<R> query, ReadOptions options) throws InterruptedException {
		return this.bounded ? await(operations.submitQuery(query, options)) : operations.queryForResult(query, options);
	}

	/**
	 * Wait for the result of a call.
	 * @throws ReplicaUnavailableException if the deadline expires first; the call remains
	 * in flight
	 */
	<T> T await(CompletableFuture<T> call) throws InterruptedException {
		try {
			return this.bounded ? Futures.get(call, remainingNanos()) : Futures.get(call);
		}
		catch (TimeoutException _) {
			this.timedOut = true;
			throw new ReplicaUnavailableException("The replica group did not respond within the timeout");
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : new IllegalStateException(ex.getCause());
		}
	}

}
