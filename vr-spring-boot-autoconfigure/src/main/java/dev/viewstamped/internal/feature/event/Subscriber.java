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
 * position in the {@link ChangeRing}. One thread at a time runs it.
 */
final class Subscriber implements Runnable {

	private static final Log logger = LogFactory.getLog(Subscriber.class);

	private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final long FIRST_PAUSE_MILLIS = 100;

	private static final long LONGEST_PAUSE_MILLIS = 10_000;

	private final Signal stopping = new Signal();

	private final String beanName;

	private final ChangeRing ring;

	private final EventPublisher publisher;

	private final LongAdder missed;

	private final LongSupplier nanoTime;

	private final Map<String, List<ListenerMethod>> byMap = new HashMap<>();

	private final List<ListenerMethod> ofEvents = new ArrayList<>();

	private final List<ListenerMethod> whenMissed = new ArrayList<>();

	private @Nullable String lastMap;

	private ListenerMethod[] ofLastMap = {};

	private volatile State state = State.IDLE;

	private volatile boolean stopped;

	/** Whether the bean has yet to learn that the replica no longer follows the group. */
	private volatile boolean detached;

	private volatile long position;

	private volatile long runningSinceNanos;

	private long warnedNanos;

	private long missedSinceWarning;

	/**
	 * Create a subscriber that begins with the first change of all.
	 * @param missed counts what subscribers were too slow for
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
			this.whenMissed.add(method);
		}
		else {
			this.ofEvents.add(method);
		}
	}

	/**
	 * Position of the first change that it has yet to tell.
	 */
	long position() {
		return this.position;
	}

	/**
	 * Whether there is something to tell, and nobody does or is about to.
	 */
	boolean isDue() {
		return this.state == State.IDLE && (this.position < this.ring.end() || this.detached);
	}

	/**
	 * Notify the bean, after the buffered changes, that it misses all further ones.
	 */
	void detach() {
		this.detached = true;
		this.ring.news().raise();
	}

	/**
	 * A thread is going to run this.
	 */
	void queued() {
		this.state = State.QUEUED;
	}

	/**
	 * Whether a run has taken longer than some time.
	 */
	boolean isSlow(long nanos) {
		return this.state == State.RUNNING && this.nanoTime.getAsLong() - this.runningSinceNanos > nanos;
	}

	/**
	 * Let a run end after the event that it is at.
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
				ChangeRecord occurrence = this.ring.get(next);
				if (occurrence != null) {
					tell(occurrence);
					next++;
				}
				else {
					next = miss(next);
				}
			}
			this.position = next;
			if (this.detached && next == this.ring.end()) {
				this.detached = false;
				this.whenMissed.forEach((method) -> insist(method, new EventsMissed(Long.MAX_VALUE)));
			}
		}
		finally {
			this.state = State.IDLE;
			if (isDue()) {
				this.ring.news().raise();
			}
		}
	}

	private void tell(ChangeRecord occurrence) {
		String map = occurrence.change().map();
		if (!map.equals(this.lastMap)) {
			// Most changes are of the same map as the one before, and there are many
			this.lastMap = map;
			this.ofLastMap = this.byMap.getOrDefault(map, List.of()).toArray(ListenerMethod[]::new);
		}
		for (ListenerMethod method : this.ofLastMap) {
			method.tell(occurrence.change());
		}
		if (!this.ofEvents.isEmpty() && map.equals(EventPublisher.MAP)) {
			occurrence.events().forEach(this::tell);
		}
	}

	private void tell(Published event) {
		Class<?> type = event.type(this.publisher);
		for (ListenerMethod method : this.ofEvents) {
			if (method.accepts(type)) {
				method.tell(event, this.publisher);
			}
		}
	}

	/**
	 * Go on where changes are known again. A bean that rebuilds what it derives goes on
	 * after the latest one: the oldest one would be dropped before it has done that.
	 * @return the new position
	 */
	private long miss(long from) {
		long end = this.ring.end();
		boolean slow = !this.ring.isAtGap(from);
		ChangeRecord latest = (slow && !this.whenMissed.isEmpty()) ? this.ring.get(end - 1) : null;
		long next = (latest != null) ? end : this.ring.begin();
		EventsMissed event = new EventsMissed(
				(latest != null) ? latest.change().opNumber() : this.ring.droppedNumber());
		if (slow) {
			this.missed.add(next - from);
			this.missedSinceWarning += next - from;
			warn();
		}
		this.whenMissed.forEach((method) -> insist(method, event));
		return next;
	}

	/** What a bean derives is wrong until it has rebuilt it. */
	private void insist(ListenerMethod method, EventsMissed event) {
		long pauseMillis = FIRST_PAUSE_MILLIS;
		while (!this.stopped && !method.tell(event, pauseMillis)) {
			this.stopping.await(() -> this.stopped, TimeUnit.MILLISECONDS.toNanos(pauseMillis));
			pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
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
