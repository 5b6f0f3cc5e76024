package dev.viewstamped.cache.autoconfigure;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the cache manager.
 *
 * @param enabled Whether to provide a cache manager that keeps values in each instance
 * and replicates their invalidations. Requires Caffeine and spring-boot-starter-cache.
 * @param timeToLive How long a value is kept after it was stored, unless its cache
 * expires values after a write. This bounds the effect of an eviction that was lost.
 * @param maxEntries Maximum number of entries in a cache that has no limit of its own.
 * @param maxStaleness Longest time for which another instance can serve a value after its
 * eviction. An instance that has had no contact with the group for that long bypasses its
 * caches.
 */
@ConfigurationProperties("vr.cache")
public record VrCacheProperties(@DefaultValue("false") boolean enabled, @DefaultValue("10m") Duration timeToLive,
		@DefaultValue("10000") long maxEntries, @DefaultValue("5s") Duration maxStaleness) {
}
