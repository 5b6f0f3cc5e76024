package dev.viewstamped.internal.storage;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.thread.GroupThreads;

/**
 * Runs a replica's disk I/O on two threads: one for journal commits, and one for
 * background work such as writing checkpoints. A task that throws may have been halfway
 * through a write, so that is a fatal error, and no further task runs.
 */
public final class StorageThreads implements StorageLanes {

	private final ExecutorService commit;

	private final ExecutorService background;

	private final CountDownLatch closing = new CountDownLatch(1);

	private final GroupThreads threads;

	private volatile boolean failed;

	public StorageThreads(GroupThreads threads) {
		this.threads = threads;
		this.commit = lane(threads, "storage");
		this.background = lane(threads, "checkpoint");
	}

	private static ExecutorService lane(GroupThreads threads, String name) {
		ThreadPoolExecutor executor = threads.singleThread(name, Thread.NORM_PRIORITY);
		executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
		return executor;
	}

	@Override
	public void execute(Lane lane, Runnable task) {
		((lane == Lane.COMMIT) ? this.commit : this.background).execute(() -> run(task));
	}

	private void run(Runnable task) {
		try {
			if (!this.failed) {
				task.run();
			}
		}
		catch (RuntimeException | Error ex) {
			this.failed = true;
			this.threads.reportFatalError(ex);
			throw ex;
		}
	}

	@Override
	public void pause(long nanos) {
		try {
			boolean closed = this.closing.await(nanos, TimeUnit.NANOSECONDS);
			if (closed) {
				return;
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	@SuppressWarnings("ThreadPriorityCheck") // Only the throughput depends on it
	public void yieldCpu() {
		Thread.yield();
	}

	@Override
	public long nanoTime() {
		return System.nanoTime();
	}

	@Override
	public long currentTimeMillis() {
		return System.currentTimeMillis();
	}

	@Override
	public void close() {
		this.closing.countDown();
		// Do not interrupt the tasks, because an interrupt would close their file
		// channels
		this.commit.shutdown();
		this.background.shutdown();
		try {
			if (!this.commit.awaitTermination(1, TimeUnit.MINUTES)
					|| !this.background.awaitTermination(1, TimeUnit.MINUTES)) {
				throw new StorageException("Timed out waiting for a disk write to complete", "Check the disk", null);
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

}
