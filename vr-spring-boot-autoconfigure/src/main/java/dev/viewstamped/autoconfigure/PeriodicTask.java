package dev.viewstamped.autoconfigure;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;

/**
 * {@link SmartLifecycle} that repeats a task on a daemon thread of its own, because it
 * may take long, until there is nothing left to do or the application stops.
 */
class PeriodicTask implements SmartLifecycle {

	private static final Log logger = LogFactory.getLog(PeriodicTask.class);

	private final String name;

	private final int phase;

	private final Duration interval;

	private final BooleanSupplier task;

	private final GroupThreads threads;

	private volatile @Nullable Thread thread;

	/**
	 * Create a task.
	 * @param interval time from the end of a round to the next one
	 * @param task one round; returns {@code false} if it was the last one
	 * @param threads creates the thread
	 */
	PeriodicTask(String name, int phase, Duration interval, BooleanSupplier task, GroupThreads threads) {
		this.name = name;
		this.phase = phase;
		this.interval = interval;
		this.task = task;
		this.threads = threads;
	}

	@Override
	public void start() {
		Thread thread = this.threads.newThread(this.name, this::run);
		this.thread = thread;
		thread.start();
	}

	private void run() {
		try {
			while (this.thread == Thread.currentThread() && round()) {
				Thread.sleep(this.interval.toMillis());
			}
		}
		catch (InterruptedException ex) {
			logger.debug("Thread " + this.name + " is stopping because the application is shutting down");
		}
	}

	private boolean round() {
		try {
			return this.task.getAsBoolean();
		}
		catch (RuntimeException ex) {
			logger.error("The periodic task on thread " + this.name + " failed; it will run again at the next interval",
					ex);
			return true;
		}
	}

	@Override
	public void stop() {
		Thread thread = this.thread;
		this.thread = null;
		if (thread != null) {
			thread.interrupt();
		}
	}

	@Override
	public boolean isRunning() {
		return this.thread != null;
	}

	/**
	 * What it looks after runs on while a test framework pauses the context.
	 */
	@Override
	public boolean isPauseable() {
		return false;
	}

	@Override
	public int getPhase() {
		return this.phase;
	}

}
