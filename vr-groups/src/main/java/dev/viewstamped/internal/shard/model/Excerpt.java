package dev.viewstamped.internal.shard.model;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.PartitionTree;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;

/**
 * The entries that a participant sends to the coordinator when it grants a lock. If the
 * locked partitions are small, the excerpt contains them completely, so the transaction
 * needs no further round trip.
 *
 * @param trees the trees that have entries of partitions
 * @param entries the {@link RawEntries} of the locked partitions, the status of the maps,
 * and the application level that all groups have reached
 */
public record Excerpt(List<Part> trees, byte[] entries) {

	public static final Excerpt EMPTY = new Excerpt(List.of(), new byte[0]);

	private static final int MAX_PARTITION_BYTES = 4 * 1024;

	private static final int MAX_BYTES = 64 * 1024;

	/**
	 * Copy the locked partitions into an excerpt, omitting those that are too large.
	 * @param partitions the prefixes of the locked partitions, or none for a slot move,
	 * which fetches its entries later
	 */
	public static Excerpt of(List<byte[]> partitions, LockedEntries source) {
		ShardState state = source.state();
		RawEntries entries = new RawEntries();
		List<Part> parts = new ArrayList<>();
		for (PartitionTree tree : PartitionTree.in(state::tree)) {
			List<Integer> omitted = new ArrayList<>();
			for (int i = 0; i < partitions.size(); i++) {
				int before = entries.length();
				int limit = Math.min(before + MAX_PARTITION_BYTES, MAX_BYTES);
				if (source.copy(tree.name(), tree.readableRanges(partitions.get(i)), entries, limit) != null
						|| entries.length() > limit) {
					entries.rewindTo(before);
					omitted.add(i);
				}
			}
			Tree stored = state.tree(tree.name());
			parts.add(new Part(tree, stored.size(), stored.sizeBytes(), omitted));
		}
		for (Cursor cursor = state.tree(PartitionedMaps.TREE).cursor(null, null); cursor.next();) {
			entries.add(PartitionedMaps.TREE, cursor.key(), cursor.value());
			byte[] status = state.tree(MapStatus.MAP).get(cursor.key());
			if (status != null) {
				entries.add(MapStatus.MAP, cursor.key(), status);
			}
		}
		for (Cursor cursor = state.tree(PartitionedMaps.LEVEL).cursor(null, null); cursor.next();) {
			entries.add(PartitionedMaps.LEVEL, cursor.key(), cursor.value());
		}
		return new Excerpt(parts, entries.toByteArray());
	}

	public boolean complete() {
		return this.trees.stream().allMatch((part) -> part.omitted().isEmpty());
	}

	/**
	 * Describes one of the participant's trees, and which partitions the excerpt omits.
	 *
	 * @param tree the tree
	 * @param size the number of its entries, in all partitions
	 * @param sizeBytes their size
	 * @param omitted the partitions that are left out, as indexes into the lock request's
	 * list of partitions
	 */
	public record Part(PartitionTree tree, long size, long sizeBytes, List<Integer> omitted) {
	}

}
