package dev.viewstamped.internal.protocol.state;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the log record of a command that the primary executed: its name, its reply and
 * its write set, which consists of the changed keys and their new values. For a large
 * value, only the part that differs from the previous value is written. {@link WriteSet}
 * decodes the record.
 */
public final class WriteSetWriter {

	static final int REMOVED = 0;

	static final int VALUE = 1;

	/** The type code of a change that holds only the differing middle of a value. */
	static final int DELTA = 2;

	/**
	 * The type code of a removal that also {@linkplain StateMap#erase erases} the key. It
	 * results in other pages than {@link #REMOVED} does.
	 */
	static final int ERASED = 3;

	private static final int FIRST_PROTOCOL_WITH_ERASED = 2;

	/** The minimum value size for which delta encoding is attempted. */
	private static final int LARGE_VALUE_BYTES = 256;

	/**
	 * Values are compared in blocks of this size, which is faster than comparing single
	 * bytes.
	 */
	private static final int BLOCK_BYTES = 128;

	private static final int INITIAL_BYTES = 256;

	private final ByteWriter out = new ByteWriter(INITIAL_BYTES);

	private @Nullable Run run;

	private int changes;

	private boolean removesEntries;

	private int removal = REMOVED;

	private @Nullable ChangeObserver observer;

	public WriteSetWriter(String command, byte[] reply) {
		byte[] name = command.getBytes(StandardCharsets.UTF_8);
		this.out.writeBytes(name);
		this.out.writeBytes(reply);
	}

	/** Let further changes use what the group's protocol version allows. */
	public void useProtocol(int protocol) {
		this.removal = (protocol >= FIRST_PROTOCOL_WITH_ERASED) ? ERASED : REMOVED;
	}

	/**
	 * Record a new value for a key.
	 * @param before the previous value, or {@code null} if there was none
	 */
	public void put(String mapName, byte[] key, byte[] value, byte @Nullable [] before) {
		writeKey(mapName, key, StateSize.ofEntry(key, value) - StateSize.ofEntry(key, before));
		if (this.observer != null) {
			this.observer.onChange(mapName, key, before, value);
		}
		if (before != null && value.length >= LARGE_VALUE_BYTES) {
			int prefix = commonPrefix(value, before);
			int suffix = commonSuffix(value, before, Math.min(value.length, before.length) - prefix);
			if (prefix + suffix > value.length / 2) {
				this.out.writeNumber(DELTA);
				this.out.writeNumber(prefix);
				this.out.writeNumber(suffix);
				this.out.writeBytes(value, prefix, value.length - prefix - suffix);
				return;
			}
		}
		this.out.writeNumber(VALUE);
		this.out.writeBytes(value);
	}

	/**
	 * Record the removal of a key.
	 * @param before the removed value
	 */
	public void remove(String mapName, byte[] key, byte[] before) {
		writeKey(mapName, key, -StateSize.ofEntry(key, before));
		if (this.observer != null) {
			this.observer.onChange(mapName, key, before, null);
		}
		// Only removals from application maps let a command exceed the state quota. The
		// library's maps (vr.*) include indexes, where even an update removes entries
		this.removesEntries |= !mapName.startsWith("vr.");
		this.out.writeNumber(this.removal);
	}

	/**
	 * Record the removal of an expired value, and then a new value for its key. That
	 * frees no space, so it does not count as a removal for the quota.
	 */
	public void renew(String mapName, byte[] key, byte[] expired, byte[] value) {
		boolean removedBefore = this.removesEntries;
		remove(mapName, key, expired);
		this.removesEntries = removedBefore;
		put(mapName, key, value, null);
	}

	/**
	 * Record a new value or a removal, unless nothing changes.
	 * @param before the previous value, or {@code null} if there was none
	 * @param after the new value, or {@code null} if there is none
	 * @return whether a change was recorded
	 */
	public boolean change(String mapName, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
		if (Arrays.equals(before, after)) {
			return false;
		}
		if (after != null) {
			put(mapName, key, after, before);
		}
		else if (before != null) {
			remove(mapName, key, before);
		}
		return true;
	}

	/**
	 * Report all further changes to an observer, with their complete values.
	 */
	public void reportTo(ChangeObserver changes) {
		this.observer = changes;
	}

	/**
	 * Return the effect of the changes on the size of the state.
	 */
	public StateGrowth growth(StateLayout layout) {
		long[] bytes = new long[layout.areas().size()];
		for (Run each = this.run; each != null; each = each.previous) {
			StateArea area = layout.areaOf(each.map);
			if (area != null) {
				bytes[area.index()] += each.growthBytes;
			}
		}
		return new StateGrowth(new StateSize(bytes), this.removesEntries);
	}

	public int length() {
		return this.out.position();
	}

	public int changes() {
		return this.changes;
	}

	public byte[] toByteArray() {
		return this.out.toByteArray();
	}

	/**
	 * Write the map name and key of a change. An empty name stands for the same map as in
	 * the previous change.
	 */
	private void writeKey(String mapName, byte[] key, long growthBytes) {
		Run current = this.run;
		byte[] name = new byte[0];
		if (current == null || !current.map.equals(mapName)) {
			current = new Run(mapName, current);
			name = mapName.getBytes(StandardCharsets.UTF_8);
			this.run = current;
		}
		current.growthBytes += growthBytes;
		this.changes++;
		this.out.writeBytes(name);
		this.out.writeBytes(key);
	}

	private static int commonPrefix(byte[] value, byte[] before) {
		int mismatch = Arrays.mismatch(value, before);
		return (mismatch >= 0) ? mismatch : value.length;
	}

	private static int commonSuffix(byte[] value, byte[] before, int maxLength) {
		int length = 0;
		while (maxLength - length >= BLOCK_BYTES && Arrays.equals(value, value.length - length - BLOCK_BYTES,
				value.length - length, before, before.length - length - BLOCK_BYTES, before.length - length)) {
			length += BLOCK_BYTES;
		}
		while (length < maxLength && value[value.length - 1 - length] == before[before.length - 1 - length]) {
			length++;
		}
		return length;
	}

	/**
	 * A run of consecutive changes to one map. Only the first encodes the map's name.
	 */
	private static final class Run {

		private final String map;

		private final @Nullable Run previous;

		private long growthBytes;

		Run(String map, @Nullable Run previous) {
			this.map = map;
			this.previous = previous;
		}

	}

}
