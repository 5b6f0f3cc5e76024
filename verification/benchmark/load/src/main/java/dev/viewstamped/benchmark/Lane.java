package dev.viewstamped.benchmark;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A closed-loop client. It owns its keys, so each reply must equal the number of its
 * earlier puts of that key.
 */
final class Lane {

	/** Marks a key whose last put may or may not have taken effect. */
	private static final long UNKNOWN = -1;

	private static final Executor PAUSE = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

	private final Load load;

	private final Keys keys;

	private final long[] expected;

	private Operation operation;

	private long sentNanos;

	Lane(Load load, Keys keys) {
		this.load = load;
		this.keys = keys;
		this.expected = keys.puts();
	}

	/**
	 * Start issuing operations until the load stops. Returns as soon as an operation is
	 * pending.
	 */
	void run() {
		this.sentNanos = System.nanoTime();
		operate();
	}

	private void operate() {
		while (!this.load.isStopping()) {
			this.operation = this.keys.next();
			CompletableFuture<Long> reply = this.load.call(this.operation);
			if (!reply.isDone()) {
				reply.whenComplete(this::resume);
				return;
			}
			boolean failed = reply.isCompletedExceptionally();
			if (!done(failed ? null : reply.join(), failed ? reply.handle((version, ex) -> ex).join() : null)) {
				return;
			}
		}
		this.load.onLaneStopped();
	}

	private void resume(Long version, Throwable failure) {
		if (done(version, failure)) {
			operate();
		}
	}

	private boolean done(Long version, Throwable failure) {
		int index = this.operation.index();
		if (version == null) {
			this.expected[index] = UNKNOWN;
			this.load.failed((failure instanceof CompletionException) ? failure.getCause() : failure);
			PAUSE.execute(this::run);
			return false;
		}
		long wanted = this.expected[index];
		long nowNanos = System.nanoTime();
		this.load.acknowledged(this.operation.lane(), this.sentNanos, nowNanos,
				(version < 0) ? version == Kv.RIGHT : wanted == UNKNOWN || wanted == version);
		this.expected[index] = version + 1;
		// The next operation follows immediately
		this.sentNanos = nowNanos;
		return true;
	}

}
