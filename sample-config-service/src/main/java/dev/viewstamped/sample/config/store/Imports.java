package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Gives sources the content of imported files. The command contains that content instead
 * of the differences from the stored state. A retry is therefore the same command even if
 * the state has changed, and the group recognizes it as a replay.
 */
@Component
public class Imports {

	private final ConfigStore store;

	private final Versions versions;

	private final AuditLog audit;

	Imports(ConfigStore store, Versions versions, AuditLog audit) {
		this.store = store;
		this.versions = versions;
		this.audit = audit;
	}

	@ReplicatedCommand("config.import")
	Imported apply(ImportSources command) {
		ConfigSources current = this.store.sources(command.query());
		Long expected = command.expectedRevision();
		if (expected != null && expected != current.latestRevision()) {
			return new Imported(current.latestRevision(), ChangeResult.refused(current.listings()
				.stream()
				.filter((listing) -> listing.revision() > expected || listing.revision() == current.latestRevision())
				.map((listing) -> new ChangeResult.Conflict(listing.application(), listing.profile(), null,
						listing.revision()))
				.limit(ChangeResult.MAX_CONFLICTS)
				.toList()));
		}
		List<Change> changes = command.differencesFrom(current).stream().map(Difference::toChange).toList();
		return new Imported(current.latestRevision(),
				this.store.apply(new ApplyChanges("import", changes, command.comment(), command.author(), null)));
	}

	/**
	 * Return the changes of a revision, or none if the audit log no longer has it.
	 */
	@ReplicatedQuery("config.imported")
	public List<Replaced> replacedBy(long revision) {
		AuditRecord record = this.audit.get(revision);
		return (record == null) ? List.of()
				: record.changes()
					.stream()
					.map((change) -> new Replaced(change,
							this.versions.version(new Versions.FindVersion(change.id(), change.previousRevision()))
								.map(Version::content)
								.orElse(null)))
					.toList();
	}

	/**
	 * Command that writes the entries that differ from the given ones, under one
	 * revision.
	 *
	 * @param sources the content of the sources
	 * @param replace whether to delete the other entries of these sources
	 * @param expectedRevision the revision that the latest change to any of these sources
	 * must have, or {@code null} for no condition
	 * @param comment the writer's comment, if any
	 * @param author the writer's user name, if known
	 * @param idempotencyKey identifies the request across retries, if the caller sent one
	 */
	public record ImportSources(List<SourceContent> sources, boolean replace, @Nullable Long expectedRevision,
			@Nullable String comment, @Nullable String author,
			@IdempotencyKey @Nullable String idempotencyKey) implements Command<Imported> {

		private FindSources query() {
			return new FindSources(this.sources.stream()
				.map((source) -> new FindEntries(source.application(), source.profile()))
				.toList());
		}

		/**
		 * Return what this command would change.
		 * @param current the stored state of the sources, in the same order
		 */
		public List<Difference> differencesFrom(ConfigSources current) {
			List<Difference> differences = new ArrayList<>();
			for (int i = 0; i < this.sources.size(); i++) {
				SourceContent source = this.sources.get(i);
				Map<String, ConfigEntry> stored = current.listings().get(i).entries();
				SortedSet<String> keys = new TreeSet<>(source.values().keySet());
				keys.addAll(source.secrets().keySet());
				if (this.replace) {
					keys.addAll(stored.keySet());
				}
				for (String key : keys) {
					ConfigEntry entry = stored.get(key);
					Content previous = (entry != null) ? entry.content() : null;
					Content next = source.get(key);
					if (!Objects.equals(previous, next)) {
						differences.add(new Difference(new EntryId(source.application(), source.profile(), key),
								previous, next));
					}
				}
			}
			return differences;
		}

	}

	/**
	 * The imported entries of one source.
	 *
	 * @param application the name of the application
	 * @param profile the profile
	 * @param values the plain values by key
	 * @param secrets the encrypted values by key
	 */
	public record SourceContent(String application, String profile, Map<String, String> values,
			Map<String, Content> secrets) {

		public @Nullable Content get(String key) {
			String value = this.values.get(key);
			return (value != null) ? Content.plain(value) : this.secrets.get(key);
		}

	}

	/**
	 * An entry that an import changes.
	 *
	 * @param id the entry
	 * @param previous the stored value, or {@code null} if the entry is created
	 * @param next the imported value, or {@code null} if the entry is deleted
	 */
	public record Difference(EntryId id, @Nullable Content previous, @Nullable Content next) {

		private Change toChange() {
			return (this.next != null) ? Change.put(this.id, this.next, Precondition.NONE)
					: Change.delete(this.id, Precondition.NONE);
		}

	}

	/**
	 * Result of {@link ImportSources}.
	 *
	 * @param previousRevision the revision of the latest change to the sources before the
	 * import
	 * @param changes what the import changed
	 */
	public record Imported(long previousRevision, ChangeResult changes) {
	}

	/**
	 * A change and the value that it replaced.
	 *
	 * @param change the change
	 * @param previous the value, or {@code null} if there was none or if the history no
	 * longer has it
	 */
	public record Replaced(KeyChange change, @Nullable Content previous) {
	}

}
