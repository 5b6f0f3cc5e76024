package dev.viewstamped.internal.protocol.replica.normal;

import java.util.Arrays;

/**
 * Estimates how long one kind of command takes, from its latest executions. The longest
 * of them is ignored, because it may have been the first call or a pause of the process.
 */
final class CommandCost {

	private static final int SAMPLES = 16;

	/** How many new samples it takes until older, slower ones cannot raise the median. */
	static final int RENEWING_SAMPLES = SAMPLES / 2;

	/**
	 * How long an estimate stays valid. It must expire, because a command that is always
	 * refused as too slow is never measured again.
	 */
	private static final long LIFETIME_NANOS = 10_000_000_000L;

	/** For how long a kind must have run before its pace predicts a whole queue. */
	private static final long FIRST_EVIDENCE_NANOS = 400_000_000;

	/**
	 * The same for a much slower pace than before, as on a machine that is briefly busy.
	 */
	private static final long SLOWDOWN_EVIDENCE_NANOS = 1_000_000_000;

	private final long[] samples = new long[SAMPLES];

	private long count;

	private long recordedNanos;

	private long typicalNanos;

	private long highNanos;

	private long sustainedNanos;

	/** For how long the executions have been much slower than that. */
	private long slowerNanos;

	/** The time after which a command is aborted. */
	private final long limitNanos;

	CommandCost(long limitNanos) {
		this.limitNanos = limitNanos;
	}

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
		this.slowerNanos += this.typicalNanos;
		if (this.typicalNanos <= 2 * this.sustainedNanos
				|| this.slowerNanos >= ((this.sustainedNanos == 0) ? FIRST_EVIDENCE_NANOS : SLOWDOWN_EVIDENCE_NANOS)) {
			this.sustainedNanos = this.typicalNanos;
			this.slowerNanos = 0;
		}
	}

	void expire(long now) {
		if (now - this.recordedNanos > LIFETIME_NANOS) {
			this.count = 0;
			this.typicalNanos = 0;
			this.highNanos = 0;
			this.sustainedNanos = 0;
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
	 * Return the latest typical time that has lasted, or 0 if there is none yet. A few
	 * slow executions, multiplied by a long queue, would refuse commands far below the
	 * capacity.
	 */
	long sustainedNanos() {
		return this.sustainedNanos;
	}

	/**
	 * Return a high estimate of the execution time, or 0 if it is not known yet.
	 */
	long pessimisticNanos() {
		return Math.min(2 * this.highNanos - this.typicalNanos, Math.max(this.highNanos, this.limitNanos));
	}

}
