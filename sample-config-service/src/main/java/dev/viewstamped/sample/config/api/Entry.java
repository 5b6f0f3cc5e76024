package dev.viewstamped.sample.config.api;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.viewstamped.sample.config.store.ConfigEntry;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a response.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param value the value, or {@code null} for a secret
 * @param version the number of writes to the key
 * @param revision the op-number of the write
 * @param comment the writer's comment, if any
 * @param updatedAt the replicated time of the write
 * @param author the writer's user name; absent if it is unknown
 * @param secret {@code true} for a secret, otherwise absent
 */
record Entry(String application, String profile, String key, @Nullable String value, long version, long revision,
		@Nullable String comment, Instant updatedAt, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String author,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean secret) {

	static Entry of(ConfigEntry entry) {
		boolean secret = entry.content().secret();
		return new Entry(entry.application(), entry.profile(), entry.key(), secret ? null : entry.value(),
				entry.version(), entry.revision(), entry.comment(), entry.updatedAt(), entry.author(),
				secret ? true : null);
	}

}
