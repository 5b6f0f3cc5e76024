package dev.viewstamped.internal.service.map;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.protocol.state.WriteSetWriter;

/**
 * A command's changes to the maps that the library maintains for the application's maps:
 * indexes, expiry times and the {@link MapStatus}.
 */
public final class PendingTrees {

	private final StateView view;

	private final Map<String, PendingTree> trees = new TreeMap<>();

	PendingTrees(StateView view) {
		this.view = view;
	}

	PendingTrees copy() {
		PendingTrees copy = new PendingTrees(this.view);
		this.trees.forEach((name, tree) -> copy.trees.put(name, tree.copy()));
		return copy;
	}

	public PendingTree tree(String name) {
		return this.trees.computeIfAbsent(name, (key) -> new PendingTree(name, this.view.tree(name)));
	}

	/**
	 * Change the status of a map.
	 */
	public void updateStatus(String map, UnaryOperator<MapStatus> update) {
		PendingTree statuses = tree(MapStatus.MAP);
		byte[] key = MapStatus.keyOf(map);
		byte[] before = statuses.get(key);
		MapStatus updated = update.apply(MapStatus.decode(before));
		statuses.change(key, before, updated.equals(MapStatus.NONE) ? null : updated.encode());
	}

	/**
	 * Remove an entry and its expiry time from a map that this release does not declare.
	 * The indexes of the map must be stale.
	 */
	public void removeEntry(String map, byte[] key) {
		tree(map).change(key, tree(map).get(key), null);
		new IndexTree(tree(ExpiryTimes.treeName(map))).set(key, List.of());
	}

	void addTo(WriteSetWriter record) {
		this.trees.values().forEach((tree) -> tree.addTo(record));
	}

}
