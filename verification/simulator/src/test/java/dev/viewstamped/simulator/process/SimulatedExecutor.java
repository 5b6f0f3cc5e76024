package dev.viewstamped.simulator.process;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import dev.viewstamped.simulator.EventQueue;
import org.jspecify.annotations.Nullable;

/**
 * An executor without threads. A task runs when it is due in simulated time, provided
 * that the process is still alive. If the process is paused, the task waits until it
 * resumes.
 */
public final class SimulatedExecutor extends ScheduledThreadPoolExecutor {

	private static final long PAUSE_NANOS = 1_000_000;

	private final BooleanSupplier alive;

	private final BooleanSupplier paused;

	private final EventQueue events;

	public SimulatedExecutor(BooleanSupplier alive, BooleanSupplier paused, EventQueue events) {
		super(0);
		this.alive = alive;
		this.paused = paused;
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
			if (this.paused.getAsBoolean()) {
				run(action, PAUSE_NANOS);
			}
			else if (this.alive.getAsBoolean()) {
				action.run();
			}
		});
	}

}
