package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated state: maps by their names. One thread at a time creates and changes
 * them, takes snapshots and restores them.
 */
public final class StateMaps {

	private final SortedMap<String, StateMap> maps = new TreeMap<>();

	/** The maps that count towards the quota. */
	private final List<CountedMap> counted = new ArrayList<>();

	/**
	 * Create a state without maps.
	 */
	public StateMaps() {
	}

	/**
	 * The map of a name. It is created if there is none.
	 * @param name the name
	 * @return the map, the same one for as long as this state is used
	 */
	public StateMap map(String name) {
		return this.maps.computeIfAbsent(name, this::create);
	}

	private StateMap create(String name) {
		StateMap map = new StateMap();
		StateArea area = StateArea.of(name);
		if (area != null) {
			this.counted.add(new CountedMap(area, map));
		}
		return map;
	}

	/**
	 * Return the current size of the state. The cost is constant for each map.
	 * @return the size
	 */
	public StateSize size() {
		long[] bytes = StateSize.emptyAreas();
		for (CountedMap each : this.counted) {
			bytes[each.area.ordinal()] += each.map.sizeBytes();
		}
		return new StateSize(bytes);
	}

	/**
	 * The state as it is now, which later changes do not touch. Takes a moment for each
	 * map, however large it is.
	 * @return the snapshot
	 */
	public Snapshot snapshot() {
		SortedMap<String, PageTree> trees = new TreeMap<>();
		this.maps.forEach((name, map) -> trees.put(name, map.share()));
		return Snapshot.of(trees);
	}

	/**
	 * Take the state of a snapshot in place of the present one. A map that the snapshot
	 * lacks is empty from then on. One that nobody has asked for here is kept with the
	 * others: another release of the application may have it.
	 * @param snapshot a snapshot of this or another replica
	 */
	public void restore(Snapshot snapshot) {
		snapshot.mapNames().forEach(this::map);
		this.maps.forEach((name, map) -> map.restore(snapshot.map(name)));
	}

	private record CountedMap(StateArea area, StateMap map) {
	}

}
