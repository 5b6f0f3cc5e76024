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
import dev.viewstamped.internal.service.execution.TimerQueue;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Fires scheduled commands at the primary: waits until timers are due, and submits one
 * trigger command for each. The replicas decide what is due, so that it may send too
 * many.
 */
public final class TimerDispatcher implements LongConsumer {

	/** The wall clock may be set, or others may have to tell the group's time. */
	private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** How soon a new primary finds out that it has to see to what is due. */
	private static final long TAKEOVER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final int MOST_AT_ONCE = 64;

	/** Commands of users wait this long at most for timers that are late, as a rule. */
	private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final Log logger = LogFactory.getLog(TimerDispatcher.class);

	private final VrClient client;

	private final Duration timeout;

	private final BooleanSupplier primary;

	private final LongSupplier wallClockNanos;

	private volatile long dueNanos = Long.MAX_VALUE;

	/** Whether the timers have changed since a batch was sent. */
	private volatile boolean changed;

	private volatile @Nullable Thread thread;

	private long waitNanos;

	private CompletableFuture<Void> batch = CompletableFuture.completedFuture(null);

	private int size;

	private long sentNanos;

	/** What the quickest batch took since the last one of a single timer. */
	private long commitNanos;

	/**
	 * Create a dispatcher.
	 * @param client sends the commands
	 * @param timeout how long each of them waits for an answer
	 * @param primary whether the replica of this process is the primary
	 * @param wallClockNanos the wall clock as far as a quorum agrees, in nanoseconds of
	 * the Unix epoch
	 */
	public TimerDispatcher(VrClient client, Duration timeout, BooleanSupplier primary, LongSupplier wallClockNanos) {
		this.client = client;
		this.timeout = timeout;
		this.primary = primary;
		this.wallClockNanos = wallClockNanos;
	}

	/**
	 * The timers have changed.
	 * @param nextNanos when the next one is due, in nanoseconds of the Unix epoch
	 */
	@Override
	public void accept(long nextNanos) {
		boolean sooner = nextNanos < this.dueNanos;
		this.dueNanos = nextNanos;
		this.changed = true;
		if (sooner) {
			wake();
		}
	}

	private void wake() {
		LockSupport.unpark(this.thread);
	}

	/**
	 * Wait until there may be something to do, and do it. To be called again and again,
	 * on one thread.
	 */
	public void run() {
		this.thread = Thread.currentThread();
		LockSupport.parkNanos(this, this.waitNanos);
		this.waitNanos = send();
	}

	/**
	 * Send commands for what is due. {@link #run()} calls this when it is time to, and
	 * earlier calls do no harm.
	 * @return nanoseconds for which there is nothing to do, unless something happens
	 */
	public long send() {
		if (!this.batch.isDone()) {
			return LONGEST_WAIT_NANOS;
		}
		long now = this.wallClockNanos.getAsLong();
		long early = this.dueNanos - now;
		if (early > 0) {
			this.size = 0;
			return Math.min(early, LONGEST_WAIT_NANOS);
		}
		if (this.size > 0 && !this.changed && now - this.sentNanos >= 0 && now - this.sentNanos < LONGEST_WAIT_NANOS) {
			// What was sent was in vain
			return LONGEST_WAIT_NANOS - (now - this.sentNanos);
		}
		if (!this.primary.getAsBoolean()) {
			this.size = 0;
			return TAKEOVER_NANOS;
		}
		this.size = (this.size > 0 && this.changed) ? nextSize(Math.max(1, now - this.sentNanos)) : 1;
		this.sentNanos = now;
		this.changed = false;
		this.batch = CompletableFuture
			.allOf(Stream.generate(this::submit).limit(this.size).toArray(CompletableFuture<?>[]::new));
		this.batch.whenComplete((done, failure) -> {
			if (failure != null) {
				logger.debug("Failed to execute the timers that are due; retrying", failure);
			}
			wake();
		});
		return LONGEST_WAIT_NANOS;
	}

	/**
	 * As many as take little longer than two commits, which hold up nobody: the first
	 * timer may begin a flush of the disk that the others have to wait for.
	 * @param tookNanos what the last batch took
	 */
	private int nextSize(long tookNanos) {
		this.commitNanos = (this.size == 1) ? tookNanos : Math.min(this.commitNanos, tookNanos);
		long allowedNanos = 2 * this.commitNanos + QUICK_NANOS;
		return (tookNanos < allowedNanos) ? Math.min(2 * this.size, MOST_AT_ONCE)
				: (int) Math.max(1, this.size * allowedNanos / tookNanos);
	}

	private CompletableFuture<?> submit() {
		return this.client.submit(TimerQueue.runCommand(), this.timeout);
	}

}
