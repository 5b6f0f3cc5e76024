package dev.viewstamped.internal.map;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.MergedCursor;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of an index. The tree has two parts, which the first byte of a key
 * distinguishes:
 * <ul>
 * <li>A <em>position</em> for each index key of each entry, which consists of the index
 * key followed by the entry's key. Its value is the length of the entry's key.</li>
 * <li>The index keys of each entry, stored under the entry's key, so that the positions
 * can be removed without computing them again.</li>
 * </ul>
 * No index key is a prefix of another.
 */
final class IndexTree {

	private static final byte POSITION = 0;

	private static final byte INDEX_KEYS = 1;

	private static final byte[] END_OF_POSITIONS = { INDEX_KEYS };

	private final PendingTree tree;

	IndexTree(PendingTree tree) {
		this.tree = tree;
	}

	/**
	 * Set the index keys of an entry.
	 * @param indexKeys the distinct index keys in ascending order, or none to remove the
	 * entry
	 * @return whether they differ from the previous ones
	 */
	boolean set(byte[] key, List<byte[]> indexKeys) {
		byte[] recordKey = recordKey(key);
		byte[] before = this.tree.get(recordKey);
		byte[] after = indexKeys.isEmpty() ? null : encode(indexKeys);
		if (Arrays.equals(before, after)) {
			return false;
		}

		byte[] keyLength = ByteBuffer.allocate(Integer.BYTES).putInt(key.length).array();
		decode(before).forEach((indexKey) -> this.tree.change(position(indexKey, key), keyLength, null));
		indexKeys.forEach((indexKey) -> this.tree.change(position(indexKey, key), null, keyLength));
		this.tree.change(recordKey, before, after);
		return true;
	}

	/**
	 * Find an entry with the given index key.
	 * @param filter tests the key of each such entry
	 * @return the key of the first entry that passes, or {@code null} if there is none
	 */
	byte @Nullable [] find(byte[] indexKey, Predicate<byte[]> filter) {
		for (MergedCursor<byte[]> cursor = this.tree.cursor(startingWith(indexKey)); cursor.next();) {
			byte[] key = Arrays.copyOfRange(cursor.key(), 1 + indexKey.length, cursor.key().length);
			if (filter.test(key)) {
				return key;
			}
		}
		return null;
	}

	static List<byte[]> indexKeys(Tree stored, byte[] key) {
		return decode(stored.get(recordKey(key)));
	}

	/**
	 * Variant of {@link #set} that takes the map key and its index keys as an index tree
	 * stores them, for example when they are copied from another group.
	 */
	void setRecord(byte[] recordKey, byte @Nullable [] record) {
		set(Arrays.copyOfRange(recordKey, 1, recordKey.length), decode(record));
	}

	static byte[] recordKey(byte[] key) {
		return concat(INDEX_KEYS, KeyRange.MIN_KEY, key);
	}

	static byte[] position(byte[] indexKey, byte[] key) {
		return concat(POSITION, indexKey, key);
	}

	/**
	 * Extract the map key from a key of the index tree (index key plus map key).
	 */
	static byte[] keyAt(byte[] position, byte[] value) {
		return Arrays.copyOfRange(position, position.length - ByteBuffer.wrap(value).getInt(), position.length);
	}

	/**
	 * Return the range of the tree whose index keys start with the given bytes.
	 */
	static KeyRange startingWith(byte[] prefix) {
		return KeyRange.startingWith(position(prefix, KeyRange.MIN_KEY));
	}

	/**
	 * Return the range of the tree whose index keys are within the given bounds.
	 */
	static KeyRange between(byte[] fromInclusive, byte @Nullable [] toExclusive) {
		return new KeyRange(position(fromInclusive, KeyRange.MIN_KEY),
				(toExclusive != null) ? position(toExclusive, KeyRange.MIN_KEY) : END_OF_POSITIONS, false);
	}

	/**
	 * Prepend a prefix, such as a partition's, to the index keys that bound a range.
	 */
	static KeyRange within(byte[] prefix, KeyRange positions) {
		UnaryOperator<byte[]> prefixed = (bound) -> position(prefix, Arrays.copyOfRange(bound, 1, bound.length));
		byte[] to = positions.to();
		return new KeyRange(prefixed.apply(positions.from()),
				(to != null && to[0] == POSITION) ? prefixed.apply(to) : startingWith(prefix).to(), false);
	}

	private static byte[] concat(byte part, byte[] first, byte[] second) {
		return ByteBuffer.allocate(1 + first.length + second.length).put(part).put(first).put(second).array();
	}

	static byte[] encode(List<byte[]> indexKeys) {
		int length = 0;
		for (byte[] indexKey : indexKeys) {
			length += Integer.BYTES + indexKey.length;
		}
		ByteBuffer out = ByteBuffer.allocate(length);
		indexKeys.forEach((indexKey) -> out.putInt(indexKey.length).put(indexKey));
		return out.array();
	}

	static List<byte[]> decode(byte @Nullable [] bytes) {
		if (bytes == null) {
			return List.of();
		}
		List<byte[]> indexKeys = new ArrayList<>(1);
		for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining();) {
			byte[] indexKey = new byte[in.getInt()];
			in.get(indexKey);
			indexKeys.add(indexKey);
		}
		return Collections.unmodifiableList(indexKeys);
	}

}
