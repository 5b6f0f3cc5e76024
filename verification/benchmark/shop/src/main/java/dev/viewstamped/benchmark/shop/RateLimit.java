package dev.viewstamped.benchmark.shop;

import java.time.Duration;

/** A token bucket for each caller, as in the guide to rate limits. */
@FunctionalInterface
public interface RateLimit {

	/** The time in which a bucket gains a permit. */
	Duration REFILL = Duration.ofMinutes(1);

	/** The number of permits in a full bucket. */
	int BURST = 10;

	/** Take a permit, if there is one. */
	boolean acquire(String caller);

	/**
	 * Return when a bucket is full again if a permit is taken now.
	 * @param fullAtMillis when it is full otherwise, or {@code null} for a new caller
	 * @return the time, or 0 if the bucket is empty
	 */
	static long take(Long fullAtMillis, long nowMillis) {
		long after = Math.max((fullAtMillis != null) ? fullAtMillis : 0, nowMillis) + REFILL.toMillis();
		return (after <= nowMillis + BURST * REFILL.toMillis()) ? after : 0;
	}

}
