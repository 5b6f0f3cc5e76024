package dev.viewstamped.internal.runtime;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * Thread pools that run a replica's work off its event loop: long tasks, short tasks,
 * queries and commands. Each incarnation has its own pools. Results return through the
 * mailbox. Once closed, the pools start no new work and deliver no more results.
 */
final class BackgroundThreads implements BackgroundExecutor, AutoCloseable {

	private static final int QUERY_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);

	private final Mailbox mailbox;

	private final GroupThreads threads;

	private final ThreadPoolExecutor executor;

	private final @Nullable BackgroundThreads shortWork;

	private final @Nullable BackgroundThreads queries;

	private final @Nullable BackgroundThreads commands;

	private volatile boolean closed;

	/**
	 * Create the pools of one incarnation. Only one command runs at a time, but a handler
	 * that timed out may never return its thread, so the command pool can grow.
	 * @param mailbox receives the results
	 * @param threads creates the threads
	 */
	BackgroundThreads(Mailbox mailbox, GroupThreads threads) {
		this(mailbox, threads, threads.singleThread("background", Thread.MIN_PRIORITY),
				new BackgroundThreads(mailbox, threads, threads.singleThread("pages", Thread.MIN_PRIORITY)),
				new BackgroundThreads(mailbox, threads, threads.cachedPool("query")),
				new BackgroundThreads(mailbox, threads, threads.cachedPool("command")));
	}

	private BackgroundThreads(Mailbox mailbox, GroupThreads threads, ThreadPoolExecutor executor) {
		this(mailbox, threads, executor, null, null, null);
	}

	private BackgroundThreads(Mailbox mailbox, GroupThreads threads, ThreadPoolExecutor executor,
			@Nullable BackgroundThreads shortWork, @Nullable BackgroundThreads queries,
			@Nullable BackgroundThreads commands) {
		this.mailbox = mailbox;
		this.threads = threads;
		this.executor = executor;
		this.shortWork = shortWork;
		this.queries = queries;
		this.commands = commands;
	}

	@Override
	public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		if (!this.closed) {
			this.executor.execute(() -> work(work, done, failed));
		}
	}

	@Override
	public int parallelism() {
		return this.executor.getMaximumPoolSize();
	}

	@Override
	public BackgroundExecutor forShortWork() {
		return (this.shortWork != null) ? this.shortWork : this;
	}

	@Override
	public BackgroundExecutor forQueries() {
		return (this.queries != null) ? this.queries.new QueryLane() : this;
	}

	@Override
	public BackgroundExecutor forCommands() {
		return (this.commands != null) ? this.commands : this;
	}

	private <T> void work(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		if (this.closed) {
			return;
		}
		try {
			T result = work.get();
			deliver(() -> done.accept(result));
		}
		catch (Throwable ex) {
			try {
				deliver(() -> failed.accept(ex));
			}
			catch (OutOfMemoryError _) {
				// Treat this as fatal, because the replica would wait forever for the
				// result
				this.threads.reportFatalError(ex);
			}
		}
	}

	private void deliver(Runnable callback) {
		this.mailbox.put((LoopEvent.ForReplica) (_) -> {
			if (!this.closed) {
				callback.run();
			}
		});
	}

	/**
	 * Stop starting new work. Running tasks continue, but their results are discarded.
	 * Must be called on the loop, like {@link #run}.
	 */
	@Override
	public void close() {
		this.closed = true;
		this.executor.shutdown();
		if (this.shortWork != null) {
			this.shortWork.close();
		}
		if (this.queries != null) {
			this.queries.close();
		}
		if (this.commands != null) {
			this.commands.close();
		}
	}

	/**
	 * Runs one kind of query on at most {@link #QUERY_THREADS} threads of the pool, which
	 * grows so that no kind waits for another.
	 */
	private final class QueryLane implements BackgroundExecutor {

		private final Queue<Runnable> tasks = new ArrayDeque<>();

		private int busyThreads;

		@Override
		public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
			if (!BackgroundThreads.this.closed && add(() -> work(work, done, failed))) {
				BackgroundThreads.this.executor.execute(this::drain);
			}
		}

		@Override
		public int parallelism() {
			return QUERY_THREADS;
		}

		/** Queue a task, and return whether another thread must start. */
		private synchronized boolean add(Runnable task) {
			this.tasks.add(task);
			if (this.busyThreads == QUERY_THREADS) {
				return false;
			}
			this.busyThreads++;
			return true;
		}

		private void drain() {
			for (Runnable task = next(); task != null; task = next()) {
				task.run();
				// Keep one handler's interrupt from affecting the next
				Thread.interrupted();
			}
		}

		private synchronized @Nullable Runnable next() {
			if (this.tasks.isEmpty()) {
				this.busyThreads--;
			}
			return this.tasks.poll();
		}

	}

}
