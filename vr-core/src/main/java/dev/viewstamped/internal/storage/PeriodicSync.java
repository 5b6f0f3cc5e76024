package dev.viewstamped.internal.storage;

import java.io.Flushable;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Syncs a large file in steps while it is being written. A sync of the journal on the
 * same disk then never waits behind more than one step.
 * <p>
 * Small steps are slow if each sync is, as on a network disk. So a step is the smallest
 * that sustains 100 MB a second, judging by the shortest sync so far.
 */
public final class PeriodicSync {

	private static final long MIN_STEP_BYTES = 256 << 10;

	private static final long MAX_STEP_BYTES = 4 << 20;

	private static final long NANOS_PER_BYTE = 10;

	private final Flushable sync;

	private final LongSupplier nanoTime;

	private final BooleanSupplier urgent;

	private long stepBytes = MIN_STEP_BYTES;

	private long shortestSyncNanos = Long.MAX_VALUE;

	private long unsyncedBytes;

	/**
	 * Create an instance for one file.
	 * @param sync syncs the file
	 * @param urgent returns whether something waits for the file, which then takes the
	 * largest steps
	 */
	public PeriodicSync(Flushable sync, LongSupplier nanoTime, BooleanSupplier urgent) {
		this.sync = sync;
		this.nanoTime = nanoTime;
		this.urgent = urgent;
	}

	/**
	 * Count bytes that have been written, and sync them if they complete a step.
	 * @throws IOException if the sync fails
	 */
	public void onWritten(int bytes) throws IOException {
		this.unsyncedBytes += bytes;
		if (this.unsyncedBytes >= MAX_STEP_BYTES
				|| (this.unsyncedBytes >= this.stepBytes && !this.urgent.getAsBoolean())) {
			long startNanos = this.nanoTime.getAsLong();
			this.sync.flush();
			this.shortestSyncNanos = Math.min(this.shortestSyncNanos, this.nanoTime.getAsLong() - startNanos);
			this.stepBytes = Math.max(MIN_STEP_BYTES, this.shortestSyncNanos / NANOS_PER_BYTE);
			this.unsyncedBytes = 0;
		}
	}

}
