package dev.viewstamped.simulator.process;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.simulator.EventQueue;
import org.jspecify.annotations.Nullable;

/**
 * An executor without threads. A task runs when it is due in simulated time, provided
 * that the process is still alive. If the process is paused, the task waits until it
 * resumes.
 */
final class SimulatedExecutor extends ScheduledThreadPoolExecutor {

	private static final long PAUSE_NANOS = 1_000_000;

	private final SimulatedReplica process;

	private final int incarnation;

	private final EventQueue events;

	SimulatedExecutor(SimulatedReplica process, EventQueue events) {
		super(0);
		this.process = process;
		this.incarnation = process.incarnation();
		this.events = events;
	}

	@Override
	public void execute(Runnable action) {
		run(action, 0);
	}

	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
		run(action, unit.toNanos(delay));
		return null;
	}

	private void run(Runnable action, long delayNanos) {
		this.events.after(delayNanos, () -> {
			if (this.process.isPaused()) {
				run(action, PAUSE_NANOS);
			}
			else if (this.process.isUp() && this.process.incarnation() == this.incarnation) {
				action.run();
			}
		});
	}

}
