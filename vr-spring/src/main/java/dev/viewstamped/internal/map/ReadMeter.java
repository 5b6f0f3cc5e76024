package dev.viewstamped.internal.map;

import java.lang.ref.WeakReference;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.support.HeapGauge;
import org.jspecify.annotations.Nullable;

/**
 * Ends a call that keeps so much of what it reads that the heap would run out. Only the
 * heap can tell that from a scan that keeps nothing, so a large read looks at it from
 * time to time. Not thread-safe.
 */
final class ReadMeter {

	/** The objects of a decoded key or value, besides its data. */
	private static final int OBJECT_BYTES = 32;

	private static final long FIRST_CHECK_BYTES = 1 << 20;

	private static final long CHECK_BYTES = 256 << 10;

	/** How full the heap may be if the call still refers to one of its first objects. */
	private static final int KEEPING_PERCENT = 75;

	private static final int MAX_PERCENT = 85;

	/** By how much the heap must have grown since the last collection for another. */
	private static final int STEP_PERCENT = 5;

	private static final long YIELD_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private final HeapGauge heap;

	private long bytes;

	private long checkAtBytes = FIRST_CHECK_BYTES;

	private int collectAtPercent = KEEPING_PERCENT + STEP_PERCENT;

	private @Nullable WeakReference<Object> sample;

	ReadMeter(HeapGauge heap) {
		this.heap = heap;
	}

	/**
	 * Count a decoded key or value.
	 * @return whether the call may go on
	 */
	boolean add(Object decoded, int encodedBytes) {
		this.bytes += OBJECT_BYTES + encodedBytes;
		return this.bytes < this.checkAtBytes || hasRoom(decoded);
	}

	private boolean hasRoom(Object decoded) {
		this.checkAtBytes = this.bytes + CHECK_BYTES;
		if (this.sample == null) {
			// The JVM keeps constants and small numbers, whatever the call does
			boolean shared = decoded instanceof Number || decoded instanceof Boolean || decoded instanceof Enum;
			this.sample = new WeakReference<>(shared ? null : decoded);
			return true;
		}
		if (this.heap.estimate() < this.collectAtPercent) {
			return true;
		}
		int percent = this.heap.collect();
		if (percent >= KEEPING_PERCENT && !this.sample.refersTo(null)) {
			return false;
		}
		if (percent >= MAX_PERCENT) {
			// Another call may be the cause, so give it the time to fail
			LockSupport.parkNanos(YIELD_NANOS);
			percent = this.heap.collect();
		}
		this.collectAtPercent = Math.max(KEEPING_PERCENT, percent) + STEP_PERCENT;
		return percent < MAX_PERCENT;
	}

	long bytes() {
		return this.bytes;
	}

}
