package dev.viewstamped.internal.handler.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import dev.viewstamped.internal.handler.HandlerFailures;
import org.jspecify.annotations.Nullable;

/**
 * Monitors commands that cannot be stopped: a command that runs on the event loop, and
 * aborted commands whose handlers keep running.
 */
public final class CommandWatchdog {

	/**
	 * The number of times that {@link #watch()} must be called per command time limit.
	 */
	public static final int CHECKS_PER_TIME_LIMIT = 20;

	/**
	 * The maximum number of aborted commands that may still be running. Each one holds a
	 * thread and the data that it has read.
	 */
	private static final int MAX_ABORTED = 4;

	private final HandlerFailures failures;

	/** Commands that were aborted but are still running. */
	private final List<CommandExecution> aborted = new ArrayList<>();

	/** The command that is running on the loop. */
	private volatile @Nullable CommandExecution onLoop;

	/** The command that the previous call to {@link #watch()} found on the loop. */
	private @Nullable CommandExecution watched;

	/** How many further calls to {@link #watch()} found the same command running. */
	private int checks;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	private volatile Consumer<Runnable> timer = (check) -> {
	};

	CommandWatchdog(HandlerFailures failures) {
		this.failures = failures;
	}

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
	 * Track an aborted command while its handler runs. Must be called on the loop.
	 */
	void aborted(CommandExecution execution) {
		this.aborted.removeIf((run) -> !run.isRunning());
		this.aborted.add(execution);
		if (this.aborted.size() > MAX_ABORTED) {
			this.failures.reportFatalError();
		}
	}

	/**
	 * Enforce the time limit of a command that runs on the loop, where it cannot be
	 * aborted. The command is interrupted when it exceeds the limit, and the process is
	 * reported as broken when it exceeds twice the limit.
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
			if (this.checks > CHECKS_PER_TIME_LIMIT) {
				this.failures.reportFatalError();
			}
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
