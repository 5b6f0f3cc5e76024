package dev.viewstamped.internal.protocol.replica.log;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;

import org.jspecify.annotations.Nullable;

/**
 * Log entries serialized into one byte array, which spares the garbage collector
 * thousands of objects.
 */
final class PackedEntries {

	private static final int HEADER_BYTES = 8 * Long.BYTES + 1;

	/** Larger arrays are a burden of another kind to a garbage collector. */
	private static final int MOST_BYTES = 500_000;

	private static final Operation[] OPERATIONS = Operation.values();

	private final ByteBuffer bytes;

	/** Where each entry ends. */
	private final int[] ends;

	private PackedEntries(byte[] array, int count) {
		this.bytes = ByteBuffer.wrap(array);
		this.ends = new int[count];
	}

	/**
	 * Whether entries should be packed.
	 * @param count how many there are
	 * @param payloadBytes what they carry
	 */
	static boolean isWorthIt(int count, long payloadBytes) {
		return count * HEADER_BYTES + payloadBytes <= MOST_BYTES;
	}

	/**
	 * Pack entries.
	 * @param entries the entries
	 * @param payloadBytes what they carry
	 * @param arrays where to take memory from
	 */
	static PackedEntries of(@Nullable Entry[] entries, long payloadBytes, ArrayPool arrays) {
		int length = Math.toIntExact(entries.length * HEADER_BYTES + payloadBytes);
		PackedEntries packed = new PackedEntries(arrays.take(length), entries.length);
		for (int i = 0; i < entries.length; i++) {
			packed.add(i, Objects.requireNonNull(entries[i]));
		}
		return packed;
	}

	private void add(int index, Entry entry) {
		this.bytes.putLong(entry.epoch())
			.putLong(entry.view())
			.putLong(entry.timestampNanos())
			.putLong(entry.client().getMostSignificantBits())
			.putLong(entry.client().getLeastSignificantBits())
			.putLong(entry.session())
			.putLong(entry.requestNumber())
			.putLong(entry.acknowledged())
			.put((byte) entry.operation().ordinal())
			.put(entry.payload());
		this.ends[index] = this.bytes.position();
	}

	byte[] array() {
		return this.bytes.array();
	}

	int payloadLength(int index) {
		return this.ends[index] - begin(index) - HEADER_BYTES;
	}

	/**
	 * Make an entry anew.
	 * @param index its place
	 * @param opNumber its op-number
	 */
	Entry get(int index, long opNumber) {
		ByteBuffer in = this.bytes.duplicate().position(begin(index));
		long epoch = in.getLong();
		long view = in.getLong();
		long timestampNanos = in.getLong();
		UUID client = new UUID(in.getLong(), in.getLong());
		long session = in.getLong();
		long requestNumber = in.getLong();
		long acknowledged = in.getLong();
		Operation operation = OPERATIONS[in.get()];
		byte[] payload = new byte[payloadLength(index)];
		in.get(payload);
		return new Entry(epoch, view, opNumber, timestampNanos, operation, client, session, requestNumber, acknowledged,
				payload);
	}

	private int begin(int index) {
		return (index > 0) ? this.ends[index - 1] : 0;
	}

}
