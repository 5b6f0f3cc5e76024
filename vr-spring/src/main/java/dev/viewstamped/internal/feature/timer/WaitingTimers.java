package dev.viewstamped.internal.feature.timer;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * The due timers that wait for their partitions in this view. Each one holds back the
 * later timers of the partition that it belongs to, and no others.
 */
final class WaitingTimers {

	private final Map<UUID, Waiting> byPosition = new HashMap<>();

	private final Map<Partition, UUID> byOwner = new HashMap<>();

	/**
	 * Let a timer wait.
	 * @param untilNanos when it may ask again
	 */
	void add(UUID position, @Nullable Partition owner, long untilNanos) {
		this.byPosition.put(position, new Waiting(owner, untilNanos));
		if (owner != null) {
			this.byOwner.merge(owner, position, (first, second) -> (first.compareTo(second) < 0) ? first : second);
		}
	}

	/**
	 * Let a waiting timer ask again.
	 * @return whether it was waiting
	 */
	boolean wake(UUID position) {
		return this.byPosition.computeIfPresent(position, (key, waiting) -> new Waiting(waiting.owner(), 0)) != null;
	}

	boolean holdsBack(UUID position, @Nullable Partition owner, long nowNanos) {
		if (this.byPosition.isEmpty()) {
			return false;
		}
		Waiting waiting = this.byPosition.get(position);
		UUID first = this.byOwner.get(owner);
		return (waiting != null && nowNanos < waiting.untilNanos()) || (first != null && first.compareTo(position) < 0);
	}

	/**
	 * Forget a timer.
	 * @return whether it was waiting
	 */
	boolean remove(UUID position) {
		Waiting waiting = this.byPosition.remove(position);
		if (waiting != null) {
			this.byOwner.remove(waiting.owner(), position);
		}
		return waiting != null;
	}

	void clear() {
		this.byPosition.clear();
		this.byOwner.clear();
	}

	private record Waiting(@Nullable Partition owner, long untilNanos) {
	}

}
