package dev.viewstamped.internal.feature.backup;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Slows a backup down while the group is busy. After each slice of bytes, the backup
 * pauses in proportion to the entries that the replica has applied in the meantime. An
 * idle group therefore causes no pause, and from 250 entries per second on, a backup
 * processes 16 MB per second. Not thread-safe.
 */
final class BackupThrottle {

	static final int SLICE_BYTES = 256 * 1024;

	static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(16);

	private static final long PAUSE_NANOS_PER_ENTRY = TimeUnit.MILLISECONDS.toNanos(4);

	/**
	 * The cap on pause time that is owed but not yet taken. Owed time carries over, so
	 * that a burst of applied log entries slows the backup for more than one pause.
	 */
	private static final long MAX_OWED_NANOS = 8 * MAX_PAUSE_NANOS;

	private final LongSupplier appliedNumber;

	private final LongConsumer pauseNanos;

	private long lastAppliedNumber;

	private long bytes;

	private long owedNanos;

	BackupThrottle(LongSupplier appliedNumber, LongConsumer pauseNanos) {
		this.appliedNumber = appliedNumber;
		this.pauseNanos = pauseNanos;
		this.lastAppliedNumber = appliedNumber.getAsLong();
	}

	/**
	 * Account for bytes that were encoded or written, and pause if that is due.
	 */
	void processed(int length) {
		for (this.bytes += length; this.bytes >= SLICE_BYTES; this.bytes -= SLICE_BYTES) {
			long applied = this.appliedNumber.getAsLong();
			long entries = Math.clamp(applied - this.lastAppliedNumber, 0, Integer.MAX_VALUE);
			this.lastAppliedNumber = applied;
			this.owedNanos = Math.min(MAX_OWED_NANOS, this.owedNanos + entries * PAUSE_NANOS_PER_ENTRY);
			long nanos = Math.min(this.owedNanos, MAX_PAUSE_NANOS);
			if (nanos > 0) {
				this.owedNanos -= nanos;
				this.pauseNanos.accept(nanos);
			}
		}
	}

}
