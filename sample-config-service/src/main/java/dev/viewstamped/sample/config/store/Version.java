package dev.viewstamped.sample.config.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * One state of an entry.
 *
 * @param revision the op-number of the change
 * @param version the number of writes to the key, or 0 for a deletion
 * @param content the value, or {@code null} for a deletion
 * @param comment the writer's comment, if any
 * @param author the writer's user name, if known
 * @param time the replicated time of the change
 * @param position the position that the entry had in its source
 */
public record Version(long revision, long version, @Nullable Content content, @Nullable String comment,
		@Nullable String author, Instant time, long position) {

	static Version of(ConfigEntry entry) {
		return new Version(entry.revision(), entry.version(), entry.content(), entry.comment(), entry.author(),
				entry.updatedAt(), entry.position());
	}

	long textLength() {
		return ((this.content != null) ? this.content.text().length() : 0L)
				+ ((this.comment != null) ? this.comment.length() : 0)
				+ ((this.author != null) ? this.author.length() : 0);
	}

}
