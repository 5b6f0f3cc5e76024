package dev.viewstamped.benchmark;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The map that the other systems replicate. Each applies the same command and replies
 * with a {@code long}.
 */
public final class Store {

	private final Map<String, Versioned> entries = new ConcurrentHashMap<>();

	/**
	 * Apply a command.
	 * @param command an array that contains the command
	 * @param offset the offset of the command
	 * @param length the length of the command
	 * @return the number of earlier puts of its key
	 */
	public long put(byte[] command, int offset, int length) {
		String key = new String(command, offset, Operation.KEY_BYTES, StandardCharsets.ISO_8859_1);
		byte[] value = Arrays.copyOfRange(command, offset + Operation.KEY_BYTES, offset + length);
		return this.entries
			.merge(key, new Versioned(1, value), (before, added) -> new Versioned(before.version() + 1, added.value()))
			.version() - 1;
	}

	/**
	 * Write a snapshot.
	 * @param out the destination
	 * @throws IOException if writing fails
	 */
	public void writeTo(DataOutput out) throws IOException {
		out.writeInt(this.entries.size());
		for (Map.Entry<String, Versioned> entry : this.entries.entrySet()) {
			out.writeUTF(entry.getKey());
			out.writeLong(entry.getValue().version());
			out.writeInt(entry.getValue().value().length);
			out.write(entry.getValue().value());
		}
	}

	/**
	 * Restore the state from a snapshot.
	 * @param in the source
	 * @throws IOException if reading fails
	 */
	public void readFrom(DataInput in) throws IOException {
		this.entries.clear();
		for (int left = in.readInt(); left > 0; left--) {
			String key = in.readUTF();
			long version = in.readLong();
			byte[] value = new byte[in.readInt()];
			in.readFully(value);
			this.entries.put(key, new Versioned(version, value));
		}
	}

	/**
	 * Encode a reply for systems that reply with bytes.
	 * @param version the version number
	 */
	public static byte[] reply(long version) {
		return ByteBuffer.allocate(Long.BYTES).putLong(version).array();
	}

	/**
	 * Decode the version number from a reply.
	 */
	public static long version(byte[] reply) {
		return ByteBuffer.wrap(reply).getLong();
	}

	private record Versioned(long version, byte[] value) {

	}

}
