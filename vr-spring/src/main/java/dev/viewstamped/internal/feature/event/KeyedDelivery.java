package dev.viewstamped.internal.feature.event;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Outbox.Failed;
import dev.viewstamped.internal.feature.event.Outbox.FindNext;
import dev.viewstamped.internal.feature.event.Outbox.Key;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.feature.event.Outbox.StoredEvent;
import dev.viewstamped.internal.feature.event.OutboxOperations.DiscardEvent;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the events of a listener with an {@link OrderingKey}, while its
 * {@link OutboxDelivery} holds the lock. Each key has a lane, whose next event starts
 * only after the group has removed the previous one. So the outbox always holds a suffix
 * of each key's events, and any release can take over.
 */
final class KeyedDelivery {

	private static final Log logger = NonBlockingLog.of(OutboxDelivery.class);

	/**
	 * While this many lanes fail, no other starts. The receiver is then probably down,
	 * and each failure is stored beyond the quota.
	 */
	static final int MAX_FAILING = 1000;

	private final ListenerMethod listener;

	private final DeliveryAttempts attempts;

	private final Outbox outbox;

	private final VrOperations operations;

	private final Signal signal;

	private final GroupThreads threads;

	private final LongSupplier nanoTime;

	/** The events at the listener, also from the time of a lock that was lost. */
	private final Set<Key> attempting = ConcurrentHashMap.newKeySet();

	/** The failing lanes under the current lock. */
	private volatile Map<Key, Lane> failing = Map.of();

	private volatile boolean added;

	/** Whether a lane has something to report. */
	private volatile boolean changed;

	private volatile boolean backingOff;

	KeyedDelivery(ListenerMethod listener, DeliveryAttempts attempts, Outbox outbox, VrOperations operations,
			Signal signal, GroupThreads threads, LongSupplier nanoTime) {
		this.listener = listener;
		this.attempts = attempts;
		this.outbox = outbox;
		this.operations = operations;
		this.signal = signal;
		this.threads = threads;
		this.nanoTime = nanoTime;
	}

	void onAdded() {
		this.added = true;
	}

	/** An operator may have retried or discarded an event. */
	void onChanged(Key event) {
		Lane lane = this.failing.get(event);
		if (lane != null) {
			lane.outdated = true;
			wake();
		}
	}

	void retryNow() {
		this.failing.values().forEach((lane) -> lane.hurried = true);
		wake();
	}

	private void wake() {
		this.changed = true;
		this.signal.raise();
	}

	/** Return whether all remaining events wait for a retry. */
	boolean isBackingOff() {
		// The opposite order of the writes
		return !this.added && !this.changed && this.backingOff;
	}

	/**
	 * Deliver events. While the lock is held, this returns only when no attempt is
	 * running.
	 * @return whether none is left
	 */
	boolean deliverAll(HeldLock lock, BooleanSupplier mayDeliver) {
		ExecutorService workers = this.threads.cachedPool("outbox-" + this.listener.id());
		Lanes lanes = new Lanes(workers, lock, mayDeliver);
		this.failing = lanes.failing;
		this.added = true;
		try {
			while (lock.isHeld() && !Thread.currentThread().isInterrupted()) {
				this.backingOff = false;
				this.changed = false;
				lanes.collect();
				boolean delivers = mayDeliver.getAsBoolean() && lanes.read();
				long sleepNanos = delivers ? lanes.start() : OutboxDelivery.RETRY_NANOS;
				if (delivers ? lanes.byKey.isEmpty() && !this.added : lanes.running == 0) {
					return delivers;
				}
				this.backingOff = lanes.running == 0;
				this.signal.await(() -> this.changed || (delivers && (this.added || !mayDeliver.getAsBoolean())),
						sleepNanos);
			}
			return false;
		}
		finally {
			this.backingOff = false;
			this.failing = Map.of();
			workers.shutdown();
			if (lock.isHeld() || Thread.currentThread().isInterrupted()) {
				workers.close();
			}
		}
	}

	private enum Outcome {

		DELIVERED, PENDING, GONE

	}

	/** The pending events of one key. Only their positions are held in memory. */
	private static final class Lane {

		private final Object key;

		private final Queue<Key> events = new ArrayDeque<>(2);

		private boolean running;

		/** When its first event, which has failed, may be attempted again. */
		private volatile long retryNanos;

		private volatile boolean outdated;

		private volatile boolean hurried;

		Lane(Object key) {
			this.key = key;
		}

	}

	/** The lanes under one lock. Only the delivery's own thread uses them. */
	private final class Lanes {

		private final Map<Object, Lane> byKey = new HashMap<>();

		/** The lanes whose first event has failed, by that event. */
		private final Map<Key, Lane> failing = new ConcurrentHashMap<>();

		private final Queue<Lane> ready = new ArrayDeque<>();

		private final Queue<Lane> finished = new ConcurrentLinkedQueue<>();

		private final ExecutorService workers;

		private final HeldLock lock;

		private final BooleanSupplier mayDeliver;

		private Key last = Outbox.first(KeyedDelivery.this.listener.id());

		/** The lane of an event without a readable key, which all later ones wait for. */
		private @Nullable Lane barrier;

		private int running;

		private boolean retriedLast;

		Lanes(ExecutorService workers, HeldLock lock, BooleanSupplier mayDeliver) {
			this.workers = workers;
			this.lock = lock;
			this.mayDeliver = mayDeliver;
		}

		void collect() {
			for (Lane lane = this.finished.poll(); lane != null; lane = this.finished.poll()) {
				this.running--;
				lane.running = false;
				if (!this.failing.containsKey(lane.events.element())) {
					lane.events.remove();
					advance(lane);
				}
			}
		}

		private void advance(Lane lane) {
			if (!lane.events.isEmpty()) {
				this.ready.add(lane);
				return;
			}
			this.byKey.remove(lane.key);
			if (lane == this.barrier) {
				this.barrier = null;
				onAdded();
			}
		}

		/**
		 * Sort the next batch of events into lanes.
		 * @return {@code false} if the state cannot be read at the moment
		 */
		boolean read() {
			if (!KeyedDelivery.this.added) {
				return true;
			}
			KeyedDelivery.this.added = false;
			try {
				// The first read must miss what an earlier primary has delivered and
				// removed
				ReadOptions options = (this.last.opNumber() == 0) ? ReadOptions.linearizable() : ReadOptions.stale();
				List<Next> batch = (this.barrier == null) ? KeyedDelivery.this.operations.read(options,
						() -> KeyedDelivery.this.outbox.next(new FindNext(this.last))) : List.of();
				for (int i = 0; i < batch.size() && this.barrier == null; i++) {
					add(batch.get(i));
					onAdded();
				}
				return true;
			}
			catch (VrException ex) {
				logger.debug("Failed to read the events for " + KeyedDelivery.this.listener + "; retrying", ex);
				onAdded();
				return false;
			}
		}

		private void add(Next event) {
			this.last = event.key();
			Lane lane;
			try {
				lane = this.byKey.computeIfAbsent(Objects.requireNonNull(KeyedDelivery.this.listener.orderingKey())
					.in(KeyedDelivery.this.attempts.decode(event.kept())), Lane::new);
			}
			catch (RuntimeException ex) {
				logger.warn("The ordering key of the event %s cannot be read, so all later events for %s wait for it"
					.formatted(event.key().toText(), KeyedDelivery.this.listener), ex);
				lane = this.byKey.computeIfAbsent(event.key(), Lane::new);
				this.barrier = lane;
			}
			lane.events.add(event.key());
			if (lane.events.size() == 1) {
				this.ready.add(lane);
			}
		}

		/**
		 * Start the lanes that are due. Retries leave half of the threads to the others,
		 * or take turns with them.
		 * @return the time until the next retry
		 */
		long start() {
			int concurrency = KeyedDelivery.this.listener.concurrency();
			long sleepNanos = OutboxDelivery.RETRY_NANOS;
			Collection<Lane> failed = this.failing.values();
			long nowNanos = KeyedDelivery.this.nanoTime.getAsLong();
			long retrying = failed.stream().filter((lane) -> lane.running).count();
			for (Lane lane : failed) {
				long leftNanos = (lane.outdated || lane.hurried) ? 0 : lane.retryNanos - nowNanos;
				if (leftNanos > 0) {
					sleepNanos = Math.min(sleepNanos, leftNanos);
				}
				else if (!lane.running && hasRoom() && ((retrying == 0 && (!this.retriedLast || this.ready.isEmpty()))
						|| retrying < concurrency / 2 || failed.size() >= MAX_FAILING)) {
					retrying++;
					this.retriedLast = true;
					start(lane);
				}
			}
			while (hasRoom() && failed.size() < MAX_FAILING && !this.ready.isEmpty()) {
				this.retriedLast = false;
				start(this.ready.remove());
			}
			return sleepNanos;
		}

		private boolean hasRoom() {
			int concurrency = KeyedDelivery.this.listener.concurrency();
			return KeyedDelivery.this.attempting.size() < concurrency && this.running < 2 * concurrency;
		}

		private void start(Lane lane) {
			Key event = lane.events.element();
			if (!KeyedDelivery.this.attempting.add(event)) {
				lane.retryNanos = KeyedDelivery.this.nanoTime.getAsLong() + OutboxDelivery.RETRY_NANOS;
				this.failing.put(event, lane);
				return;
			}
			this.running++;
			lane.running = true;
			this.workers.execute(() -> run(lane, event));
		}

		private void run(Lane lane, Key event) {
			boolean gone = false;
			try {
				Outcome outcome;
				try {
					outcome = deliver(lane, event);
				}
				finally {
					KeyedDelivery.this.attempting.remove(event);
					wake();
				}
				gone = outcome == Outcome.GONE || (outcome == Outcome.DELIVERED && remove(event));
			}
			catch (VrException | InterruptedException ex) {
				lane.retryNanos = KeyedDelivery.this.nanoTime.getAsLong() + OutboxDelivery.RETRY_NANOS;
				logger.debug("Failed to deliver the event " + event.toText() + "; retrying", ex);
			}
			catch (RuntimeException | Error ex) {
				lane.retryNanos = KeyedDelivery.this.nanoTime.getAsLong() + OutboxDelivery.RETRY_NANOS;
				throw ex;
			}
			finally {
				this.failing.compute(event, gone ? (_, _) -> null : (_, _) -> lane);
				this.finished.add(lane);
				wake();
			}
		}

		/** Attempt an event if it is due. */
		private Outcome deliver(Lane lane, Key event) throws InterruptedException {
			boolean hurried = lane.hurried;
			lane.hurried = false;
			lane.outdated = false;
			boolean failed = this.failing.containsKey(event);
			StoredEvent stored = KeyedDelivery.this.operations.read(
					failed ? ReadOptions.linearizable() : ReadOptions.stale(),
					() -> KeyedDelivery.this.outbox.events().get(event));
			if (stored == null) {
				return Outcome.GONE;
			}
			boolean waits = failed && !hurried && stored.usedAttempts() > 0
					&& lane.retryNanos - KeyedDelivery.this.nanoTime.getAsLong() > 0;
			if (waits || !this.mayDeliver.getAsBoolean()) {
				return Outcome.PENDING;
			}
			OptionalLong retry = KeyedDelivery.this.attempts.make(new Next(event, stored), this.mayDeliver);
			if (retry.isEmpty()) {
				return Outcome.DELIVERED;
			}
			lane.retryNanos = retry.getAsLong();
			// The event may have been parked
			lane.outdated = true;
			return Outcome.PENDING;
		}

		private boolean remove(Key event) throws InterruptedException {
			do {
				try {
					KeyedDelivery.this.operations.execute(new DiscardEvent(event.toText()));
					return true;
				}
				catch (VrException ex) {
					logger.debug("The event " + event.toText() + " has not been acknowledged yet", ex);
					TimeUnit.NANOSECONDS.sleep(DeliveryAttempts.INITIAL_BACKOFF_NANOS);
				}
			}
			while (this.lock.isHeld());
			return false;
		}

	}

}
