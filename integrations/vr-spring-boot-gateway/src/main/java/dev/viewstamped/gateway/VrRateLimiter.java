package dev.viewstamped.gateway;

import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;

/**
 * The gateway's rate limiter that keeps its buckets in the replica group. A route in Java
 * names this type in place of {@code RedisRateLimiter}, as in
 * {@code rateLimiter(VrRateLimiter.class, (limit) -> limit.setReplenishRate(1))}. An
 * invalid limit, or a second one for the same route, throws an
 * {@link IllegalArgumentException} when the route is built.
 */
public interface VrRateLimiter extends RateLimiter<VrRateLimiter.Config> {

	/**
	 * The limit of one route, with the properties and defaults of the limiter for Redis.
	 */
	final class Config {

		private int replenishRate;

		private long burstCapacity = 1;

		private int requestedTokens = 1;

		public int getReplenishRate() {
			return this.replenishRate;
		}

		/**
		 * Set how fast a bucket fills. Required.
		 * @param replenishRate the tokens per second, at least 1
		 * @return this configuration
		 */
		public Config setReplenishRate(int replenishRate) {
			this.replenishRate = replenishRate;
			return this;
		}

		public long getBurstCapacity() {
			return this.burstCapacity;
		}

		/**
		 * Set the size of a bucket.
		 * @param burstCapacity the tokens in a full bucket, or 0 to deny all requests
		 * @return this configuration
		 */
		public Config setBurstCapacity(long burstCapacity) {
			this.burstCapacity = burstCapacity;
			return this;
		}

		public int getRequestedTokens() {
			return this.requestedTokens;
		}

		/**
		 * Set the cost of a request.
		 * @param requestedTokens the tokens that it takes, at least 1
		 * @return this configuration
		 */
		public Config setRequestedTokens(int requestedTokens) {
			this.requestedTokens = requestedTokens;
			return this;
		}

	}

}
