package dev.viewstamped.sample.config.file;

import java.util.List;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.KeyChange;
import dev.viewstamped.sample.config.store.Imports.Difference;

/**
 * Response to an import or its dry run.
 *
 * @param dryRun whether the changes were only reported
 * @param plan identifies the state that the changes are based on
 * @param revision the new revision, or 0 if nothing was written
 * @param unchanged the number of imported keys that already had their value
 * @param changes the changes
 * @param warnings what the user should check
 */
record ImportReport(boolean dryRun, String plan, long revision, int unchanged, List<Item> changes,
		List<Warning> warnings) {

	/**
	 * Spring MVC logs this text, so it omits the values.
	 */
	@Override
	public String toString() {
		return "ImportReport";
	}

	/**
	 * A change to one entry.
	 *
	 * @param application the name of the application
	 * @param profile the profile
	 * @param key the key
	 * @param type what happens to the entry
	 * @param value the new value, unless the entry is deleted or a secret
	 * @param previousValue the stored value, unless the entry is created or a secret
	 * @param secret whether the entry is or becomes a secret
	 */
	@Schema(name = "ImportedChange")
	record Item(String application, String profile, String key, KeyChange.Type type, @Nullable String value,
			@Nullable String previousValue, boolean secret) {

		static Item of(Difference difference) {
			KeyChange.Type type = (difference.next() == null) ? KeyChange.Type.DELETED
					: (difference.previous() == null) ? KeyChange.Type.CREATED : KeyChange.Type.UPDATED;
			return of(difference.id(), type, difference.previous(), difference.next());
		}

		static Item of(EntryId id, KeyChange.Type type, @Nullable Content previous, @Nullable Content next) {
			boolean secret = (previous != null && previous.secret()) || (next != null && next.secret());
			return new Item(id.application(), id.profile(), id.key(), type,
					(next != null && !secret) ? next.text() : null,
					(previous != null && !secret) ? previous.text() : null, secret);
		}

	}

}
