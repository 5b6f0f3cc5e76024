package dev.viewstamped.internal.protocol.replica.checkpoint;

import dev.viewstamped.internal.protocol.model.Entry;

/**
 * Decides when a replica purges obsolete data from its files: at the first log entry
 * after the replicated time has passed a multiple of the period. That depends only on the
 * log, so a restart neither postpones a purge nor forgets an unfinished one. Not in the
 * paper.
 */
final class PurgeSchedule {

	private final long periodNanos;

	/** The replicated time of the last applied entry, or 0 if there is none. */
	private long timestampNanos;

	private long periodOpNumber;

	private long obsoleteOpNumber;

	PurgeSchedule(long periodNanos) {
		this.periodNanos = periodNanos;
	}

	/**
	 * Account for an applied entry.
	 * @return whether the entry starts a period
	 */
	boolean onApplied(Entry entry) {
		boolean starts = this.timestampNanos != 0
				&& CheckpointSchedule.slotsBetween(this.timestampNanos, entry.timestampNanos(), this.periodNanos) != 0;
		this.timestampNanos = entry.timestampNanos();
		if (starts) {
			this.obsoleteOpNumber = this.periodOpNumber;
			this.periodOpNumber = entry.opNumber();
		}
		return starts;
	}

	/**
	 * Continue from a checkpoint. If that skips the start of a period, the next entry
	 * starts it.
	 */
	void onInstalled(long opNumber, long newTimestampNanos) {
		this.periodOpNumber = opNumber;
		if (this.timestampNanos == 0) {
			this.timestampNanos = newTimestampNanos;
		}
	}

	/**
	 * Return the op-number at which the previous period started.
	 */
	long obsoleteOpNumber() {
		return this.obsoleteOpNumber;
	}

}
