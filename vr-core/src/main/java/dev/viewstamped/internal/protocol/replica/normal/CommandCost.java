package dev.viewstamped.internal.protocol.replica.normal;

/**
 * Estimates how long one kind of command takes, from its latest executions. The longest
 * of them is ignored, because it may have been the first call or a pause of the process.
 */
final class CommandCost {

	private static final int SAMPLES = 16;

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
		int size = (int) Math.min(this.count, SAMPLES);
		long sum = 0;
		long longest = 0;
		long second = 0;
		for (int i = 0; i < size; i++) {
			sum += this.samples[i];
			second = Math.max(second, Math.min(longest, this.samples[i]));
			longest = Math.max(longest, this.samples[i]);
		}
		this.typicalNanos = (sum - longest) / Math.max(1, size - 1);
		this.highNanos = second;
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
	 * Return the mean time, or 0 if it is not known yet.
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
