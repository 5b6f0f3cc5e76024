package dev.viewstamped.internal.map;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.UUID;
import java.util.function.Function;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * Which slots a group owns, and which of their partitions are locked, according to its
 * replicated state. With one group both trees are empty, and the group owns everything.
 *
 * @param slots the version of each slot that has moved, which each move increases. It is
 * stored negated if the slot has moved away. Slots that never moved belong to group 0, so
 * the other groups store an empty key to show that they do not own them
 * @param locked the {@link Holder} of each locked partition or slot, by its prefix
 */
public record Ownership(Tree slots, Tree locked) {

	public static final String SLOTS = "vr.group.slots";

	public static final String LOCKED = "vr.group.locked";

	/** The version of a slot that has never moved. */
	private static final long FIRST_VERSION = 1;

	public static Ownership in(Function<String, Tree> state) {
		return new Ownership(state.apply(SLOTS), state.apply(LOCKED));
	}

	public static byte[] encodeVersion(long version, boolean owned) {
		return ByteBuffer.allocate(Long.BYTES).putLong(owned ? version : -version).array();
	}

	/**
	 * Return the version of a slot, which each move increases.
	 * @return the version, or 0 if the group does not own the slot
	 */
	public long version(int slot) {
		if (this.slots.size() == 0) {
			return FIRST_VERSION;
		}
		byte[] stored = this.slots.get(Partition.slotPrefix(slot));
		if (stored != null) {
			return Math.max(0, ByteBuffer.wrap(stored).getLong());
		}
		return ownsGlobalState() ? FIRST_VERSION : 0;
	}

	/** Return whether this is group 0, which has the maps that are not partitioned. */
	public boolean ownsGlobalState() {
		return !this.slots.contains(KeyRange.MIN_KEY);
	}

	public long[] versions() {
		long[] versions = new long[Partition.SLOTS];
		Arrays.fill(versions, this.slots.contains(KeyRange.MIN_KEY) ? 0 : FIRST_VERSION);
		for (Cursor cursor = this.slots.cursor(Partition.slotPrefix(0), null); cursor.next();) {
			versions[Partition.slotOf(cursor.key())] = Math.max(0, ByteBuffer.wrap(cursor.value()).getLong());
		}
		return versions;
	}

	public boolean owns(int slot) {
		return version(slot) > 0;
	}

	public BitSet owned() {
		long[] versions = versions();
		BitSet owned = new BitSet(Partition.SLOTS);
		for (int slot = 0; slot < versions.length; slot++) {
			owned.set(slot, versions[slot] > 0);
		}
		return owned;
	}

	/**
	 * Return a lock that covers a partition, or any part of a slot.
	 * @return the holder of the lock, or {@code null} if there is none
	 */
	public @Nullable Holder holderOf(byte[] prefix) {
		if (this.locked.size() == 0) {
			return null;
		}
		byte[] holder = this.locked.get(Partition.slotPrefix(Partition.slotOf(prefix)));
		if (holder == null && Partition.isSlot(prefix)) {
			Cursor cursor = KeyRange.startingWith(prefix).cursor(this.locked);
			holder = cursor.next() ? cursor.value() : null;
		}
		else if (holder == null) {
			holder = this.locked.get(prefix);
		}
		return (holder != null) ? Holder.decode(holder) : null;
	}

	public boolean isLocked(@Nullable Partition partition) {
		return partition != null && holderOf(partition.prefix()) != null;
	}

	/**
	 * Return whether a partition belongs to another group. This group may still have its
	 * entries, before or after a move.
	 * @param partition the partition, or {@code null} for the global state
	 */
	public boolean isForeign(@Nullable Partition partition) {
		return partition != null && !owns(partition.slot());
	}

	/**
	 * The holder of a lock.
	 *
	 * @param attempt the ID of the transaction's attempt
	 * @param opNumber the op-number of the entry that granted the lock
	 * @param timeNanos the time of that entry, in nanoseconds since the Unix epoch
	 */
	public record Holder(UUID attempt, long opNumber, long timeNanos) {

		public static final int BYTES = 4 * Long.BYTES;

		public static Holder decode(byte[] bytes) {
			ByteBuffer in = ByteBuffer.wrap(bytes);
			return new Holder(new UUID(in.getLong(), in.getLong()), in.getLong(), in.getLong());
		}

		public byte[] encode() {
			return ByteBuffer.allocate(BYTES)
				.putLong(this.attempt.getMostSignificantBits())
				.putLong(this.attempt.getLeastSignificantBits())
				.putLong(this.opNumber)
				.putLong(this.timeNanos)
				.array();
		}

	}

}
