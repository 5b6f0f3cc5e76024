package dev.viewstamped.internal.protocol.state;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Test utilities that split and merge snapshots.
 */
public final class SnapshotParts {

	private SnapshotParts() {
	}

	/**
	 * Extract some of the maps of a snapshot.
	 * @param snapshot the snapshot
	 * @param names selects the maps by name
	 * @return a snapshot of the selected maps
	 */
	public static Snapshot part(Snapshot snapshot, Predicate<String> names) {
		TreeMap<String, PageTree> maps = new TreeMap<>();
		snapshot.mapNames().stream().filter(names).forEach((name) -> maps.put(name, snapshot.map(name)));
		return Snapshot.of(maps);
	}

	/**
	 * Merge two snapshots that have no map in common.
	 * @return a snapshot with the maps of both
	 */
	public static Snapshot union(Snapshot first, Snapshot second) {
		TreeMap<String, PageTree> maps = new TreeMap<>();
		first.mapNames().forEach((name) -> maps.put(name, first.map(name)));
		second.mapNames().forEach((name) -> maps.put(name, second.map(name)));
		return Snapshot.of(maps);
	}

	/**
	 * Return the maps of a read as a snapshot that does not count as holding old pages.
	 */
	public static Snapshot of(ReadSnapshot read) {
		SortedMap<String, PageTree> maps = new TreeMap<>();
		read.mapNames().forEach((name) -> maps.put(name, read.map(name)));
		return Snapshot.of(maps);
	}

}
