package dev.viewstamped.sample.config.store;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Precondition for a write, such as {@code If-Match}. It is part of the command, so that
 * the check and the write are atomic.
 *
 * @param match the revisions that {@code If-Match} requires, or {@code null} if the
 * header is absent
 * @param noneMatch the revisions that {@code If-None-Match} forbids, or {@code null} if
 * the header is absent
 */
public record Precondition(@Nullable Revisions match, @Nullable Revisions noneMatch) {

	/**
	 * A precondition that always holds.
	 */
	public static final Precondition NONE = new Precondition(null, null);

	/**
	 * Return the precondition that an entry has the given revision.
	 * @param revision the revision, or 0 if the entry must not exist
	 */
	public static Precondition atRevision(long revision) {
		return (revision != 0) ? new Precondition(new Revisions(false, List.of(revision)), null)
				: new Precondition(null, new Revisions(true, List.of()));
	}

	boolean holdsFor(@Nullable ConfigEntry current) {
		if (this.match != null && !this.match.matches(current)) {
			return false;
		}
		return this.noneMatch == null || !this.noneMatch.matches(current);
	}

	/**
	 * A set of revisions.
	 *
	 * @param any whether the set matches every revision
	 * @param values the matching revisions, if {@code any} is {@code false}
	 */
	public record Revisions(boolean any, List<Long> values) {

		private boolean matches(@Nullable ConfigEntry entry) {
			return entry != null && (this.any || this.values.contains(entry.revision()));
		}

	}

}
