package dev.viewstamped.sample.config.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CursorPage;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Queries on the versions of entries, and the command that prunes them.
 */
@Component
public class Versions {

	/** Limits the size of a page. */
	private static final int MAX_PAGE_CHARACTERS = 2 * 1024 * 1024;

	/** Limits the work of one command, counted in entries and versions. */
	private static final int MAX_PRUNING_STEPS = 2000;

	private final ConfigStore store;

	private final History history;

	private final AuditLog audit;

	Versions(ConfigStore store, History history, AuditLog audit) {
		this.store = store;
		this.history = history;
		this.audit = audit;
	}

	@ReplicatedQuery("history.page")
	VersionPage page(FindVersions query) {
		Iterator<Version> older = before(query.id(), query.before()).iterator();
		List<Version> found = new ArrayList<>();
		long characters = 0;
		while (older.hasNext() && found.size() < query.size() && characters < MAX_PAGE_CHARACTERS) {
			Version version = older.next();
			found.add(version);
			characters += version.textLength();
		}
		return new VersionPage(found, older.hasNext() ? older.next() : null);
	}

	@ReplicatedQuery("history.version")
	Optional<Version> version(FindVersion query) {
		return before(query.id(), query.revision() + 1).findFirst()
			.filter((version) -> version.revision() == query.revision());
	}

	private Stream<Version> before(EntryId id, long revision) {
		ConfigEntry entry = this.store.get(id);
		Version current = (entry != null) ? Version.of(entry) : this.history.deletion(id.path());
		return Stream.concat(Stream.ofNullable(current).filter((version) -> version.revision() < revision),
				this.history.of(id.path(), revision));
	}

	@ReplicatedQuery("history.deleted")
	CursorPage<DeletedEntry> deleted(FindDeletedEntries query) {
		return this.history.deletions(EntryId.prefix(query.application(), query.profile()))
			.page(query.cursor(), query.size(), (path, deletion) -> new DeletedEntry(EntryId.ofPath(path).key(),
					deletion.revision(), deletion.author(), deletion.time()));
	}

	@ReplicatedCommand("history.prune")
	PruningStep prune(PruneHistory command) {
		List<String> names = command.names();
		String target = names.isEmpty() ? "all applications" : "'" + String.join("/", names) + "'";
		PruningStep step = (names.size() == 3)
				? new PruningStep(this.history.trim(String.join("/", names), command.retained()), null)
				: prune(names.isEmpty() ? "" : EntryId.prefix(names.toArray(String[]::new)), command);
		if (step.discarded() > 0) {
			this.audit.append(command.author(), "prune", names.isEmpty() ? null : names.get(0),
					"Discarded %s earlier versions of %s".formatted(step.discarded(), target), List.of());
		}
		return step;
	}

	private PruningStep prune(String prefix, PruneHistory command) {
		String last = Objects.requireNonNullElse(command.after(), prefix);
		int discarded = 0;
		for (int visited = 0; visited + discarded < MAX_PRUNING_STEPS; visited++) {
			Optional<String> next = this.history.pathAfter(last).filter((path) -> path.startsWith(prefix));
			if (next.isEmpty()) {
				return new PruningStep(discarded, null);
			}
			last = next.get();
			discarded += this.history.trim(last, command.retained());
		}
		return new PruningStep(discarded, last);
	}

	/**
	 * Query for a page of the versions of an entry, including the current one.
	 *
	 * @param id the entry
	 * @param before the revision before which the page starts
	 * @param size the maximum number of versions
	 */
	public record FindVersions(EntryId id, long before, int size) implements Query<VersionPage> {

	}

	/**
	 * Result of {@link FindVersions}.
	 *
	 * @param versions the versions, newest first
	 * @param next the first version of the next page, or {@code null} if this is the last
	 */
	public record VersionPage(List<Version> versions, @Nullable Version next) {

	}

	/**
	 * Query for one version of an entry.
	 *
	 * @param id the entry
	 * @param revision the revision of the version
	 */
	public record FindVersion(EntryId id, long revision) implements Query<Optional<Version>> {

	}

	/**
	 * Query for the deleted entries of a source that can still be restored.
	 *
	 * @param application the name of the application
	 * @param profile the profile
	 * @param cursor the cursor of the previous page, or {@code null} for the first page
	 * @param size the maximum number of entries
	 */
	public record FindDeletedEntries(String application, String profile, @Nullable String cursor,
			int size) implements Query<CursorPage<DeletedEntry>> {

	}

	/**
	 * A deleted entry.
	 *
	 * @param key the key
	 * @param revision the revision of the deletion
	 * @param author the user who deleted it, if known
	 * @param time the replicated time of the deletion
	 */
	public record DeletedEntry(String key, long revision, @Nullable String author, Instant time) {

	}

	/**
	 * Command that discards a bounded number of earlier versions.
	 *
	 * @param names what to prune: nothing for all applications, or an application,
	 * optionally followed by a profile and a key
	 * @param retained the number of earlier versions to retain for each key
	 * @param after where the previous step ended, or {@code null} for the first step
	 * @param author the user name, if known
	 */
	public record PruneHistory(List<String> names, int retained, @Nullable String after,
			@Nullable String author) implements Command<PruningStep> {

	}

	/**
	 * Result of {@link PruneHistory}.
	 *
	 * @param discarded the number of discarded versions
	 * @param resumeAfter where to continue, or {@code null} if pruning is complete
	 */
	public record PruningStep(int discarded, @Nullable String resumeAfter) {

	}

}
