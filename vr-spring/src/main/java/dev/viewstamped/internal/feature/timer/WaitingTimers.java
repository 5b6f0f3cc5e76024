package dev.viewstamped.internal.feature.timer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the due timers that wait for locked or moving partitions, by their queue keys. A
 * waiting timer blocks the later timers of its partition. Only a few timers request a
 * partition's lock at a time. The others queue here, which costs no log entry.
 */
final class WaitingTimers {

	/** How many timers may request the lock of one partition at the same time. */
	private static final int MAX_ASKING = 4;

	private final Map<UUID, Waiting> byPosition = new HashMap<>();

	private final Map<Partition, NavigableSet<UUID>> byOwner = new HashMap<>();

	private final Map<Partition, Turns> turns = new HashMap<>();

	/** The waiting timers that may be able to run now, and are to be examined again. */
	private final NavigableSet<UUID> ready = new TreeSet<>();

	/** The timers that had to queue behind other timers for a partition. */
	private final Set<UUID> overtaken = new HashSet<>();

	/**
	 * When each timer that was queued behind other timers first got its turn to request
	 * its partition locks.
	 */
	private final Map<UUID, Long> askedNanos = new HashMap<>();

	/**
	 * Return a timer's priority for partition locks, as a time: the oldest request gets a
	 * lock first. This is normally the due time. A timer that was queued behind other
	 * timers uses the time at which its turn came, because a backlog of overdue timers
	 * would otherwise always win against the application's calls.
	 */
	long sinceNanos(UUID position, long nowNanos) {
		if (this.overtaken.remove(position)) {
			this.askedNanos.putIfAbsent(position, nowNanos);
		}
		return this.askedNanos.getOrDefault(position, TimerQueue.dueNanos(position));
	}

	/**
	 * Remove a timer that is no longer stored under this queue key. Unlike
	 * {@link #remove}, this also drops its priority for partition locks.
	 */
	void forget(UUID position) {
		remove(position);
		this.overtaken.remove(position);
		this.askedNanos.remove(position);
	}

	/**
	 * Record that a timer waits for a reason other than a partition's lock.
	 * @param untilNanos when it may ask again
	 */
	void add(UUID position, @Nullable Partition owner, long untilNanos) {
		Waiting waiting = waiting(position, owner);
		waiting.untilNanos = untilNanos;
		leaveTurns(position, waiting);
	}

	/**
	 * Record that a timer has requested the locks of partitions, and waits for them.
	 */
	void asked(UUID position, @Nullable Partition owner, Set<Partition> partitions, long untilNanos) {
		Waiting waiting = waiting(position, owner);
		waiting.untilNanos = untilNanos;
		partitions.forEach((partition) -> {
			waiting.partitions.add(partition);
			this.turns.computeIfAbsent(partition, (_) -> new Turns()).asking.add(position);
		});
	}

	private Waiting waiting(UUID position, @Nullable Partition owner) {
		if (owner != null) {
			this.byOwner.computeIfAbsent(owner, (_) -> new TreeSet<>()).add(position);
		}
		return this.byPosition.computeIfAbsent(position, (_) -> new Waiting(owner));
	}

	/**
	 * End a timer's wait, so that it is examined again.
	 */
	void wake(UUID position) {
		Waiting waiting = this.byPosition.get(position);
		if (waiting != null) {
			waiting.untilNanos = 0;
			this.ready.add(position);
		}
	}

	@Nullable UUID firstReady() {
		return this.ready.isEmpty() ? null : this.ready.first();
	}

	void examined(UUID position) {
		this.ready.remove(position);
	}

	boolean isPaused(UUID position, long nowNanos) {
		Waiting waiting = this.byPosition.get(position);
		return waiting != null && nowNanos < waiting.untilNanos;
	}

	/**
	 * Queue a timer if other timers must run first. It is examined again after them.
	 * @param partitions supplies the partitions that it needs
	 * @return whether it has to wait
	 */
	boolean queue(UUID position, @Nullable Partition owner, Supplier<Set<Partition>> partitions) {
		NavigableSet<UUID> ofOwner = this.byOwner.get(owner);
		if (ofOwner != null && ofOwner.lower(position) != null) {
			add(position, owner, 0);
			return true;
		}
		Waiting known = this.byPosition.get(position);
		if (known != null && !known.partitions.isEmpty()) {
			// The timer already waits for a partition, so only report whether it is still
			// queued there
			return Objects.requireNonNull(this.turns.get(known.partitions.iterator().next())).queued.contains(position);
		}
		for (Partition partition : this.turns.isEmpty() ? Set.<Partition>of() : partitions.get()) {
			Turns others = this.turns.get(partition);
			if (others != null && others.asking.size() >= MAX_ASKING) {
				this.overtaken.add(position);
				waiting(position, owner).partitions.add(partition);
				others.queued.add(position);
				return true;
			}
		}
		return false;
	}

	/**
	 * Remove a timer, and wake the timers that were waiting behind it.
	 */
	void remove(UUID position) {
		Waiting waiting = this.byPosition.remove(position);
		if (waiting == null) {
			return;
		}
		this.ready.remove(position);
		leaveTurns(position, waiting);
		this.byOwner.computeIfPresent(waiting.owner, (_, positions) -> {
			positions.remove(position);
			if (positions.isEmpty()) {
				return null;
			}
			this.ready.add(positions.first());
			return positions;
		});
	}

	private void leaveTurns(UUID position, Waiting waiting) {
		for (Partition partition : waiting.partitions) {
			Turns others = Objects.requireNonNull(this.turns.get(partition));
			others.queued.remove(position);
			others.asking.remove(position);
			if (others.asking.size() < MAX_ASKING && !others.queued.isEmpty()) {
				UUID next = others.queued.iterator().next();
				others.queued.remove(next);
				others.asking.add(next);
				this.ready.add(next);
			}
			if (others.asking.isEmpty()) {
				this.turns.remove(partition);
			}
		}
		waiting.partitions.clear();
	}

	void clear() {
		this.byPosition.clear();
		this.byOwner.clear();
		this.turns.clear();
		this.ready.clear();
		this.overtaken.clear();
		this.askedNanos.clear();
	}

	private static final class Waiting {

		private final @Nullable Partition owner;

		/** The partitions whose locks the timer requests or queues for. */
		private final Set<Partition> partitions = new LinkedHashSet<>(2);

		private long untilNanos;

		Waiting(@Nullable Partition owner) {
			this.owner = owner;
		}

	}

	/**
	 * The timers that are requesting one partition's lock, and those queued behind them.
	 */
	private static final class Turns {

		private final Set<UUID> asking = new HashSet<>();

		/**
		 * The queued timers in arrival order, so that retries cannot starve others.
		 */
		private final Set<UUID> queued = new LinkedHashSet<>();

	}

}
