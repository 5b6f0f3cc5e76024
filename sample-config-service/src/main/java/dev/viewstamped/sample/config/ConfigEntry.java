package dev.viewstamped.sample.config;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A single configuration entry.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param value the value
 * @param version the number of writes to the key, starting at 1 and restarting after a
 * delete
 * @param revision the op-number of the write
 * @param comment the writer's comment, if any
 * @param updatedAt the replicated time of the write
 */
public record ConfigEntry(String application, String profile, String key, String value, long version, long revision,
		@Nullable String comment, Instant updatedAt) {

}
