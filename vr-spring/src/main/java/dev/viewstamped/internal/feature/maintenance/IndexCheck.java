package dev.viewstamped.internal.feature.maintenance;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.map.EntryCheck;
import dev.viewstamped.internal.map.IndexGuard;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares all entries of a map with its index functions whenever another release may
 * have written the indexes, and has the primary rebuild those that disagree. It does so
 * once for each index, because a function that is not deterministic would never agree.
 */
final class IndexCheck {

	private final ReplicatedMaps maps;

	private final VrOperations operations;

	private final Set<String> due = ConcurrentHashMap.newKeySet();

	/** The maps of which more entries have changed than their guards keep. */
	private final Set<String> overflowed = ConcurrentHashMap.newKeySet();

	private final Set<String> rebuilt = new HashSet<>();

	IndexCheck(ReplicatedMaps maps, VrOperations operations) {
		this.maps = maps;
		this.operations = operations;
	}

	/**
	 * Forget what is known about a map's indexes, which may have been rebuilt. Any thread
	 * may call this.
	 * @return whether it has any
	 */
	boolean forget(@Nullable TypedMap<?, ?> map) {
		if (map == null || !hasIndexes(map)) {
			return false;
		}
		this.due.add(map.name());
		map.indexGuard().record(null);
		return true;
	}

	/** Have all indexes checked again. Any thread may call this. */
	void doubtAll() {
		this.maps.all().stream().filter(IndexCheck::hasIndexes).forEach((map) -> {
			this.due.add(map.name());
			map.indexGuard().doubt();
		});
	}

	static boolean hasIndexes(TypedMap<?, ?> map) {
		return !map.indexes().isEmpty() && !map.isOfLibrary();
	}

	/**
	 * Follow the entries that other primaries change, so that a promotion finds them
	 * checked.
	 * @param ownEntry whether this replica has executed the entry that it applies
	 * @param onChanged called on the replica's loop
	 */
	void watch(ChangeFeed changes, BooleanSupplier ownEntry, Runnable onChanged) {
		this.maps.all().stream().filter(IndexCheck::hasIndexes).forEach((map) -> changes.watch(map.name(), (key) -> {
			if (!ownEntry.getAsBoolean()) {
				if (!map.indexGuard().onChanged(key)) {
					this.overflowed.add(map.name());
				}
				onChanged.run();
			}
		}));
	}

	/**
	 * Check the entries that other primaries have changed.
	 * @return whether that has made a check of all entries due
	 */
	boolean checkChanged() {
		boolean found = false;
		for (TypedMap<?, ?> map : this.maps.all()) {
			IndexGuard guard = map.indexGuard();
			List<byte[]> keys = map.isRefused() ? List.of() : guard.changedKeys();
			if (!keys.isEmpty() && (!this.operations.read(ReadOptions.linearizable(),
					() -> guard.checkChanged(keys, this.maps.handlers().forReading(MapStatus.MAP)))
					|| this.overflowed.remove(map.name()))) {
				found |= this.due.add(map.name());
			}
		}
		return found;
	}

	/** Check a map in full if that is due, and return the result. */
	@Nullable EntryCheck<?> runIfDue(TypedMap<?, ?> map, boolean primary) {
		if (!this.due.remove(map.name())) {
			return null;
		}
		boolean settled = false;
		try {
			EntryCheck<?> check = this.operations.read(ReadOptions.stale(),
					() -> EntryCheck.ofAll(map, this.maps.handlers().forReading(MapStatus.MAP)));
			map.indexGuard().record(check.disagreeingTrees());
			for (String tree : check.disagreeingTrees()) {
				RunBatch restart = new RunBatch(new Job(Job.Kind.INDEX, map.name(), tree), RunBatch.RESTART);
				if (primary && !this.rebuilt.contains(tree) && this.operations.execute(restart) > 0) {
					this.rebuilt.add(tree);
				}
			}
			settled = check.disagreeingTrees().isEmpty();
			return check;
		}
		finally {
			if (!settled) {
				this.due.add(map.name());
			}
		}
	}

}
