package dev.viewstamped.internal.shard.transaction;

import java.util.List;
import java.util.stream.LongStream;

import dev.viewstamped.internal.handler.execution.ChangesSize;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;

/**
 * Chooses how much of the quota a lock reserves, before its handler has run. A lock gets
 * room for the largest changes of each command while there is plenty, and otherwise a
 * share that leaves most of the rest to others. A handler that adds more is deferred, and
 * its next attempt states its need.
 */
final class Room {

	/** The first lock gets this fraction of what is free, and later ones less. */
	private static final int SHARES = 8;

	private Room() {
	}

	/**
	 * Return the room for a new lock.
	 * @param quota the quota, in which earlier reservations count as used
	 * @param need the growth that is known to fit
	 * @param turns the number of commands that share the lock
	 * @param areas the areas that have entries of partitions
	 * @param locks the number of earlier locks
	 */
	static StateSize of(StateQuota quota, StateSize need, int turns, List<StateArea> areas, long locks) {
		StateSize room = takenBy(need);
		for (StateArea area : areas) {
			StateSize used = quota.used().plus(room);
			long freeBytes = Math.min(quota.quotaBytes() - used.totalBytes(),
					quota.limitBytes(area) - used.bytes(area));
			long spareBytes = Math.min(freeBytes / SHARES / (locks + 1),
					(long) turns * ChangesSize.MAX_BYTES - room.bytes(area));
			room = room.plus(StateSize.of(area, Math.max(0, spareBytes)));
		}
		return room;
	}

	/**
	 * Return a growth without the areas that shrink.
	 */
	static StateSize takenBy(StateSize growth) {
		return StateSize.of(LongStream.of(growth.toArray()).map((bytes) -> Math.max(0, bytes)).toArray());
	}

}
