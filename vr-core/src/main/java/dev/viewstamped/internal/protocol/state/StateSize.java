package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * The size of the replicated state, or its growth through one command, for each
 * {@link StateArea}. An entry's size is that of its encoded key and value, plus
 * {@value #ENTRY_OVERHEAD_BYTES} bytes of page overhead. The size depends only on the
 * entries, so it is the same on all replicas. Immutable.
 */
public final class StateSize {

	/** The heap overhead of an entry, in addition to its key and value. */
	public static final int ENTRY_OVERHEAD_BYTES = 32;

	public static final StateSize ZERO = new StateSize(new long[0]);

	private final long[] bytes;

	StateSize(long[] bytes) {
		this.bytes = bytes;
	}

	/**
	 * Create the size of a single area.
	 */
	public static StateSize of(StateArea area, long bytes) {
		long[] areas = new long[area.index() + 1];
		areas[area.index()] = bytes;
		return new StateSize(areas);
	}

	/**
	 * Create a size from the sizes of the areas.
	 * @param bytes the result of {@link #toArray()}, possibly of another release
	 */
	public static StateSize of(long[] bytes) {
		return new StateSize(bytes.clone());
	}

	public long[] toArray() {
		return this.bytes.clone();
	}

	/**
	 * Return the size of an entry.
	 * @param value the value, or {@code null} for an entry that does not exist
	 */
	static long ofEntry(byte[] key, byte @Nullable [] value) {
		return (value != null) ? (long) ENTRY_OVERHEAD_BYTES + key.length + value.length : 0;
	}

	/**
	 * Return the size of one area.
	 * @return the size in bytes, which is negative for an area that a command shrinks
	 */
	public long bytes(StateArea area) {
		return (area.index() < this.bytes.length) ? this.bytes[area.index()] : 0;
	}

	public StateSize plus(StateSize other) {
		return combine(other, 1);
	}

	public StateSize minus(StateSize other) {
		return combine(other, -1);
	}

	private StateSize combine(StateSize other, int sign) {
		long[] result = Arrays.copyOf(this.bytes, Math.max(this.bytes.length, other.bytes.length));
		for (int i = 0; i < other.bytes.length; i++) {
			result[i] += sign * other.bytes[i];
		}
		return new StateSize(result);
	}

	/**
	 * Return the total size of all areas.
	 * @return the size in bytes, which is negative for a command that shrinks the state
	 */
	public long totalBytes() {
		long total = 0;
		for (long area : this.bytes) {
			total += area;
		}
		return total;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof StateSize size && Arrays.equals(this.bytes, size.bytes);
	}

	@Override
	public int hashCode() {
		return Arrays.hashCode(this.bytes);
	}

	@Override
	public String toString() {
		return Arrays.toString(this.bytes);
	}

}
