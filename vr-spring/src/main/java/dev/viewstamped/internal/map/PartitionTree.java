package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * A tree whose entries belong to partitions: a partitioned map, its expiry times, or one
 * of its indexes. Working with it needs no class of the application.
 *
 * @param name the name of the tree
 * @param map the name of the map that the tree belongs to
 * @param offset the position of the partition in the keys of that map
 */
public record PartitionTree(String name, String map, int offset) {

	/**
	 * List the non-empty partitioned trees. Maps precede their indexes, so that an index
	 * that is rebuilt during a slot move finds every map entry.
	 * @param state returns a tree by its name
	 */
	public static List<PartitionTree> in(Function<String, Tree> state) {
		Map<String, Integer> maps = PartitionedMaps.in(state.apply(PartitionedMaps.TREE));
		List<PartitionTree> trees = new ArrayList<>();
		maps.forEach((map, offset) -> trees.add(new PartitionTree(map, map, offset)));
		maps.forEach((map, offset) -> {
			trees.add(new PartitionTree(ExpiryTimes.treeName(map), map, offset));
			MapStatus.in(state, map)
				.indexes()
				.keySet()
				.forEach((index) -> trees.add(new PartitionTree(index, map, offset)));
		});
		trees.removeIf((tree) -> state.apply(tree.name).size() == 0);
		return trees;
	}

	/**
	 * Return whether this tree is an index or holds expiry times, unlike the map itself.
	 */
	public boolean derived() {
		return !this.name.equals(this.map);
	}

	public boolean hasExpiryTimes() {
		return this.name.equals(ExpiryTimes.treeName(this.map));
	}

	/**
	 * Return the number of bytes that precede the partition in the keys of this tree.
	 */
	public int partitionOffset() {
		return this.offset + (derived() ? 1 : 0);
	}

	/**
	 * Return the bytes with which the keys of a partition or a slot begin in this tree.
	 * In an index, they select only the records that list each map entry's index keys.
	 * The rest of the index can be rebuilt from those.
	 */
	public byte[] start(byte[] prefix) {
		byte[] presence = new byte[this.offset];
		Arrays.fill(presence, (byte) 1);
		byte[] key = KeyRange.concat(presence, prefix);
		return derived() ? IndexTree.recordKey(key) : key;
	}

	/**
	 * Return the key ranges of this tree that a handler may read in one partition.
	 */
	public List<KeyRange> readableRanges(byte[] prefix) {
		KeyRange entries = KeyRange.startingWith(start(prefix));
		return (derived() && !hasExpiryTimes()) ? List.of(IndexTree.startingWith(prefix), entries) : List.of(entries);
	}

	/**
	 * Set or remove an entry of this tree while its slot moves between groups.
	 * @param key the stored key, which begins with a result of {@link #start}
	 * @param value the value, or {@code null} to remove the entry
	 */
	public void set(PendingTrees trees, byte[] key, byte @Nullable [] value) {
		PendingTree tree = trees.tree(this.name);
		if (derived()) {
			new IndexTree(tree).setRecord(key, value);
		}
		else {
			tree.set(key, value);
		}
	}

}
