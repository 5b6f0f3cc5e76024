package dev.viewstamped.simulator.disk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.storage.StorageLanes;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.disk.SimulatedDirectory.ProcessDied;

/**
 * The simulated storage threads of one process. A task runs atomically at the time when
 * it would have finished. The exception is a background task, which lets other tasks run
 * whenever it pauses.
 */
public final class SimulatedLanes implements StorageLanes {

	private static final long MILLI = 1_000_000L;

	private static final int MAX_LAST_OPERATIONS = 12;

	private final EventQueue events;

	private final RandomGenerator random;

	private final long meanNanos;

	private final Consumer<Runnable> process;

	private final Map<Lane, Deque<Runnable>> tasks = new EnumMap<>(Lane.class);

	private final Map<Lane, Long> busyUntilNanos = new EnumMap<>(Lane.class);

	/** The tasks that became due while the disk was hanging. */
	private final Deque<Lane> overdue = new ArrayDeque<>();

	private boolean hanging;

	private boolean closed;

	/**
	 * Create the threads.
	 * @param events the queue that runs the tasks
	 * @param random determines how long each task takes
	 * @param meanNanos the mean duration of a task
	 * @param process runs a due task, deferring it while the process is paused and
	 * dropping it if the process has died
	 */
	public SimulatedLanes(EventQueue events, RandomGenerator random, long meanNanos, Consumer<Runnable> process) {
		this.events = events;
		this.random = random;
		this.meanNanos = meanNanos;
		this.process = process;
		for (Lane lane : Lane.values()) {
			this.tasks.put(lane, new ArrayDeque<>());
			this.busyUntilNanos.put(lane, 0L);
		}
	}

	@Override
	public void execute(Lane lane, Runnable task) {
		if (this.closed) {
			return;
		}
		tasks(lane).addLast(task);
		// StrictMath gives the same result on every JDK and processor
		long nanos = (long) (-StrictMath.log(1 - this.random.nextDouble()) * this.meanNanos);
		long startNanos = Math.max(this.events.nowNanos(), Objects.requireNonNull(this.busyUntilNanos.get(lane)));
		this.busyUntilNanos.put(lane, startNanos + nanos);
		this.events.after(startNanos + nanos - this.events.nowNanos(), () -> this.process.accept(() -> runNext(lane)));
	}

	/** Start no further write for the given time, and then run an action. */
	void occupy(long nanos, Runnable action) {
		this.busyUntilNanos.put(Lane.COMMIT, this.events.nowNanos() + nanos);
		this.events.after(nanos, () -> this.process.accept(action));
	}

	@Override
	public void pause(long nanos) {
		while (!this.hanging && this.random.nextBoolean() && !tasks(Lane.COMMIT).isEmpty()) {
			runNext(Lane.COMMIT);
		}
	}

	@Override
	public long nanoTime() {
		return this.events.nowNanos();
	}

	@Override
	public long currentTimeMillis() {
		return this.events.nowNanos() / MILLI;
	}

	@Override
	public void close() {
		this.closed = true;
		this.tasks.values().forEach(Deque::clear);
	}

	/**
	 * Stop running tasks.
	 */
	public void hang() {
		this.hanging = true;
	}

	/**
	 * Run the overdue tasks and resume the normal schedule.
	 */
	void resume() {
		this.hanging = false;
		List<Lane> due = List.copyOf(this.overdue);
		this.overdue.clear();
		due.forEach((lane) -> this.events.after(0, () -> this.process.accept(() -> runNext(lane))));
	}

	/**
	 * Kill the process partway through its pending tasks.
	 * @param directory the directory that the tasks use
	 */
	public void die(SimulatedDirectory directory) {
		directory.dieAfter(this.random.nextInt(MAX_LAST_OPERATIONS));
		try {
			while (!this.hanging && this.random.nextInt(4) != 0) {
				runNext(this.random.nextBoolean() ? Lane.COMMIT : Lane.BACKGROUND);
			}
		}
		catch (ProcessDied ex) {
			this.closed = true;
		}
		close();
		directory.close();
	}

	private void runNext(Lane lane) {
		if (this.hanging) {
			this.overdue.addLast(lane);
			return;
		}
		Runnable task = tasks(lane).pollFirst();
		if (task != null) {
			task.run();
		}
	}

	private Deque<Runnable> tasks(Lane lane) {
		return Objects.requireNonNull(this.tasks.get(lane));
	}

}
