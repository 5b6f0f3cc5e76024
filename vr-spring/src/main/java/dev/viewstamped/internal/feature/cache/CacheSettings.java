package dev.viewstamped.internal.feature.cache;

import java.time.Duration;

/**
 * The settings that all caches share.
 *
 * @param timeToLive how long a value is kept after it was stored
 * @param maxEntries the maximum number of entries in each cache
 * @param maxStaleness the time without contact after which the caches are bypassed
 */
public record CacheSettings(Duration timeToLive, long maxEntries, Duration maxStaleness) {
}
