package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.VrException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps slow calls from taking all request threads of a web server. The primary cannot
 * detect that overload, because the thread pool limits how many calls reach it, while the
 * other HTTP requests wait in the server's queue. Thread-safe.
 * <p>
 * Once blocked calls hold three quarters of the threads, a slow call is refused if it is
 * expected to exceed the timeout. The estimate is the latest latency of that command or
 * query, plus the time for which threads have been scarce.
 */
public final class RequestThreads {

	/** A call counts as slow if it takes longer than the timeout divided by this. */
	private static final int SLOW_DIVISOR = 5;

	private final long timeoutNanos;

	private final LongSupplier nanoTime;

	private final AtomicInteger blocked = new AtomicInteger();

	/**
	 * How long the latest call of each name has taken while many threads were blocked.
	 */
	private final Map<String, Long> latencies = new ConcurrentHashMap<>();

	private volatile int limit = Integer.MAX_VALUE;

	private volatile BooleanSupplier isRequestThread = () -> false;

	/** When blocked calls reached the thread limit, or null if threads are not scarce. */
	private volatile @Nullable Long scarceNanos;

	RequestThreads(Duration timeout, LongSupplier nanoTime) {
		this.timeoutNanos = timeout.toNanos();
		this.nanoTime = nanoTime;
	}

	/**
	 * Start limiting how many threads of a web server's pool slow calls may block.
	 * @param size the number of its threads
	 * @param isRequestThread returns whether the calling thread belongs to it
	 */
	public void protect(int size, BooleanSupplier isRequestThread) {
		this.limit = Math.max(1, size - Math.max(1, size / 4));
		this.isRequestThread = isRequestThread;
	}

	/**
	 * Count the calling thread as blocked, until the result is ended.
	 * @param name the command or query that the thread is about to wait for
	 * @throws CommandRejectedException if the thread must not wait
	 */
	public Wait enter(String name) {
		if (!this.isRequestThread.getAsBoolean()) {
			return Wait.UNCOUNTED;
		}
		long startNanos = this.nanoTime.getAsLong();
		if (mustRefuse(name, startNanos)) {
			throw new Refusal(
					"The call '%s' was not sent and was not applied, because slow calls already block %s request threads of this instance. Try again later"
						.formatted(name, this.limit));
		}
		boolean crowded = this.blocked.incrementAndGet() > this.limit / 2;
		return () -> {
			if (crowded) {
				this.latencies.put(name, this.nanoTime.getAsLong() - startNanos);
			}
			if (this.blocked.decrementAndGet() <= this.limit / 2 && this.scarceNanos != null) {
				this.scarceNanos = null;
				this.latencies.clear();
			}
		};
	}

	/** Return whether a thread was refused, and so must not wait to try again either. */
	public static boolean isRefusal(VrException failure) {
		return failure instanceof Refusal;
	}

	private boolean mustRefuse(String name, long now) {
		if (this.blocked.get() < this.limit) {
			return false;
		}
		Long sinceNanos = this.scarceNanos;
		if (sinceNanos == null) {
			this.scarceNanos = now;
			return false;
		}
		long latencyNanos = this.latencies.getOrDefault(name, 0L);
		return latencyNanos > this.timeoutNanos / SLOW_DIVISOR && now - sinceNanos + latencyNanos > this.timeoutNanos;
	}

	@SuppressWarnings("serial")
	static final class Refusal extends CommandRejectedException {

		Refusal(String message) {
			super(message, true);
		}

	}

	/** The time for which a thread is blocked. */
	public interface Wait {

		Wait UNCOUNTED = () -> {
		};

		void end();

	}

}
