package dev.viewstamped.sample.config.store;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * What a revision did to one entry. It contains no values.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param type what happened
 * @param previousRevision the revision that the entry had before, or 0 if it was created
 */
public record KeyChange(String application, String profile, String key, Type type, long previousRevision) {

	public EntryId id() {
		return new EntryId(this.application, this.profile, this.key);
	}

	/**
	 * The possible effects on an entry.
	 */
	public enum Type {

		@JsonProperty("created")
		CREATED,

		@JsonProperty("updated")
		UPDATED,

		@JsonProperty("deleted")
		DELETED

	}

}
