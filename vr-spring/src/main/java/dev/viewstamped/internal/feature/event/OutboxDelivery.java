package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Outbox.Failed;
import dev.viewstamped.internal.feature.event.Outbox.FindNext;
import dev.viewstamped.internal.feature.event.Outbox.Handled;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Outbox relay that runs on the primary. Delivers the events in the {@link Outbox} to one
 * listener in order, retrying each until it succeeds or is parked.
 * <p>
 * The primary can change while a listener is running. The relay therefore acquires a
 * distributed lock before it reads events, and holds it until the group has removed the
 * delivered events. The next primary waits for that lock.
 */
final class OutboxDelivery implements Runnable {

	private static final Log logger = NonBlockingLog.of(OutboxDelivery.class);

	/**
	 * How soon the primary checks again, in case it could not read the events or take the
	 * lock.
	 */
	static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private static final String LOCK_PREFIX = "outbox:";

	private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

	private final ListenerMethod listener;

	private final DeliveryAttempts attempts;

	/** Takes over under the lock, if the listener has an ordering key. */
	private final @Nullable KeyedDelivery keyed;

	private final VrOperations operations;

	private final ReplicatedLocks locks;

	private final BooleanSupplier primary;

	private final LongSupplier nanoTime;

	private final Signal signal = new Signal();

	private final Key first;

	/** The last event that the listener handled on this instance. */
	private volatile Key handled;

	/** The last event for which an acknowledgement was sent to the group. */
	private Key lastSent;

	private CompletableFuture<?> acknowledgement = CompletableFuture.completedFuture(null);

	/**
	 * Whether the state quota has rejected the listener's lock. Cleared once a lock
	 * request succeeds, so that each episode is logged once.
	 */
	private boolean quotaRejected;

	/** The event whose attempt failed last on this instance. */
	private @Nullable Key failed;

	/** When the event that failed last may be attempted again. */
	private long retryNanos;

	/** Whether a pending event has changed, so that the batch must be read again. */
	private volatile boolean outdated;

	/** Whether the next attempt is to be made without a back-off. */
	private volatile boolean retryRequested;

	private volatile Activity activity = Activity.IDLE;

	private volatile boolean woken;

	private volatile boolean stopped;

	/** The lock under which the latest events were delivered. */
	private volatile @Nullable HeldLock heldLock;

	OutboxDelivery(ListenerMethod listener, DeliveryAttempts attempts, Outbox outbox, VrOperations operations,
			ReplicatedLocks locks, BooleanSupplier primary, GroupThreads threads, LongSupplier nanoTime) {
		this.listener = listener;
		this.attempts = attempts;
		this.keyed = (listener.orderingKey() != null)
				? new KeyedDelivery(listener, attempts, outbox, operations, this.signal, threads, nanoTime) : null;
		this.operations = operations;
		this.locks = locks;
		this.primary = primary;
		this.nanoTime = nanoTime;
		this.first = Outbox.first(listener.id());
		this.handled = this.first;
		this.lastSent = this.first;
	}

	DeliveryAttempts attempts() {
		return this.attempts;
	}

	boolean accepts(@Nullable Class<?> type) {
		return this.listener.accepts(type);
	}

	/**
	 * Signal that there may be events to deliver. Can be called from any thread and does
	 * not block.
	 */
	void wake() {
		this.woken = true;
		if (this.keyed != null) {
			this.keyed.onAdded();
		}
		this.signal.raise();
	}

	/**
	 * Signal that a stored event was changed or removed. Can be called from any thread
	 * and does not block.
	 */
	void changed(Key event) {
		if (this.keyed != null) {
			this.keyed.onChanged(event);
		}
		else if (!this.outdated && event.isAfter(this.handled)) {
			this.outdated = true;
			this.signal.raise();
		}
	}

	void retryNow() {
		this.retryRequested = true;
		if (this.keyed != null) {
			this.keyed.retryNow();
		}
		this.signal.raise();
	}

	/**
	 * Return whether the listener has handled all its events, or waits for a retry.
	 */
	boolean isSettled() {
		// Check for an interrupted back-off before reading the activity. The delivery
		// thread changes the activity first and then clears the interruption, so the
		// reverse order could see a back-off that has already ended
		boolean interrupted = isBackoffInterrupted();
		return switch (this.activity) {
			case IDLE -> !this.primary.getAsBoolean() || !hasPending();
			case DELIVERING -> this.keyed != null && this.keyed.isBackingOff();
			case BACKING_OFF -> !interrupted;
		};
	}

	private boolean hasPending() {
		return !this.operations.query(new FindNext(this.first), ReadOptions.stale()).isEmpty();
	}

	void stop() {
		this.stopped = true;
		this.attempts.stop();
		this.signal.raise();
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
		try {
			while (!this.stopped) {
				this.woken = false;
				long sleepNanos = this.primary.getAsBoolean() ? deliverPending() : Long.MAX_VALUE;
				this.signal.await(() -> this.woken || this.stopped, sleepNanos);
			}
		}
		catch (InterruptedException ex) {
			logger.debug("Delivery to " + this.listener + " was aborted by the shutdown", ex);
		}
	}

	/**
	 * Deliver the pending events, if there are any and the lock is available.
	 * @return how long to sleep unless woken
	 */
	private long deliverPending() throws InterruptedException {
		try {
			if (!hasPending()) {
				return Long.MAX_VALUE;
			}
			try (HeldLock lock = this.locks.tryLock(LOCK_PREFIX + this.listener.id(), LOCK_WAIT)) {
				this.quotaRejected = false;
				return (lock != null && deliverAndAcknowledge(lock)) ? 0 : RETRY_NANOS;
			}
		}
		catch (VrException ex) {
			logFailure(ex);
			return RETRY_NANOS;
		}
	}

	/**
	 * Log a failure. Outages are reported elsewhere, so only a quota rejection, which
	 * persists, is logged as a warning.
	 */
	private void logFailure(VrException failure) {
		if (!this.quotaRejected && failure instanceof CommandRejectedException rejection
				&& rejection.getReason() == Reason.STATE_FULL) {
			this.quotaRejected = true;
			logger.warn("Events for %s are delayed until the state has capacity for the listener's lock. %s"
				.formatted(this.listener, failure.getMessage()));
		}
		else {
			logger.debug("Failed to read the events for " + this.listener + "; retrying", failure);
		}
	}

	private boolean deliverAndAcknowledge(HeldLock lock) throws InterruptedException {
		this.heldLock = lock;
		this.handled = this.first;
		this.lastSent = this.first;
		this.activity = Activity.DELIVERING;
		try {
			if (this.keyed != null) {
				return this.keyed.deliverAll(lock, () -> mayDeliver(lock));
			}
			// Make the first read linearizable, so that it does not return events that
			// the previous primary has already delivered and removed
			this.outdated = true;
			for (List<Next> events = read(); !events.isEmpty(); events = read()) {
				for (Next event : events) {
					awaitBackoff(event, lock);
					if (!mayDeliver(lock)) {
						return false;
					}
					if (this.outdated || !deliver(event, lock)) {
						break;
					}
					this.handled = event.key();
					acknowledge();
				}
			}
			return this.handled != this.first;
		}
		finally {
			awaitAcknowledgement(lock);
			this.activity = Activity.IDLE;
		}
	}

	private List<Next> read() {
		ReadOptions options = this.outdated ? ReadOptions.linearizable() : ReadOptions.stale();
		this.outdated = false;
		return this.operations.query(new FindNext(this.handled), options);
	}

	private boolean mayDeliver(HeldLock lock) {
		return !this.stopped && this.primary.getAsBoolean() && lock.isHeld();
	}

	/**
	 * Wait until an event that has failed may be attempted again, unless an operator has
	 * retried it.
	 */
	private void awaitBackoff(Next event, HeldLock lock) {
		if (event.kept().usedAttempts() == 0 || !event.key().equals(this.failed)) {
			return;
		}
		long leftNanos = this.retryNanos - this.nanoTime.getAsLong();
		while (leftNanos > 0 && !isBackoffInterrupted() && mayDeliver(lock)) {
			this.activity = Activity.BACKING_OFF;
			acknowledge();
			this.signal.await(() -> this.stopped || isBackoffInterrupted(), Math.min(leftNanos, RETRY_NANOS));
			leftNanos = this.retryNanos - this.nanoTime.getAsLong();
		}
		this.activity = Activity.DELIVERING;
	}

	private boolean isBackoffInterrupted() {
		return this.outdated || this.retryRequested;
	}

	private boolean deliver(Next event, HeldLock lock) throws InterruptedException {
		this.retryRequested = false;
		OptionalLong retry = this.attempts.make(event, () -> mayDeliver(lock));
		if (retry.isPresent()) {
			this.failed = event.key();
			this.retryNanos = retry.getAsLong();
			this.outdated = true;
		}
		return retry.isEmpty();
	}

	/**
	 * Acknowledge the handled events to the group, unless an acknowledgement is in
	 * flight.
	 */
	private void acknowledge() {
		if (!this.acknowledgement.isDone()) {
			return;
		}
		if (this.acknowledgement.isCompletedExceptionally()) {
			this.lastSent = this.first;
		}
		if (!this.lastSent.equals(this.handled)) {
			this.lastSent = this.handled;
			this.acknowledgement = this.operations.submit(new Handled(this.handled));
		}
	}

	/**
	 * Wait until the group has removed all delivered events, or the lock is lost.
	 */
	private void awaitAcknowledgement(HeldLock lock) throws InterruptedException {
		do {
			try {
				acknowledge();
				if (this.handled == this.first) {
					return;
				}
				this.acknowledgement.get(RETRY_NANOS, TimeUnit.NANOSECONDS);
				if (this.lastSent.equals(this.handled)) {
					return;
				}
			}
			catch (ExecutionException | TimeoutException ex) {
				logger.debug("The events that " + this.listener + " handled have not been acknowledged yet", ex);
				TimeUnit.NANOSECONDS.sleep(DeliveryAttempts.INITIAL_BACKOFF_NANOS);
			}
		}
		while (lock.isHeld());
	}

	private enum Activity {

		IDLE, DELIVERING, BACKING_OFF

	}

}
