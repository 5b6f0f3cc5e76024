package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.EventContext;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Outbox.FindNext;
import dev.viewstamped.internal.feature.event.Outbox.Handled;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.service.execution.EventPublisher;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Outbox relay that runs on the primary. Delivers the events in the {@link Outbox} to one
 * listener in order, retrying each until it succeeds.
 * <p>
 * The primary can change while a listener is running. The relay therefore acquires a
 * distributed lock before it reads events, and holds it until the group has removed the
 * delivered events. The next primary waits for that lock.
 */
final class OutboxDelivery implements Runnable {

	private static final Log logger = LogFactory.getLog(OutboxDelivery.class);

	/**
	 * How soon the primary checks again, in case it could not read the events or take the
	 * lock.
	 */
	private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private static final long INITIAL_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long MAX_BACKOFF_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final String LOCK_PREFIX = "outbox:";

	private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

	private final ListenerMethod listener;

	private final EventPublisher publisher;

	private final VrOperations operations;

	private final ReplicatedLocks locks;

	private final BooleanSupplier primary;

	private final LongSupplier nanoTime;

	private final Signal signal = new Signal();

	private final Key first;

	/** The last event that the listener handled on this instance. */
	private Key handled;

	/** The last event for which an acknowledgement was sent to the group. */
	private Key lastSent;

	private CompletableFuture<?> acknowledgement = CompletableFuture.completedFuture(null);

	/**
	 * Whether a request for the lock has exceeded the state quota since the last request
	 * that did not fail.
	 */
	private boolean quotaRejected;

	private volatile boolean woken;

	private volatile boolean stopped;

	/**
	 * Create a relay without starting it.
	 * @param primary whether the local replica is the primary
	 * @param nanoTime a monotonic clock
	 */
	OutboxDelivery(ListenerMethod listener, EventPublisher publisher, VrOperations operations, ReplicatedLocks locks,
			BooleanSupplier primary, LongSupplier nanoTime) {
		this.listener = listener;
		this.publisher = publisher;
		this.operations = operations;
		this.locks = locks;
		this.primary = primary;
		this.nanoTime = nanoTime;
		this.first = Outbox.first(listener.id());
		this.handled = this.first;
		this.lastSent = this.first;
	}

	/**
	 * Return whether the listener accepts events of the given class.
	 */
	boolean accepts(@Nullable Class<?> type) {
		return this.listener.accepts(type);
	}

	/**
	 * Signal that there may be events to deliver. Can be called from any thread and does
	 * not block.
	 */
	void wake() {
		this.woken = true;
		this.signal.raise();
	}

	void stop() {
		this.stopped = true;
		this.signal.raise();
	}

	@Override
	public void run() {
		try {
			while (!this.stopped) {
				this.woken = false;
				boolean leading = this.primary.getAsBoolean();
				if (!leading || !deliverPending()) {
					this.signal.await(() -> this.woken || this.stopped, leading ? IDLE_NANOS : Long.MAX_VALUE);
				}
			}
		}
		catch (InterruptedException ex) {
			logger.debug("Delivery to " + this.listener + " was aborted by the shutdown", ex);
		}
	}

	/**
	 * Deliver the pending events, if there are any and the lock is available.
	 * @return whether there may be more events
	 */
	private boolean deliverPending() throws InterruptedException {
		try {
			if (this.operations.query(new FindNext(this.first), ReadOptions.stale()).isEmpty()) {
				return false;
			}
			try (HeldLock lock = this.locks.tryLock(LOCK_PREFIX + this.listener.id(), LOCK_WAIT)) {
				this.quotaRejected = false;
				return lock != null && deliverAndAcknowledge(lock);
			}
		}
		catch (VrException ex) {
			logFailure(ex);
			return false;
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
		this.handled = this.first;
		this.lastSent = this.first;
		try {
			// This replica may not have applied the previous holder's acknowledgement yet
			List<Next> events = this.operations.query(new FindNext(this.first), ReadOptions.linearizable());
			while (!events.isEmpty()) {
				for (Next event : events) {
					if (!deliver(event, lock)) {
						return false;
					}
					this.handled = event.key();
					acknowledge();
				}
				events = this.operations.query(new FindNext(this.handled), ReadOptions.stale());
			}
			return this.handled != this.first;
		}
		finally {
			awaitAcknowledgement(lock);
		}
	}

	private boolean mayDeliver(HeldLock lock) {
		return !this.stopped && this.primary.getAsBoolean() && lock.isHeld();
	}

	/**
	 * Deliver an event, retrying with backoff until the listener succeeds.
	 * @return {@code false} if the event is left to the next holder of the lock
	 */
	private boolean deliver(Next event, HeldLock lock) {
		long backoffNanos = INITIAL_BACKOFF_NANOS;
		while (mayDeliver(lock)) {
			try {
				Object value = this.publisher.read(this.listener.eventClass(), event.kept().event());
				this.listener.invoke(value, new EventContext(event.key().opNumber(), event.kept().id()));
				return true;
			}
			catch (Throwable ex) {
				logger.error(("%s failed to handle an event of op %s. It will be retried in %s ms, and later events "
						+ "wait until it succeeds")
					.formatted(this.listener, event.key().opNumber(), TimeUnit.NANOSECONDS.toMillis(backoffNanos)), ex);
			}
			backOff(backoffNanos, lock);
			backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
		}
		return false;
	}

	private void backOff(long nanos, HeldLock lock) {
		long startNanos = this.nanoTime.getAsLong();
		for (long left = nanos; left > 0; left = nanos - (this.nanoTime.getAsLong() - startNanos)) {
			if (!mayDeliver(lock)) {
				return;
			}
			acknowledge();
			this.signal.await(() -> this.stopped, Math.min(left, IDLE_NANOS));
		}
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
				this.acknowledgement.get(IDLE_NANOS, TimeUnit.NANOSECONDS);
				if (this.lastSent.equals(this.handled)) {
					return;
				}
			}
			catch (ExecutionException | TimeoutException ex) {
				logger.debug("The events that " + this.listener + " handled have not been acknowledged yet", ex);
				TimeUnit.NANOSECONDS.sleep(INITIAL_BACKOFF_NANOS);
			}
		}
		while (lock.isHeld());
	}

}
