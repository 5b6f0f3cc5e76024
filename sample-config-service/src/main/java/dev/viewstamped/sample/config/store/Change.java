package dev.viewstamped.sample.config.store;

import org.jspecify.annotations.Nullable;

/**
 * A change to one entry.
 *
 * @param id the entry
 * @param type what to do with it
 * @param content the new value for {@link Type#PUT}, otherwise {@code null}
 * @param precondition the condition that the current entry must meet
 * @param mayDeclassify whether a plain value may replace a secret
 * @param position the entry's new position in its source, or {@code null} to leave an
 * existing entry in place and put a new one last
 */
public record Change(EntryId id, Type type, @Nullable Content content, Precondition precondition, boolean mayDeclassify,
		@Nullable Long position) {

	public static Change put(EntryId id, Content content, Precondition precondition) {
		return new Change(id, Type.PUT, content, precondition, false, null);
	}

	public static Change delete(EntryId id, Precondition precondition) {
		return new Change(id, Type.DELETE, null, precondition, false, null);
	}

	Change at(long position) {
		return new Change(this.id, this.type, this.content, this.precondition, this.mayDeclassify, position);
	}

	/**
	 * The kinds of change.
	 */
	public enum Type {

		/** Create or update the entry. */
		PUT,

		/** Delete the entry, if it exists. */
		DELETE,

		/** Only check the precondition. */
		CHECK

	}

}
