package dev.viewstamped.internal.map;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.MapStatus.Phase;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * A command's changes to the maps that the library maintains for the application's maps:
 * indexes, expiry times and the {@link MapStatus}.
 */
public final class PendingTrees {

	/** Values precede their expiry times, from which listeners learn the cause. */
	private static final Comparator<String> ORDER = Comparator
		.comparing((String name) -> name.startsWith(LibraryNames.PREFIX))
		.thenComparing(Comparator.naturalOrder());

	private final UnitOfWork view;

	private final Map<String, PendingTree> trees = new TreeMap<>(ORDER);

	PendingTrees(UnitOfWork view) {
		this.view = view;
	}

	PendingTrees copy() {
		PendingTrees copy = new PendingTrees(this.view);
		this.trees.forEach((name, tree) -> copy.trees.put(name, tree.copy()));
		return copy;
	}

	public PendingTree tree(String name) {
		return this.trees.computeIfAbsent(name, (_) -> new PendingTree(name, this.view.tree(name), this.view.held()));
	}

	public void updateStatus(String map, UnaryOperator<MapStatus> update) {
		if (this.view.isRemote()) {
			// A transaction does not lock the status of another group's map, so it must
			// not write it. That group updates the status in acceptForeignChanges
			return;
		}
		setStatus(map, update.apply(MapStatus.decode(tree(MapStatus.MAP).get(MapStatus.keyOf(map)))));
	}

	/** Replace the status of a map of this group, including any pending update. */
	public void setStatus(String map, MapStatus status) {
		PendingTree statuses = tree(MapStatus.MAP);
		byte[] key = MapStatus.keyOf(map);
		statuses.change(key, statuses.get(key), status.equals(MapStatus.NONE) ? null : status.encode());
	}

	/**
	 * Remove an entry and its expiry time from a map that this release does not declare.
	 * The map's indexes are not updated, so they must already be marked as stale.
	 */
	public void removeEntry(String map, byte[] key) {
		byte[] before = tree(map).get(key);
		tree(map).change(key, before, null);
		EntryObserver observer = this.view.observer();
		if (observer != null) {
			observer.onChange(map, key, before, null, false);
		}
		new IndexTree(tree(ExpiryTimes.treeName(map))).set(key, List.of());
	}

	/**
	 * Set or remove an entry that another group has written.
	 * @param lockedNanos the time by which that group has judged whether it had expired
	 */
	public void setForeign(String name, byte[] key, byte @Nullable [] value, long lockedNanos) {
		tree(name).set(key, value);
		if (!name.startsWith(LibraryNames.PREFIX)
				&& new ExpiryTimes(this.view.tree(ExpiryTimes.treeName(name)), lockedNanos).isExpired(key)) {
			tree(name).markExpired(key);
		}
	}

	/**
	 * Update the status of a map's indexes for entries that another group has written.
	 * Any index that the writing group has not maintained is marked as stale.
	 * @param maintained the trees of the indexes that the writer has maintained
	 */
	public void acceptForeignChanges(String map, Collection<String> maintained) {
		boolean empty = this.view.tree(map).size() == 0;
		Phase initial = empty ? Phase.COMPLETE : Phase.STALE;
		updateStatus(map, (before) -> {
			// The writer may have another key type than the one that has emptied the map
			MapStatus status = empty ? before.withKeys(null) : before;
			for (Map.Entry<String, IndexStatus> index : before.indexes().entrySet()) {
				if (!maintained.contains(index.getKey())) {
					status = status.withIndex(index.getKey(), IndexStatus.of(Phase.STALE));
				}
			}
			for (String index : maintained) {
				if (!before.indexes().containsKey(index)) {
					status = status.withIndex(index, IndexStatus.of(initial));
				}
			}
			return status;
		});
	}

	void addTo(WriteSetWriter record) {
		this.trees.values().forEach((tree) -> tree.addTo(record));
	}

}
