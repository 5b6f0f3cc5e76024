package dev.viewstamped.internal.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * Completes the futures of callers, so that their continuations never run on the event
 * loop. Normally one thread runs the completions in order and is woken once per batch. If
 * no completion finishes between two ticks of the loop, another thread is added. A
 * continuation that blocks therefore delays other callers only briefly, and may wait for
 * the result of a later call.
 * <p>
 * Continuations often make the next call. Their thread wakes the loop once for a run of
 * such calls, so that the calls are sent as one batch.
 */
final class CompletionThreads {

	static final int MAX_THREADS = 64;

	/**
	 * How long a thread runs future callbacks before it wakes the event loop, which then
	 * sends the calls that those callbacks have made as one batch.
	 */
	static final long BATCH_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

	private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();

	private final AtomicInteger runners = new AtomicInteger();

	private final AtomicLong completed = new AtomicLong();

	private final ExecutorService executor;

	private final Runnable wakeLoop;

	private final LongSupplier nanoTime;

	private volatile @Nullable Thread latestRunner;

	private long completedAtLastTick;

	CompletionThreads(GroupThreads threads, Runnable wakeLoop, LongSupplier nanoTime) {
		this.wakeLoop = wakeLoop;
		this.nanoTime = nanoTime;
		this.executor = threads.cachedPool("client");
	}

	/**
	 * Queue a task that completes a future, to run on the next {@link #flush()}.
	 */
	void add(Runnable completion) {
		this.pending.add(completion);
	}

	/**
	 * Return whether the current thread is a completion thread that will wake the event
	 * loop after its remaining completions, so that a call made from it need not. If the
	 * thread blocks first, the loop finds the call at its next tick.
	 */
	boolean wakesLoopLater() {
		return Thread.currentThread() == this.latestRunner && !this.pending.isEmpty();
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
	 * Return whether no completion waits for a thread, so that no tick is needed.
	 */
	boolean isIdle() {
		return this.pending.isEmpty();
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

		catch (OutOfMemoryError _) {
			// No thread can be created right now. The next tick retries
			this.runners.decrementAndGet();
		}
	}

	private void run() {
		do {
			try {
				runPending();
			}
			finally {
				this.runners.decrementAndGet();
			}
		}
		while (!this.pending.isEmpty() && this.runners.compareAndSet(0, 1));
	}

	private void runPending() {
		this.latestRunner = Thread.currentThread();
		long wokeNanos = this.nanoTime.getAsLong();
		for (Runnable next = this.pending.poll(); next != null; next = this.pending.poll()) {
			next.run();
			this.completed.incrementAndGet();
			long now = this.nanoTime.getAsLong();
			if (now - wokeNanos >= BATCH_NANOS) {
				wokeNanos = now;
				this.wakeLoop.run();
			}
		}
		this.wakeLoop.run();
	}

}
