package dev.viewstamped.internal.spi.log;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * A log for problems that recur with every call. It writes a few lines a minute for each
 * kind of problem, and the others at debug level. The log then grows with the duration of
 * a problem, and not with the traffic. Thread-safe.
 */
public final class ThrottledLog {

	static final int LINES_PER_INTERVAL = 5;

	private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** Further kinds share one allowance. */
	private static final int MAX_KINDS = 1000;

	private final Log log;

	private final LongSupplier nanoTime;

	private final Map<Object, Interval> intervals = new HashMap<>();

	public ThrottledLog(Log log, LongSupplier nanoTime) {
		this.log = log;
		this.nanoTime = nanoTime;
	}

	/**
	 * Log a warning.
	 * @param kind is equal for all lines about the same problem
	 */
	public void warn(Object kind, String message, @Nullable Throwable cause) {
		write(kind, message, cause, this.log::warn);
	}

	/**
	 * Log an error.
	 * @param kind is equal for all lines about the same problem
	 */
	public void error(Object kind, String message, @Nullable Throwable cause) {
		write(kind, message, cause, this.log::error);
	}

	private void write(Object kind, String message, @Nullable Throwable cause,
			BiConsumer<String, @Nullable Throwable> level) {
		long lines = count(kind);
		if (lines > LINES_PER_INTERVAL) {
			this.log.debug(message, cause);
		}
		else {
			level.accept((lines < LINES_PER_INTERVAL) ? message
					: message + " (for up to a minute, further lines like this have debug level)", cause);
		}
	}

	private synchronized long count(Object kind) {
		long nowNanos = this.nanoTime.getAsLong();
		Object key = (this.intervals.size() < MAX_KINDS || this.intervals.containsKey(kind)) ? kind : this;
		return this.intervals
			.merge(key, new Interval(nowNanos, 1), (current, next) -> (nowNanos - current.startNanos() < INTERVAL_NANOS)
					? new Interval(current.startNanos(), current.lines() + 1) : next)
			.lines();
	}

	private record Interval(long startNanos, long lines) {
	}

}
