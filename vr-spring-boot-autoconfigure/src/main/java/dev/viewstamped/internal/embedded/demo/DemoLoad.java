package dev.viewstamped.internal.embedded.demo;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.activity.DemoWrites;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * A small write load that stops by itself. The running replicas take turns to submit its
 * commands, so it survives the crash of any of them.
 */
public final class DemoLoad {

	static final Duration DURATION = Duration.ofMinutes(2);

	private static final Log logger = NonBlockingLog.of(DemoLoad.class);

	private static final Duration INTERVAL = Duration.ofMillis(20);

	private static final int MAX_IN_FLIGHT = 100;

	private final Supplier<List<VrOperations>> replicas;

	private final ScheduledExecutorService scheduler;

	private final LongSupplier nanoTime;

	private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

	private @Nullable Future<?> task;

	private volatile long deadlineNanos;

	/** The number of writes submitted. Accessed only by the scheduler's thread. */
	private long writes;

	DemoLoad(Supplier<List<VrOperations>> replicas, ScheduledExecutorService scheduler, LongSupplier nanoTime) {
		this.replicas = replicas;
		this.scheduler = scheduler;
		this.nanoTime = nanoTime;
	}

	/**
	 * Start the load. If it is already running, reset its deadline.
	 */
	public synchronized void start() {
		this.deadlineNanos = this.nanoTime.getAsLong() + DURATION.toNanos();
		if (this.task == null) {
			this.task = this.scheduler.scheduleAtFixedRate(this::write, 0, INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
		}
	}

	public synchronized void stop() {
		if (this.task != null) {
			this.task.cancel(false);
			this.task = null;
		}
	}

	/**
	 * Return for how long the load will run, and stop it if its time is up.
	 * @return the time, or zero if it is not running
	 */
	public synchronized Duration remaining() {
		long remainingNanos = this.deadlineNanos - this.nanoTime.getAsLong();
		if (remainingNanos <= 0) {
			stop();
		}
		return (this.task != null) ? Duration.ofNanos(remainingNanos) : Duration.ZERO;
	}

	private void write() {
		List<VrOperations> running = this.replicas.get();
		if (!remaining().isZero() && !running.isEmpty() && this.inFlight.tryAcquire()) {
			long number = this.writes++;
			running.get((int) (number % running.size()))
				.submit(new DemoWrites.Write(number))
				.whenComplete((_, failure) -> {
					this.inFlight.release();
					if (failure != null) {
						logger.debug("A write of the demo load failed, as is expected while replicas crash", failure);
					}
				});
		}
	}

}
