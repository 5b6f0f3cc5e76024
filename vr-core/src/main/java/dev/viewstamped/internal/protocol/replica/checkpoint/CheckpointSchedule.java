package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.CheckpointOptions;

/**
 * Decides at which log entries a checkpoint is due. The decision depends only on the
 * applied log, so all replicas take their checkpoints at the same op-numbers.
 * <p>
 * Op-numbers, command bytes and replicated time are each divided into slots of the
 * configured length. A checkpoint is due when, since the last one, the time has entered a
 * new slot and so has either the op-number or the byte count. Slot boundaries are
 * absolute, so members whose settings differed for a while agree again once their
 * settings match. Replicated time can be slow while it is ahead of the clocks, so a
 * checkpoint is also due after many slots of op-numbers or bytes.
 */
final class CheckpointSchedule {

	/** No checkpoint is due. */
	static final int NOT_DUE = -1;

	/** A checkpoint is mandatory, because replicated time has stalled. */
	static final int OVERDUE = Long.SIZE;

	private static final int OVERDUE_SLOTS = 64;

	/**
	 * Lower than the limit for op-numbers, because all commands since the last checkpoint
	 * are held in memory.
	 */
	private static final int OVERDUE_SLOTS_OF_BYTES = 4;

	private final CheckpointOptions options;

	private long payloadBytes;

	private long lastOpNumber;

	private long lastPayloadBytes;

	private long lastTimestampNanos;

	CheckpointSchedule(CheckpointOptions options) {
		this.options = options;
	}

	/**
	 * Return the total size of all commands in the applied log.
	 */
	long payloadBytes() {
		return this.payloadBytes;
	}

	/**
	 * Account for an applied entry.
	 * @return {@link #NOT_DUE}, or the rank of the checkpoint that is due. Checkpoints of
	 * rank {@code n} or higher occur once every 2^n time slots, so a replica that takes
	 * only a few still takes ones that the others take too
	 */
	int onApplied(Entry entry) {
		this.payloadBytes += entry.payload().length;
		long ops = slot(entry.opNumber(), this.options.intervalOps())
				- slot(this.lastOpNumber, this.options.intervalOps());
		long bytes = slot(this.payloadBytes, this.options.intervalBytes())
				- slot(this.lastPayloadBytes, this.options.intervalBytes());
		if (ops == 0 && bytes == 0) {
			return NOT_DUE;
		}
		int rank = rank(slot(this.lastTimestampNanos, this.options.intervalNanos()),
				slot(entry.timestampNanos(), this.options.intervalNanos()));
		if (ops >= OVERDUE_SLOTS || bytes >= OVERDUE_SLOTS_OF_BYTES) {
			rank = OVERDUE;
		}
		if (rank != NOT_DUE) {
			restart(entry.opNumber(), entry.timestampNanos(), this.payloadBytes);
		}
		return rank;
	}

	/**
	 * Resume the schedule from a checkpoint.
	 */
	void restart(long opNumber, long timestampNanos, long bytes) {
		this.payloadBytes = bytes;
		this.lastOpNumber = opNumber;
		this.lastPayloadBytes = bytes;
		this.lastTimestampNanos = timestampNanos;
	}

	/** Return the highest bit in which two time slots differ. */
	private static int rank(long before, long now) {
		return Long.SIZE - 1 - Long.numberOfLeadingZeros(before ^ now);
	}

	private static long slot(long value, long length) {
		return value / Math.max(1, length);
	}

}
