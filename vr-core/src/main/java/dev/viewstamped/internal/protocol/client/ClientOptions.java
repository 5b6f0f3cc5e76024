package dev.viewstamped.internal.protocol.client;

/**
 * Settings of a client session.
 *
 * @param window the maximum number of commands in flight; must not exceed the group's
 * window
 * @param maxQueued the maximum number of commands waiting for a slot in the window, and
 * of queries waiting for a response. Further ones are rejected
 * @param maxCommandBytes the maximum size of a command or query
 * @param retryNanos the initial timeout after which a request is retransmitted. It
 * doubles with each retry, up to eight times this value
 * @param acknowledgeAfterIdleNanos the idle time after which the client acknowledges its
 * replies, so that the group can discard them
 * @param locateIntervalNanos how often a client with several targets asks one of them for
 * the current primary
 */
public record ClientOptions(int window, int maxQueued, int maxCommandBytes, long retryNanos,
		long acknowledgeAfterIdleNanos, long locateIntervalNanos) {

	private static final int MAX_WINDOW = 1 << 20;

	public ClientOptions {
		if (window > MAX_WINDOW) {
			throw new IllegalArgumentException("'window' must be at most " + MAX_WINDOW + ", but was " + window);
		}
		requirePositive("window", window);
		requirePositive("maxQueued", maxQueued);
		requirePositive("maxCommandBytes", maxCommandBytes);
		requirePositive("retryNanos", retryNanos);
		requirePositive("acknowledgeAfterIdleNanos", acknowledgeAfterIdleNanos);
		requirePositive("locateIntervalNanos", locateIntervalNanos);
	}

	public ClientOptions withLocateInterval(long nanos) {
		return new ClientOptions(this.window, this.maxQueued, this.maxCommandBytes, this.retryNanos,
				this.acknowledgeAfterIdleNanos, nanos);
	}

	private static void requirePositive(String name, long value) {
		if (value < 1) {
			throw new IllegalArgumentException("'" + name + "' must be at least 1, but was " + value);
		}
	}

}
