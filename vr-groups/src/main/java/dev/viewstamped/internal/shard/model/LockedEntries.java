package dev.viewstamped.internal.shard.model;

import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.internal.handler.execution.AttachedEntries;
import dev.viewstamped.internal.handler.execution.AttachedEntries.StoredKey;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.Plugins;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.map.PartitionTree;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.shard.model.ShardMessage.Chunk;
import dev.viewstamped.internal.shard.model.ShardMessage.Fetch;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of locked partitions for another group. Each entry is copied together
 * with the auxiliary entries that it has in other trees ({@link AttachedEntries}).
 *
 * @param state the state to read
 * @param plugins locates the auxiliary entries
 */
public record LockedEntries(ShardState state, Plugins plugins) {

	/** The most bytes that one slot move transfers, unless a single slot is larger. */
	private static final int MAX_MOVE_BYTES = 1024 * 1024;

	/**
	 * Return the entries that a coordinator requests, if it still holds their lock.
	 * @return a {@link Chunk}, or a {@link Deferral} if the lock has been released
	 */
	public Object fetch(Fetch fetch) {
		Holder holder = this.state.holder(fetch.attempt());
		if (holder == null || holder.opNumber() != fetch.opNumber()) {
			return Deferral.busy("the lock has been released");
		}
		RawEntries entries = new RawEntries();
		byte[] resumeAfter = copy(fetch.tree(), fetch.ranges(), entries, fetch.maxBytes());
		return new Chunk(entries.toByteArray(), resumeAfter);
	}

	/**
	 * Copy at least one entry, and further ones as long as they fit.
	 * @param limit the length that the target should not exceed
	 * @return the last key that was copied, or {@code null} if no entry is left
	 */
	byte @Nullable [] copy(String tree, List<KeyRange> ranges, RawEntries target, int limit) {
		byte[] last = null;
		for (KeyRange range : ranges) {
			for (Cursor cursor = range.cursor(this.state.tree(tree)); cursor.next();) {
				int before = target.length();
				byte[] key = cursor.key();
				target.add(tree, key, cursor.value());
				for (StoredKey attached : attachedTo(tree, key)) {
					byte[] value = this.state.tree(attached.tree()).get(attached.key());
					if (value != null) {
						target.add(attached.tree(), attached.key(), value);
					}
				}
				if (target.length() > limit && last != null) {
					target.rewindTo(before);
					return last;
				}
				last = key;
			}
		}
		return null;
	}

	/**
	 * Return the keys of the auxiliary entries that an entry has in other trees.
	 */
	public List<StoredKey> attachedTo(String tree, byte[] key) {
		AttachedEntries attached = this.plugins.attachedTo(tree);
		return (attached != null) ? attached.keysOf(key, this.state::tree) : List.of();
	}

	/**
	 * Choose the slots for one move: the leading candidates that this group owns, up to
	 * the size limit of a move, but at least one of them.
	 */
	public int[] measure(int[] candidates) {
		Ownership ownership = this.state.ownership();
		List<PartitionTree> trees = PartitionTree.in(this.state::tree);
		IntStream.Builder slots = IntStream.builder();
		RawEntries entries = new RawEntries();
		boolean first = true;
		for (int slot : IntStream.of(candidates).filter(ownership::owns).toArray()) {
			boolean fits = true;
			for (PartitionTree tree : trees) {
				fits = fits && copy(tree.name(), List.of(KeyRange.startingWith(tree.start(Partition.slotPrefix(slot)))),
						entries, MAX_MOVE_BYTES) == null && entries.length() <= MAX_MOVE_BYTES;
			}
			if (fits || first) {
				slots.add(slot);
			}
			if (!fits) {
				break;
			}
			first = false;
		}
		return slots.build().toArray();
	}

}
