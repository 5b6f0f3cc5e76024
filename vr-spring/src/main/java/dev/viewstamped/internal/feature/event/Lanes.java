package dev.viewstamped.internal.feature.event;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.function.Consumer;

import dev.viewstamped.internal.feature.event.Outbox.Acknowledge;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import org.jspecify.annotations.Nullable;

/**
 * Decides which pending events of one listener are delivered next. Each ordering key has
 * a <em>lane</em>, which is in at most one {@link Batch} at a time. A listener without a
 * key has one lane. Only the positions of the events are held in memory. Thread-safe.
 * <p>
 * Events are acknowledged in the order of their delivery. So the outbox always holds a
 * suffix of each lane, and any release can take over.
 */
final class Lanes {

	/**
	 * While this many lanes fail, no other starts. The receiver is then probably down,
	 * and each failure is stored beyond the quota.
	 */
	static final int MAX_FAILING = 1000;

	static final int MAX_BATCH_EVENTS = 500;

	private static final int MAX_BATCH_BYTES = 1 << 20;

	/** Bounds the size of an acknowledgement, and the duplicates after a crash. */
	private static final int MAX_UNACKNOWLEDGED = 2000;

	private final String listener;

	private final int concurrency;

	private final boolean mixesLanes;

	private final Map<Object, Lane> byKey = new HashMap<>();

	private final SequencedSet<Key> undelivered = new LinkedHashSet<>();

	private final Deque<Lane> ready = new ArrayDeque<>();

	/** The lanes whose first event has failed, by that event. */
	private final Map<Key, Lane> failing = new LinkedHashMap<>();

	/** The lanes of the events that wait for all earlier ones, by their event. */
	private final Map<Key, Lane> waiting = new HashMap<>();

	private final List<Key> unacknowledged = new ArrayList<>();

	private Key last;

	private @Nullable Key barrier;

	private boolean open;

	private int running;

	private int retrying;

	private boolean retriedLast;

	/** Changes whenever the events that a batch has fetched may be out of date. */
	private volatile long revision;

	/**
	 * Create empty lanes.
	 * @param concurrency how many batches may run at once
	 * @param takesLists whether the listener receives a batch in one call
	 */
	Lanes(String listener, int concurrency, boolean takesLists) {
		this.listener = listener;
		this.concurrency = concurrency;
		// With separate calls, a key that hangs would hold up the others of its batch
		this.mixesLanes = takesLists || concurrency == 1;
		this.last = Outbox.first(listener);
	}

	/** Return the position after which to add events, unless a barrier is pending. */
	synchronized @Nullable Key end() {
		return (this.barrier == null) ? this.last : null;
	}

	/**
	 * Add the next event of the outbox.
	 * @param laneKey its ordering key, or else its {@link Fence}
	 */
	synchronized void add(Key event, long bytes, Object laneKey) {
		Lane lane = this.byKey.computeIfAbsent((laneKey instanceof Fence) ? event : laneKey, Lane::new);
		lane.entries.add(new Entry(event, bytes, lane));
		lane.bytes += bytes;
		this.undelivered.add(event);
		this.last = event;
		if (laneKey instanceof Fence) {
			lane.maxBatch = 1;
			this.barrier = (laneKey == Fence.BARRIER) ? event : null;
		}
		if (lane.running || lane.entries.size() > 1) {
			return;
		}
		if (laneKey instanceof Fence) {
			this.waiting.put(event, lane);
		}
		else {
			this.ready.add(lane);
		}
	}

	/** Let batches start, or tell those that run to end after their current call. */
	synchronized void setOpen(boolean newOpen) {
		this.open = newOpen;
		this.revision++;
	}

	/** Forget all events. A call that hangs keeps its lanes and its thread. */
	synchronized void clear() {
		this.byKey.values().removeIf((lane) -> !lane.running);
		for (Lane lane : this.byKey.values()) {
			lane.entries.clear();
			lane.bytes = 0;
		}
		this.undelivered.clear();
		this.ready.clear();
		this.failing.clear();
		this.waiting.clear();
		this.unacknowledged.clear();
		this.last = Outbox.first(this.listener);
		this.barrier = null;
		this.revision++;
	}

	/** Start a batch, if one is due. Retries leave half of the threads, or take turns. */
	synchronized @Nullable Batch take(long nowNanos) {
		if (!this.open || this.running >= this.concurrency || this.unacknowledged.size() >= MAX_UNACKNOWLEDGED) {
			return null;
		}
		Lane fenced = this.undelivered.isEmpty() ? null : this.waiting.remove(this.undelivered.getFirst());
		if (fenced != null) {
			this.ready.addFirst(fenced);
		}
		boolean mayStart = !this.ready.isEmpty() && this.failing.size() < MAX_FAILING;
		boolean mayRetry = !mayStart || (this.retrying == 0 && !this.retriedLast)
				|| this.retrying < this.concurrency / 2;
		Lane failed = mayRetry ? findRetry(nowNanos) : null;
		if (failed == null && !mayStart) {
			return null;
		}
		this.retriedLast = failed != null;
		Batch batch = (failed != null) ? retry(failed) : fill();
		this.running++;
		return batch;
	}

	private @Nullable Lane findRetry(long nowNanos) {
		for (Lane lane : this.failing.values()) {
			if (!lane.running && (lane.hurried || lane.retryNanos - nowNanos <= 0)) {
				return lane;
			}
		}
		return null;
	}

	private Batch retry(Lane lane) {
		this.retrying++;
		lane.hurried = false;
		lane.running = true;
		return new Batch(List.of(lane.entries.element()), List.of(lane), this.revision, true);
	}

	private Batch fill() {
		List<Entry> entries = new ArrayList<>();
		List<Lane> lanes = new ArrayList<>();
		int maxLanes = this.mixesLanes ? Math.ceilDiv(this.ready.size(), this.concurrency - this.running) : 1;
		int maxEvents = MAX_BATCH_EVENTS;
		long bytes = 0;
		while (lanes.size() < maxLanes && bytes < MAX_BATCH_BYTES
				&& entries.size() < Math.min(maxEvents, this.ready.element().maxBatch)) {
			Lane lane = this.ready.remove();
			lane.running = true;
			lane.advanced = false;
			lanes.add(lane);
			maxEvents = Math.min(maxEvents, lane.maxBatch);
			for (Entry entry : lane.entries) {
				if (entries.size() >= maxEvents || bytes >= MAX_BATCH_BYTES) {
					break;
				}
				entries.add(entry);
				bytes += entry.bytes();
			}
		}
		entries.sort(Comparator.comparing(Entry::event));
		return new Batch(entries, lanes, this.revision, false);
	}

	boolean isCurrent(Batch batch) {
		return batch.revision() == this.revision;
	}

	/** Record that the listener has handled events of a running batch. */
	synchronized void onDelivered(List<Entry> entries) {
		for (Entry entry : entries) {
			if (remove(entry)) {
				this.unacknowledged.add(entry.event());
			}
		}
	}

	/**
	 * Remove an event of a running batch from its lane.
	 * @return whether it was the first there, as it is unless the lanes were cleared
	 */
	synchronized boolean remove(Entry entry) {
		if (!entry.isFirst()) {
			return false;
		}
		entry.lane().entries.remove();
		entry.lane().bytes -= entry.bytes();
		entry.lane().advanced = true;
		this.undelivered.remove(entry.event());
		this.failing.remove(entry.event());
		if (entry.event().equals(this.barrier)) {
			this.barrier = null;
		}
		return true;
	}

	/** Record that an event of a running batch has failed on its own. */
	synchronized void onFailed(Entry entry, long retryNanos) {
		if (entry.isFirst()) {
			entry.lane().retryNanos = retryNanos;
			// The other failing lanes get their turn first
			this.failing.remove(entry.event());
			this.failing.put(entry.event(), entry.lane());
		}
	}

	/** Record that a list has failed. Halving it leads to the event that is the cause. */
	synchronized void split(Batch batch) {
		for (Lane lane : batch.lanes()) {
			lane.maxBatch = Math.max(1, batch.entries().size() / 2);
		}
	}

	/** End a batch. The lanes that have not advanced keep their place in the queue. */
	synchronized void finish(Batch batch) {
		this.running--;
		this.retrying -= batch.isRetry() ? 1 : 0;
		for (Lane lane : batch.lanes().reversed()) {
			lane.running = false;
			Entry first = lane.entries.peek();
			if (first == null) {
				this.byKey.remove(lane.key);
			}
			else if (this.failing.containsKey(first.event())) {
				lane.maxBatch = 1;
			}
			else if (lane.advanced) {
				lane.maxBatch = Math.min(2 * lane.maxBatch, MAX_BATCH_EVENTS);
				this.ready.addLast(lane);
			}
			else {
				this.ready.addFirst(lane);
			}
		}
	}

	/** Record that an operator has retried or discarded an event. */
	synchronized void onChanged(Key event) {
		this.revision++;
		Lane lane = this.failing.get(event);
		if (lane != null) {
			lane.hurried = true;
		}
	}

	synchronized void retryNow() {
		this.failing.values().forEach((lane) -> lane.hurried = true);
	}

	/** Return the time until the next retry that is not due yet, up to a maximum. */
	synchronized long nanosUntilRetry(long nowNanos, long maxNanos) {
		return this.failing.values()
			.stream()
			.mapToLong((lane) -> lane.retryNanos - nowNanos)
			.filter((nanos) -> nanos > 0)
			.reduce(maxNanos, Math::min);
	}

	/**
	 * Have the delivered events acknowledged, if there are any. Must not overlap with
	 * itself or with {@link #clear()}.
	 * @param acknowledger removes them from the outbox, or throws
	 */
	void acknowledge(Consumer<Acknowledge> acknowledger) {
		Key reached;
		List<Key> delivered;
		synchronized (this) {
			reached = this.undelivered.isEmpty() ? this.last : this.undelivered.getFirst().previous();
			// The batches that were running can have exceeded the limit
			delivered = this.unacknowledged.stream().limit(MAX_UNACKNOWLEDGED).toList();
		}
		if (!delivered.isEmpty()) {
			Key upTo = Collections.min(List.of(reached, Collections.max(delivered)));
			acknowledger.accept(Acknowledge.of(upTo, delivered));
			synchronized (this) {
				this.unacknowledged.subList(0, delivered.size()).clear();
			}
		}
	}

	/** Return whether a batch is running, or has left events to acknowledge. */
	synchronized boolean isBusy() {
		return this.running > 0 || hasUnacknowledged();
	}

	synchronized boolean hasUnacknowledged() {
		return !this.unacknowledged.isEmpty();
	}

	/** Return the number of events that have not been delivered and acknowledged. */
	synchronized int size() {
		return this.undelivered.size() + this.unacknowledged.size();
	}

	synchronized long bytesOf(Object laneKey) {
		Lane lane = this.byKey.get(laneKey);
		return (lane != null) ? lane.bytes : 0;
	}

	/** Describe the lane whose events take the most space. */
	synchronized Optional<Summary> largest() {
		return this.byKey.values()
			.stream()
			.filter((lane) -> !lane.entries.isEmpty() && !(lane.key instanceof Key))
			.max(Comparator.comparingLong((lane) -> lane.bytes))
			.map((lane) -> new Summary(lane.key, lane.entries.element().event(), lane.entries.size(), lane.bytes));
	}

	/** The order of an event that belongs to no key. */
	enum Fence {

		/** It waits for all earlier events. */
		AFTER_EARLIER,

		/** It waits for all earlier events, and all later ones wait for it. */
		BARRIER

	}

	/** The first events of some lanes, in the order of the outbox. */
	record Batch(List<Entry> entries, List<Lane> lanes, long revision, boolean isRetry) {
	}

	record Entry(Key event, long bytes, Lane lane) {

		private boolean isFirst() {
			Entry first = this.lane.entries.peek();
			return first != null && first.event.equals(this.event);
		}

	}

	record Summary(Object laneKey, Key first, int events, long bytes) {
	}

	/** The pending events of one ordering key. */
	static final class Lane {

		private final Object key;

		private final Queue<Entry> entries = new ArrayDeque<>(1);

		private long bytes;

		/** The size of the largest batch that it may be part of. */
		private int maxBatch = MAX_BATCH_EVENTS;

		private boolean running;

		/** Whether it has lost an event in its latest batch. */
		private boolean advanced;

		/** When its first event, which has failed, may be attempted again. */
		private long retryNanos;

		private boolean hurried;

		private Lane(Object key) {
			this.key = key;
		}

	}

}
