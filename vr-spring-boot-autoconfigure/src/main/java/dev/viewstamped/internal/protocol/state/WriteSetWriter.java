package dev.viewstamped.internal.protocol.state;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import dev.viewstamped.internal.protocol.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the log record of a command that the primary has executed: its name, reply and
 * write set (the changed keys with their new values). {@link WriteSet} decodes it. Of a
 * large value only the part that differs from the one before is written.
 */
public final class WriteSetWriter {

	static final int REMOVED = 0;

	static final int VALUE = 1;

	/** A value that begins and ends like the one before. */
	static final int MIDDLE = 2;

	/** Values for which it is worth the while to look for what has changed. */
	private static final int LARGE_VALUE_BYTES = 256;

	/** Compared at once, which is quicker than one byte after the other. */
	private static final int BLOCK_BYTES = 128;

	private static final int INITIAL_BYTES = 256;

	private final ByteWriter out = new ByteWriter(INITIAL_BYTES);

	private @Nullable String map;

	private int changes;

	private @Nullable StateArea area;

	private final long[] growthBytes = StateSize.emptyAreas();

	private boolean removesEntries;

	/**
	 * Begin a record.
	 * @param command name of the command
	 * @param reply what its client is told
	 */
	public WriteSetWriter(String command, byte[] reply) {
		byte[] name = command.getBytes(StandardCharsets.UTF_8);
		this.out.writeBytes(name);
		this.out.writeBytes(reply);
	}

	/**
	 * Set the value of a key.
	 * @param mapName name of the map
	 * @param key the key
	 * @param value the new value
	 * @param before the value before; {@code null} if there was none
	 */
	public void put(String mapName, byte[] key, byte[] value, byte @Nullable [] before) {
		begin(mapName, key);
		count(StateSize.ofEntry(key, value) - StateSize.ofEntry(key, before));
		if (before != null && value.length >= LARGE_VALUE_BYTES) {
			int prefix = commonPrefix(value, before);
			int suffix = commonSuffix(value, before, Math.min(value.length, before.length) - prefix);
			if (prefix + suffix > value.length / 2) {
				this.out.writeNumber(MIDDLE);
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
	 * Remove a key.
	 * @param mapName name of the map
	 * @param key the key
	 * @param before the value that is removed
	 */
	public void remove(String mapName, byte[] key, byte[] before) {
		begin(mapName, key);
		count(-StateSize.ofEntry(key, before));
		this.removesEntries |= this.area == StateArea.APPLICATION;
		this.out.writeNumber(REMOVED);
	}

	private void count(long bytes) {
		if (this.area != null) {
			this.growthBytes[this.area.ordinal()] += bytes;
		}
	}

	/**
	 * Return the effect of the changes on the size of the state.
	 * @return the growth
	 */
	public StateGrowth growth() {
		return new StateGrowth(new StateSize(this.growthBytes.clone()), this.removesEntries);
	}

	/**
	 * How large the record is.
	 * @return its bytes
	 */
	public int length() {
		return this.out.position();
	}

	/**
	 * How many changes are in it.
	 * @return the number of keys
	 */
	public int changes() {
		return this.changes;
	}

	/**
	 * The record.
	 * @return the payload of the log entry
	 */
	public byte[] toByteArray() {
		return this.out.toByteArray();
	}

	/** A name is written where another map begins, and an empty one where none does. */
	private void begin(String mapName, byte[] key) {
		byte[] name = mapName.equals(this.map) ? new byte[0] : mapName.getBytes(StandardCharsets.UTF_8);
		this.area = (name.length > 0) ? StateArea.of(mapName) : this.area;
		this.map = mapName;
		this.changes++;
		this.out.writeBytes(name);
		this.out.writeBytes(key);
	}

	private static int commonPrefix(byte[] value, byte[] before) {
		int mismatch = Arrays.mismatch(value, before);
		return (mismatch >= 0) ? mismatch : value.length;
	}

	private static int commonSuffix(byte[] value, byte[] before, int most) {
		int length = 0;
		while (most - length >= BLOCK_BYTES && Arrays.equals(value, value.length - length - BLOCK_BYTES,
				value.length - length, before, before.length - length - BLOCK_BYTES, before.length - length)) {
			length += BLOCK_BYTES;
		}
		while (length < most && value[value.length - 1 - length] == before[before.length - 1 - length]) {
			length++;
		}
		return length;
	}

}
