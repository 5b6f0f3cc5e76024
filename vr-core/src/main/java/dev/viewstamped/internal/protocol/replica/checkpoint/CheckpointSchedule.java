package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.CheckpointOptions;

/**
 * Divides the log into intervals. The division depends only on the applied log, so
 * replicas that take a checkpoint at the end of an interval can compare it.
 * <p>
 * Op-numbers, command bytes and replicated time are each divided into slots of the
 * configured length. An interval ends when the time has entered a new slot and so has
 * either the op-number or the byte count. Slot boundaries are absolute, so members whose
 * settings differed for a while agree again once their settings match. Replicated time
 * can be slow while it is ahead of the clocks, so an interval also ends after many slots
 * of op-numbers or bytes.
 */
final class CheckpointSchedule {

	private static final int OVERDUE_SLOTS = 64;

	/**
	 * The number of byte slots after which an interval ends regardless of the time. It is
	 * low because all commands of an interval are held in memory.
	 */
	private static final int OVERDUE_SLOTS_OF_BYTES = 4;

	private final CheckpointOptions options;

	private long payloadBytes;

	private long lastOpNumber;

	private long previousOpNumber;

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
	 * Return the op-number at which the last interval ended.
	 */
	long lastOpNumber() {
		return this.lastOpNumber;
	}

	/**
	 * Return the op-number at which the interval before the last one ended.
	 */
	long previousOpNumber() {
		return this.previousOpNumber;
	}

	/**
	 * Account for an applied entry.
	 * @return whether the entry ends an interval
	 */
	boolean onApplied(Entry entry) {
		this.payloadBytes += entry.payload().length;
		long ops = slotsBetween(this.lastOpNumber, entry.opNumber(), this.options.intervalOps());
		long bytes = slotsBetween(this.lastPayloadBytes, this.payloadBytes, this.options.intervalBytes());
		if (ops == 0 && bytes == 0) {
			return false;
		}
		boolean ends = ops >= OVERDUE_SLOTS || bytes >= OVERDUE_SLOTS_OF_BYTES
				|| slotsBetween(this.lastTimestampNanos, entry.timestampNanos(), this.options.intervalNanos()) != 0;
		if (ends) {
			restart(entry.opNumber(), entry.timestampNanos(), this.payloadBytes);
		}
		return ends;
	}

	/**
	 * Start an interval after the given entry.
	 */
	void restart(long opNumber, long timestampNanos, long bytes) {
		this.payloadBytes = bytes;
		this.previousOpNumber = this.lastOpNumber;
		this.lastOpNumber = opNumber;
		this.lastPayloadBytes = bytes;
		this.lastTimestampNanos = timestampNanos;
	}

	static long slotsBetween(long from, long to, long slotLength) {
		long length = Math.max(1, slotLength);
		return to / length - from / length;
	}

}
