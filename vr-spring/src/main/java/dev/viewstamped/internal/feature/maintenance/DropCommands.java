package dev.viewstamped.internal.feature.maintenance;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.internal.feature.maintenance.Inventory.MapType;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.MapStatus.Phase;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;

/**
 * Handles the commands with which operators drop maps and indexes that the primary does
 * not declare.
 */
public final class DropCommands {

	private final ReplicatedMaps maps;

	private final MaintenanceCommands maintenance;

	public DropCommands(ReplicatedMaps maps, MaintenanceCommands maintenance) {
		this.maps = maps;
		this.maintenance = maintenance;
	}

	/**
	 * Remove one batch of a map's entries. The map stays consistent between batches, in
	 * case a release declares it again before the drop completes. Its indexes are
	 * therefore marked stale first, and the record of their status is removed only after
	 * their data.
	 */
	@ReplicatedCommand
	DropOutcome dropMap(DropMap command) {
		String map = command.map();
		if (MapType.of(map, this.maps) != MapType.UNDECLARED) {
			return DropOutcome.DECLARED;
		}
		UnitOfWork work = this.maps.handlers().forWriting(map);
		MapStatus status = MapStatus.decode(work.tree(MapStatus.MAP).get(MapStatus.keyOf(map)));
		if (work.tree(map).size() == 0 && status.equals(MapStatus.NONE)) {
			return DropOutcome.NOT_FOUND;
		}
		status.indexes().keySet().forEach((tree) -> markStale(work, map, tree));
		Batch batch = this.maintenance.startBatch(command.maxEntries());
		for (Cursor cursor = KeyRange.ALL.cursor(work.tree(map)); cursor.next();) {
			byte[] key = cursor.key();
			if (!batch.tryAdd(key.length + cursor.value().length)) {
				return DropOutcome.UNFINISHED;
			}
			work.trees().removeEntry(map, key);
		}
		for (String tree : status.indexes().keySet()) {
			if (!MaintenanceCommands.removeAll(work, tree, false, batch)) {
				return DropOutcome.UNFINISHED;
			}
		}
		work.trees().updateStatus(map, (_) -> MapStatus.NONE);
		PartitionedMaps.update(work.trees(), map, -1);
		return DropOutcome.DROPPED;
	}

	/**
	 * Mark an index as stale, so that the {@link MaintenanceExtension} removes it. A name
	 * may belong to two indexes, if a release has changed whether the index is unique.
	 */
	@ReplicatedCommand
	DropOutcome dropIndex(DropIndex command) {
		TypedMap<?, ?> map = this.maps.find(command.map());
		if (map == null) {
			return DropOutcome.NOT_FOUND;
		}
		UnitOfWork work = this.maps.handlers().forWriting(map.name());
		Set<String> declared = new HashSet<>(command.declaredTrees());
		map.indexes().forEach((index) -> declared.add(index.treeName()));
		Predicate<String> hasName = (tree) -> MapIndex.nameOf(tree).equals(command.name());
		List<String> trees = map.status(work)
			.indexes()
			.keySet()
			.stream()
			.filter(hasName)
			.filter((tree) -> !declared.contains(tree))
			.toList();
		if (trees.isEmpty()) {
			return declared.stream().anyMatch(hasName) ? DropOutcome.DECLARED : DropOutcome.NOT_FOUND;
		}
		trees.forEach((tree) -> markStale(work, map.name(), tree));
		return DropOutcome.DROPPED;
	}

	private static void markStale(UnitOfWork work, String map, String tree) {
		work.trees().updateStatus(map, (status) -> status.withIndex(tree, IndexStatus.of(Phase.STALE)));
	}

	/**
	 * The outcome of a command that drops something.
	 */
	public enum DropOutcome {

		/** The map or index was dropped, and no further command is needed. */
		DROPPED,

		/** Entries remain, so the command must be sent again. */
		UNFINISHED,

		/** Nothing was changed, because the application declares the map or index. */
		DECLARED,

		/**
		 * The map or index does not exist, or the index's map is not declared.
		 */
		NOT_FOUND

	}

	/**
	 * Removes the next batch of a map.
	 *
	 * @param map the name of the map
	 * @param maxEntries the maximum number of entries
	 */
	@ReplicatedName("vr.maps.drop")
	public record DropMap(String map, int maxEntries) implements Command<DropOutcome> {

	}

	/**
	 * Starts the removal of an index.
	 *
	 * @param map the name of the map
	 * @param name the name of the index
	 * @param declaredTrees the storage names of the map's indexes that the sender's
	 * release declares, which must not be dropped
	 */
	@ReplicatedName("vr.maps.drop-index")
	public record DropIndex(String map, String name, List<String> declaredTrees) implements Command<DropOutcome> {

	}

}
