package dev.viewstamped.benchmark;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * An operation of a lane, which always uses the same value with one of its own keys. The
 * key and value are provided both as strings and as bytes, to suit each system.
 *
 * @param lane the number of the lane
 * @param index the index of the key among the lane's keys
 * @param key the key, of {@value #KEY_BYTES} ASCII characters
 * @param value the value
 * @param keyBytes the key as bytes
 * @param valueBytes the value as bytes
 */
public record Operation(int lane, int index, String key, String value, byte[] keyBytes, byte[] valueBytes) {

	/**
	 * The length of every key.
	 */
	public static final int KEY_BYTES = 16;

	static Operation of(String run, int lane, int index, String value) {
		String key = run + HexFormat.of().toHexDigits(lane << Short.SIZE | index);
		return new Operation(lane, index, key, value, key.getBytes(StandardCharsets.ISO_8859_1),
				value.getBytes(StandardCharsets.ISO_8859_1));
	}

	/**
	 * Return the same operation on another key.
	 */
	Operation withKey(int otherIndex, String otherKey) {
		return new Operation(this.lane, otherIndex, otherKey, this.value,
				otherKey.getBytes(StandardCharsets.ISO_8859_1), this.valueBytes);
	}

	/**
	 * Return the concatenated key and value, for systems that replicate bytes.
	 */
	public byte[] command() {
		byte[] command = new byte[this.keyBytes.length + this.valueBytes.length];
		System.arraycopy(this.keyBytes, 0, command, 0, this.keyBytes.length);
		System.arraycopy(this.valueBytes, 0, command, this.keyBytes.length, this.valueBytes.length);
		return command;
	}

}
