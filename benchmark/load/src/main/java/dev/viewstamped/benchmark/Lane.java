package dev.viewstamped.benchmark;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A closed-loop client. It owns its keys, so each reply must equal the number of its
 * earlier puts of that key.
 */
final class Lane {

	private static final int KEYS = 16;

	/** Marks a key whose last put may or may not have taken effect. */
	private static final long UNKNOWN = -1;

	private static final Executor PAUSE = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

	private final Load load;

	private final int number;

	private final Operation[] operations = new Operation[KEYS];

	private final long[] expected = new long[KEYS];

	private int index;

	private long sentNanos;

	Lane(Load load, String run, int number, String value) {
		this.load = load;
		this.number = number;
		for (int i = 0; i < KEYS; i++) {
			this.operations[i] = Operation.of(run, number, i, value);
		}
	}

	/**
	 * Put each key once.
	 */
	void seed(Function<Operation, CompletableFuture<Long>> put) {
		for (int i = 0; i < KEYS; i++) {
			put.apply(this.operations[i]).join();
			this.expected[i] = 1;
		}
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
			this.index = (this.index + 1) % KEYS;
			CompletableFuture<Long> reply = this.load.call(this.operations[this.index]);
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
		if (version == null) {
			this.expected[this.index] = this.load.reads() ? this.expected[this.index] : UNKNOWN;
			this.load.failed((failure instanceof CompletionException) ? failure.getCause() : failure);
			PAUSE.execute(this::run);
			return false;
		}
		long wanted = this.expected[this.index];
		long nowNanos = System.nanoTime();
		this.load.acknowledged(this.number, this.sentNanos, nowNanos, wanted == UNKNOWN || wanted == version);
		this.expected[this.index] = this.load.reads() ? wanted : version + 1;
		// The next operation follows immediately
		this.sentNanos = nowNanos;
		return true;
	}

}
