package dev.viewstamped.internal.feature.cache;

import java.time.Duration;

/**
 * The settings of the cache manager.
 *
 * @param timeToLive how long a value is kept after it was stored, in a cache without a
 * lifetime of its own
 * @param maxEntries the maximum number of entries in a cache without a limit of its own
 * @param maxStaleness the time without contact after which the caches are bypassed
 */
public record CacheSettings(Duration timeToLive, long maxEntries, Duration maxStaleness) {
}
