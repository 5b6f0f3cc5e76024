package dev.viewstamped.internal.io.runtime;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Thread pools that run a replica's work off its event loop: long tasks, short tasks,
 * queries and commands. Each incarnation has its own. Results come back through the
 * mailbox. Once closed, it begins no more work and hands over no more results.
 */
final class BackgroundThreads implements BackgroundExecutor, AutoCloseable {

	private static final long IDLE_SECONDS = 60;

	private static final int QUERY_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);

	private final Mailbox<LoopEvent> mailbox;

	private final ExecutorService executor;

	private final @Nullable BackgroundThreads shortWork;

	private final @Nullable BackgroundThreads queries;

	private final @Nullable BackgroundThreads commands;

	private volatile boolean closed;

	/**
	 * Create a background without any work.
	 * @param mailbox where results go
	 */
	BackgroundThreads(Mailbox<LoopEvent> mailbox) {
		this(mailbox, oneAtATime("vr-background"), new BackgroundThreads(mailbox, oneAtATime("vr-pages")),
				new BackgroundThreads(mailbox, severalAtATime("vr-query-")),
				new BackgroundThreads(mailbox, asManyAsNeeded("vr-command-")));
	}

	private BackgroundThreads(Mailbox<LoopEvent> mailbox, ExecutorService executor) {
		this(mailbox, executor, null, null, null);
	}

	private BackgroundThreads(Mailbox<LoopEvent> mailbox, ExecutorService executor,
			@Nullable BackgroundThreads shortWork, @Nullable BackgroundThreads queries,
			@Nullable BackgroundThreads commands) {
		this.mailbox = mailbox;
		this.executor = executor;
		this.shortWork = shortWork;
		this.queries = queries;
		this.commands = commands;
	}

	private static ExecutorService oneAtATime(String name) {
		return Executors.newSingleThreadExecutor((task) -> {
			Thread thread = daemon(task, name);
			thread.setPriority(Thread.MIN_PRIORITY);
			return thread;
		});
	}

	/** What waits is bounded by whoever hands it over. */
	private static ExecutorService severalAtATime(String prefix) {
		ThreadPoolExecutor pool = new ThreadPoolExecutor(QUERY_THREADS, QUERY_THREADS, IDLE_SECONDS, TimeUnit.SECONDS,
				new LinkedBlockingQueue<>(), numbered(prefix));
		pool.allowCoreThreadTimeOut(true);
		return pool;
	}

	/** One command runs at a time, but one that was given up may go on for ever. */
	private static ExecutorService asManyAsNeeded(String prefix) {
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
				numbered(prefix));
	}

	private static ThreadFactory numbered(String prefix) {
		AtomicInteger number = new AtomicInteger();
		return (task) -> daemon(task, prefix + number.incrementAndGet());
	}

	private static Thread daemon(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	@Override
	public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		if (!this.closed) {
			this.executor.execute(() -> work(work, done, failed));
		}
	}

	@Override
	public int parallelism() {
		return (this.executor instanceof ThreadPoolExecutor pool) ? pool.getMaximumPoolSize() : 1;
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
			hand(() -> done.accept(result));
		}
		catch (Throwable ex) {
			hand(() -> failed.accept(ex));
		}
	}

	private void hand(Runnable end) {
		this.mailbox.put((LoopEvent.ForReplica) (replica) -> {
			if (!this.closed) {
				end.run();
			}
		});
	}

	/**
	 * Begin no more work. What is being worked at goes on and has no effect. Called on
	 * the loop, as {@link #run}.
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
