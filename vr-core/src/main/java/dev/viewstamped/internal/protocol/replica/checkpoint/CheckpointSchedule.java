package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;

/**
 * Divides the log into checkpoint intervals. The division depends only on the applied
 * log, so all replicas end an interval at the same entry and can compare checkpoints.
 * <p>
 * An interval ends once the replicated time has passed a multiple of its configured
 * length, and the op-number or the total of command bytes has done the same. Multiples
 * are absolute, so members whose settings differed for a while agree again once their
 * settings match. Replicated time can run slowly, so an interval also ends after many
 * multiples of op-numbers or bytes, regardless of the time.
 */
final class CheckpointSchedule {

	private static final int OVERDUE_SLOTS = 64;

	/**
	 * A checkpoint interval ends early once its commands reach about this multiple of the
	 * configured size. The factor is low because those commands are held in memory.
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
	 * Start a checkpoint interval after the log entry with the given op-number.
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
