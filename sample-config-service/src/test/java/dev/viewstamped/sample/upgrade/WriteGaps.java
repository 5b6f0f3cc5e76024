package dev.viewstamped.sample.upgrade;

import java.util.concurrent.TimeUnit;

/**
 * Measures the longest gap between two acknowledged writes, across all clients. This
 * class is thread-safe.
 */
final class WriteGaps {

	private long lastNanos = System.nanoTime();

	private long longestNanos;

	private long acknowledged;

	synchronized void acknowledged() {
		long now = System.nanoTime();
		this.longestNanos = Math.max(this.longestNanos, now - this.lastNanos);
		this.lastNanos = now;
		this.acknowledged++;
	}

	synchronized long acknowledgedSoFar() {
		return this.acknowledged;
	}

	/**
	 * Start measuring a step.
	 */
	synchronized void startStep() {
		this.longestNanos = 0;
	}

	/**
	 * Return the longest gap since the step started, including the current gap.
	 * @return the gap in milliseconds
	 */
	synchronized long longestMillis() {
		return TimeUnit.NANOSECONDS.toMillis(Math.max(this.longestNanos, System.nanoTime() - this.lastNanos));
	}

}
