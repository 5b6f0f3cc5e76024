package dev.viewstamped.internal.feature.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The settings of the cache manager.
 *
 * @param timeToLive how long a value is kept after it was stored, in a cache without a
 * lifetime of its own
 * @param maxEntries the maximum number of entries in a cache without a limit of its own
 * @param maxStaleness the time without contact after which the caches are bypassed
 * @param shared the shared caches by their names, to which the above do not apply
 * @param classLoader loads the classes of their values
 */
public record CacheSettings(Duration timeToLive, long maxEntries, Duration maxStaleness, Map<String, Shared> shared,
		@Nullable ClassLoader classLoader) {

	/**
	 * The settings of a shared cache.
	 *
	 * @param allMaxBytes the bounds of all shared caches, in ascending order
	 */
	public record Shared(Duration timeToLive, long maxBytes, boolean reloadable, List<Long> allMaxBytes) {

		/** Room for the sums by period, which the size of a cache does not include. */
		private static final int BOOKKEEPING_BYTES = 8 * 1024;

		/**
		 * Return this cache's part of the share of the quota. If the bounds exceed that
		 * share, the largest are lowered to the same size.
		 */
		long limitBytes(long shareBytes) {
			long left = shareBytes;
			int caches = this.allMaxBytes.size();
			for (long bound : this.allMaxBytes) {
				long equalPart = Math.max(0, left / caches-- - BOOKKEEPING_BYTES);
				if (bound > equalPart) {
					return Math.min(this.maxBytes, equalPart);
				}
				left -= bound + BOOKKEEPING_BYTES;
			}
			return this.maxBytes;
		}

	}

}
