package dev.viewstamped.cache.autoconfigure;

import java.time.Duration;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for the cache manager.
 *
 * @param enabled Whether to provide a cache manager that keeps values in each instance
 * and replicates their invalidations. Requires Caffeine and spring-boot-starter-cache. If
 * false, 'vr.cache.shared' is ignored. If unset, there is no such cache manager either,
 * but a cache in 'vr.cache.shared' fails the start.
 * @param timeToLive How long a value is kept after it was stored, unless its cache
 * expires values after a write. This bounds the effect of an eviction that was lost.
 * @param maxEntries Maximum number of entries in a cache that has no limit of its own.
 * @param maxStaleness Longest time for which another instance can serve a value after its
 * eviction. An instance that has had no contact with the group for that long bypasses its
 * caches.
 * @param shared Caches whose values are in the replicated state, by name. Each needs a
 * 'time-to-live', may have a 'max-size' (4MB), and may be 'reloadable' (false), so that
 * it evicts entries instead of refusing new ones. An expired entry can count towards that
 * size for a further sixteenth of the time to live.
 */
@ConfigurationProperties(prefix = "vr.cache", ignoreUnknownFields = false)
public record VrCacheProperties(@Nullable Boolean enabled, @DefaultValue("10m") Duration timeToLive,
		@DefaultValue("10000") long maxEntries, @DefaultValue("5s") Duration maxStaleness,
		@DefaultValue Map<String, Shared> shared) {

	/**
	 * A shared cache.
	 *
	 * @param timeToLive How long a value is kept after it was stored. Required.
	 * @param maxSize Size at which the cache is full.
	 * @param reloadable Whether the values can be loaded again, so that a full cache
	 * evicts entries instead of refusing new ones.
	 */
	public record Shared(@Nullable Duration timeToLive, @DefaultValue("4MB") DataSize maxSize, boolean reloadable) {
	}

}
