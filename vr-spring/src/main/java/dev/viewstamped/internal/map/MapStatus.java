package dev.viewstamped.internal.map;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import dev.viewstamped.internal.map.key.KeySchema;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The replicated status of a map's keys, indexes and migrations. It is part of the state,
 * so every reader finds the status that belongs to its snapshot.
 *
 * @param indexes the status of each index, by the name of its tree
 * @param migrations the status of each migration that has started, by name
 * @param keys how the keys are encoded, or {@code null} if that is not recorded
 */
public record MapStatus(Map<String, IndexStatus> indexes, Map<String, MigrationStatus> migrations,
		@Nullable KeySchema keys) {

	/** The name of the map that holds the status of all other maps. */
	public static final String MAP = "vr.maps";

	public static final MapStatus NONE = new MapStatus(Map.of(), Map.of(), null);

	public static byte[] keyOf(String map) {
		return map.getBytes(StandardCharsets.UTF_8);
	}

	public static MapStatus decode(byte @Nullable [] bytes) {
		return (bytes != null) ? JsonMapper.shared().readValue(bytes, MapStatus.class) : NONE;
	}

	/**
	 * Read the status of a map by name, even if this release does not declare the map.
	 */
	public static MapStatus in(Function<String, Tree> state, String map) {
		return decode(state.apply(MAP).get(keyOf(map)));
	}

	/**
	 * Return whether an index or a migration has work left.
	 */
	public boolean hasUnfinishedJob() {
		return this.indexes.values().stream().anyMatch((index) -> index.phase() != Phase.COMPLETE)
				|| this.migrations.values().stream().anyMatch((migration) -> migration.completedAt() == null);
	}

	byte[] encode() {
		return JsonMapper.shared().writeValueAsBytes(this);
	}

	/**
	 * Return a copy with the status of an index replaced, or removed if {@code null}.
	 */
	public MapStatus withIndex(String tree, @Nullable IndexStatus status) {
		Map<String, IndexStatus> changed = new TreeMap<>(this.indexes);
		changed.compute(tree, (_, _) -> status);
		return new MapStatus(changed, this.migrations, this.keys);
	}

	public MapStatus withMigration(String name, MigrationStatus status) {
		Map<String, MigrationStatus> changed = new TreeMap<>(this.migrations);
		changed.put(name, status);
		return new MapStatus(this.indexes, changed, this.keys);
	}

	public MapStatus withKeys(@Nullable KeySchema schema) {
		return new MapStatus(this.indexes, this.migrations, schema);
	}

	/**
	 * The phases of an index.
	 */
	public enum Phase {

		/**
		 * The index has missed changes. Commands ignore it, and its tree is being
		 * emptied.
		 */
		STALE,

		/** Commands maintain the index while the existing entries are being added. */
		BUILDING,

		/** The index contains all entries. */
		COMPLETE

	}

	/**
	 * The status of an index.
	 *
	 * @param phase the phase
	 * @param position the position of the last entry that the build has added
	 * @param processed the number of entries that the build has added
	 * @param failure why the build cannot continue
	 */
	public record IndexStatus(Phase phase, @Nullable String position, long processed, @Nullable String failure) {

		public static IndexStatus of(Phase phase) {
			return new IndexStatus(phase, null, 0, null);
		}

	}

	/**
	 * The status of a migration.
	 *
	 * @param level the application level of the migration
	 * @param position the position of the last entry that was migrated
	 * @param processed the number of entries that were migrated
	 * @param startedAt the time of the first batch
	 * @param completedAt the time of the last batch, or {@code null} if entries remain
	 * @param failure why the migration has stopped
	 */
	public record MigrationStatus(int level, @Nullable String position, long processed, Instant startedAt,
			@Nullable Instant completedAt, @Nullable String failure) {
	}

}
