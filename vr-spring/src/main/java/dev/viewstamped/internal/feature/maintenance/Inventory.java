package dev.viewstamped.internal.feature.maintenance;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.MapStatus.MigrationStatus;
import dev.viewstamped.internal.map.MapStatus.Phase;
import dev.viewstamped.internal.map.Migration;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * The maps, indexes and migrations that a state contains or a release declares.
 *
 * @param maps the maps, ordered by name
 * @param indexes the indexes, ordered by map
 * @param migrations the migrations, ordered by level
 */
public record Inventory(List<MapSummary> maps, List<IndexSummary> indexes, List<MigrationSummary> migrations) {

	/**
	 * Compare a state with the declarations of this release. The cost does not depend on
	 * the number of entries.
	 */
	public static Inventory of(StateView state, ReplicatedMaps declared) {
		SortedMap<String, MapStatus> statuses = statusesOfAllMaps(state, declared);
		List<MapSummary> maps = new ArrayList<>();
		List<IndexSummary> indexes = new ArrayList<>();
		statuses.forEach((name, status) -> {
			TypedMap<?, ?> map = declared.find(name);
			List<IndexSummary> own = indexesOf(state, name, map, status);
			Tree entries = state.tree(name);
			ExpiryTimes expiry = state.expiry(name);
			maps.add(new MapSummary(name, MapType.of(name, declared), entries.size(), entries.sizeBytes(),
					expiry.count(), expiry.tree().sizeBytes(), own.stream().mapToLong(IndexSummary::bytes).sum()));
			indexes.addAll(own);
		});
		return new Inventory(maps, indexes, migrationsOf(state, declared, statuses));
	}

	@SuppressWarnings("JdkObsolete") // A false positive for SortedMap.keySet()
	private static SortedMap<String, MapStatus> statusesOfAllMaps(StateView state, ReplicatedMaps declared) {
		SortedMap<String, MapStatus> statuses = new TreeMap<>();
		state.treeNames().forEach((name) -> statuses.put(name, MapStatus.NONE));
		declared.all().forEach((map) -> statuses.put(map.name(), MapStatus.NONE));
		for (Cursor cursor = KeyRange.ALL.cursor(state.tree(MapStatus.MAP)); cursor.next();) {
			MapStatus status = MapStatus.decode(cursor.value());
			// The key type alone is no reason to list a map that is empty and undeclared
			if (!status.withKeys(null).equals(MapStatus.NONE)) {
				statuses.put(new String(cursor.key(), StandardCharsets.UTF_8), status);
			}
		}
		// Indexes and expiry times are stored like maps. Do not list them as such
		Map.copyOf(statuses).forEach((name, status) -> {
			statuses.remove(ExpiryTimes.treeName(name));
			status.indexes().keySet().forEach(statuses::remove);
		});
		return statuses;
	}

	private static List<IndexSummary> indexesOf(StateView state, String name, @Nullable TypedMap<?, ?> map,
			MapStatus status) {
		SortedMap<String, IndexStatus> all = new TreeMap<>(status.indexes());
		if (map != null) {
			map.indexes().forEach((index) -> all.putIfAbsent(index.treeName(), IndexStatus.of(index.phase(state))));
		}
		List<IndexSummary> indexes = new ArrayList<>();
		all.forEach((tree,
				index) -> indexes.add(new IndexSummary(name, MapIndex.nameOf(tree), MapIndex.isUnique(tree),
						map != null && map.indexStoredIn(tree) != null, index.phase(),
						progress(index.phase() == Phase.COMPLETE, index.processed(), state.tree(name)),
						state.tree(tree).sizeBytes(), index.failure())));
		return indexes;
	}

	private static List<MigrationSummary> migrationsOf(StateView state, ReplicatedMaps declared,
			Map<String, MapStatus> statuses) {
		List<MigrationSummary> migrations = new ArrayList<>();
		Set<List<String>> known = new HashSet<>();
		Migration<?, ?> unfinished = null;
		for (Migration<?, ?> migration : declared.migrations()) {
			String map = migration.map().name();
			MigrationSummary summary = migration.isMissing(state)
					? new MigrationSummary(map, migration.name(), migration.level(), true, MigrationState.MISSING, null,
							false, 0, 0, null, null, migration.describeMissing())
					: summarize(state, map, migration.name(), migration.level(), true, migration.status(state),
							obstacle(migration, unfinished, state));
			if (unfinished == null && summary.state() != MigrationState.COMPLETED) {
				unfinished = migration;
			}
			migrations.add(summary);
			known.add(List.of(map, migration.name()));
		}
		statuses.forEach((map, stored) -> stored.migrations().forEach((name, status) -> {
			if (!known.contains(List.of(map, name))) {
				migrations
					.add(summarize(state, map, name, status.level(), false, status, "a release that declares it"));
			}
		}));
		migrations.sort(Comparator.comparingInt(MigrationSummary::level));
		return migrations;
	}

	/**
	 * Return what keeps a migration from running, if anything.
	 * @param unfinished the first of the earlier migrations that is not complete
	 */
	private static @Nullable String obstacle(Migration<?, ?> migration, @Nullable Migration<?, ?> unfinished,
			StateView state) {
		if (!migration.mayRun(state)) {
			return "level " + migration.level();
		}
		return (unfinished != null) ? unfinished.toString() : null;
	}

	private static MigrationSummary summarize(StateView state, String map, String name, int level, boolean declared,
			@Nullable MigrationStatus status, @Nullable String obstacle) {
		MigrationState active = (obstacle != null) ? MigrationState.WAITING : MigrationState.RUNNING;
		boolean awaitsLevel = declared && PartitionedMaps.commonLevel(state) < level;
		if (status == null) {
			return new MigrationSummary(map, name, level, declared, active, obstacle, awaitsLevel, 0, 0, null, null,
					null);
		}
		boolean completed = status.completedAt() != null;
		MigrationState unfinished = (status.failure() != null) ? MigrationState.FAILED : active;
		return new MigrationSummary(map, name, level, declared, completed ? MigrationState.COMPLETED : unfinished,
				completed ? null : obstacle, !completed && awaitsLevel, status.processed(),
				progress(completed, status.processed(), state.tree(map)), status.startedAt(), status.completedAt(),
				status.failure());
	}

	/**
	 * Return the progress from 0 to 1, rounded down to a whole percent. It is an
	 * estimate, because commands add and remove entries meanwhile.
	 */
	private static double progress(boolean complete, long processed, Tree entries) {
		return complete ? 1 : Math.min(99, 100 * processed / Math.max(1, entries.size())) / 100.0;
	}

	public Stream<MapSummary> undeclaredMaps() {
		return this.maps.stream().filter((map) -> map.kind() == MapType.UNDECLARED);
	}

	public Stream<IndexSummary> declaredIndexes() {
		return this.indexes.stream().filter(IndexSummary::declared);
	}

	public Stream<MigrationSummary> declaredMigrations() {
		return this.migrations.stream().filter(MigrationSummary::declared);
	}

	/**
	 * Explain each migration that is {@link MigrationState#MISSING}.
	 */
	public Stream<String> missingMigrations() {
		return this.migrations.stream()
			.filter((migration) -> migration.state() == MigrationState.MISSING)
			.map((migration) -> String.valueOf(migration.failure()));
	}

	/**
	 * Return a warning for each completed migration of a declared map that this release
	 * has deleted without calling {@code requireMigration}.
	 */
	public Stream<String> forgottenMigrations() {
		return this.migrations.stream()
			.filter((migration) -> !migration.declared() && migration.state() == MigrationState.COMPLETED
					&& undeclaredMaps().noneMatch((map) -> map.name().equals(migration.map())))
			.map((migration) -> ("This release has deleted a migration of '%s', and would misread a backup from "
					+ "before it. Declare requireMigration(\"%s\", %s)")
				.formatted(migration.map(), migration.name(), migration.level()));
	}

	/**
	 * The owner of a map: this release, the library, or another release.
	 */
	public enum MapType {

		/** This release of the application declares the map. */
		APPLICATION,

		/** The map belongs to a feature of the library, which need not be enabled. */
		LIBRARY,

		/** Another release of the application has written the map. */
		UNDECLARED;

		public static MapType of(String map, ReplicatedMaps declared) {
			if (map.startsWith(LibraryNames.PREFIX)) {
				return LIBRARY;
			}
			return (declared.find(map) != null) ? APPLICATION : UNDECLARED;
		}

	}

	/**
	 * The states of a migration.
	 */
	public enum MigrationState {

		WAITING, RUNNING, FAILED, COMPLETED,

		/**
		 * The map has entries that need this migration, but this release no longer has
		 * the migration's code, so it cannot read them.
		 */
		MISSING

	}

	/**
	 * The size of a map, as the quota counts it.
	 *
	 * @param name the name
	 * @param kind whom it belongs to
	 * @param entries the number of entries, including expired ones that have not been
	 * removed
	 * @param bytes the size of the entries
	 * @param expiringEntries the number of entries that have an expiry time
	 * @param expiryBytes the size of the expiry times
	 * @param indexBytes the size of the indexes
	 */
	public record MapSummary(String name, MapType kind, long entries, long bytes, long expiringEntries,
			long expiryBytes, long indexBytes) {

		public long totalBytes() {
			return this.bytes + this.expiryBytes + this.indexBytes;
		}

		@Override
		public String toString() {
			return "'%s' (%s entries, %s bytes)".formatted(this.name, this.entries, totalBytes());
		}

	}

	/**
	 * The status of an index.
	 *
	 * @param map the name of the map
	 * @param name the name of the index
	 * @param unique whether it is unique
	 * @param declared whether this release declares it
	 * @param phase the phase
	 * @param progress the fraction of the entries that it contains
	 * @param bytes its size
	 * @param failure why its build has stopped; the text may contain keys
	 */
	public record IndexSummary(String map, String name, boolean unique, boolean declared, Phase phase, double progress,
			long bytes, @Nullable String failure) {

	}

	/**
	 * The status of a migration.
	 *
	 * @param map the name of the map
	 * @param name the name of the migration
	 * @param level its application level
	 * @param declared whether this release declares it
	 * @param state the state
	 * @param waitingFor what keeps it from running
	 * @param awaitsLevel whether the group has yet to enable its level
	 * @param processed the number of entries that were migrated
	 * @param progress the fraction of the entries that were migrated
	 * @param startedAt the time of its first batch
	 * @param completedAt the time of its last batch
	 * @param failure why it has stopped; the text may contain a key
	 */
	public record MigrationSummary(String map, String name, int level, boolean declared, MigrationState state,
			@Nullable String waitingFor, boolean awaitsLevel, long processed, double progress,
			@Nullable Instant startedAt, @Nullable Instant completedAt, @Nullable String failure) {

		/**
		 * Return {@link #waitingFor}. If that is the level, add when the group raises it.
		 */
		public @Nullable String explainWait(@Nullable ReplicaReport replica) {
			if (replica == null || !this.awaitsLevel) {
				return this.waitingFor;
			}
			UpgradeReport upgrade = replica.membership().upgrade();
			if (upgrade.build().newest().level() < this.level) {
				return "%s. Deploy a release with vr.application.level=%s".formatted(this.waitingFor, this.level);
			}
			if (upgrade.possible().level() < this.level || upgrade.waitingFor() == null) {
				return this.waitingFor + ", which takes effect once all replicas have had it for vr.upgrade.soak. "
						+ "When they all have it, POST /actuator/vr/upgrade ends that wait";
			}
			return "%s, which waits for %s. To skip the rest of vr.upgrade.soak, and give up the rollback, POST /actuator/vr/upgrade"
				.formatted(this.waitingFor, upgrade.waitingFor());
		}

	}

}
