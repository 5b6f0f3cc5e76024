package dev.viewstamped.sample.config.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.Precondition;
import dev.viewstamped.sample.config.web.ApiException;
import dev.viewstamped.sample.config.web.JsonBody;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Request body for changing several entries atomically.
 *
 * @param changes the changes
 * @param comment the caller's comment, if any
 */
record ChangesBody(@Schema(requiredMode = Schema.RequiredMode.REQUIRED) @Nullable List<@Nullable Item> changes,
		@Nullable String comment) implements JsonBody {

	/**
	 * Return the changes.
	 * @throws ApiException if there are none, or if an entry is named twice
	 */
	List<Item> items() {
		Map<EntryId, Item> items = new LinkedHashMap<>();
		for (Item element : JsonBody.required(this.changes, "changes")) {
			Item item = JsonBody.required(element, "changes[].key");
			if (items.put(item.id(), item) != null) {
				throw ApiException.badRequest("The changes name '" + item.id().path() + "' twice. Name it only once");
			}
		}
		if (items.isEmpty()) {
			throw ApiException.badRequest("The body's 'changes' must not be empty");
		}
		return List.copyOf(items.values());
	}

	/**
	 * Spring MVC logs this text, so it omits the values.
	 */
	@Override
	public String toString() {
		return "ChangesBody";
	}

	/**
	 * A change to one entry. With neither a value nor {@code delete}, it only checks the
	 * revision.
	 *
	 * @param application the name of the application
	 * @param profile the profile
	 * @param key the key
	 * @param value the new value
	 * @param secret whether to encrypt the value
	 * @param delete whether to delete the entry
	 * @param ifRevision the revision that the entry must have, or 0 if it must not exist
	 */
	@Schema(name = "Change")
	record Item(@Nullable String application, @Nullable String profile, @Nullable String key, @Nullable String value,
			@Nullable Boolean secret, @Nullable Boolean delete,
			@Schema(description = "The revision that the entry must have, or 0 if it must not exist") @Nullable Long ifRevision) {

		EntryId id() {
			return EntryId.of(JsonBody.required(this.application, "changes[].application"),
					JsonBody.required(this.profile, "changes[].profile"), JsonBody.required(this.key, "changes[].key"));
		}

		boolean writes() {
			return this.value != null || Boolean.TRUE.equals(this.delete);
		}

		Change toChange(Secrets.Encryptor encryptor) {
			EntryId id = id();
			boolean deletes = Boolean.TRUE.equals(this.delete);
			if ((this.value != null && deletes) || (!writes() && this.ifRevision == null)) {
				throw ApiException.badRequest("The change of '" + id.path()
						+ "' must have either a 'value' or \"delete\":true, or only check 'ifRevision'");
			}
			Precondition precondition = (this.ifRevision != null) ? Precondition.atRevision(this.ifRevision)
					: Precondition.NONE;
			if (this.value == null) {
				return new Change(id, deletes ? Change.Type.DELETE : Change.Type.CHECK, null, precondition, false,
						null);
			}
			Content content = Boolean.TRUE.equals(this.secret) ? encryptor.encrypt(id, this.value)
					: Content.plain(this.value);
			return new Change(id, Change.Type.PUT, content, precondition, this.secret != null, null);
		}

	}

}
