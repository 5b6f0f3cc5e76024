package dev.viewstamped.internal.feature.cache;

import java.time.Duration;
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

	/** The settings of a shared cache. */
	public record Shared(Duration timeToLive, long maxBytes) {
	}

}
