package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.EventContext;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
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

/**
 * Makes the attempts to deliver the events of the {@link Outbox} to one listener, and
 * records those that fail. Thread-safe.
 */
final class DeliveryAttempts {

	private static final Log logger = NonBlockingLog.of(OutboxDelivery.class);

	static final long INITIAL_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long MAX_BACKOFF_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** How long an attempt may take before it is reported. */
	static final Duration LONG_ATTEMPT = Duration.ofSeconds(10);

	private final ThrottledLog throttled = new ThrottledLog(logger, System::nanoTime);

	private final ListenerMethod listener;

	private final int group;

	private final EventPublisher publisher;

	private final ContextPropagation propagation;

	private final VrOperations operations;

	private final LongSupplier nanoTime;

	private final AtomicLong failures = new AtomicLong();

	/** The attempts in progress that have not been reported. */
	private final Set<Attempt> running = ConcurrentHashMap.newKeySet();

	private volatile boolean stopped;

	DeliveryAttempts(ListenerMethod listener, int group, EventPublisher publisher, ContextPropagation propagation,
			VrOperations operations, LongSupplier nanoTime) {
		this.listener = listener;
		this.group = group;
		this.publisher = publisher;
		this.propagation = propagation;
		this.operations = operations;
		this.nanoTime = nanoTime;
	}

	/**
	 * Deserialize an event for the listener.
	 * @throws IllegalArgumentException if this release cannot read the event
	 */
	Object decode(StoredEvent stored) {
		return this.publisher.read(this.listener.eventClass(), stored.event());
	}

	Number failures() {
		return this.failures;
	}

	void stop() {
		this.stopped = true;
	}

	/**
	 * Make one attempt to deliver an event.
	 * @param mayDeliver whether this instance is still in charge
	 * @return when the next attempt is due, or nothing if the listener succeeded
	 */
	OptionalLong make(Next event, BooleanSupplier mayDeliver) throws InterruptedException {
		StoredEvent stored = event.kept();
		CallScope scope = this.propagation.follow("outbox", this.listener.id(), stored.cause());
		Attempt attempt = new Attempt(event.key(), Thread.currentThread(), this.nanoTime.getAsLong());
		try {
			Object value = decode(stored);
			this.running.add(attempt);
			this.listener.invoke(value, new EventContext(stored.opNumber(event.key()), stored.id(), this.group));
			return OptionalLong.empty();
		}
		catch (Throwable ex) {
			this.running.remove(attempt);
			Throwable failure = describable(ex);
			scope.failed(failure);
			return OptionalLong.of(onFailure(event, failure, mayDeliver));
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
		for (Attempt attempt : List.copyOf(this.running)) {
			long nanos = this.nanoTime.getAsLong() - attempt.startNanos();
			if (nanos >= LONG_ATTEMPT.toNanos() && this.running.remove(attempt)) {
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

	private long onFailure(Next event, Throwable failure, BooleanSupplier mayDeliver) throws InterruptedException {
		this.failures.incrementAndGet();
		int attempt = event.kept().usedAttempts() + 1;
		boolean last = attempt >= this.listener.maxAttempts();
		long backoffNanos = Math.min(INITIAL_BACKOFF_NANOS << Math.min(attempt - 1, Short.SIZE), MAX_BACKOFF_NANOS);
		long retryNanos = this.nanoTime.getAsLong() + backoffNanos;
		String outlook = last ? "It has no attempts left"
				: "It will be retried in %s ms, and later events%s wait for it".formatted(
						TimeUnit.NANOSECONDS.toMillis(backoffNanos),
						(this.listener.orderingKey() != null) ? " with its key" : "");
		this.throttled.error(failure.getClass(), "%s failed to handle an event of op %s in attempt %s. %s"
			.formatted(this.listener, event.kept().opNumber(event.key()), attempt, outlook), failure);
		// Do not count the attempt during a shutdown, which may have caused the failure
		if (!this.stopped) {
			record(new Failed(event.key(), attempt, last, failure.getClass().getName(),
					FailedAttempt.abbreviate(failure.getMessage())), mayDeliver);
		}
		return retryNanos;
	}

	/**
	 * Record a failed attempt. No further attempt is made until that has succeeded, so
	 * that each is counted.
	 */
	private void record(Failed attempt, BooleanSupplier mayDeliver) throws InterruptedException {
		do {
			try {
				report(attempt.key(), this.operations.execute(attempt));
				return;
			}
			catch (VrException ex) {
				logger.debug("The failure of " + this.listener + " has not been recorded yet", ex);
				TimeUnit.NANOSECONDS.sleep(INITIAL_BACKOFF_NANOS);
			}
		}
		while (mayDeliver.getAsBoolean());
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

	private record Attempt(Key event, Thread thread, long startNanos) {
	}

}
