package dev.viewstamped.internal.runtime;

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
				new BackgroundThreads(mailbox, threads, threads.fixedPool("query", QUERY_THREADS)),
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
		return (this.queries != null) ? this.queries : this;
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
			catch (OutOfMemoryError undelivered) {
				// Treat this as fatal, because the replica would wait forever for the
				// result
				this.threads.reportFatalError(ex);
			}
		}
	}

	private void deliver(Runnable callback) {
		this.mailbox.put((LoopEvent.ForReplica) (replica) -> {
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

}
