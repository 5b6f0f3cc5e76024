package dev.viewstamped.internal.protocol.state;

import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Takes snapshots apart, and puts them together.
 */
public final class SnapshotParts {

	private SnapshotParts() {
	}

	/**
	 * Some maps of a snapshot.
	 * @param snapshot the snapshot
	 * @param names the names of these maps
	 * @return a snapshot of them
	 */
	public static Snapshot part(Snapshot snapshot, Predicate<String> names) {
		TreeMap<String, PageTree> maps = new TreeMap<>();
		snapshot.mapNames().stream().filter(names).forEach((name) -> maps.put(name, snapshot.map(name)));
		return Snapshot.of(maps);
	}

	/**
	 * The maps of two snapshots, which have none in common.
	 * @param first a snapshot
	 * @param second another one
	 * @return a snapshot of both
	 */
	public static Snapshot union(Snapshot first, Snapshot second) {
		TreeMap<String, PageTree> maps = new TreeMap<>();
		first.mapNames().forEach((name) -> maps.put(name, first.map(name)));
		second.mapNames().forEach((name) -> maps.put(name, second.map(name)));
		return Snapshot.of(maps);
	}

}
