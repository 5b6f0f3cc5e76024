package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Lanes.Batch;
import dev.viewstamped.internal.feature.event.Lanes.Fence;
import dev.viewstamped.internal.feature.event.Outbox.Acknowledge;
import dev.viewstamped.internal.feature.event.Outbox.Handled;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Pending;
import dev.viewstamped.internal.feature.event.OutboxOperations.DiscardEvent;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Outbox relay that runs on the primary. Sorts the events of one listener into
 * {@link Lanes}, has workers make the {@link DeliveryAttempts}, and acknowledges what
 * they have delivered. It never calls the listener itself.
 * <p>
 * The primary can change while a listener is running. The relay therefore acquires a
 * distributed lock before it starts a worker, and holds it until the group has removed
 * the delivered events. The next primary waits for that lock.
 */
final class OutboxDelivery implements Runnable {

	private static final Log logger = NonBlockingLog.of(OutboxDelivery.class);

	/** How soon the relay tries again after it could not reach the group or the lock. */
	static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	/** How long a former primary waits for the listener before it releases the lock. */
	private static final long HANDOVER_NANOS = DeliveryAttempts.LONG_ATTEMPT.toNanos();

	/**
	 * The least time between two acknowledgements, and for which an idle lock is kept.
	 */
	private static final long ACKNOWLEDGE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** The pause after a round with work, in which the next one collects. */
	private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private static final String LOCK_PREFIX = "outbox:";

	private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

	private final OutboxListener listener;

	private final DeliveryAttempts attempts;

	private final Lanes lanes;

	private final @Nullable FeedDriver feed;

	private final Outbox outbox;

	private final VrOperations operations;

	private final ReplicatedLocks locks;

	private final BooleanSupplier primary;

	private final ExecutorService workers;

	private final LongSupplier nanoTime;

	private final Signal signal = new Signal();

	/** Counts the reasons for another round. */
	private final AtomicLong wakes = new AtomicLong();

	/** The number of wakes after which nothing was left to do, other than a retry. */
	private volatile long settledAt = -1;

	private final AtomicBoolean added = new AtomicBoolean();

	/** Whether the latest read has left events out of the lanes. */
	private boolean unread = true;

	private final AtomicBoolean replaced = new AtomicBoolean();

	/** Whether the state quota has rejected the lock, so each episode is logged once. */
	private boolean quotaRejected;

	private volatile boolean stopped;

	/** The lock under which events are delivered, if any are. */
	private volatile @Nullable HeldLock heldLock;

	OutboxDelivery(OutboxListener listener, DeliveryAttempts attempts, @Nullable FeedDriver feed, Outbox outbox,
			VrOperations operations, ReplicatedLocks locks, BooleanSupplier primary, GroupThreads threads,
			LongSupplier nanoTime) {
		this.listener = listener;
		this.attempts = attempts;
		this.lanes = attempts.lanes();
		this.feed = feed;
		this.outbox = outbox;
		this.operations = operations;
		this.locks = locks;
		this.primary = primary;
		this.workers = threads.cachedPool("outbox-" + listener.id());
		this.nanoTime = nanoTime;
	}

	OutboxListener listener() {
		return this.listener;
	}

	DeliveryAttempts attempts() {
		return this.attempts;
	}

	Lanes lanes() {
		return this.lanes;
	}

	/**
	 * Signal that there may be events to deliver. This method and the other signals can
	 * be called from any thread.
	 */
	void onAdded() {
		this.added.set(true);
		wake();
	}

	/**
	 * Signal that the feed may have work, or that the role of the replica has changed.
	 */
	void onStatusChanged() {
		if (this.feed != null) {
			this.feed.checkAgain();
		}
		onAdded();
	}

	/** Signal that the state was replaced, and may continue another log. */
	void onReplaced() {
		this.replaced.set(true);
		onStatusChanged();
	}

	void retryNow() {
		this.lanes.retryNow();
		wake();
	}

	private void wake() {
		this.wakes.incrementAndGet();
		this.signal.raise();
	}

	/**
	 * Return whether the listener has handled all its events, or waits for a retry.
	 */
	boolean isSettled() {
		return this.primary.getAsBoolean() ? this.settledAt == this.wakes.get() : this.heldLock == null;
	}

	void stop() {
		this.stopped = true;
		this.attempts.stop();
		wake();
	}

	/**
	 * Release the lock of a listener that has not stopped in time, so that the shutdown
	 * does not wait for it again.
	 */
	void abandon() {
		HeldLock lock = this.heldLock;
		if (lock != null && lock.release()) {
			logger
				.warn(this.listener + " has not returned in time for the shutdown. Its event will be delivered again");
		}
	}

	@Override
	public void run() {
		while (!this.stopped) {
			long seen = this.wakes.get();
			long sleepNanos = Long.MAX_VALUE;
			if (this.primary.getAsBoolean()) {
				sleepNanos = deliverPending(seen);
			}
			else {
				clear();
			}
			await(seen, sleepNanos);
		}
		this.workers.shutdown();
	}

	private void clear() {
		this.lanes.clear();
		this.unread = true;
	}

	private void await(long seen, long nanos) {
		this.signal.await(() -> this.wakes.get() != seen, nanos);
	}

	/**
	 * Deliver the pending events, if there are any and the lock is available.
	 * @return how long to sleep unless woken
	 */
	private long deliverPending(long seen) {
		try {
			boolean more = read();
			if (this.lanes.size() == 0) {
				this.settledAt = more ? -1 : seen;
				return more ? 0 : (this.feed != null && this.feed.isUnfinished()) ? RETRY_NANOS : Long.MAX_VALUE;
			}
			try (HeldLock lock = this.locks.tryLock(LOCK_PREFIX + this.listener.id(), LOCK_WAIT)) {
				this.quotaRejected = false;
				if (lock != null) {
					deliverUnder(lock);
				}
			}
			return 0;
		}
		catch (VrException ex) {
			logFailure(ex);
			return 0;
		}
		catch (InterruptedException ex) {
			logger.debug("Delivery to " + this.listener + " was aborted by the shutdown", ex);
			return 0;
		}
	}

	/**
	 * Log a failure, and pause. Outages are reported elsewhere, so only a quota
	 * rejection, which persists, is logged as a warning.
	 */
	private void logFailure(VrException failure) {
		if (!this.quotaRejected && failure instanceof CommandRejectedException rejection
				&& rejection.getReason() == Reason.STATE_FULL) {
			this.quotaRejected = true;
			logger.warn("Events for %s are delayed until the state has capacity for the listener's lock. %s"
				.formatted(this.listener, failure.getMessage()));
		}
		else {
			logger.debug("Failed to read or acknowledge the events for " + this.listener + "; retrying", failure);
		}
		LockSupport.parkNanos(RETRY_NANOS);
	}

	/**
	 * Sort the next events into the lanes.
	 * @return whether there may be more
	 */
	private boolean read() {
		if (this.replaced.getAndSet(false)) {
			clear();
		}
		Key end = this.lanes.end();
		if (end == null) {
			return false;
		}
		// The lanes tell the feed's backlog only once they have all earlier events
		boolean advanced = this.feed != null && !this.unread && this.feed.advance(this.lanes.size());
		if (!this.added.getAndSet(false) && !this.unread) {
			return advanced;
		}
		boolean skippedFeed = this.unread && this.feed != null;
		this.unread = true;
		List<Pending> events = this.operations.read(ReadOptions.stale(), () -> this.outbox.after(end));
		for (Pending event : events) {
			Object laneKey = this.listener.laneOf(event.key(), event.stored());
			this.lanes.add(event.key(), event.bytes(), laneKey);
			if (laneKey == Fence.BARRIER) {
				return true;
			}
		}
		this.unread = Outbox.isFullPage(events);
		return this.unread || advanced || skippedFeed;
	}

	private void deliverUnder(HeldLock lock) {
		// From now on, local reads miss what an earlier primary has delivered and removed
		this.operations.read(ReadOptions.linearizable(), () -> null);
		this.heldLock = lock;
		this.lanes.setOpen(true);
		try {
			long acknowledgedNanos = this.nanoTime.getAsLong() - ACKNOWLEDGE_NANOS;
			while (mayDeliver()) {
				long seen = this.wakes.get();
				long untilAcknowledged = acknowledgedNanos + ACKNOWLEDGE_NANOS - this.nanoTime.getAsLong();
				if (untilAcknowledged <= 0 && this.lanes.hasUnacknowledged()) {
					acknowledge();
					acknowledgedNanos = this.nanoTime.getAsLong();
					untilAcknowledged = ACKNOWLEDGE_NANOS;
				}
				if (!deliverRound(seen, untilAcknowledged)) {
					return;
				}
			}
		}
		finally {
			this.lanes.setOpen(false);
			awaitWorkers(lock);
			this.heldLock = null;
		}
	}

	/**
	 * Start the batches that are due, and wait for a reason to look again.
	 * @return whether the lock is still needed
	 */
	private boolean deliverRound(long seen, long untilAcknowledged) {
		boolean more = false;
		try {
			more = read();
		}
		catch (VrException ex) {
			logFailure(ex);
			wake();
		}
		for (Batch batch = take(); batch != null; batch = take()) {
			start(batch);
		}
		if (more) {
			return true;
		}
		if (this.lanes.size() == 0 && untilAcknowledged <= 0) {
			return false;
		}
		if (this.lanes.isBusy()) {
			LockSupport.parkNanos(ROUND_NANOS);
		}
		else if (this.lanes.size() > 0) {
			this.settledAt = seen;
		}
		await(seen, (this.lanes.size() == 0 || this.lanes.hasUnacknowledged()) ? untilAcknowledged
				: this.lanes.nanosUntilRetry(this.nanoTime.getAsLong(), RETRY_NANOS));
		return true;
	}

	private @Nullable Batch take() {
		return this.lanes.take(this.nanoTime.getAsLong());
	}

	private void start(Batch first) {
		try {
			this.workers.execute(() -> {
				for (Batch batch = first; batch != null; batch = mayDeliver() ? take() : null) {
					this.attempts.deliver(batch, this::mayDeliver, this::wake);
				}
			});
		}
		catch (OutOfMemoryError ex) {
			this.lanes.finish(first);
			throw ex;
		}
	}

	private boolean mayDeliver() {
		HeldLock lock = this.heldLock;
		return !this.stopped && lock != null && this.primary.getAsBoolean() && lock.isHeld();
	}

	/**
	 * Wait until the running calls have returned, and the group has removed their events.
	 * A shutdown has its own timeout, after which it interrupts this thread.
	 */
	private void awaitWorkers(HeldLock lock) {
		long startNanos = this.nanoTime.getAsLong();
		boolean patient = true;
		while (lock.isHeld()) {
			long seen = this.wakes.get();
			if (Thread.interrupted()) {
				this.attempts.interrupt();
				patient = false;
			}
			acknowledge();
			// A call that was given up earlier may still hang, although its event has
			// gone
			if (!this.lanes.isBusy() || this.lanes.size() == 0) {
				return;
			}
			if (!(this.stopped && patient) && this.nanoTime.getAsLong() - startNanos >= HANDOVER_NANOS) {
				logger.warn(this.listener + " has not finished in time for the next primary, and is interrupted. "
						+ "Its events will be delivered again. Give the calls that it makes a timeout");
				this.attempts.interrupt();
				return;
			}
			await(seen, this.lanes.hasUnacknowledged() ? 0 : RETRY_NANOS);
		}
		if (this.stopped) {
			this.attempts.interrupt();
		}
	}

	private void acknowledge() {
		try {
			this.lanes.acknowledge(this::send);
		}
		catch (VrException ex) {
			logFailure(ex);
		}
	}

	private void send(Acknowledge command) {
		try {
			this.operations.execute(command);
		}
		catch (CommandRejectedException ex) {
			if (ex.getReason() != Reason.UNKNOWN_COMMAND) {
				throw ex;
			}
			// The next primary only has the commands of protocol 1
			this.operations.execute(new Handled(command.upTo()));
			command.laterKeys().forEach((event) -> this.operations.execute(new DiscardEvent(event.toText())));
		}
	}

}
