package dev.viewstamped.sample.config.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A single configuration entry, as it is stored.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param value the plain value, or the ciphertext of a secret
 * @param version the number of writes to the key, starting at 1 and restarting after a
 * delete
 * @param revision the op-number of the write
 * @param comment the writer's comment, if any
 * @param updatedAt the replicated time of the write
 * @param author the writer's user name, if known
 * @param encryptionKey the ID of the key that encrypted a secret, or {@code null} for a
 * plain value
 * @param position orders the entries of a source
 */
public record ConfigEntry(String application, String profile, String key, String value, long version, long revision,
		@Nullable String comment, Instant updatedAt, @Nullable String author, @Nullable String encryptionKey,
		long position) {

	public EntryId id() {
		return new EntryId(this.application, this.profile, this.key);
	}

	public Content content() {
		return new Content(this.value, this.encryptionKey);
	}

}
