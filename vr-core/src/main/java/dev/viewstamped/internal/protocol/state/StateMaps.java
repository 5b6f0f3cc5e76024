package dev.viewstamped.internal.protocol.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The replicated state, which consists of named maps. Only one thread at a time may
 * create or modify maps, take snapshots or restore them.
 */
public final class StateMaps {

	private final Map<String, StateMap> maps = new HashMap<>();

	/** The maps that count towards the quota. */
	private final List<CountedMap> counted = new ArrayList<>();

	private final StateLayout layout;

	private final OldPages oldPages;

	/**
	 * Create an empty state in which every map counts as an application map.
	 */
	public StateMaps() {
		this(StateLayout.UNDIVIDED, OldPages.unbounded());
	}

	public StateMaps(StateLayout layout, OldPages oldPages) {
		this.layout = layout;
		this.oldPages = oldPages;
	}

	public OldPages oldPages() {
		return this.oldPages;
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
		StateMap map = new StateMap((bytes) -> this.oldPages.onGrowth(bytes, this));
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

	/** Return the size of all maps, whether or not the quota counts them. */
	long sizeBytes() {
		return this.maps.values().stream().mapToLong(StateMap::sizeBytes).sum();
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
		Snapshot snapshot = Snapshot.of(trees);
		this.oldPages.hold(snapshot);
		return snapshot;
	}

	/** Stop referring to the trees of earlier snapshots, even for unchanged maps. */
	void releaseSnapshots() {
		this.maps.values().forEach(StateMap::releaseShared);
	}

	/** Variant of {@link #snapshot()} for work that may fail if it takes too long. */
	public ReadSnapshot forReads() {
		Map<String, PageTree> trees = new HashMap<>();
		this.maps.forEach((name, map) -> {
			PageTree tree = map.share();
			if (tree.size() > 0) {
				trees.put(name, tree.copy());
			}
		});
		return new ReadSnapshot(trees, this.oldPages);
	}

	/**
	 * Make room for the pages that an encoded {@link WriteSet} will replace.
	 * @see StateMachine#prepareFor
	 */
	public void prepareFor(byte[] writeSet) {
		this.oldPages.prepareFor(writeSet, this);
	}

	/**
	 * Count the pages of a state transfer as old pages.
	 * @see StateMachine#fetched
	 */
	public void onFetched(@Nullable CheckpointAssembly assembly) {
		this.oldPages.onFetched(assembly, this);
	}

	/**
	 * Replace the current state with a snapshot. Maps that the snapshot lacks become
	 * empty. Maps that this replica has never used are retained too, because another
	 * release of the application may declare them.
	 */
	public void restore(Snapshot snapshot) {
		long replacedBytes = sizeBytes();
		snapshot.mapNames().forEach(this::map);
		this.maps.forEach((name, map) -> map.restore(snapshot.map(name)));
		this.oldPages.onRestored(snapshot, replacedBytes, this);
	}

	private record CountedMap(StateArea area, StateMap map) {
	}

}
