package dev.viewstamped.internal.shard.transaction;

import java.util.List;
import java.util.stream.LongStream;

import dev.viewstamped.internal.handler.execution.ChangesSize;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;

/**
 * Chooses how much of the quota a lock reserves before its handler runs. While plenty is
 * free, a lock reserves the maximum size of changes for each of its commands, and
 * otherwise a small share of what is free. A command that exceeds the reservation is
 * deferred, and its next attempt requests the size that it needs.
 */
final class Room {

	/** A lock reserves at most 1/SHARES of the free quota beyond its known need. */
	private static final int SHARES = 8;

	private Room() {
	}

	/**
	 * Return how much of the quota a new lock reserves.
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
	 * Return the quota that a growth consumes, counting areas that shrink as zero.
	 */
	static StateSize takenBy(StateSize growth) {
		return StateSize.of(LongStream.of(growth.toArray()).map((bytes) -> Math.max(0, bytes)).toArray());
	}

}
