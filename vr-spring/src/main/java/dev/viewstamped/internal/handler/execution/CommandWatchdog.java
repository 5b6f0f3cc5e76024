package dev.viewstamped.internal.handler.execution;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Interrupts a command that exceeds its time limit on the event loop.
 */
public final class CommandWatchdog {

	/**
	 * The number of times that {@link #watch()} must be called per command time limit.
	 */
	public static final int CHECKS_PER_TIME_LIMIT = 20;

	/** The command that is running on the loop. */
	private volatile @Nullable CommandExecution onLoop;

	/** The command that the previous call to {@link #watch()} found on the loop. */
	private @Nullable CommandExecution watched;

	/** How many further calls to {@link #watch()} found the same command running. */
	private int checks;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	private volatile Consumer<Runnable> timer = (_) -> {
	};

	byte[] runOnLoop(CommandExecution execution) {
		this.onLoop = execution;
		schedule();
		byte[] payload = execution.run();
		this.onLoop = null;
		return payload;
	}

	/**
	 * Set the timer that calls {@link #watch()}, only while commands run on the loop.
	 * @param newTimer runs a task once, after the interval between two checks
	 */
	public void start(Consumer<Runnable> newTimer) {
		this.timer = newTimer;
		this.scheduled.set(false);
	}

	private void schedule() {
		if (!this.scheduled.get() && this.scheduled.compareAndSet(false, true)) {
			this.timer.accept(() -> {
				this.scheduled.set(false);
				if (this.onLoop != null) {
					schedule();
				}
				watch();
			});
		}
	}

	/**
	 * Enforce the time limit of a command that runs on the loop, where it cannot be
	 * aborted. The command is interrupted each time that the limit passes.
	 * <p>
	 * Call this method from a single thread other than the loop,
	 * {@value #CHECKS_PER_TIME_LIMIT} times per time limit with a fixed delay. Time is
	 * measured in calls, so that a process pause of any length counts as a single
	 * interval.
	 */
	public void watch() {
		CommandExecution current = this.onLoop;
		if (current == null || current != this.watched) {
			this.watched = current;
			this.checks = 0;
		}
		else if (++this.checks % CHECKS_PER_TIME_LIMIT == 0) {
			current.interrupt();
		}
	}

	/**
	 * Interrupt the command that is running on the loop, if any. May be called on any
	 * thread.
	 */
	public void interrupt() {
		CommandExecution current = this.onLoop;
		if (current != null) {
			current.interruptThread();
		}
	}

}
