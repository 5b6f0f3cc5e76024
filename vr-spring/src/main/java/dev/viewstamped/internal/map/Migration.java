package dev.viewstamped.internal.map;

import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import org.jspecify.annotations.Nullable;

/**
 * A migration that the application has declared.
 *
 * @param map the map whose entries are migrated
 * @param name the name, which is unique within the map
 * @param level the application level from which the migration may run
 * @param function returns the new form of a value, or is {@code null} if this release
 * only requires that an earlier one has run the migration
 * @param <K> the key type
 * @param <V> the value type
 */
public record Migration<K, V>(TypedMap<K, V> map, String name, int level,
		@Nullable BiFunction<? super K, ? super V, ? extends V> function) {

	/**
	 * Migrate one entry as part of a batch. An expired entry is removed instead.
	 */
	public void apply(UnitOfWork work, byte[] key) {
		work.migrationsOfWrites().disable();
		Partition partition = this.map.partitionAt(key);
		if (partition != null) {
			work.restrictTo(Scope.of(new Footprint(Set.of(partition), false)));
		}
		if (work.contains(this.map, key)) {
			rewrite(work, key);
		}
		else {
			work.remove(this.map, key);
		}
	}

	void rewrite(UnitOfWork work, byte[] key) {
		V value = work.getForMigration(this.map, key);
		if (value != null) {
			V migrated = Objects.requireNonNull(this.function).apply(this.map.keyCodec().decode(key), value);
			// The function may have removed the entry, for example to change its key
			if (work.contains(this.map, key)) {
				Objects.requireNonNull(migrated, "The migration returned null instead of a value");
				work.replace(this.map, key, migrated).markMigrated();
			}
		}
	}

	/**
	 * Return the stored status, or {@code null} if this migration has not started.
	 */
	public MapStatus.@Nullable MigrationStatus status(StateView view) {
		return this.map.status(view).migrations().get(this.name);
	}

	/**
	 * Return whether the migration's background batches have already passed a key.
	 */
	boolean hasPassed(StateView view, byte[] key) {
		MapStatus.MigrationStatus status = status(view);
		return status != null
				&& (status.completedAt() != null || !KeyRange.ALL.afterPosition(status.position()).contains(key));
	}

	public boolean isComplete(StateView view) {
		MapStatus.MigrationStatus status = status(view);
		return status != null && status.completedAt() != null;
	}

	/**
	 * Return whether the map has entries that this release can neither read nor migrate.
	 */
	public boolean isMissing(StateView view) {
		return this.function == null && !isComplete(view) && view.tree(this.map.name()).size() > 0;
	}

	public String describeMissing() {
		return ("The map '%s' cannot be used, because its migration '%s' has not run on its entries, and this "
				+ "release only requires it. Deploy a release that declares it with migrate()")
			.formatted(this.map.name(), this.name);
	}

	/**
	 * Return whether all groups have reached this migration's application level.
	 */
	public boolean mayRun(StateView view) {
		return PartitionedMaps.commonLevel(view) >= this.level;
	}

	/**
	 * Return whether this migration must wait for a transaction that took its locks at an
	 * earlier application level, and so may still write unmigrated values.
	 */
	public boolean awaitsTransaction(StateView view) {
		return this.map.isPartitioned() && PartitionedMaps.hasLockOfEarlierLevel(view);
	}

	@Override
	public String toString() {
		return "migration '%s' of '%s'".formatted(this.name, this.map.name());
	}

}
