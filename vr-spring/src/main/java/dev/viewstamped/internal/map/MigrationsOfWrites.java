package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Migrates the values that one command writes to keys which the batches of a migration
 * will not visit any more. Such a value may have the old form if the command has read an
 * entry that is yet to be migrated, in any map or group, or if it replaces an entry
 * without reading it while the migration runs. An update of a migrated entry cannot.
 */
final class MigrationsOfWrites {

	/** The migrations that have yet to visit an entry which the command has read. */
	private final Set<Migration<?, ?>> pending = new HashSet<>();

	/** The units of work, one for each group, that have used a map with migrations. */
	private final Set<UnitOfWork> works = new LinkedHashSet<>();

	private boolean disabled;

	/**
	 * Leave the writes as they are, because they are those of a migration's function.
	 */
	void disable() {
		this.disabled = true;
	}

	void usedBy(UnitOfWork work) {
		this.works.add(work);
	}

	/**
	 * Record that the command has read a stored entry.
	 */
	void read(UnitOfWork work, TypedMap<?, ?> map, byte[] key) {
		map.migrations().stream().filter((migration) -> !migration.hasPassed(work, key)).forEach(this.pending::add);
	}

	/**
	 * Return whether the command may have read what is the old form for a migration. Maps
	 * with the same kind of values are migrated at the same level.
	 */
	boolean hasReadOldForm(Migration<?, ?> migration) {
		return this.pending.stream()
			.anyMatch((other) -> other == migration
					|| (other.map() != migration.map() && other.level() == migration.level()));
	}

	/**
	 * Run the functions, on the thread of the handler.
	 */
	void run() {
		if (this.disabled) {
			return;
		}
		// What a function writes is not migrated again, so select all entries first
		List<Runnable> rewrites = new ArrayList<>();
		this.works.forEach((work) -> work.managedMaps().forEach((managed) -> select(work, managed, rewrites)));
		rewrites.forEach(Runnable::run);
	}

	private void select(UnitOfWork work, ManagedMap<?> managed, List<Runnable> rewrites) {
		for (Migration<?, ?> migration : managed.map().migrations()) {
			boolean hasRead = hasReadOldForm(migration);
			if (!hasRead && migration.isComplete(work)) {
				continue;
			}
			managed.touched().forEach((key, value) -> {
				if ((hasRead || !value.wasRead()) && isMissed(migration, work, key, value) && managed.isWritten(key)) {
					rewrites.add(() -> migration.rewrite(work, key));
				}
			});
		}
	}

	/**
	 * Until another group applies the changes, its batches continue, and wait only for
	 * the locked entries that exist.
	 */
	private static boolean isMissed(Migration<?, ?> migration, UnitOfWork work, byte[] key, ManagedValue<?> value) {
		return migration.hasPassed(work, key) || (work.isRemote() && migration.mayRun(work) && value.value() != null
				&& !work.tree(migration.map().name()).contains(key));
	}

}
