package dev.viewstamped.simulator.process;

import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.simulator.EventQueue;

/**
 * The simulated background executor of one process. Tasks run one at a time and take a
 * random time. The work of a task is performed at the moment when its result is due.
 * Pending tasks and results are lost when the process dies.
 */
public final class SimulatedBackground implements BackgroundExecutor {

	private final EventQueue events;

	private final RandomGenerator random;

	private final long meanNanos;

	private final Consumer<Runnable> loop;

	private final boolean ordered;

	private long busyUntilNanos;

	private long doneCount;

	private long extraNanos;

	private Predicate<Object> failing = (result) -> false;

	/**
	 * Create an executor.
	 * @param events the queue that runs the tasks
	 * @param random determines how long each task takes
	 * @param meanNanos the mean duration of a task
	 * @param loop posts a result to the event loop of the process, unless the process has
	 * died
	 */
	public SimulatedBackground(EventQueue events, RandomGenerator random, long meanNanos, Consumer<Runnable> loop) {
		this(events, random, meanNanos, loop, true);
	}

	private SimulatedBackground(EventQueue events, RandomGenerator random, long meanNanos, Consumer<Runnable> loop,
			boolean ordered) {
		this.ordered = ordered;
		this.events = events;
		this.random = random;
		this.meanNanos = meanNanos;
		this.loop = loop;
	}

	@Override
	public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		// StrictMath gives the same result on every JDK and processor
		long nanos = this.extraNanos + (long) (-StrictMath.log(1 - this.random.nextDouble()) * this.meanNanos);
		nanos += (work instanceof Slow<T> slow) ? slow.nanos() : 0;
		long now = this.events.nowNanos();
		this.busyUntilNanos = (this.ordered ? Math.max(this.busyUntilNanos, now) : now) + nanos;
		this.events.after(this.busyUntilNanos - now, () -> this.loop.accept(() -> {
			T result;
			try {
				result = work.get();
				if (this.failing.test(result)) {
					throw new IllegalStateException("A simulated failure");
				}
			}
			catch (RuntimeException ex) {
				failed.accept(ex);
				return;
			}
			this.doneCount++;
			done.accept(result);
		}));
	}

	@Override
	public BackgroundExecutor forQueries() {
		return new SimulatedBackground(this.events, this.random, this.meanNanos, this.loop, false);
	}

	/**
	 * Let the tasks fail whose results match.
	 */
	public SimulatedBackground failing(Predicate<Object> result) {
		this.failing = result;
		return this;
	}

	/**
	 * Add the given time to every later task.
	 */
	void slowDown(long nanos) {
		this.extraNanos = nanos;
	}

	/**
	 * Return the number of completed tasks.
	 */
	long doneCount() {
		return this.doneCount;
	}

	/**
	 * Work that takes a given time in addition to the random one.
	 *
	 * @param <T> the type of the result
	 */
	public record Slow<T>(long nanos, Supplier<T> work) implements Supplier<T> {

		@Override
		public T get() {
			return this.work.get();
		}

	}

}
