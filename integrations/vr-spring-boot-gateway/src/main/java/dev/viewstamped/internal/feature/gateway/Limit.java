package dev.viewstamped.internal.feature.gateway;

/**
 * The parameters of a token bucket. As in the gateway's script for Redis, tokens are
 * added at each whole second.
 *
 * @param rate the tokens that are added per second
 * @param capacity the tokens in a full bucket
 * @param cost the tokens that a request takes
 */
record Limit(int rate, long capacity, int cost) {

	long secondsToFill(long tokens) {
		return (this.capacity - tokens + this.rate - 1) / this.rate;
	}

	long refill(long tokens, long seconds) {
		return (seconds >= secondsToFill(tokens)) ? this.capacity : tokens + seconds * this.rate;
	}

	Decision take(long tokens) {
		return (tokens >= this.cost) ? new Decision(true, tokens - this.cost) : new Decision(false, tokens);
	}

	/**
	 * Return whether the script for Redis stores no bucket, because it rounds the time to
	 * live down to zero. Every request then finds a full bucket.
	 */
	boolean isAlwaysFull() {
		return 2 * this.capacity < this.rate;
	}

	record Decision(boolean allowed, long remaining) {

		/** The answer of the limiter for Redis when Redis fails. */
		static final Decision UNCHECKED = new Decision(true, -1);

	}

}
