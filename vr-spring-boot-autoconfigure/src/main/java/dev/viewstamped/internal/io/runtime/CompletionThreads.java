package dev.viewstamped.internal.io.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Executor that completes the futures of callers, so that their continuations do not
 * block the event loop. One thread does it, as long as it gets on; when a caller's
 * continuation blocks it, another one takes over, so that the continuation may wait for a
 * result that comes later. These threads have the class loader of whoever made this, and
 * no thread-locals of callers who happen to need one more.
 * <p>
 * Where no handlers run, a thread also hands over the calls that its continuations have
 * made: sooner than the loop's own thread would wake, and in one batch.
 */
final class CompletionThreads implements Executor {

	private static final int MOST_THREADS = 64;

	/**
	 * For so long a call waits for those of the continuations that are next. If one of
	 * these blocks, the loop finds the call at its next tick.
	 */
	static final long BATCH_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

	/** A continuation that goes on for longer after its call would hold it up. */
	private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/**
	 * So many times as long calls wake the loop after that: little is lost where each
	 * continuation waits for its call, and where a thread was only interrupted by others.
	 */
	private static final int CAUTION = 32;

	private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();

	private final AtomicInteger runners = new AtomicInteger();

	private final AtomicLong completed = new AtomicLong();

	private final ExecutorService executor;

	private final @Nullable Runnable handOver;

	private final LongSupplier nanoTime;

	private volatile boolean closed;

	private volatile long cautiousUntilNanos;

	private long completedAtLastTick;

	/**
	 * Create it without any threads, for a loop that runs handlers: these must not meet
	 * what a continuation may have left on its thread.
	 */
	CompletionThreads() {
		this(null, System::nanoTime);
	}

	/**
	 * Create it without any threads.
	 * @param handOver hands over the calls in the mailbox, on the thread of their
	 * continuation; {@code null} if only the loop does
	 * @param nanoTime a monotonic clock in nanoseconds
	 */
	CompletionThreads(@Nullable Runnable handOver, LongSupplier nanoTime) {
		this.handOver = handOver;
		this.nanoTime = nanoTime;
		this.cautiousUntilNanos = nanoTime.getAsLong();
		AtomicInteger number = new AtomicInteger();
		ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
		this.executor = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS, new SynchronousQueue<>(),
				(task) -> {
					Thread thread = new CompletionThread(task, "vr-client-" + number.incrementAndGet());
					thread.setDaemon(true);
					thread.setContextClassLoader(classLoader);
					return thread;
				});
	}

	/**
	 * Add a completion; it begins with the next {@link #flush()}.
	 * @param completion what completes a future
	 */
	void add(Runnable completion) {
		this.pending.add(completion);
	}

	/**
	 * Have a completion run after those that wait. May be called on any thread.
	 * @param completion what completes a future
	 */
	@Override
	public void execute(Runnable completion) {
		this.pending.add(completion);
		// Once closed, nobody looks whether the runners get on
		if (this.runners.get() == 0 || this.closed) {
			addRunner();
		}
	}

	/**
	 * A call was put into the mailbox.
	 * @return whether the calling thread hands it over soon after its continuation has
	 * returned; otherwise the loop is to be woken
	 */
	boolean handsOver() {
		return this.handOver != null && Thread.currentThread() instanceof CompletionThread thread
				&& thread.called(this);
	}

	/**
	 * Have someone run what was added. May be called on any thread.
	 */
	void flush() {
		if (!this.pending.isEmpty() && this.runners.get() == 0) {
			addRunner();
		}
	}

	/**
	 * Add a thread if the ones there do not get on. Belongs to the loop, as
	 * {@link #close()} does.
	 */
	void tick() {
		long now = this.completed.get();
		if (!this.pending.isEmpty() && now == this.completedAtLastTick && this.runners.get() < MOST_THREADS) {
			addRunner();
		}
		this.completedAtLastTick = now;
	}

	/**
	 * Let the threads end once all completions have run.
	 */
	void close() {
		this.closed = true;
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
		catch (RejectedExecutionException ex) {
			// Only the threads of callers are left
			run();
		}
		catch (OutOfMemoryError ex) {
			// There is no thread to be had now. The next tick asks again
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
		Runnable next = this.pending.poll();
		while (next != null) {
			next.run();
			this.completed.incrementAndGet();
			next = this.pending.poll();
			if (this.handOver != null && Thread.currentThread() instanceof CompletionThread thread
					&& thread.returned(next == null)) {
				this.handOver.run();
			}
		}
	}

	/**
	 * A completion thread, which knows whether its continuation has made a call.
	 */
	private final class CompletionThread extends Thread {

		private boolean called;

		private long calledNanos;

		CompletionThread(Runnable task, String name) {
			super(null, task, name, 0, false);
		}

		/**
		 * A continuation has made a call.
		 * @param threads those of the client that was called
		 * @return whether the call can wait for the continuation to return
		 */
		boolean called(CompletionThreads threads) {
			long now = threads.nanoTime.getAsLong();
			if (threads != CompletionThreads.this || now - threads.cautiousUntilNanos < 0) {
				return false;
			}
			this.calledNanos = this.called ? this.calledNanos : now;
			this.called = true;
			return true;
		}

		/**
		 * A continuation has returned.
		 * @param last whether no other one follows
		 * @return whether calls are to be handed over now
		 */
		boolean returned(boolean last) {
			if (!this.called) {
				return false;
			}
			// A link that an interrupted thread writes to is closed
			interrupted();
			long now = CompletionThreads.this.nanoTime.getAsLong();
			long heldUpNanos = now - this.calledNanos;
			if (heldUpNanos > LONG_NANOS) {
				CompletionThreads.this.cautiousUntilNanos = now + CAUTION * heldUpNanos;
			}
			this.called = !last && heldUpNanos < BATCH_NANOS;
			return !this.called;
		}

	}

}
