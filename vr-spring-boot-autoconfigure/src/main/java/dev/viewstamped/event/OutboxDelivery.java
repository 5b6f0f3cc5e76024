package dev.viewstamped.event;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.EventContext;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.event.Outbox.FindNext;
import dev.viewstamped.event.Outbox.Handled;
import dev.viewstamped.event.Outbox.Key;
import dev.viewstamped.event.Outbox.Next;
import dev.viewstamped.service.EventPublisher;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Outbox relay that runs at the primary: delivers the events in the {@link Outbox} to one
 * listener in order, retrying each until it succeeds.
 */
final class OutboxDelivery implements Runnable {

	private static final Log logger = LogFactory.getLog(OutboxDelivery.class);

	/** How often to look whether this replica has become the primary. */
	private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final ListenerMethod listener;

	private final EventPublisher publisher;

	private final VrOperations operations;

	private final BooleanSupplier primary;

	private final LongSupplier nanoTime;

	private final Signal signal = new Signal();

	private final Key first;

	/** The last event that the listener has handled here. */
	private Key handled;

	/** The last one of which the group was told. */
	private Key reported;

	private CompletableFuture<?> report = CompletableFuture.completedFuture(null);

	private volatile boolean news;

	private volatile boolean stopped;

	/**
	 * Create a delivery that has not begun.
	 * @param primary whether the replica of this process is the primary
	 * @param nanoTime a monotonic clock
	 */
	OutboxDelivery(ListenerMethod listener, EventPublisher publisher, VrOperations operations, BooleanSupplier primary,
			LongSupplier nanoTime) {
		this.listener = listener;
		this.publisher = publisher;
		this.operations = operations;
		this.primary = primary;
		this.nanoTime = nanoTime;
		this.first = Outbox.first(listener.id());
		this.handled = this.first;
		this.reported = this.first;
	}

	/**
	 * The simple name of the class of events that the listener takes.
	 */
	String eventType() {
		return this.listener.eventClass().getSimpleName();
	}

	/**
	 * There may be something to deliver. Called on any thread, and returns at once.
	 */
	void wake() {
		this.news = true;
		this.signal.raise();
	}

	void stop() {
		this.stopped = true;
		this.signal.raise();
	}

	@Override
	public void run() {
		while (!this.stopped) {
			this.news = false;
			if (!this.primary.getAsBoolean()) {
				// Another copy goes on, and whoever comes after it begins with what is
				// left
				this.handled = this.first;
				this.reported = this.first;
				pause(IDLE_NANOS);
			}
			else if (!deliverNext()) {
				pause(IDLE_NANOS);
			}
		}
		awaitReport();
	}

	private void pause(long nanos) {
		this.signal.await(() -> this.news || this.stopped, nanos);
	}

	/**
	 * Deliver some events.
	 * @return whether there may be more
	 */
	private boolean deliverNext() {
		try {
			report();
			// A new primary may yet have to apply what the last one has reported
			ReadOptions options = (this.handled == this.first) ? ReadOptions.linearizable() : ReadOptions.stale();
			List<Next> events = this.operations.query(new FindNext(this.handled), options);
			for (Next event : events) {
				if (!deliver(event)) {
					return false;
				}
				this.handled = event.key();
				report();
			}
			return !events.isEmpty();
		}
		catch (VrException ex) {
			logger.debug("The events for " + this.listener + " cannot be found now. They are looked for again", ex);
			return false;
		}
	}

	/**
	 * Deliver an event.
	 * @return {@code false} if another copy will do it
	 */
	private boolean deliver(Next event) {
		long pauseNanos = FIRST_PAUSE_NANOS;
		while (!this.stopped && this.primary.getAsBoolean()) {
			try {
				Object value = this.publisher.read(this.listener.eventClass(), event.kept().event());
				this.listener.call(value, new EventContext(event.key().opNumber(), event.kept().id()));
				return true;
			}
			catch (Throwable ex) {
				logger.error("%s failed with an event of op %s. It is called again in %s ms, and later events wait"
					.formatted(this.listener, event.key().opNumber(), TimeUnit.NANOSECONDS.toMillis(pauseNanos)), ex);
			}
			backOff(pauseNanos);
			pauseNanos = Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS);
		}
		return false;
	}

	private void backOff(long nanos) {
		long beginNanos = this.nanoTime.getAsLong();
		for (long left = nanos; left > 0; left = nanos - (this.nanoTime.getAsLong() - beginNanos)) {
			if (this.stopped) {
				return;
			}
			this.signal.await(() -> this.stopped, left);
		}
	}

	/**
	 * Tell the group what was handled, unless it is being told.
	 */
	private void report() {
		if (!this.report.isDone()) {
			return;
		}
		if (this.report.isCompletedExceptionally()) {
			this.reported = this.first;
		}
		if (!this.reported.equals(this.handled)) {
			this.reported = this.handled;
			this.report = this.operations.submit(new Handled(this.handled));
			this.report.thenRun(this::wake);
		}
	}

	/**
	 * Leave nothing to the next primary that was handled here, if that is possible soon.
	 */
	private void awaitReport() {
		for (int i = 0; i < 2; i++) {
			try {
				report();
				this.report.get(1, TimeUnit.SECONDS);
			}
			catch (InterruptedException | ExecutionException | TimeoutException ex) {
				logger.debug("What " + this.listener + " has handled last may be delivered again by another copy", ex);
			}
		}
	}

}
