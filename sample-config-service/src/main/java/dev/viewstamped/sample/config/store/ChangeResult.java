package dev.viewstamped.sample.config.store;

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
 * @param conflicts the first preconditions that failed, in which case nothing was changed
 */
public record ChangeResult(long revision, int created, int updated, int deleted, List<Conflict> conflicts) {

	static final int MAX_CONFLICTS = 20;

	static ChangeResult applied(long revision, List<KeyChange> changes) {
		return new ChangeResult(changes.isEmpty() ? 0 : revision, count(changes, KeyChange.Type.CREATED),
				count(changes, KeyChange.Type.UPDATED), count(changes, KeyChange.Type.DELETED), List.of());
	}

	static ChangeResult refused(List<Conflict> conflicts) {
		return new ChangeResult(0, 0, 0, 0, conflicts);
	}

	private static int count(List<KeyChange> changes, KeyChange.Type type) {
		return (int) changes.stream().filter((change) -> change.type() == type).count();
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
