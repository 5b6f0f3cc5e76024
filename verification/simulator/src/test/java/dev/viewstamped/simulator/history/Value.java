package dev.viewstamped.simulator.history;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * The value of a key in the simulated service.
 *
 * @param version the number of times that the key has been written
 * @param text the string value
 */
public record Value(long version, String text) {

	private static final int MAX_CHARACTERS = 40;

	private static final String NONE = "none";

	/**
	 * Execute a command.
	 * @param before the current value of the key, or {@code null} if there is none
	 * @param command the command
	 * @return the new value, or {@code null} if the command changes nothing
	 */
	public static @Nullable Value after(@Nullable Value before, String command) {
		String[] words = command.split(" ");
		if (words[0].equals("change") && !words[2].equals(Long.toString((before != null) ? before.version() : 0))) {
			return null;
		}
		String text = words[words.length - 1];
		return (words[0].equals("append") && before != null) ? before.append(text) : replacing(before, text);
	}

	/**
	 * Format the result of a command.
	 * @param before the old value
	 * @param after the new value, or {@code null} if the command changed nothing
	 */
	public static String result(@Nullable Value before, @Nullable Value after) {
		return describe(before) + " -> " + ((after != null) ? describe(after) : "unchanged");
	}

	public static String describe(@Nullable Value value) {
		return (value != null) ? value.version() + ":" + value.text() : NONE;
	}

	public byte[] encode() {
		byte[] bytes = this.text.getBytes(StandardCharsets.UTF_8);
		return ByteBuffer.allocate(Long.BYTES + bytes.length).putLong(this.version).put(bytes).array();
	}

	public static Value decode(byte[] bytes) {
		ByteBuffer buffer = ByteBuffer.wrap(bytes);
		return new Value(buffer.getLong(), StandardCharsets.UTF_8.decode(buffer).toString());
	}

	private Value append(String more) {
		String longer = this.text + "+" + more;
		return new Value(this.version + 1, longer.substring(Math.max(0, longer.length() - MAX_CHARACTERS)));
	}

	private static Value replacing(@Nullable Value before, String text) {
		return new Value((before != null) ? before.version() + 1 : 1, text);
	}

}
