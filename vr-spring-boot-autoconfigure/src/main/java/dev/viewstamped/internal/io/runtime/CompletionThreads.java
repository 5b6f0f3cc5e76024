package dev.viewstamped.internal.io.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.thread.GroupThreads;

/**
 * Completes the futures of callers, so that their continuations never run on the event
 * loop. Normally one thread runs the completions in order and is woken once per batch. If
 * no completion finishes between two ticks of the loop, another thread is added. A
 * continuation that blocks therefore delays other callers only briefly, and may wait for
 * the result of a later call. All methods are called on the loop.
 */
final class CompletionThreads {

	static final int MAX_THREADS = 64;

	private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();

	private final AtomicInteger runners = new AtomicInteger();

	private final AtomicLong completed = new AtomicLong();

	private final ExecutorService executor;

	private long completedAtLastTick;

	CompletionThreads(GroupThreads threads) {
		this.executor = threads.cachedPool("client");
	}

	/**
	 * Queue a completion to run on the next {@link #flush()}.
	 * @param completion the task that completes a future
	 */
	void add(Runnable completion) {
		this.pending.add(completion);
	}

	/**
	 * Start running the added completions, unless a thread is already doing so.
	 */
	void flush() {
		if (!this.pending.isEmpty() && this.runners.get() == 0) {
			addRunner();
		}
	}

	/**
	 * Add a thread if completions are waiting and none has finished since the last tick.
	 */
	void tick() {
		long now = this.completed.get();
		if (!this.pending.isEmpty() && now == this.completedAtLastTick && this.runners.get() < MAX_THREADS) {
			addRunner();
		}
		this.completedAtLastTick = now;
	}

	/**
	 * Let the threads exit once all completions have run.
	 */
	void close() {

		if (!this.pending.isEmpty()) {
			addRunner();
		}
		this.executor.shutdown();
	}

	private void addRunner() {
		this.runners.incrementAndGet();
		try {
			this.executor.execute(this::run);
		}

		catch (OutOfMemoryError ex) {
			// No thread can be created right now. The next tick retries
			this.runners.decrementAndGet();
		}
	}

	private void run() {
		do {
			try {
				for (Runnable next = this.pending.poll(); next != null; next = this.pending.poll()) {
					next.run();
					this.completed.incrementAndGet();
				}
			}
			finally {
				this.runners.decrementAndGet();
			}
		}
		while (!this.pending.isEmpty() && this.runners.compareAndSet(0, 1));
	}

}
