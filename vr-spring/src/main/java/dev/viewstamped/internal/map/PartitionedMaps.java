package dev.viewstamped.internal.map;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;

/**
 * The replicated list of the maps whose entries belong to partitions, with the position
 * of the partition in their keys. A replica can therefore lock and move the entries of a
 * map that its release does not declare.
 */
public final class PartitionedMaps {

	/** The name of the tree that holds the list. */
	public static final String TREE = "vr.partitioned";

	/**
	 * The name of the tree that holds the lowest application level of all groups, under
	 * an empty key. It is empty while there is only one group.
	 */
	public static final String LEVEL = "vr.group.level";

	private PartitionedMaps() {
	}

	/**
	 * Read the list of partitioned maps.
	 * @param list the tree that holds it
	 * @return the position of the partition in the keys, by the name of the map
	 */
	public static Map<String, Integer> in(Tree list) {
		Map<String, Integer> offsets = new TreeMap<>();
		for (Cursor cursor = list.cursor(null, null); cursor.next();) {
			offsets.put(new String(cursor.key(), StandardCharsets.UTF_8), (int) cursor.value()[0]);
		}
		return offsets;
	}

	/**
	 * Return the application level that all groups are known to have reached.
	 */
	public static int commonLevel(StateView view) {
		byte[] level = view.tree(LEVEL).get(KeyRange.MIN_KEY);
		return Math.min(view.versions().level(), (level != null) ? ByteBuffer.wrap(level).getInt() : Integer.MAX_VALUE);
	}

	/**
	 * Record the lowest application level of all groups, if it has changed.
	 */
	public static void updateLevel(PendingTrees trees, int level, long opNumber) {
		byte[] stored = trees.tree(LEVEL).get(KeyRange.MIN_KEY);
		if (stored == null || ByteBuffer.wrap(stored).getInt() != level) {
			trees.tree(LEVEL)
				.set(KeyRange.MIN_KEY,
						ByteBuffer.allocate(Integer.BYTES + Long.BYTES).putInt(level).putLong(opNumber).array());
		}
	}

	/**
	 * Return whether a partition lock was granted before all groups reached the current
	 * application level. The transaction that holds it may still write unmigrated values.
	 */
	static boolean hasLockOfEarlierLevel(StateView view) {
		byte[] level = view.tree(LEVEL).get(KeyRange.MIN_KEY);
		long sinceOpNumber = (level != null) ? ByteBuffer.wrap(level).getLong(Integer.BYTES) : 0;
		for (Cursor cursor = view.ownership().locked().cursor(null, null); cursor.next();) {
			if (Ownership.Holder.decode(cursor.value()).opNumber() < sinceOpNumber) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return whether a tree holds metadata about maps, as opposed to the entries of a map
	 * or an index.
	 */
	public static boolean describesMaps(String tree) {
		return tree.equals(TREE) || tree.equals(MapStatus.MAP);
	}

	static boolean contains(Tree list, String map) {
		return list.size() > 0 && list.contains(MapStatus.keyOf(map));
	}

	/**
	 * Record whether and how an empty map is partitioned.
	 * @param offset the position of the partition in the keys, or -1 if there is none
	 */
	public static void update(PendingTrees trees, String map, int offset) {
		trees.tree(TREE).set(MapStatus.keyOf(map), (offset >= 0) ? new byte[] { (byte) offset } : null);
	}

}
