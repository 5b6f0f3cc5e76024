package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Lanes.Batch;
import dev.viewstamped.internal.feature.event.Lanes.Entry;
import dev.viewstamped.internal.feature.event.Outbox.Consequence;
import dev.viewstamped.internal.feature.event.Outbox.Failed;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.handler.context.CallScope;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;
import dev.viewstamped.internal.support.FailedAttempt;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Makes the attempts to deliver the batches of one listener's {@link Lanes}, and records
 * those that fail. Thread-safe.
 */
final class DeliveryAttempts {

	private static final Log logger = NonBlockingLog.of(OutboxDelivery.class);

	private static final long INITIAL_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long MAX_BACKOFF_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** The time after which a batch of separate calls makes way for other lanes. */
	private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/** How long an attempt may take before it is reported. */
	static final Duration LONG_ATTEMPT = Duration.ofSeconds(10);

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	private final OutboxListener listener;

	private final Lanes lanes;

	private final Outbox outbox;

	private final ContextPropagation propagation;

	private final VrOperations operations;

	private final LongSupplier nanoTime;

	private final AtomicLong failures = new AtomicLong();

	/** The attempts in progress that have not been interrupted. */
	private final Set<Attempt> running = ConcurrentHashMap.newKeySet();

	private volatile boolean stopped;

	DeliveryAttempts(OutboxListener listener, Outbox outbox, ContextPropagation propagation, VrOperations operations,
			LongSupplier nanoTime) {
		this.listener = listener;
		this.lanes = new Lanes(listener.id(), listener.method().concurrency(), listener.method().takesList());
		this.outbox = outbox;
		this.propagation = propagation;
		this.operations = operations;
		this.nanoTime = nanoTime;
	}

	Lanes lanes() {
		return this.lanes;
	}

	Number failures() {
		return this.failures;
	}

	void stop() {
		this.stopped = true;
	}

	/** Interrupt the attempts in progress, whose failure then does not count. */
	void interrupt() {
		for (Attempt attempt : List.copyOf(this.running)) {
			if (this.running.remove(attempt)) {
				attempt.thread().interrupt();
			}
		}
	}

	/**
	 * Deliver the events of a batch, up to the first that fails, and finish it.
	 * @param mayDeliver whether this instance is still in charge
	 * @param onProgress called whenever the lanes have changed
	 */
	void deliver(Batch batch, BooleanSupplier mayDeliver, Runnable onProgress) {
		try {
			List<Fetched> events = fetch(batch);
			int step = this.listener.method().takesList() ? events.size() : 1;
			long startNanos = this.nanoTime.getAsLong();
			for (int i = 0; i < events.size() && this.lanes.isCurrent(batch) && mayDeliver.getAsBoolean(); i += step) {
				if (!attempt(batch, events.subList(i, i + step), mayDeliver)
						|| this.nanoTime.getAsLong() - startNanos >= TURN_NANOS) {
					break;
				}
				onProgress.run();
			}
		}
		catch (VrException ex) {
			logger.debug("Failed to read the events for " + this.listener + "; retrying", ex);
			Thread.interrupted();
			LockSupport.parkNanos(OutboxDelivery.RETRY_NANOS);
		}
		finally {
			this.lanes.finish(batch);
			onProgress.run();
		}
	}

	/**
	 * Read the events of a batch. One that has left the outbox also leaves its lane, once
	 * it is the first there. Until then, the batch ends before it.
	 */
	private List<Fetched> fetch(Batch batch) {
		List<@Nullable StoredEvent> stored = this.operations.read(ReadOptions.stale(),
				() -> this.outbox.find(batch.entries().stream().map(Entry::event).toList()));
		List<Fetched> events = new ArrayList<>(stored.size());
		for (int i = 0; i < stored.size(); i++) {
			Entry entry = batch.entries().get(i);
			StoredEvent event = stored.get(i);
			if (event != null) {
				events.add(new Fetched(entry, new Next(entry.event(), event)));
			}
			else if (!this.lanes.remove(entry)) {
				break;
			}
		}
		return events;
	}

	/** Call the listener once, and return whether that has succeeded. */
	private boolean attempt(Batch batch, List<Fetched> events, BooleanSupplier mayDeliver) {
		Fetched first = events.getFirst();
		CallScope scope = this.propagation.follow("outbox", this.listener.id(), first.event().kept().cause());
		Attempt attempt = new Attempt(first.entry().event(), Thread.currentThread(), this.nanoTime.getAsLong(),
				new AtomicBoolean());
		try {
			this.running.add(attempt);
			this.listener.invoke(events.stream().map(Fetched::event).toList());
			this.lanes.onDelivered(events.stream().map(Fetched::entry).toList());
			return true;
		}
		catch (Throwable ex) {
			boolean interrupted = !this.running.remove(attempt);
			Throwable failure = describable(ex);
			scope.failed(failure);
			this.failures.incrementAndGet();
			if (events.size() > 1) {
				this.throttled.warn(Batch.class, "%s failed to handle a list of %s events. It now gets smaller lists"
					.formatted(this.listener, events.size()), failure);
				this.lanes.split(batch);
			}
			else {
				// An interrupt or a shutdown may have caused the failure
				onFailure(first, failure, !interrupted && !this.stopped, mayDeliver);
			}
			return false;
		}
		finally {
			this.running.remove(attempt);
			scope.close();
		}
	}

	/**
	 * Warn, once, of an attempt that has not returned for a long time.
	 */
	void reportLongAttempts() {
		for (Attempt attempt : this.running) {
			long nanos = this.nanoTime.getAsLong() - attempt.startNanos();
			if (nanos >= LONG_ATTEMPT.toNanos() && !attempt.reported().getAndSet(true)) {
				RuntimeException where = new RuntimeException("Stack trace of the listener");
				where.setStackTrace(attempt.thread().getStackTrace());
				this.throttled.warn(Attempt.class,
						("%s has not returned from the event %s for %s s. Its later events wait, and fill the outbox. "
								+ "Give the calls that it makes a timeout")
							.formatted(this.listener, attempt.event().toText(), TimeUnit.NANOSECONDS.toSeconds(nanos)),
						where);
			}
		}
	}

	/**
	 * Return the failure or, if its {@code getMessage()} throws, that exception instead.
	 * A faulty exception class must not end the delivery.
	 */
	@SuppressWarnings("ReturnValueIgnored") // The call only has to succeed
	private static Throwable describable(Throwable failure) {
		try {
			failure.getMessage();
			return failure;
		}
		catch (RuntimeException ex) {
			return ex;
		}
	}

	private void onFailure(Fetched failed, Throwable failure, boolean counts, BooleanSupplier mayDeliver) {
		Next event = failed.event();
		int attempt = event.kept().usedAttempts() + 1;
		boolean last = attempt >= this.listener.method().maxAttempts();
		long backoffNanos = Math.min(INITIAL_BACKOFF_NANOS << Math.min(attempt - 1, Short.SIZE), MAX_BACKOFF_NANOS);
		this.lanes.onFailed(failed.entry(), this.nanoTime.getAsLong() + backoffNanos);
		String outlook = last ? "It has no attempts left"
				: "It will be retried in %s ms, and later events%s wait for it".formatted(
						TimeUnit.NANOSECONDS.toMillis(backoffNanos), this.listener.hasKeys() ? " with its key" : "");
		this.throttled.error(failure.getClass(), "%s failed to handle an event of op %s in attempt %s. %s"
			.formatted(this.listener, event.kept().opNumber(event.key()), attempt, outlook), failure);
		Consequence consequence = counts ? record(new Failed(event.key(), attempt, last, failure.getClass().getName(),
				FailedAttempt.abbreviate(failure.getMessage())), mayDeliver) : Consequence.WAITING;
		report(event.key(), consequence);
		if (consequence == Consequence.PARKED || consequence == Consequence.GONE) {
			this.lanes.remove(failed.entry());
		}
	}

	/**
	 * Record a failed attempt. No further attempt is made until that has succeeded, so
	 * that each is counted.
	 */
	private Consequence record(Failed attempt, BooleanSupplier mayDeliver) {
		do {
			try {
				return this.operations.execute(attempt);
			}
			catch (VrException ex) {
				logger.debug("The failure of " + this.listener + " has not been recorded yet", ex);
				Thread.interrupted();
				LockSupport.parkNanos(INITIAL_BACKOFF_NANOS);
			}
		}
		while (mayDeliver.getAsBoolean());
		return Consequence.WAITING;
	}

	private void report(Key event, Consequence consequence) {
		String report = switch (consequence) {
			case PARKED -> "is parked, and later events are delivered. Retry it with POST /actuator/vr/events/"
					+ event.toText() + ", or discard it with DELETE";
			case TOO_MANY_PARKED -> "cannot be parked, so it is retried and later events wait. Retry or discard the "
					+ "listener's parked events, or increase vr.limits.parked";
			case WAITING, GONE -> null;
		};
		if (report != null) {
			this.throttled.warn(consequence, "The event %s for %s %s".formatted(event.toText(), this.listener, report),
					null);
		}
	}

	private record Fetched(Entry entry, Next event) {
	}

	private record Attempt(Key event, Thread thread, long startNanos, AtomicBoolean reported) {
	}

}
