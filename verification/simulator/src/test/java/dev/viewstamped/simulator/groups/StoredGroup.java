package dev.viewstamped.simulator.groups;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

import dev.viewstamped.internal.feature.event.EventPublisher;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.PartitionTree;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.simulator.groups.Ledger.Tokens;
import org.jspecify.annotations.Nullable;

/**
 * Reads a committed state of one group.
 */
record StoredGroup(int number, Snapshot snapshot) {

	/** Encodes keys and decodes values. */
	private static final ReplicatedMaps MAPS = new ReplicatedMaps(new PayloadMapper());

	static {
		new Ledger(MAPS);
	}

	@Nullable GroupDirectory directory() {
		return GroupDirectory.in(this.snapshot::map);
	}

	Ownership ownership() {
		return Ownership.in(this.snapshot::map);
	}

	/**
	 * Return the version of a slot, or 0 if the group does not own it.
	 */
	long version(int slot) {
		return hasJoined() ? ownership().version(slot) : 0;
	}

	long[] versions() {
		return hasJoined() ? ownership().versions() : new long[Partition.SLOTS];
	}

	private boolean hasJoined() {
		return this.number == 0 || size(ShardTrees.DIRECTORY) > 0;
	}

	boolean isLockedByMove(int slot) {
		return ownership().locked().contains(Partition.slotPrefix(slot));
	}

	long size(String tree) {
		return this.snapshot.map(tree).size();
	}

	/**
	 * Return the size of some trees, as the quota counts it.
	 */
	long sizeBytes(Predicate<String> trees) {
		return this.snapshot.mapNames()
			.stream()
			.filter(trees)
			.mapToLong((tree) -> this.snapshot.map(tree).sizeBytes())
			.sum();
	}

	boolean differsIn(String tree, StoredGroup other) {
		return this.snapshot.map(tree) != other.snapshot.map(tree);
	}

	/**
	 * Return the stored value of a list, whether or not the group owns it.
	 */
	byte @Nullable [] storedList(String key) {
		TypedMap<String, Tokens> map = mapOf(key);
		return this.snapshot.map(map.name()).get(map.keyCodec().encode(key));
	}

	byte @Nullable [] lastPublication() {
		Cursor cursor = this.snapshot.map(EventPublisher.MAP).cursor(null, null);
		return cursor.next() ? cursor.value() : null;
	}

	List<Integer> list(String key) {
		byte[] stored = storedList(key);
		return (stored != null) ? mapOf(key).valueCodec().decode(stored).tokens() : List.of();
	}

	@SuppressWarnings("unchecked")
	private static TypedMap<String, Tokens> mapOf(String key) {
		return (TypedMap<String, Tokens>) Objects
			.requireNonNull(MAPS.find(key.equals(Ledger.GLOBAL) ? Ledger.GLOBAL : Ledger.LISTS));
	}

	/**
	 * Return the entries of a slot in all maps, indexes and expiry times.
	 * @param lockedAtNanos the time up to which all expiry times count as the same
	 * @return the values by tree and key
	 */
	Map<String, ByteBuffer> entriesOf(int slot, long lockedAtNanos) {
		Map<String, ByteBuffer> entries = new TreeMap<>();
		for (PartitionTree tree : PartitionTree.in(this.snapshot::map)) {
			Cursor cursor = KeyRange.startingWith(tree.start(Partition.slotPrefix(slot)))
				.cursor(this.snapshot.map(tree.name()));
			while (cursor.next()) {
				entries.put(tree.name() + " " + HexFormat.of().formatHex(cursor.key()),
						ByteBuffer.wrap(tree.hasExpiryTimes() ? ExpiryTimes.afterMove(cursor.value(), lockedAtNanos, 0)
								: cursor.value()));
			}
		}
		return entries;
	}

	/**
	 * Return the trees of this group's indexes that another group does not serve.
	 */
	List<String> indexesIncompleteIn(StoredGroup other) {
		return PartitionTree.in(this.snapshot::map).stream().filter((tree) -> {
			IndexStatus status = MapStatus.in(other.snapshot::map, tree.map()).indexes().get(tree.name());
			return tree.derived() && !tree.hasExpiryTimes()
					&& (status == null || status.phase() != MapStatus.Phase.COMPLETE);
		}).map(PartitionTree::name).toList();
	}

}
