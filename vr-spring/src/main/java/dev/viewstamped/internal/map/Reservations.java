package dev.viewstamped.internal.map;

import java.nio.ByteBuffer;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the quota space that a group has reserved for transactions that hold its locks.
 * The group cannot refuse their changes later, so the quota counts that space as used.
 */
public final class Reservations {

	/** The tree of reserved space by transaction attempt. The empty key has the sum. */
	public static final String TREE = "vr.group.reserved";

	private Reservations() {
	}

	/**
	 * Return the size of the state plus the space reserved for transactions.
	 */
	public static StateSize addedTo(SpeculativeState state) {
		Tree tree = state.entries(TREE);
		return (tree.size() == 0) ? state.size() : state.size().plus(total(tree));
	}

	public static StateSize total(Tree tree) {
		return decode(tree.get(KeyRange.MIN_KEY));
	}

	/**
	 * Set the space reserved for a transaction attempt. Zero ends the reservation.
	 */
	public static void set(PendingTrees changes, byte[] attempt, StateSize room) {
		PendingTree tree = changes.tree(TREE);
		StateSize others = decode(tree.get(KeyRange.MIN_KEY)).minus(decode(tree.get(attempt)));
		tree.set(attempt, encode(room));
		tree.set(KeyRange.MIN_KEY, encode(others.plus(room)));
	}

	private static byte @Nullable [] encode(StateSize size) {
		if (size.totalBytes() == 0) {
			return null;
		}
		long[] areas = size.toArray();
		ByteBuffer bytes = ByteBuffer.allocate(areas.length * Long.BYTES);
		bytes.asLongBuffer().put(areas);
		return bytes.array();
	}

	private static StateSize decode(byte @Nullable [] bytes) {
		if (bytes == null) {
			return StateSize.ZERO;
		}
		long[] areas = new long[bytes.length / Long.BYTES];
		ByteBuffer.wrap(bytes).asLongBuffer().get(areas);
		return StateSize.of(areas);
	}

}
