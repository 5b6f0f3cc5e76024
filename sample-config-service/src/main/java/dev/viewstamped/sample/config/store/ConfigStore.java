package dev.viewstamped.sample.config.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.sample.config.store.ChangeResult.Conflict;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Component;

/**
 * The replicated store of configuration entries. Every write passes through
 * {@link #apply}, which commits the entries, their history and the audit record together.
 */
@Component
@EnableConfigurationProperties(StoreProperties.class)
class ConfigStore {

	/** How much history a write discards for each character that it adds at the quota. */
	private static final int ROOM_PER_CHARACTER = 8;

	private static final int ROOM_PER_ENTRY = 4096;

	/** What the largest entry leaves of a command, so that its export can be imported. */
	private static final int IMPORT_BYTES = 2048;

	private final ReplicatedMap<String, ConfigEntry> entries;

	private final ReplicatedMap<String, Long> revisions;

	/** The highest position that any entry has had. */
	private final ReplicatedValue<Long> lastPosition;

	private final History history;

	private final AuditLog audit;

	private final CommandContext context;

	private final long maxEntryBytes;

	ConfigStore(ReplicatedState state, History history, AuditLog audit, CommandContext context, VrProperties vr) {
		this.entries = state.map("entries", String.class, ConfigEntry.class);
		this.revisions = state.map("revisions", String.class, Long.class);
		this.lastPosition = state.value("last-position", Long.class, 0L);
		this.history = history;
		this.audit = audit;
		this.context = context;
		this.maxEntryBytes = vr.limits().commandSize().toBytes() - IMPORT_BYTES;
	}

	@ReplicatedCommand("config.apply")
	ChangeResult apply(ApplyChanges command) {
		List<Conflict> conflicts = conflicts(command);
		if (!conflicts.isEmpty()) {
			return ChangeResult.refused(conflicts);
		}
		// An import replaces whole lists, but a large one takes several commands
		ListCheck lists = new ListCheck(this.entries,
				command.action().equals(ApplyChanges.IMPORT) ? List.of() : command.changes());
		List<KeyChange> applied = new ArrayList<>();
		for (Change change : command.changes()) {
			ConfigEntry current = get(change.id());
			if (change.content() != null) {
				applied.add(write(change, change.content(), current, command));
			}
			else if (change.type() == Change.Type.DELETE && current != null) {
				applied.add(remove(current, command));
			}
		}
		lists.requireNoGaps();
		if (!applied.isEmpty()) {
			applied.forEach((change) -> this.revisions.put(EntryId.prefix(change.application(), change.profile()),
					this.context.opNumber()));
			if (applied.stream().allMatch((change) -> change.type() == KeyChange.Type.DELETED)) {
				applied.stream().map(KeyChange::application).distinct().forEach(this.audit::makeRoom);
			}
			this.audit.append(command.author(), command.action(), null, command.comment(), applied);
		}
		ConfigEntry written = (applied.size() == 1) ? get(applied.get(0).id()) : null;
		return ChangeResult.applied(this.context.opNumber(), applied, written);
	}

	private List<Conflict> conflicts(ApplyChanges command) {
		List<Conflict> conflicts = new ArrayList<>();

		for (Change change : command.changes()) {
			EntryId id = change.id();
			ConfigEntry current = get(id);
			if (!change.precondition().holdsFor(current)) {
				conflicts.add(new Conflict(id.application(), id.profile(), id.key(),
						(current != null) ? current.revision() : 0));
			}
		}
		return conflicts.stream().limit(ChangeResult.MAX_CONFLICTS).toList();
	}

	private KeyChange write(Change change, Content content, @Nullable ConfigEntry current, ApplyChanges command) {
		EntryId id = change.id();
		boolean wasSecret = current != null && current.content().secret();
		if (wasSecret && !content.secret() && !change.mayDeclassify()) {
			throw new RefusedChangeException("The entry '" + id.path() + "' is a secret. Send \"secret\":true to "
					+ "encrypt the new value, or \"secret\":false to store it as plain text");
		}
		if (JsonMapper.shared().writeValueAsBytes(id.path() + content.text()).length > this.maxEntryBytes) {
			throw new RefusedChangeException(
					"The entry '%s' has more than %s bytes. Shorten its value, or raise vr.limits.command-size"
						.formatted(id.path(), this.maxEntryBytes));
		}
		ConfigEntry entry = new ConfigEntry(id.application(), id.profile(), id.key(), content.text(),
				(current != null) ? current.version() + 1 : 1, this.context.opNumber(), command.comment(),
				this.context.time(), command.author(), content.encryptionKey(), position(change, current));
		Version version = Version.of(entry);
		this.entries.put(id.path(), entry);
		this.history.record(id.path(), current, version);
		if (content.secret() && !wasSecret) {
			this.history.discardPlainVersions(id.path());
		}
		if (FullState.isReported(this.context)) {
			this.history.discardDeletedEntries(id.application(),
					ROOM_PER_ENTRY + ROOM_PER_CHARACTER * version.textLength());
		}
		return new KeyChange(id.application(), id.profile(), id.key(),
				(current != null) ? KeyChange.Type.UPDATED : KeyChange.Type.CREATED,
				(current != null) ? current.revision() : 0);
	}

	private long position(Change change, @Nullable ConfigEntry current) {
		long last = this.lastPosition.get();
		long position = Objects.requireNonNullElse(change.position(),
				(current != null) ? current.position() : last + Positions.GAP);
		if (position > last) {
			this.lastPosition.set(position);
		}
		return position;
	}

	private KeyChange remove(ConfigEntry current, ApplyChanges command) {
		String path = current.id().path();
		this.entries.remove(path);
		if (FullState.isReported(this.context)) {
			this.history.trim(path, 0);
		}
		else {
			this.history.record(path, current, new Version(this.context.opNumber(), 0, null, command.comment(),
					command.author(), this.context.time(), current.position()));
		}
		return new KeyChange(current.application(), current.profile(), current.key(), KeyChange.Type.DELETED,
				current.revision());
	}

	@ReplicatedQuery("config.find")
	Optional<ConfigEntry> find(FindEntry query) {
		return Optional.ofNullable(get(new EntryId(query.application(), query.profile(), query.key())));
	}

	@ReplicatedQuery("config.list")
	ConfigListing list(FindEntries query) {
		Map<String, ConfigEntry> found = new LinkedHashMap<>();
		entries(EntryId.prefix(query.application(), query.profile())).values()
			.forEach((entry) -> found.put(entry.key(), entry));
		return new ConfigListing(query.application(), query.profile(), revisionOf(query.application(), query.profile()),
				found);
	}

	@ReplicatedQuery("config.sources")
	ConfigSources sources(FindSources query) {
		return new ConfigSources(query.sources().stream().map(this::list).toList());
	}

	@Nullable ConfigEntry get(EntryId id) {
		return this.entries.get(id.path());
	}

	EntryRange<String, ConfigEntry> entries(String prefix) {
		return this.entries.startingWith(prefix);
	}

	Stream<ConfigEntry> entriesAfter(String path) {
		return this.entries.range(path + Character.MIN_VALUE, null).values();
	}

	/**
	 * Return every source that has ever had an entry.
	 */
	Stream<Source> knownSources() {
		return this.revisions.entries().map((revision) -> {
			EntryId id = EntryId.ofPath(revision.getKey());
			return new Source(id.application(), id.profile(), revision.getValue());
		});
	}

	private long revisionOf(String application, String profile) {
		return this.revisions.getOrDefault(EntryId.prefix(application, profile), 0L);
	}

}
