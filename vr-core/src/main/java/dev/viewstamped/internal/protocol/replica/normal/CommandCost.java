package dev.viewstamped.internal.protocol.replica.normal;

import java.util.Arrays;

/**
 * Estimates how long one kind of command takes, from its latest executions. The longest
 * of them is ignored, because it may have been the first call or a pause of the process.
 */
final class CommandCost {

	private static final int SAMPLES = 16;

	/** After this many executions, the earlier ones no longer raise the typical time. */
	static final int RENEWING_SAMPLES = SAMPLES / 2;

	/**
	 * An estimate expires, because a kind that is refused for its cost is not measured.
	 */
	private static final long LIFETIME_NANOS = 10_000_000_000L;

	private final long[] samples = new long[SAMPLES];

	private long count;

	private long recordedNanos;

	private long typicalNanos;

	private long highNanos;

	void record(long nanos, long now) {
		expire(now);
		this.recordedNanos = now;
		this.samples[(int) (this.count++ % SAMPLES)] = nanos;
		long[] sorted = Arrays.copyOf(this.samples, (int) Math.min(this.count, SAMPLES));
		Arrays.sort(sorted);
		int size = sorted.length - 1;
		if (size > 0) {
			this.typicalNanos = Math.min(sorted[(size - 1) / 2], Arrays.stream(sorted, 0, size).sum() / size);
			this.highNanos = sorted[size - 1];
		}
	}

	void expire(long now) {
		if (now - this.recordedNanos > LIFETIME_NANOS) {
			this.count = 0;
			this.typicalNanos = 0;
			this.highNanos = 0;
		}
	}

	boolean hasSamples() {
		return this.count > 0;
	}

	/**
	 * Return the lower of the mean and the median time, or 0 if it is not known yet.
	 */
	long typicalNanos() {
		return this.typicalNanos;
	}

	/**
	 * Return a time that hardly any execution exceeds, or 0 if it is not known yet.
	 */
	long pessimisticNanos() {
		return 2 * this.highNanos - this.typicalNanos;
	}

}
