package dev.viewstamped.internal.spi.thread;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * The background thread of a feature. It runs until its work ends or it is stopped, and
 * can then be started again.
 */
public final class Worker {

	private static final Log logger = NonBlockingLog.of(Worker.class);

	private final GroupThreads threads;

	private final String name;

	private volatile @Nullable Thread thread;

	private volatile boolean stopped;

	public Worker(GroupThreads threads, String name) {
		this.threads = threads;
		this.name = name;
	}

	/**
	 * Start a thread that runs a task once. A failure of the task is fatal.
	 */
	public void start(Task task) {
		launch(() -> run(task));
	}

	/**
	 * Start a thread that runs a task, and reruns the task whenever it fails.
	 */
	public void startResuming(Task task) {
		launch(() -> GroupThreads.runUntilDone(() -> {
			if (!this.stopped) {
				run(task);
			}
		}));
	}

	private void launch(Runnable task) {
		Thread started = this.threads.newThread(this.name, task);
		this.thread = started;
		this.stopped = false;
		started.start();
	}

	private static void run(Task task) {
		try {
			task.run();
		}
		catch (InterruptedException _) {
			logger.debug("The thread " + Thread.currentThread().getName() + " stops with its group");
		}
	}

	/**
	 * Start a thread that repeats a step, even after a failure. {@link #stop()} ends the
	 * loop even if the step swallows the interrupt.
	 */
	public void startRepeating(Step step) {
		startResuming(() -> {
			while (!this.stopped && this.thread == Thread.currentThread()) {
				TimeUnit.NANOSECONDS.sleep(step.run().toNanos());
			}
		});
	}

	public void unpark() {
		LockSupport.unpark(this.thread);
	}

	public boolean isAlive() {
		Thread current = this.thread;
		return current != null && current.isAlive();
	}

	/**
	 * Interrupt the thread, without waiting for it.
	 */
	public void stop() {
		this.stopped = true;
		Thread current = this.thread;
		if (current != null) {
			current.interrupt();
		}
	}

	/**
	 * Interrupt the thread, and give it time to end.
	 */
	public void stop(Duration timeout) {
		stop();
		Thread current = this.thread;
		if (current != null) {
			try {
				TimeUnit.NANOSECONDS.timedJoin(current, timeout.toNanos());
			}
			catch (InterruptedException _) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/**
	 * Work that ends when it is interrupted.
	 */
	@FunctionalInterface
	public interface Task {

		void run() throws InterruptedException;

	}

	/**
	 * One round of repeated work.
	 */
	@FunctionalInterface
	public interface Step {

		/**
		 * Do the work, and return the pause before the next round.
		 */
		Duration run() throws InterruptedException;

	}

}
