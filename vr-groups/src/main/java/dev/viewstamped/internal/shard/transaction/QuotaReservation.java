package dev.viewstamped.internal.shard.transaction;

import java.util.List;
import java.util.stream.LongStream;

import dev.viewstamped.internal.handler.execution.ChangesSize;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;

/**
 * Chooses how much of a participant's state quota is reserved when it grants a lock,
 * before the size of the transaction's changes is known. If plenty is free, the largest
 * allowed size is reserved for each command, and otherwise a small share of the free
 * space. A command that needs more is retried with a request for the size that it needs.
 */
final class QuotaReservation {

	/** Beyond the requested size, a lock reserves at most 1/SHARES of the free quota. */
	private static final int SHARES = 8;

	private QuotaReservation() {
	}

	/**
	 * Return how much of the state quota to reserve for a transaction's new lock.
	 * @param quota the quota, in which the space reserved for other locks counts as used
	 * @param need the space that the coordinator has requested, which is known to fit
	 * @param turns the number of commands that share the lock
	 * @param areas the separately limited parts of the state that hold partitioned maps
	 * @param locks the number of locks that are already held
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
	 * Return how much quota a change in the state's size consumes. Parts of the state
	 * that shrink count as zero.
	 */
	static StateSize takenBy(StateSize growth) {
		return StateSize.of(LongStream.of(growth.toArray()).map((bytes) -> Math.max(0, bytes)).toArray());
	}

}
