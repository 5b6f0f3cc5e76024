package dev.viewstamped.internal.protocol.client;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter for a client's retries.
 */
final class Backoff {

	private static final int MAX_DOUBLINGS = 3;

	private static final long MIN_REFUSED_NANOS = 5_000_000;

	private final long timeoutBaseNanos;

	private final long refusalBaseNanos;

	private final RandomGenerator random;

	Backoff(long retryNanos, RandomGenerator random) {
		this.timeoutBaseNanos = Math.min(retryNanos, PendingOperation.MAX_TIMEOUT_NANOS >> (MAX_DOUBLINGS + 1));
		this.refusalBaseNanos = Math.max(this.timeoutBaseNanos / 4, MIN_REFUSED_NANOS);
		this.random = random;
	}

	/**
	 * Return the delay before retrying a transmission that got no response.
	 * @param timeouts the number of earlier transmissions that got no response either
	 * @return the delay in nanoseconds
	 */
	long afterTimeout(int timeouts) {
		return delay(this.timeoutBaseNanos, timeouts);
	}

	long afterRefusal(int refusals) {
		return delay(this.refusalBaseNanos, refusals);
	}

	private long delay(long baseNanos, int doublings) {
		long nanos = baseNanos << Math.min(doublings, MAX_DOUBLINGS);
		// Add up to 25% jitter, so that requests that were lost together are not retried
		// together
		return nanos + (nanos >> 10) * (this.random.nextInt() & 0xff);
	}

}
