package dev.viewstamped.internal.feature.activity;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;

import org.jspecify.annotations.Nullable;

/**
 * Thread-safe histogram of durations that costs one atomic increment per value. It has 16
 * buckets for each power of two, so a percentile is off by at most about 3%. Micrometer's
 * histograms are not used because Micrometer is optional.
 */
final class LatencyHistogram {

	private static final int PRECISION_BITS = 4;

	private static final int BUCKETS_PER_DOUBLING = 1 << PRECISION_BITS;

	private final AtomicLongArray counts = new AtomicLongArray(Long.SIZE * BUCKETS_PER_DOUBLING);

	void record(long nanos) {
		long value = Math.max(nanos, BUCKETS_PER_DOUBLING);
		int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(value) - PRECISION_BITS;
		this.counts.incrementAndGet(shift * BUCKETS_PER_DOUBLING + (int) (value >> shift) - BUCKETS_PER_DOUBLING);
	}

	/**
	 * Remove all values.
	 * @return their percentiles, or {@code null} if there were none
	 */
	Activity.@Nullable Latency drain() {
		long[] drained = new long[this.counts.length()];
		Arrays.setAll(drained, (bucket) -> (this.counts.get(bucket) > 0) ? this.counts.getAndSet(bucket, 0) : 0);
		long total = Arrays.stream(drained).sum();
		return (total > 0) ? new Activity.Latency(valueAt(drained, 0.5 * total), valueAt(drained, 0.99 * total)) : null;
	}

	private static long valueAt(long[] counts, double rank) {
		int bucket = 0;
		for (long seen = counts[0]; seen < rank; seen += counts[bucket]) {
			bucket++;
		}
		double middle = BUCKETS_PER_DOUBLING + bucket % BUCKETS_PER_DOUBLING + 0.5;
		return (long) Math.scalb(middle, bucket / BUCKETS_PER_DOUBLING);
	}

}
