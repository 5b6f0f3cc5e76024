package dev.viewstamped.simulator.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.simulator.EventQueue;

/**
 * A process. Its threads are events, which wait while it is paused and are dropped once
 * it has ended.
 */
final class SimulatedProcess {

	private static final long MAX_HAND_OVER_NANOS = 100_000;

	private final int node;

	private final Time clock;

	private final EventQueue events;

	private final SplittableRandom random;

	private final Consumer<Runnable> unlessPaused;

	private final List<Runnable> endListeners = new ArrayList<>();

	private boolean alive = true;

	/**
	 * Start a process.
	 * @param node its number in the network
	 * @param unlessPaused runs a task, now or when the process resumes
	 */
	SimulatedProcess(int node, Time clock, EventQueue events, SplittableRandom random,
			Consumer<Runnable> unlessPaused) {
		this.node = node;
		this.clock = clock;
		this.events = events;
		this.random = random;
		this.unlessPaused = unlessPaused;
	}

	int node() {
		return this.node;
	}

	Time clock() {
		return this.clock;
	}

	SplittableRandom splitRandom() {
		return this.random.split();
	}

	boolean isAlive() {
		return this.alive;
	}

	void run(Runnable task) {
		if (this.alive) {
			this.unlessPaused.accept(task);
		}
	}

	/**
	 * Run a task on another thread of the process.
	 */
	void handOver(Runnable task) {
		after(this.random.nextLong(MAX_HAND_OVER_NANOS), task);
	}

	void after(long delayNanos, Runnable task) {
		this.events.after(delayNanos, () -> run(task));
	}

	/**
	 * Run a task with a fixed delay, starting at a random time within the first interval.
	 */
	void every(long intervalNanos, Runnable task) {
		repeat(this.random.nextLong(intervalNanos), intervalNanos, task);
	}

	private void repeat(long delayNanos, long intervalNanos, Runnable task) {
		after(delayNanos, () -> {
			task.run();
			repeat(intervalNanos, intervalNanos, task);
		});
	}

	void onEnd(Runnable listener) {
		this.endListeners.add(listener);
	}

	void end() {
		this.alive = false;
		this.endListeners.forEach(Runnable::run);
	}

}
