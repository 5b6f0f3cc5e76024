package dev.viewstamped.sample.config.store;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Result of {@link ApplyChanges}. It is small, because replicas cache each result for as
 * long as the client may retry the command.
 *
 * @param revision the revision of the changes, or 0 if nothing was changed
 * @param created the number of entries that were created
 * @param updated the number of entries that were updated
 * @param deleted the number of entries that were deleted
 * @param written the version of the entry if exactly one changed and still exists
 * @param conflicts the first preconditions that failed, in which case nothing was changed
 */
public record ChangeResult(long revision, int created, int updated, int deleted, @Nullable Written written,
		List<Conflict> conflicts) {

	static final int MAX_CONFLICTS = 20;

	static ChangeResult applied(long revision, List<KeyChange> changes, @Nullable ConfigEntry written) {
		return new ChangeResult(changes.isEmpty() ? 0 : revision, count(changes, KeyChange.Type.CREATED),
				count(changes, KeyChange.Type.UPDATED), count(changes, KeyChange.Type.DELETED),
				(written != null) ? new Written(written.version(), written.updatedAt()) : null, List.of());
	}

	static ChangeResult refused(List<Conflict> conflicts) {
		return new ChangeResult(0, 0, 0, 0, null, conflicts);
	}

	private static int count(List<KeyChange> changes, KeyChange.Type type) {
		return (int) changes.stream().filter((change) -> change.type() == type).count();
	}

	/**
	 * What the store has added to a written entry.
	 *
	 * @param version the number of writes to the key
	 * @param updatedAt the replicated time of the write
	 */
	public record Written(long version, Instant updatedAt) {
	}

	/**
	 * An entry or source whose precondition failed.
	 *
	 * @param application the name of the application
	 * @param profile the profile
	 * @param key the key, or {@code null} if the condition was on the whole source
	 * @param revision the current revision, or 0 if there is none
	 */
	public record Conflict(String application, String profile, @Nullable String key, long revision) {

	}

}
