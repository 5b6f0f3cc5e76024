package dev.viewstamped.internal.shard.transaction;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.viewstamped.internal.handler.execution.Admission;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.shard.member.ShardContext;

/**
 * Decides which request gets a partition next at the primary. A request gets all of its
 * partitions at once, when none is locked and no older call waits for one. The order of
 * the waiting requests is total, so they never wait for each other in a cycle. A call
 * keeps its age when it is sent again, so none starves.
 */
public final class LockQueue {

	/**
	 * The shortest timeout for a request that waits for a lock. The timeout is twice the
	 * age of the call, including its retries, or {@link #MAX_WAIT_NANOS} while other
	 * waiters are being served. It starts short because a client can have only a limited
	 * number of requests in flight, and grows so that no call starves.
	 */
	private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * How long a waiter that has timed out is remembered, so that its request is rejected
	 * when it asks again, instead of starting a new wait.
	 */
	private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(5);

	private static final int MAX_WAITERS = 8192;

	/** The age at which a call that a slot move delays starts to postpone new moves. */
	private static final long STARVING_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final long MAX_HOLD_BACK_NANOS = TimeUnit.SECONDS.toNanos(5);

	private static final Comparator<Waiter> OLDEST_FIRST = Comparator
		.<Waiter>comparingLong((waiter) -> waiter.sinceNanos)
		.thenComparingLong((waiter) -> waiter.sequence);

	private final ShardContext context;

	/** The requests that wait for a lock, by their key, in order of arrival. */
	private final Map<Object, Waiter> waiters = new LinkedHashMap<>();

	/** The waiters for each partition or slot, by its prefix. */
	private final NavigableMap<byte[], TreeSet<Waiter>> queues = new TreeMap<>(Arrays::compareUnsigned);

	/** When each partition or slot was last granted to a waiter, if that was recent. */
	private final Map<byte[], Long> advancedNanos = new TreeMap<>(Arrays::compareUnsigned);

	private long sequence;

	/** The earliest time at which the next slot move may start. */
	private long movesFromNanos;

	public LockQueue(ShardContext context) {
		this.context = context;
		this.movesFromNanos = context.nowNanos();
	}

	/**
	 * Postpone new slot moves if a move has delayed a call for too long. Otherwise,
	 * successive moves could starve a call with many partitions. Moves pause for twice as
	 * long as the call has been trying, so the pause grows until the call succeeds.
	 */
	void delayedByMove(List<byte[]> prefixes, long sinceNanos, long nowNanos) {
		long ageNanos = nowNanos - sinceNanos;
		long untilNanos = this.context.nowNanos() + Math.min(2 * ageNanos, MAX_HOLD_BACK_NANOS);
		if (!Partition.isSlot(prefixes.getFirst()) && ageNanos > STARVING_NANOS
				&& untilNanos - this.movesFromNanos > 0) {
			this.movesFromNanos = untilNanos;
		}
	}

	/**
	 * Return whether new slot moves are postponed, so that a delayed call can run.
	 */
	boolean holdsBackMoves() {
		return this.context.nowNanos() - this.movesFromNanos < 0;
	}

	/**
	 * Decide whether a request can use partitions or slots now.
	 * @param key identifies the request, which calls this method again after waiting
	 * @param sinceNanos when the call was first tried, in replicated time
	 * @param nowNanos the current replicated time
	 */
	public Admission admit(Object key, List<byte[]> prefixes, long sinceNanos, long nowNanos, Ownership head) {
		Waiter known = this.waiters.get(key);
		if (known != null && !known.expired && !Arrays.deepEquals(known.prefixes.toArray(), prefixes.toArray())) {
			leave(key);
			known = null;
		}
		Waiter waiter = (known != null) ? known : new Waiter(prefixes, sinceNanos, this.sequence++,
				this.context.nowNanos(), Math.clamp(2 * (nowNanos - sinceNanos), MIN_WAIT_NANOS, MAX_WAIT_NANOS));
		long lockedSinceNanos = Long.MAX_VALUE;
		boolean overtakes = false;
		for (byte[] prefix : prefixes) {
			Holder holder = head.holderOf(prefix);
			lockedSinceNanos = (holder != null) ? Math.min(lockedSinceNanos, holder.timeNanos()) : lockedSinceNanos;
			for (SortedSet<Waiter> queue : overlapping(prefix)) {
				overtakes |= OLDEST_FIRST.compare(queue.first(), waiter) < 0;
			}
		}
		if (lockedSinceNanos == Long.MAX_VALUE && !overtakes) {
			if (known != null) {
				prefixes.forEach((prefix) -> this.advancedNanos.put(prefix, this.context.nowNanos()));
			}
			leave(key);
			return Admission.LOCAL;
		}
		if (prefixes.stream()
			.anyMatch((prefix) -> head.locked().contains(Partition.slotPrefix(Partition.slotOf(prefix))))) {
			delayedByMove(prefixes, sinceNanos, nowNanos);
		}
		// Reject the request if its wait has timed out, if the queue is full, or if the
		// lock has been held for so long that it is unlikely to be released soon
		if (waiter.expired || lockedSinceNanos < nowNanos - Math.max(LockResolver.OVERDUE_NANOS, waiter.maxWaitNanos)
				|| (known == null && this.waiters.size() >= MAX_WAITERS)) {
			leave(key);
			return Admission.of(Deferral.busy("a partition in group %s is locked by another command or by a move"
				.formatted(this.context.local().number())));
		}
		if (known == null) {
			enqueue(key, waiter);
		}
		waiter.wakeup = new Wakeup();
		return Admission.after(waiter.wakeup);
	}

	private void enqueue(Object key, Waiter waiter) {
		this.context.statistics().waits.incrementAndGet();
		this.waiters.put(key, waiter);
		waiter.prefixes
			.forEach((prefix) -> this.queues.computeIfAbsent(prefix, (_) -> new TreeSet<>(OLDEST_FIRST)).add(waiter));
	}

	public void leave(Object key) {
		Waiter waiter = this.waiters.remove(key);
		if (waiter != null && !waiter.expired) {
			dequeue(waiter);
		}
	}

	private void dequeue(Waiter waiter) {
		waiter.expired = true;
		waiter.prefixes.forEach((prefix) -> this.queues.computeIfPresent(prefix,
				(_, queue) -> (queue.remove(waiter) && queue.isEmpty()) ? null : queue));
		waiter.wakeup.fire();
		wakeNext(waiter.prefixes);
	}

	/**
	 * Wake the oldest waiter for each of the given partitions or slots.
	 */
	void wakeNext(List<byte[]> prefixes) {
		prefixes.forEach((prefix) -> overlapping(prefix).forEach((queue) -> queue.first().wakeup.fire()));
	}

	private Collection<? extends SortedSet<Waiter>> overlapping(byte[] prefix) {
		if (this.queues.isEmpty()) {
			return List.of();
		}
		if (Partition.isSlot(prefix)) {
			return KeyRange.startingWith(prefix).select(this.queues).values();
		}
		return Stream.of(prefix, Partition.slotPrefix(Partition.slotOf(prefix)))
			.map(this.queues::get)
			.filter(Objects::nonNull)
			.toList();
	}

	public void tick() {
		long now = this.context.nowNanos();
		this.advancedNanos.values().removeIf((nanos) -> now - nanos >= MIN_WAIT_NANOS);
		for (Iterator<Waiter> all = this.waiters.values().iterator(); all.hasNext();) {
			Waiter waiter = all.next();
			if (now - waiter.arrivedNanos < MIN_WAIT_NANOS) {
				return;
			}
			boolean advances = waiter.prefixes.stream().anyMatch(this.advancedNanos::containsKey);
			if (!waiter.expired && now - waiter.arrivedNanos >= (advances ? MAX_WAIT_NANOS : waiter.maxWaitNanos)) {
				dequeue(waiter);
			}
			else if (now - waiter.arrivedNanos > REMEMBERED_NANOS) {
				all.remove();
			}
		}
	}

	public boolean isIdle() {
		return this.queues.isEmpty();
	}

	public void reset() {
		this.waiters.clear();
		this.queues.clear();
		this.advancedNanos.clear();
	}

	private static final class Waiter {

		private final List<byte[]> prefixes;

		private final long sinceNanos;

		private final long sequence;

		private final long arrivedNanos;

		private final long maxWaitNanos;

		private Wakeup wakeup = new Wakeup();

		/** Whether the request has stopped waiting, for example after a timeout. */
		private boolean expired;

		Waiter(List<byte[]> prefixes, long sinceNanos, long sequence, long arrivedNanos, long maxWaitNanos) {
			this.prefixes = prefixes;
			this.sinceNanos = sinceNanos;
			this.sequence = sequence;
			this.arrivedNanos = arrivedNanos;
			this.maxWaitNanos = maxWaitNanos;
		}

	}

}
