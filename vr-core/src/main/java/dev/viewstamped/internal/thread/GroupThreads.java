package dev.viewstamped.internal.thread;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Creates all threads of one group in this process, and owns the scheduler that they
 * share. Every thread is a daemon whose name starts with {@code vr-}. It has the context
 * class loader of the thread that created this factory, inherits no thread-locals, and
 * logs an uncaught exception.
 * <p>
 * Executors start their threads on demand and release them when they are idle. The caller
 * shuts down the executors and stops the threads that it obtains here.
 */
public final class GroupThreads implements AutoCloseable {

	private static final Log logger = NonBlockingLog.of(GroupThreads.class);

	private static final String PREFIX = "vr-";

	private static final long IDLE_SECONDS = 30;

	private static final long RESUME_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

	private final Scheduler scheduler = new Scheduler((task) -> newThread("scheduler", task));

	private volatile Runnable outOfMemoryListener = () -> {
	};

	private volatile Consumer<Throwable> fatalErrorListener = (_) -> {
	};

	/** Return whether the calling thread is one of the library's. */
	public static boolean isCurrent() {
		return Thread.currentThread().getName().startsWith(PREFIX) && !Thread.currentThread().isVirtual();
	}

	/** Set the listener for a heap that has run out. It must allocate nothing. */
	public void onOutOfMemory(Runnable listener) {
		this.outOfMemoryListener = listener;
	}

	/** Call that listener, because work of the library has ended for lack of memory. */
	public void reportOutOfMemory() {
		this.outOfMemoryListener.run();
	}

	/**
	 * Set the listener for fatal errors, which are uncaught failures that ended work of
	 * the library, so that only a restart of the process is sure to help.
	 */
	public void onFatalError(Consumer<Throwable> listener) {
		this.fatalErrorListener = listener;
	}

	/**
	 * Call the fatal error listener, unless the group is closed. The call is retried
	 * after an {@link OutOfMemoryError}, because the heap may be full only briefly.
	 */
	public void reportFatalError(Throwable failure) {
		while (!this.scheduler.isShutdown()) {
			try {
				if (failure instanceof OutOfMemoryError) {
					reportOutOfMemory();
				}
				this.fatalErrorListener.accept(failure);
				return;
			}
			catch (OutOfMemoryError _) {
				LockSupport.parkNanos(RESUME_NANOS / 10);
			}
		}
	}

	/**
	 * Create a thread without starting it. The thread is not replaced if it dies, so an
	 * uncaught failure is {@linkplain #onFatalError fatal}.
	 * @param name the name, without the prefix
	 * @param task the task to run
	 */
	public Thread newThread(String name, Runnable task) {
		Thread thread = newReplaceableThread(name, Thread.NORM_PRIORITY, task);
		thread.setUncaughtExceptionHandler((failed, failure) -> {
			reportFatalError(failure);
			uncaught(failed, failure);
		});
		return thread;
	}

	// Set the priority, which a new thread would otherwise inherit from its creator
	@SuppressWarnings("ThreadPriorityCheck")
	private Thread newReplaceableThread(String name, int priority, Runnable task) {
		Thread thread = Thread.ofPlatform()
			.name(PREFIX + name)
			.daemon()
			.priority(priority)
			.inheritInheritableThreadLocals(false)
			.uncaughtExceptionHandler(GroupThreads::uncaught)
			.unstarted(task);
		thread.setContextClassLoader(this.classLoader);
		return thread;
	}

	/**
	 * Run a task, and run it again after a pause whenever it fails. An interrupt ends the
	 * pause early, and is left for the task.
	 * @param task a task that can start over at any point
	 */
	public static void runUntilDone(Runnable task) {
		while (true) {
			try {
				task.run();
				return;
			}
			catch (RuntimeException | Error ex) {
				// Pause before logging, which needs memory while the heap may be full
				LockSupport.parkNanos(RESUME_NANOS);
				logIfPossible("This thread has failed, and resumes its work", ex);
			}
		}
	}

	private static void logIfPossible(String message, Throwable failure) {
		try {
			logger.error(message, failure);
		}
		catch (OutOfMemoryError _) {
			// There is no memory to log the message, so drop it and let the caller
			// continue
		}
	}

	/**
	 * Log the failure, and pass it to the application's default handler, which may want
	 * to exit the process.
	 */
	private static void uncaught(Thread thread, Throwable failure) {
		logger.error("Uncaught exception in thread " + thread.getName(), failure);
		Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
		if (handler != null) {
			handler.uncaughtException(thread, failure);
		}
	}

	/**
	 * Return a factory for threads that are numbered from 1.
	 * @param name the name, without the prefix and the number
	 */
	public ThreadFactory numbered(String name) {
		AtomicInteger number = new AtomicInteger();
		return (task) -> newReplaceableThread(name + "-" + number.incrementAndGet(), Thread.NORM_PRIORITY, task);
	}

	/**
	 * Create an executor that runs its tasks in order on one thread.
	 * @param name the thread's name, without the prefix
	 * @param priority the thread's priority
	 * @return the executor, whose queue is unbounded
	 */
	public ThreadPoolExecutor singleThread(String name, int priority) {
		return queuing(1, (task) -> newReplaceableThread(name, priority, task));
	}

	/**
	 * Create an executor that queues tasks while all of its threads are busy.
	 * @param name the threads' name, without the prefix and the number
	 * @param size the maximum number of threads
	 * @return the executor, whose queue is unbounded
	 */
	public ThreadPoolExecutor fixedPool(String name, int size) {
		return queuing(size, numbered(name));
	}

	private static ThreadPoolExecutor queuing(int size, ThreadFactory factory) {
		ThreadPoolExecutor pool = new ThreadPoolExecutor(size, size, IDLE_SECONDS, TimeUnit.SECONDS,
				new LinkedBlockingQueue<>(), factory);
		pool.allowCoreThreadTimeOut(true);
		return pool;
	}

	/**
	 * Create an executor that starts another thread whenever all of its threads are busy.
	 * The caller must bound the number of concurrent tasks.
	 * @param name the threads' name, without the prefix and the number
	 */
	public ThreadPoolExecutor cachedPool(String name) {
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
				numbered(name));
	}

	/**
	 * Return the shared scheduler. It has a single thread, so its tasks must be short and
	 * must not block. It logs failed tasks, and discards tasks after {@link #close()}.
	 * @return the scheduler, which callers must not shut down
	 */
	public ScheduledExecutorService scheduler() {
		return this.scheduler;
	}

	/**
	 * Run a short task on the {@link #scheduler() shared scheduler}, first immediately
	 * and then repeatedly. A failed run is logged and does not prevent the next one.
	 * @param delay the time from the end of one run to the start of the next
	 * @param task the task, which must not block
	 * @return the future with which to cancel the task
	 */
	public Future<?> repeat(Duration delay, Runnable task) {
		return this.scheduler.scheduleWithFixedDelay(() -> {
			try {
				task.run();
			}
			catch (Throwable ex) {
				logIfPossible("A periodic task failed and will run again", ex);
			}
		}, 0, delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	/**
	 * Stop the shared scheduler and discard its pending tasks.
	 */
	@Override
	public void close() {
		this.scheduler.shutdownNow();
	}

	/**
	 * Scheduler that logs the failures that would otherwise stay hidden in a future.
	 */
	private final class Scheduler extends ScheduledThreadPoolExecutor {

		Scheduler(ThreadFactory factory) {
			super(1, factory, new DiscardPolicy());
			setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
			allowCoreThreadTimeOut(true);
			setRemoveOnCancelPolicy(true);
		}

		@Override
		protected void afterExecute(Runnable task, @Nullable Throwable failure) {
			if (task instanceof Future<?> future && future.isDone() && !future.isCancelled()) {
				try {
					future.get();
				}
				catch (ExecutionException ex) {
					if (ex.getCause() instanceof Error) {
						// Treat an Error as fatal, because a task that reschedules itself
						// may now never run again
						reportFatalError(ex.getCause());
					}
					logger.error("A scheduled task failed", ex.getCause());
				}
				catch (OutOfMemoryError ex) {
					reportFatalError(ex);
				}
				catch (InterruptedException _) {
					Thread.currentThread().interrupt();
				}
			}
		}

	}

}
