package dev.viewstamped.internal.feature.timer;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Fires scheduled commands on the primary. Waits until timers are due, and submits one
 * trigger command for each. The replicated state determines which timers are due, so
 * surplus triggers are harmless.
 */
public final class TimerDispatcher implements LongConsumer {

	/**
	 * The longest sleep. It is limited because the wall clock may be adjusted, or the
	 * group's time may come from other members' clocks.
	 */
	private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The polling interval on a backup, which determines how quickly a new primary takes
	 * over due timers.
	 */
	private static final long TAKEOVER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	/** The shortest pause after an attempt to fire timers has found none due. */
	private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final int MAX_BATCH_SIZE = 64;

	/** The typical maximum time for which overdue timers delay application commands. */
	private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final Log logger = NonBlockingLog.of(TimerDispatcher.class);

	private final VrClient client;

	private final Duration timeout;

	private final BooleanSupplier primary;

	private final LongSupplier wallClockNanos;

	private volatile long dueNanos = Long.MAX_VALUE;

	/** Whether the timers have changed since the last batch was sent. */
	private volatile boolean changed;

	/**
	 * Whether the last batch has fired all due timers, so that it may have had more
	 * trigger commands than were needed.
	 */
	private volatile boolean exhausted;

	private volatile @Nullable Thread thread;

	private long waitNanos;

	private CompletableFuture<Void> batch = CompletableFuture.completedFuture(null);

	private int size;

	private volatile long sentNanos;

	/**
	 * An estimate of the commit latency: the shortest time that a batch of timers has
	 * taken, counting from the last batch that had only one timer.
	 */
	private long commitNanos;

	/**
	 * Create a new dispatcher.
	 * @param client the client that sends the trigger commands
	 * @param timeout the timeout for each trigger command
	 * @param primary returns whether the local replica is the primary
	 * @param wallClockNanos the wall-clock time that a quorum agrees on, in nanoseconds
	 * since the Unix epoch
	 */
	public TimerDispatcher(VrClient client, Duration timeout, BooleanSupplier primary, LongSupplier wallClockNanos) {
		this.client = client;
		this.timeout = timeout;
		this.primary = primary;
		this.wallClockNanos = wallClockNanos;
	}

	/**
	 * Handle a change to the timers.
	 * @param nextNanos when the next timer is due, in nanoseconds since the Unix epoch
	 */
	@Override
	public void accept(long nextNanos) {
		boolean sooner = nextNanos < this.dueNanos;
		this.dueNanos = nextNanos;
		this.changed = true;
		this.exhausted |= nextNanos > this.sentNanos;
		if (sooner) {
			wake();
		}
	}

	/**
	 * Return when to try to fire the next timer, according to the applied state.
	 * @return nanoseconds since the Unix epoch, or {@link Long#MAX_VALUE} for never
	 */
	public long dueNanos() {
		return this.dueNanos;
	}

	public void wake() {
		LockSupport.unpark(this.thread);
	}

	/**
	 * Wait until timers may be due, and fire them. Must be called in a loop, from a
	 * single thread.
	 */
	public void run() {
		this.thread = Thread.currentThread();
		LockSupport.parkNanos(this, this.waitNanos);
		this.waitNanos = send();
	}

	/**
	 * Send trigger commands for the timers that are due. {@link #run()} calls this at the
	 * right time, and earlier calls are harmless.
	 * @return how long the caller may sleep unless it is woken, in nanoseconds
	 */
	public long send() {
		if (!this.batch.isDone()) {
			return MAX_WAIT_NANOS;
		}
		long now = this.wallClockNanos.getAsLong();
		long untilDueNanos = this.dueNanos - now;
		if (untilDueNanos > 0) {
			this.size = 0;
			return Math.min(untilDueNanos, MAX_WAIT_NANOS);
		}
		if (this.size > 0 && !this.changed && now - this.sentNanos >= 0 && now - this.sentNanos < backoffNanos()) {
			// The last batch had no effect, so back off
			return backoffNanos() - (now - this.sentNanos);
		}
		if (!this.primary.getAsBoolean()) {
			this.size = 0;
			return TAKEOVER_NANOS;
		}
		this.size = (this.size > 0 && this.changed) ? nextSize(Math.max(1, now - this.sentNanos)) : 1;
		this.sentNanos = now;
		this.changed = false;
		this.exhausted = false;
		this.batch = CompletableFuture
			.allOf(Stream.generate(this::submit).limit(this.size).toArray(CompletableFuture<?>[]::new));
		this.batch.whenComplete((_, failure) -> {
			if (failure != null) {
				logger.debug("Failed to execute the timers that are due; retrying", failure);
			}
			wake();
		});
		return MAX_WAIT_NANOS;
	}

	/**
	 * Return how long to pause after a batch of trigger commands has fired no timer. If
	 * the batch failed, this is the maximum. Otherwise the local clock is probably just
	 * ahead of the replicated time, so the pause starts short and grows with each try.
	 */
	private long backoffNanos() {
		return this.batch.isCompletedExceptionally() ? MAX_WAIT_NANOS
				: Math.clamp(this.sentNanos - this.dueNanos, MIN_BACKOFF_NANOS, MAX_WAIT_NANOS);
	}

	/**
	 * Return how many timers to fire in the next batch, so that it takes at most twice
	 * the commit latency plus {@link #MAX_DELAY_NANOS}. This limits how long the
	 * application's commands wait behind timers.
	 * @param elapsedNanos the duration of the last batch
	 */
	private int nextSize(long elapsedNanos) {
		this.commitNanos = (this.size == 1) ? elapsedNanos : Math.min(this.commitNanos, elapsedNanos);
		if (this.exhausted) {
			// Shrink the batch: a trigger command that fires no timer wastes a log entry
			return Math.max(1, this.size / 2);
		}
		long allowedNanos = 2 * this.commitNanos + MAX_DELAY_NANOS;
		return (elapsedNanos < allowedNanos) ? Math.min(2 * this.size, MAX_BATCH_SIZE)
				: (int) Math.max(1, this.size * allowedNanos / elapsedNanos);
	}

	/**
	 * Send one trigger command, which makes the primary execute the next due timer. May
	 * be called on any thread.
	 * @return a future that completes when the command has been executed
	 */
	public CompletableFuture<?> submit() {
		return this.client.submit(Timers.runCommand(), this.timeout);
	}

}
