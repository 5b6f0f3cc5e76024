package dev.viewstamped.internal.map;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;

/**
 * The stored expiry times of a map's entries, as seen at a given time. They are an
 * {@link IndexTree} whose index key is the expiry time.
 *
 * @param tree the stored tree
 * @param nowNanos the replicated time, in nanoseconds since the Unix epoch
 * @param lockedAtNanos returns when the partition of a key was locked, or {@link #NEVER}.
 * No entry expires while its partition is locked. The transaction with the lock may still
 * extend the entry's life, so a reader would otherwise see the entry expire and then
 * reappear
 */
public record ExpiryTimes(Tree tree, long nowNanos, ToLongFunction<byte[]> lockedAtNanos) {

	/** The expiry time of an entry that does not expire. */
	public static final long NEVER = Long.MAX_VALUE;

	private static final KeyRange POSITIONS = IndexTree.between(KeyRange.MIN_KEY, null);

	public ExpiryTimes(Tree tree, long nowNanos) {
		this(tree, nowNanos, (_) -> NEVER);
	}

	public static String treeName(String map) {
		return "vr.expiry." + map;
	}

	/**
	 * Return the expiry time for a time to live, which is {@link #NEVER} beyond the year
	 * 2262.
	 */
	static long after(long nowNanos, Duration timeToLive) {
		return (timeToLive.compareTo(Duration.ofNanos(NEVER - nowNanos)) < 0) ? nowNanos + timeToLive.toNanos() : NEVER;
	}

	static List<byte[]> indexKeys(long expiryNanos) {
		return (expiryNanos != NEVER) ? List.of(ByteBuffer.allocate(Long.BYTES).putLong(expiryNanos).array())
				: List.of();
	}

	/**
	 * Adjust a stored expiry time for an entry that moves to another group. An expired
	 * entry stays expired, even if the clock of the new group is behind.
	 * @param sourceNanos the time of the old owner when it locked the entry
	 * @param targetNanos the time of the new owner
	 */
	public static byte[] afterMove(byte[] record, long sourceNanos, long targetNanos) {
		long timeNanos = ByteBuffer.wrap(IndexTree.decode(record).getFirst()).getLong();
		return (timeNanos <= sourceNanos) ? IndexTree.encode(indexKeys(Math.min(timeNanos, targetNanos))) : record;
	}

	/**
	 * Return the expiry time in a key of the expiry tree. The tree also has keys that
	 * look up the time of a map entry, for which the result is {@link #NEVER}.
	 */
	public static long timeAt(byte[] treeKey) {
		return (Arrays.compareUnsigned(treeKey, POSITIONS.to()) < 0) ? ByteBuffer.wrap(treeKey).getLong(1) : NEVER;
	}

	public long timeOf(byte[] key) {
		List<byte[]> times = (this.tree.size() > 0) ? IndexTree.indexKeys(this.tree, key) : List.of();
		return times.isEmpty() ? NEVER : ByteBuffer.wrap(times.getFirst()).getLong();
	}

	/**
	 * Return the number of entries that have an expiry time. Each takes two entries of
	 * the tree.
	 */
	public long count() {
		return this.tree.size() / 2;
	}

	public boolean isExpired(byte[] key) {
		long timeNanos = timeOf(key);
		return timeNanos <= this.nowNanos && timeNanos <= this.lockedAtNanos.applyAsLong(key);
	}

	public long firstNanos() {
		Cursor cursor = POSITIONS.cursor(this.tree);
		return cursor.next() ? timeAt(cursor.key()) : NEVER;
	}

	/**
	 * Return the earliest expiry time that has not been reached.
	 */
	long nextNanos() {
		Cursor cursor = IndexTree.between(indexKeys(this.nowNanos + 1).getFirst(), null).cursor(this.tree);
		return cursor.next() ? timeAt(cursor.key()) : NEVER;
	}

	/**
	 * Pass the keys of the expired entries to an action, oldest first, while it returns
	 * {@code true}.
	 */
	public void forEachExpired(Predicate<byte[]> action) {
		Cursor cursor = POSITIONS.cursor(this.tree);
		boolean more = true;
		while (more && cursor.next() && timeAt(cursor.key()) <= this.nowNanos) {
			more = action.test(IndexTree.keyAt(cursor.key(), cursor.value()));
		}
	}

}
