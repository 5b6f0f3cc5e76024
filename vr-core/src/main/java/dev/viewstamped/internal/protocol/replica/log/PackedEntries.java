package dev.viewstamped.internal.protocol.replica.log;

import java.util.Objects;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * Log entries serialized into one byte array, which saves the garbage collector from
 * tracking thousands of objects.
 */
final class PackedEntries {

	/**
	 * A generous estimate of the encoded size of a typical entry without its payload.
	 */
	private static final int HEADER_BYTES = 64;

	/** The maximum size of a packed array. Larger ones burden the garbage collector. */
	private static final int MAX_BYTES = 500_000;

	private final byte[] bytes;

	private final int[] starts;

	private final int[] payloadLengths;

	PackedEntries(@Nullable Entry[] entries, long payloadBytes, ArrayPool arrays) {
		ByteWriter out = new ByteWriter(
				arrays.take(Math.toIntExact((long) entries.length * HEADER_BYTES + payloadBytes)),
				Versions.NEWEST_PROTOCOL);
		this.starts = new int[entries.length];
		this.payloadLengths = new int[entries.length];
		for (int i = 0; i < entries.length; i++) {
			Entry entry = Objects.requireNonNull(entries[i]);
			this.starts[i] = out.position();
			this.payloadLengths[i] = entry.payload().length;
			ModelCodec.write(out, entry);
		}
		this.bytes = out.buffer();
	}

	/**
	 * Return whether the entries are small enough to be serialized into one array.
	 */
	static boolean shouldPack(int count, long payloadBytes) {
		return (long) count * HEADER_BYTES + payloadBytes <= MAX_BYTES;
	}

	byte[] array() {
		return this.bytes;
	}

	int payloadLength(int index) {
		return this.payloadLengths[index];
	}

	Entry get(int index) {
		try {
			return ModelCodec
				.readEntry(new ByteReader(this.bytes, this.starts[index], this.bytes.length - this.starts[index]));
		}
		catch (MalformedDataException ex) {
			throw new IllegalStateException("A packed log entry is corrupt", ex);
		}
	}

}
