package dev.viewstamped.internal.feature.maintenance;

import java.util.function.LongSupplier;

import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many map entries one command of a background job, such as a migration,
 * processes: by count, bytes and time. The first entry is always allowed.
 */
final class Batch {

	/** The maximum size of a batch, which limits how long its replication takes. */
	private static final int MAX_BYTES = 256 * 1024;

	private final int maxEntries;

	private final LongSupplier nanoTime;

	private final long startNanos;

	private final long maxNanos;

	private int entries;

	private long bytes;

	private boolean blocked;

	private @Nullable Partition awaited;

	Batch(int maxEntries, long maxNanos, LongSupplier nanoTime) {
		this.maxEntries = maxEntries;
		this.nanoTime = nanoTime;
		this.startNanos = nanoTime.getAsLong();
		this.maxNanos = maxNanos;
	}

	/**
	 * Add an entry to the batch's totals, and return false if it does not fit.
	 */
	boolean tryAdd(int entryBytes) {
		if (this.entries > 0 && (this.entries >= this.maxEntries || this.bytes + entryBytes > MAX_BYTES
				|| elapsedNanos() >= this.maxNanos)) {
			return false;
		}
		this.entries++;
		this.bytes += entryBytes;
		return true;
	}

	/**
	 * Estimate how many map entries can be processed in the given time, at the pace of
	 * this batch so far.
	 */
	int entriesWithin(long nanos) {
		return (int) ((double) this.entries * nanos / Math.max(1, elapsedNanos()));
	}

	private long elapsedNanos() {
		return this.nanoTime.getAsLong() - this.startNanos;
	}

	/**
	 * Return whether the batch must end before a map entry in the given partition,
	 * because a transaction has locked that partition. Records the result.
	 */
	boolean endsAt(Ownership ownership, @Nullable Partition partition) {
		this.blocked = ownership.isLocked(partition);
		this.awaited = this.blocked ? partition : null;
		return this.blocked;
	}

	void block() {
		this.blocked = true;
	}

	/**
	 * Return the partition whose transaction lock ended this batch early, if any.
	 */
	@Nullable Partition awaited() {
		return this.awaited;
	}

	boolean isBlocked() {
		return this.blocked;
	}

	int entries() {
		return this.entries;
	}

}
