package dev.viewstamped.internal.boot.actuate;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Notices that background work has made no progress for a minute. Thread-safe.
 */
final class Standstill {

	private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);

	private final LongSupplier nanoTime;

	private List<?> progress = List.of();

	private long changedNanos;

	Standstill(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/**
	 * Record a sample, and return whether it has been the same for too long.
	 * @param current describes how far each unfinished job is
	 */
	synchronized boolean isReachedWith(List<?> current) {
		long nowNanos = this.nanoTime.getAsLong();
		if (!current.equals(this.progress)) {
			this.progress = current;
			this.changedNanos = nowNanos;
		}
		return !current.isEmpty() && nowNanos - this.changedNanos >= LIMIT_NANOS;
	}

}
