package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Migrates the values that a command writes to keys which a background migration has
 * already passed, and will not visit again. A written value may be unmigrated if the
 * command has read an unmigrated entry, from which it may have copied the value. The same
 * holds if the command writes a key without reading it while the migration runs.
 */
final class MigrationsOfWrites {

	/** The migrations that have yet to visit an entry which the command has read. */
	private final Set<Migration<?, ?>> pending = new HashSet<>();

	/** The units of work, one for each group, that have used a map with migrations. */
	private final Set<UnitOfWork> works = new LinkedHashSet<>();

	private boolean disabled;

	/**
	 * Turn off the migration of writes, because the command is itself a migration batch.
	 */
	void disable() {
		this.disabled = true;
	}

	void usedBy(UnitOfWork work) {
		this.works.add(work);
	}

	void read(UnitOfWork work, TypedMap<?, ?> map, byte[] key) {
		map.migrations().stream().filter((migration) -> !migration.hasPassed(work, key)).forEach(this.pending::add);
	}

	/**
	 * Return whether the command has read an entry that this migration has yet to
	 * convert. Other maps' migrations with the same application level count too, because
	 * those maps may have the same value type, so values may be copied between them.
	 */
	boolean hasReadOldForm(Migration<?, ?> migration) {
		return this.pending.stream()
			.anyMatch((other) -> other == migration
					|| (other.map() != migration.map() && other.level() == migration.level()));
	}

	/**
	 * Apply the migration functions to the written values, on the handler's thread.
	 */
	void run() {
		if (this.disabled) {
			return;
		}
		// Select all entries before migrating any, so that the writes of a migration
		// function are not migrated in turn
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
	 * Return whether the background migration will miss a written key. It does if it has
	 * already passed the key. It may also miss a new key in another group, because that
	 * group does not see the key until the transaction commits, and can pass it earlier.
	 */
	private static boolean isMissed(Migration<?, ?> migration, UnitOfWork work, byte[] key, ManagedValue<?> value) {
		return migration.hasPassed(work, key) || (work.isRemote() && migration.mayRun(work) && value.value() != null
				&& !work.tree(migration.map().name()).contains(key));
	}

}
