package dev.viewstamped.internal.protocol.discovery;

import org.jspecify.annotations.Nullable;

/**
 * The latest observation of some kind, and since when consecutive ones have equaled it.
 */
record Debounce(@Nullable Object observed, long sinceNanos) {

	static final Debounce NONE = new Debounce(null, 0);

	Debounce observe(Object observation, long nowNanos) {
		return observation.equals(this.observed) ? this : new Debounce(observation, nowNanos);
	}

	boolean hasLasted(long durationNanos, long nowNanos) {
		return this.observed != null && nowNanos - this.sinceNanos >= durationNanos;
	}

}
