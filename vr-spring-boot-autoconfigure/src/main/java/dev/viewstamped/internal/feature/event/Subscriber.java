package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.internal.feature.event.ChangeRecord.Published;
import dev.viewstamped.internal.service.execution.EventPublisher;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Delivers changes and events in order to the listener methods of one bean, tracking its
 * position in the {@link ChangeRing}. Runs on only one thread at a time.
 */
final class Subscriber implements Runnable {

	private static final Log logger = LogFactory.getLog(Subscriber.class);

	private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final long INITIAL_BACKOFF_MILLIS = 100;

	private static final long MAX_BACKOFF_MILLIS = 10_000;

	private final Signal stopping = new Signal();

	private final String beanName;

	private final ChangeRing ring;

	private final EventPublisher publisher;

	private final LongAdder missed;

	private final LongSupplier nanoTime;

	private final Map<String, List<ListenerMethod>> byMap = new HashMap<>();

	private final List<ListenerMethod> eventListeners = new ArrayList<>();

	private final List<ListenerMethod> missedListeners = new ArrayList<>();

	private @Nullable String lastMap;

	private ListenerMethod[] lastMapListeners = {};

	private volatile State state = State.IDLE;

	private volatile boolean stopped;

	/**
	 * Whether the bean still has to be notified that the replica no longer follows the
	 * group.
	 */
	private volatile boolean detached;

	private volatile long position;

	private volatile long runningSinceNanos;

	private long warnedNanos;

	private long missedSinceWarning;

	/**
	 * Create a subscriber that starts at the very first change.
	 * @param missed the counter for changes that slow subscribers missed
	 * @param nanoTime a monotonic clock
	 */
	Subscriber(String beanName, ChangeRing ring, EventPublisher publisher, LongAdder missed, LongSupplier nanoTime) {
		this.beanName = beanName;
		this.ring = ring;
		this.publisher = publisher;
		this.missed = missed;
		this.nanoTime = nanoTime;
		this.warnedNanos = nanoTime.getAsLong() - WARNING_INTERVAL_NANOS;
	}

	void add(ListenerMethod method) {
		if (!method.map().isEmpty()) {
			this.byMap.computeIfAbsent(method.map(), (map) -> new ArrayList<>()).add(method);
		}
		else if (method.eventClass() == EventsMissed.class) {
			this.missedListeners.add(method);
		}
		else {
			this.eventListeners.add(method);
		}
	}

	/**
	 * Return the position of the first undelivered change.
	 */
	long position() {
		return this.position;
	}

	/**
	 * Return whether there is something to deliver and this subscriber is neither queued
	 * nor running.
	 */
	boolean isDue() {
		return this.state == State.IDLE && (this.position < this.ring.end() || this.detached);
	}

	/**
	 * Return whether the bean has handled all changes so far.
	 */
	boolean isSettled() {
		return this.position >= this.ring.end();
	}

	/**
	 * Notify the bean, once the buffered changes are delivered, that it will miss all
	 * further changes.
	 */
	void detach() {
		this.detached = true;
		this.ring.signal().raise();
	}

	/**
	 * Mark this subscriber as queued for execution.
	 */
	void markQueued() {
		this.state = State.QUEUED;
	}

	/**
	 * Return whether the current run has taken longer than the given time.
	 */
	boolean isSlow(long nanos) {
		return this.state == State.RUNNING && this.nanoTime.getAsLong() - this.runningSinceNanos > nanos;
	}

	/**
	 * Stop the current run after the event in progress.
	 */
	void stop() {
		this.stopped = true;
		this.stopping.raise();
	}

	@Override
	public void run() {
		this.runningSinceNanos = this.nanoTime.getAsLong();
		this.state = State.RUNNING;
		try {
			long end = this.ring.end();
			long next = this.position;
			while (next < end && !this.stopped) {
				ChangeRecord changeRecord = this.ring.get(next);
				if (changeRecord != null) {
					deliver(changeRecord);
					next++;
				}
				else {
					next = skipMissed(next);
				}
			}
			this.position = next;
			if (this.detached && next == this.ring.end()) {
				this.detached = false;
				this.missedListeners.forEach((method) -> deliverWithRetry(method, new EventsMissed(Long.MAX_VALUE)));
			}
		}
		finally {
			this.state = State.IDLE;
			if (isDue()) {
				this.ring.signal().raise();
			}
		}
	}

	private void deliver(ChangeRecord changeRecord) {
		String map = changeRecord.map();
		if (!map.equals(this.lastMap)) {
			// Cache the lookup, because this is a hot path and consecutive changes
			// usually affect the same map
			this.lastMap = map;
			this.lastMapListeners = this.byMap.getOrDefault(map, List.of()).toArray(ListenerMethod[]::new);
		}
		for (ListenerMethod method : this.lastMapListeners) {
			method.deliver(changeRecord.change());
		}
		if (!this.eventListeners.isEmpty() && map.equals(EventPublisher.MAP)) {
			changeRecord.events().forEach(this::deliver);
		}
	}

	private void deliver(Published event) {
		Class<?> type = event.type(this.publisher);
		for (ListenerMethod method : this.eventListeners) {
			if (method.accepts(type)) {
				method.deliver(event, this.publisher);
			}
		}
	}

	/**
	 * Skip the missed changes and notify the bean. A slow bean that rebuilds its derived
	 * state resumes after the latest change, because the oldest one would be dropped
	 * before the rebuild completes.
	 * @return the new position
	 */
	private long skipMissed(long from) {
		long end = this.ring.end();
		boolean slow = !this.ring.isAtGap(from);
		ChangeRecord latest = (slow && !this.missedListeners.isEmpty()) ? this.ring.get(end - 1) : null;
		long next = (latest != null) ? end : this.ring.start();
		EventsMissed event = new EventsMissed(
				(latest != null) ? latest.change().opNumber() : this.ring.droppedNumber());
		if (slow) {
			this.missed.add(next - from);
			this.missedSinceWarning += next - from;
			warn();
		}
		this.missedListeners.forEach((method) -> deliverWithRetry(method, event));
		return next;
	}

	/**
	 * Deliver the event, retrying with backoff. The bean's derived state is stale until
	 * the bean has rebuilt it.
	 */
	private void deliverWithRetry(ListenerMethod method, EventsMissed event) {
		long backoffMillis = INITIAL_BACKOFF_MILLIS;
		while (!this.stopped && !method.deliver(event, backoffMillis)) {
			this.stopping.await(() -> this.stopped, TimeUnit.MILLISECONDS.toNanos(backoffMillis));
			backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
		}
	}

	private void warn() {
		long now = this.nanoTime.getAsLong();
		if (now - this.warnedNanos >= WARNING_INTERVAL_NANOS) {
			logger.warn(("The @ReplicatedEventListener methods of bean '%s' are too slow and have missed %s changes "
					+ "since the last warning. Make them return faster, and listen to EventsMissed to "
					+ "detect missed changes")
				.formatted(this.beanName, this.missedSinceWarning));
			this.warnedNanos = now;
			this.missedSinceWarning = 0;
		}
	}

	private enum State {

		IDLE, QUEUED, RUNNING

	}

}
