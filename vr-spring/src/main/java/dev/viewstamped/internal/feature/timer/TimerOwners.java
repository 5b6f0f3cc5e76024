package dev.viewstamped.internal.feature.timer;

import java.util.UUID;

import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * The timers that belong to each partition. The {@link TimerQueue} is ordered by time, so
 * this map is what lets them move with their partition. Each method ignores a timer
 * without an owner, which belongs to the global state.
 */
final class TimerOwners {

	static final String MAP = "vr.timer.owners";

	private final TypedMap<Key, Boolean> timers;

	TimerOwners(ReplicatedMaps maps) {
		this.timers = maps.createMap(MAP, Key.class, Boolean.class);
	}

	boolean contains(Partition owner, UUID timer) {
		return this.timers.containsKey(new Key(owner, timer));
	}

	void add(@Nullable Partition owner, UUID timer) {
		if (owner != null) {
			this.timers.put(new Key(owner, timer), true);
		}
	}

	void remove(@Nullable Partition owner, UUID timer) {
		if (owner != null) {
			this.timers.remove(new Key(owner, timer));
		}
	}

	UUID timerAt(byte[] key) {
		return this.timers.keyCodec().decode(key).timer();
	}

	private record Key(Partition owner, UUID timer) {
	}

}
