package dev.viewstamped.simulator.process;

import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.replica.core.StallWatch;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.SimulatedTime;

/**
 * Simulates the event loop of each process of a member. The loop handles inputs one at a
 * time, flushes shortly after each input, and ticks every few milliseconds. This class
 * also simulates what happens to inputs while the process is paused.
 */
public final class SimulatedLoop {

	private static final long TICK_NANOS = 5_000_000;

	private static final long MAX_FLUSH_DELAY_NANOS = 100_000;

	/** Production resets after ten timeouts, which few pauses of a run reach. */
	private static final int RESET_TIMEOUTS = 2;

	private static final long THROTTLE_PERIOD_NANOS = 100_000_000;

	private final Host process;

	private final EventQueue events;

	private final EventLog log;

	private final long viewChangeTimeoutNanos;

	private final RandomGenerator random;

	private final SimulatedTime.Clock clock;

	private final Runnable afterStep;

	private final QueuedInputs waiting = new QueuedInputs();

	private long tickNanos = TICK_NANOS;

	private long backlogDelayNanos;

	private boolean paused;

	private long pausedAtNanos;

	private boolean suspended;

	private boolean flushScheduled;

	/** When the process last ticked, by its own clock. */
	private long tickedNanos;

	/** How long the production loop would sleep after that tick. */
	private long idleNanos;

	private boolean hadInput;

	/**
	 * Create a loop.
	 * @param afterStep called after each step of the replica
	 */
	public SimulatedLoop(Host process, EventQueue events, EventLog log, long viewChangeTimeoutNanos,
			RandomGenerator random, SimulatedTime.Clock clock, Runnable afterStep) {
		this.process = process;
		this.events = events;
		this.log = log;
		this.viewChangeTimeoutNanos = viewChangeTimeoutNanos;
		this.random = random;
		this.clock = clock;
		this.afterStep = afterStep;
	}

	/**
	 * Tick at another interval. A longer one makes runs with long timeouts cheaper.
	 */
	public void tickEvery(long nanos) {
		this.tickNanos = nanos;
	}

	/**
	 * Let each further batch of a backlog take the given time, as on a slow machine.
	 */
	public void delayBacklog(long nanos) {
		this.backlogDelayNanos = nanos;
	}

	/**
	 * Reset the loop for a new process.
	 */
	public void reset() {
		this.paused = false;
		this.flushScheduled = false;
		this.waiting.clear();
	}

	/**
	 * Start the replica of the process.
	 */
	public void run(Runnable start) {
		step(start);
		scheduleTick(this.process.incarnation());
	}

	/**
	 * Stop the loop because the process has ended.
	 */
	public void stop() {
		this.paused = false;
		this.suspended = false;
		this.clock.resume();
		this.waiting.clear();
	}

	public void pause() {
		this.log.note(this.process.name() + " pauses");
		this.paused = true;
		this.pausedAtNanos = this.events.nowNanos();
	}

	/**
	 * Let the process run only for the given part of each period of 100 ms, for as long
	 * as a condition holds.
	 */
	public void throttle(long runningMillis, BooleanSupplier lasts) {
		int incarnation = this.process.incarnation();
		if (this.paused || !this.process.isUp() || !lasts.getAsBoolean()) {
			return;
		}
		pause();
		long sinceNanos = this.pausedAtNanos;
		this.events.after(THROTTLE_PERIOD_NANOS - runningMillis * 1_000_000, () -> {
			if (isCurrent(incarnation) && this.paused && this.pausedAtNanos == sinceNanos) {
				resume();
				this.events.after(runningMillis * 1_000_000, () -> throttle(runningMillis, lasts));
			}
		});
	}

	void suspend() {
		pause();
		this.suspended = true;
		this.clock.suspend();
	}

	public void resume() {
		long longPauseNanos = this.events.nowNanos() - this.pausedAtNanos;
		this.log.note(this.process.name() + " resumes after " + longPauseNanos / 1_000_000 + " ms");
		this.paused = false;
		boolean noticed = !this.suspended;
		this.suspended = false;
		this.clock.resume();
		if (noticed && longPauseNanos > StallWatch.MIN_STALL_NANOS) {
			step(() -> this.process.onStall(longPauseNanos));
		}
		if (noticed && longPauseNanos > this.viewChangeTimeoutNanos) {
			this.waiting.dropMessages();
			if (longPauseNanos > RESET_TIMEOUTS * this.viewChangeTimeoutNanos) {
				this.process.closeConnections();
			}
			step(this.process::onLongPause);
		}
		this.waiting.run(this.process::isUp);
	}

	/**
	 * Drop the messages that have arrived during a pause.
	 */
	void dropMessages() {
		this.waiting.dropMessages();
	}

	public boolean isPaused() {
		return this.paused && this.process.isUp();
	}

	public boolean isSuspended() {
		return this.suspended;
	}

	/**
	 * Handle an input from outside the process.
	 */
	public void input(Runnable action) {
		if (!this.process.isUp()) {
			return;
		}
		if (!this.paused) {
			step(action);
		}
		else {
			this.waiting.addMessage(() -> step(action));
		}
	}

	/**
	 * Handle the result of background work. Unlike a message, a result is never dropped.
	 */
	public void result(Runnable action) {
		later(() -> step(action));
	}

	/**
	 * Run an action of a background thread as soon as the process is not paused.
	 */
	public void later(Runnable action) {
		if (isPaused()) {
			this.waiting.addResult(action);
		}
		else if (this.process.isUp()) {
			action.run();
		}
	}

	private void step(Runnable action) {
		this.hadInput = true;
		process(action);
	}

	/**
	 * Tick, unless the replica has said that it needs no tick yet.
	 */
	private void tick() {
		long nowNanos = this.clock.monotonicNanos();
		if (this.hadInput) {
			this.hadInput = false;
			long sinceNanos = nowNanos - this.tickedNanos;
			this.idleNanos = sinceNanos
					+ Math.min(this.process.idleNanos(false), this.viewChangeTimeoutNanos / 3 - sinceNanos);
		}
		if (this.idleNanos <= 0 || nowNanos - this.tickedNanos >= this.idleNanos) {
			this.process.tick();
			this.tickedNanos = nowNanos;
			this.idleNanos = Math.min(this.process.idleNanos(true), this.viewChangeTimeoutNanos / 3);
		}
	}

	private void process(Runnable action) {
		action.run();
		this.afterStep.run();
		scheduleFlush(this.random.nextLong(MAX_FLUSH_DELAY_NANOS));
	}

	private void scheduleFlush(long delayNanos) {
		if (this.flushScheduled) {
			return;
		}
		this.flushScheduled = true;
		int scheduledIncarnation = this.process.incarnation();
		this.events.after(delayNanos, () -> {
			if (!isCurrent(scheduledIncarnation)) {
				return;
			}
			this.flushScheduled = false;
			if (!this.paused && this.process.flush()) {
				scheduleFlush(this.backlogDelayNanos);
			}
			this.afterStep.run();
		});
	}

	private void scheduleTick(int scheduledIncarnation) {
		this.events.after(this.tickNanos, () -> {
			if (!isCurrent(scheduledIncarnation)) {
				return;
			}
			if (!this.paused) {
				process(this::tick);
			}
			scheduleTick(scheduledIncarnation);
		});
	}

	private boolean isCurrent(int incarnation) {
		return this.process.isUp() && this.process.incarnation() == incarnation;
	}

	/**
	 * The member whose processes the loop runs.
	 */
	public interface Host {

		/**
		 * Return the name of the member in the event log.
		 */
		String name();

		boolean isUp();

		/**
		 * Return the sequence number of the current process.
		 */
		int incarnation();

		void tick();

		long idleNanos(boolean ticked);

		/**
		 * Finish a batch of inputs.
		 * @return whether work remains
		 */
		boolean flush();

		void onLongPause();

		void onStall(long nanos);

		/**
		 * Close the connections from clients.
		 */
		void closeConnections();

	}

}
