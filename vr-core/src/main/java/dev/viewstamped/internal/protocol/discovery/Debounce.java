package dev.viewstamped.internal.protocol.discovery;

import org.jspecify.annotations.Nullable;

/**
 * Tells whether consecutive observations have been the same for a minimum time.
 *
 * @param <T> the type of an observation
 */
final class Debounce<T> {

	private final long durationNanos;

	private @Nullable T observed;

	private long sinceNanos;

	Debounce(long durationNanos) {
		this.durationNanos = durationNanos;
	}

	boolean hasLasted(T observation, long nowNanos) {
		if (!observation.equals(this.observed)) {
			this.observed = observation;
			this.sinceNanos = nowNanos;
		}
		return nowNanos - this.sinceNanos >= this.durationNanos;
	}

	void reset() {
		this.observed = null;
	}

}
