package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.internal.feature.event.ChangeRecord.Published;
import dev.viewstamped.internal.group.LinkSettings;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Delivers changes and events in order to the listener methods of one bean, tracking its
 * position in the {@link ChangeRing} of each group. Runs on only one thread at a time.
 * <p>
 * Changes from different groups are not ordered. After a slot has moved, the bean may
 * thus receive an older change from the old group after a newer one from the new group.
 * To repair that, it receives an {@link EventsMissed} after the old group's last change
 * to the slot, which tells it to reload its data.
 */
final class Subscriber implements Runnable {

	private static final Log logger = NonBlockingLog.of(Subscriber.class);

	private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final long INITIAL_BACKOFF_MILLIS = 100;

	private static final long MAX_BACKOFF_MILLIS = 10_000;

	/** The minimum time between two {@link EventsMissed} caused by slot moves. */
	static final long MOVE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Signal stopping = new Signal();

	private final String beanName;

	private final ChangeRings rings;

	/** The progress in each ring, by the number of its group. */
	private final Progress[] progress = new Progress[LinkSettings.MAX_GROUPS];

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

	private volatile long moveReportedNanos;

	private volatile long runningSinceNanos;

	private long warnedNanos;

	private long missedSinceWarning;

	Subscriber(String beanName, ChangeRings rings, EventPublisher publisher, LongAdder missed, LongSupplier nanoTime) {
		this.beanName = beanName;
		this.rings = rings;
		Arrays.setAll(this.progress, (_) -> new Progress());
		this.moveReportedNanos = nanoTime.getAsLong() - MOVE_INTERVAL_NANOS;
		this.publisher = publisher;
		this.missed = missed;
		this.nanoTime = nanoTime;
		this.warnedNanos = nanoTime.getAsLong() - WARNING_INTERVAL_NANOS;
	}

	void add(ListenerMethod method) {
		if (!method.map().isEmpty()) {
			this.byMap.computeIfAbsent(method.map(), (_) -> new ArrayList<>()).add(method);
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
	long position(ChangeRing ring) {
		return this.progress[ring.group()].position;
	}

	/**
	 * Return whether there is something to deliver and this subscriber is neither queued
	 * nor running.
	 */
	boolean isDue() {
		return this.state == State.IDLE && (this.detached || hasPending(mayReportMove()));
	}

	/**
	 * Return whether there is something to deliver, now or after a delay.
	 */
	boolean isDueSoon() {
		return this.state == State.IDLE && (this.detached || hasPending(true));
	}

	/**
	 * Return whether the bean has handled all changes so far.
	 */
	boolean isSettled() {
		return !hasPending(true);
	}

	private boolean hasPending(boolean includingMoves) {
		for (ChangeRing ring : this.rings.all()) {
			Progress reached = this.progress[ring.group()];
			if (reached.position < ring.end() || (includingMoves && reached.move != ring.lastMove())) {
				return true;
			}
		}
		return false;
	}

	private boolean mayReportMove() {
		return this.nanoTime.getAsLong() - this.moveReportedNanos >= MOVE_INTERVAL_NANOS;
	}

	/**
	 * Notify the bean, once the buffered changes are delivered, that it will miss all
	 * further changes.
	 */
	void detach() {
		this.detached = true;
		this.rings.signal().raise();
	}

	void markQueued() {
		this.state = State.QUEUED;
	}

	/**
	 * Return whether {@link #run} has been executing for longer than the given time.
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
			boolean reportMoves = mayReportMove();
			for (ChangeRing ring : this.rings.all()) {
				read(ring, reportMoves);
			}
			ChangeRing own = this.rings.own();
			if (this.detached && position(own) == own.end()) {
				this.detached = false;
				deliver(new EventsMissed(Long.MAX_VALUE, own.group()));
			}
		}
		finally {
			this.state = State.IDLE;
			if (isDueSoon()) {
				this.rings.signal().raise();
			}
		}
	}

	private void read(ChangeRing ring, boolean reportMove) {
		Progress reached = this.progress[ring.group()];
		EventsMissed move = ring.lastMove();
		long end = ring.end();
		long next = reached.position;
		while (next < end && !this.stopped) {
			ChangeRecord changeRecord = ring.get(next);
			if (changeRecord != null) {
				deliver(changeRecord);
				next++;
			}
			else {
				next = skipMissed(ring, next);
			}
		}
		reached.position = next;
		if (reportMove && move != null && move != reached.move) {
			deliver(move);
			reached.move = move;
			this.moveReportedNanos = this.nanoTime.getAsLong();
		}
	}

	private void deliver(ChangeRecord changeRecord) {
		if (changeRecord.change().hasIncompatibleKeyType()) {
			return;
		}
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
	 * Skip the changes that the ring buffer no longer has, and send the bean an
	 * {@link EventsMissed}. If the bean was too slow and listens for that event, skip all
	 * buffered changes too: it will reload its data, and would fall behind again if it
	 * resumed at the oldest change.
	 * @return the new position
	 */
	private long skipMissed(ChangeRing ring, long from) {
		long end = ring.end();
		boolean slow = !ring.isAtGap(from);
		ChangeRecord latest = (slow && !this.missedListeners.isEmpty()) ? ring.get(end - 1) : null;
		long next = (latest != null) ? end : ring.start();
		EventsMissed event = new EventsMissed((latest != null) ? latest.change().opNumber() : ring.droppedNumber(),
				ring.group());
		if (slow) {
			this.missed.add(next - from);
			this.missedSinceWarning += next - from;
			warn();
		}
		deliver(event);
		return next;
	}

	private void deliver(EventsMissed event) {
		this.missedListeners.forEach((method) -> deliverWithRetry(method, event));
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

	/**
	 * What the bean has received from one group.
	 */
	private static final class Progress {

		private volatile long position;

		private volatile @Nullable EventsMissed move;

	}

	private enum State {

		IDLE, QUEUED, RUNNING

	}

}
