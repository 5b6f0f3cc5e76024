package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.sample.config.store.ChangeResult.Conflict;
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
		List<Conflict> conflicts = command.conflictsWith(current);
		if (!conflicts.isEmpty()) {
			return new Imported(current.latestRevision(), ChangeResult.refused(conflicts));
		}
		List<Change> changes = command.differencesFrom(current).stream().map(Difference::change).toList();
		return new Imported(current.latestRevision(), this.store
			.apply(new ApplyChanges(ApplyChanges.IMPORT, changes, command.comment(), command.author(), null)));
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
	 * @param replace whether to delete all other entries of these sources, and not only
	 * those that the given ones override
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
		 * Return the first sources that contradict the expected revision.
		 */
		public List<Conflict> conflictsWith(ConfigSources current) {
			Long expected = this.expectedRevision;
			long latest = current.latestRevision();
			if (expected == null || expected == latest) {
				return List.of();
			}
			return current.listings()
				.stream()
				.filter((listing) -> listing.revision() > expected || listing.revision() == latest)
				.map((listing) -> new Conflict(listing.application(), listing.profile(), null, listing.revision()))
				.limit(ChangeResult.MAX_CONFLICTS)
				.toList();
		}

		/**
		 * Return what this command would change.
		 * @param current the stored state of the sources, in the same order
		 */
		public List<Difference> differencesFrom(ConfigSources current) {
			List<Difference> differences = new ArrayList<>();
			for (int i = 0; i < this.sources.size(); i++) {
				SourceContent source = this.sources.get(i);
				ConfigListing stored = current.listings().get(i);
				Set<String> imported = source.texts().keySet();
				Overrides overrides = new Overrides();
				overrides.add(imported);
				Set<String> replaced = this.replace ? stored.entries().keySet()
						: overrides.of(stored.entries().keySet()).keySet();
				Map<String, Long> positions = Positions.of(imported,
						stored.inOrder()
							.stream()
							.filter((entry) -> !replaced.contains(entry.key()) || imported.contains(entry.key()))
							.toList());
				SortedSet<String> keys = new TreeSet<>(imported);
				keys.addAll(stored.entries().keySet());
				for (String key : keys) {
					EntryId id = new EntryId(source.application(), source.profile(), key);
					ConfigEntry entry = stored.entries().get(key);
					Content previous = (entry != null) ? entry.content() : null;
					Content next = (replaced.contains(key) || imported.contains(key)) ? source.get(key) : previous;
					long position = positions.getOrDefault(key, 0L);
					Precondition unchanged = Precondition.atRevision((entry != null) ? entry.revision() : 0);
					if (entry == null || !entry.content().equals(next) || entry.position() != position) {
						differences.add(new Difference(previous, (next != null)
								? Change.put(id, next, unchanged).at(position) : Change.delete(id, unchanged)));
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
	 * @param texts the plain values and ciphertexts by key, in the order of the file
	 * @param encryptionKeys the ID of the encryption key of each secret, by key
	 */
	public record SourceContent(String application, String profile, LinkedHashMap<String, String> texts,
			Map<String, String> encryptionKeys) {

		public @Nullable Content get(String key) {
			String text = this.texts.get(key);
			return (text != null) ? new Content(text, this.encryptionKeys.get(key)) : null;
		}

	}

	/**
	 * An entry that an import changes or moves.
	 *
	 * @param previous the stored value, or {@code null} if the entry is created
	 * @param change the change, on the condition that the entry is still the same
	 */
	public record Difference(@Nullable Content previous, Change change) {

		public EntryId id() {
			return this.change.id();
		}

		/**
		 * Return the new value, or {@code null} if the entry is deleted.
		 */
		public @Nullable Content next() {
			return this.change.content();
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
