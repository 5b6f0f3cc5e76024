package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated state, which consists of named maps. Only one thread at a time may
 * create or modify maps, take snapshots or restore them.
 */
public final class StateMaps {

	private final Map<String, StateMap> maps = new HashMap<>();

	/** The maps that count towards the quota. */
	private final List<CountedMap> counted = new ArrayList<>();

	private final StateLayout layout;

	/**
	 * Create an empty state in which every map counts as an application map.
	 */
	public StateMaps() {
		this(StateLayout.UNDIVIDED);
	}

	public StateMaps(StateLayout layout) {
		this.layout = layout;
	}

	public StateLayout layout() {
		return this.layout;
	}

	/**
	 * Return the map with the given name, creating it if necessary.
	 * @return the map, which is the same instance for the lifetime of this state
	 */
	public StateMap map(String name) {
		StateMap map = this.maps.get(name);
		return (map != null) ? map : create(name);
	}

	private StateMap create(String name) {
		StateMap map = new StateMap();
		this.maps.put(name, map);
		StateArea area = this.layout.areaOf(name);
		if (area != null) {
			this.counted.add(new CountedMap(area, map));
		}
		return map;
	}

	/**
	 * Return the current entries of a map, without creating the map.
	 * @return the entries, which are valid only until the next change
	 */
	public PageTree entries(String name) {
		StateMap map = this.maps.get(name);
		return (map != null) ? map.entries() : PageTree.EMPTY;
	}

	/**
	 * Return the current size of the state. The cost is constant for each map.
	 */
	public StateSize size() {
		return new StateSize(sizeByArea());
	}

	long[] sizeByArea() {
		long[] bytes = new long[this.layout.areas().size()];
		for (CountedMap each : this.counted) {
			bytes[each.area.index()] += each.map.sizeBytes();
		}
		return bytes;
	}

	/**
	 * Return a snapshot of the current state that later changes do not affect. The cost
	 * per map is constant, regardless of its size.
	 */
	public Snapshot snapshot() {
		SortedMap<String, PageTree> trees = new TreeMap<>();
		this.maps.forEach((name, map) -> trees.put(name, map.share()));
		return Snapshot.of(trees);
	}

	/**
	 * Replace the current state with a snapshot. Maps that the snapshot lacks become
	 * empty. Maps that this replica has never used are retained too, because another
	 * release of the application may declare them.
	 */
	public void restore(Snapshot snapshot) {
		snapshot.mapNames().forEach(this::map);
		this.maps.forEach((name, map) -> map.restore(snapshot.map(name)));
	}

	private record CountedMap(StateArea area, StateMap map) {
	}

}
