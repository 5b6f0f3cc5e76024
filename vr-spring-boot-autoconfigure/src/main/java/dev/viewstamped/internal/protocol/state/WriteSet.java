package dev.viewstamped.internal.protocol.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Decoded log record of a command that the primary has executed: its name, its reply, and
 * the write set that every replica applies. The buffer of the primary has such records in
 * Viewstamped Replication of 1988. To apply one takes nothing of the application.
 */
public final class WriteSet {

	private final byte[] payload;

	private int position;

	private final int commandStart;

	private final int commandLength;

	private final byte[] reply;

	/** Made when they are first needed. */
	private @Nullable List<Change> changes;

	private WriteSet(byte[] payload) {
		this.payload = payload;
		this.commandLength = readNumber();
		this.commandStart = skip(this.commandLength);
		this.reply = readBytes();
	}

	/**
	 * Begin to read a record.
	 * @param payload the payload of a log entry
	 * @return the record
	 * @throws IllegalArgumentException if it is none
	 */
	public static WriteSet decode(byte[] payload) {
		return new WriteSet(payload);
	}

	/**
	 * Whether this is what is decoded from a payload.
	 */
	boolean isDecodedFrom(byte[] other) {
		return Arrays.equals(this.payload, other);
	}

	/**
	 * The name of the command.
	 * @return the name
	 */
	public String command() {
		return new String(this.payload, this.commandStart, this.commandLength, StandardCharsets.UTF_8);
	}

	/**
	 * What the client is told.
	 * @return the reply
	 */
	public byte[] reply() {
		return this.reply;
	}

	/**
	 * Make the changes.
	 * @param maps the state that the entries before this one have led to
	 * @throws IllegalArgumentException if the changes cannot be read, or are not of that
	 * state
	 */
	public void applyTo(StateMaps maps) {
		applyTo(maps, null);
	}

	/**
	 * Make the changes.
	 * @param maps the state that the entries before this one have led to
	 * @param observer told of them, if there is one
	 */
	void applyTo(StateMaps maps, @Nullable ChangeObserver observer) {
		List<Change> known = this.changes;
		if (known != null) {
			known.forEach((change) -> change.applyTo(maps, observer));
			return;
		}
		List<Change> read = new ArrayList<>(1);
		String map = null;
		while (this.position < this.payload.length) {
			int nameLength = readNumber();
			if (nameLength > 0) {
				map = new String(this.payload, skip(nameLength), nameLength, StandardCharsets.UTF_8);
			}
			if (map == null) {
				throw malformed("does not name a map");
			}
			Change change = readChange(map, maps);
			change.applyTo(maps, observer);
			read.add(change);
		}
		this.changes = read;
	}

	private Change readChange(String map, StateMaps maps) {
		byte[] key = readBytes();
		return new Change(map, key, switch (readNumber()) {
			case WriteSetWriter.REMOVED -> null;
			case WriteSetWriter.VALUE -> readBytes();
			case WriteSetWriter.MIDDLE -> readMiddle(maps.map(map).entries().get(key));
			default -> throw malformed("contains an unknown kind of change");
		});
	}

	private byte[] readMiddle(byte @Nullable [] before) {
		int prefix = readNumber();
		int suffix = readNumber();
		int middle = readNumber();
		if (before == null || (long) prefix + suffix > before.length) {
			throw malformed("changes a part of a value that does not exist");
		}
		byte[] value = Arrays.copyOf(before, Math.addExact(prefix + suffix, middle));
		System.arraycopy(this.payload, skip(middle), value, prefix, middle);
		System.arraycopy(before, before.length - suffix, value, prefix + middle, suffix);
		return value;
	}

	private byte[] readBytes() {
		int length = readNumber();
		int start = skip(length);
		return Arrays.copyOfRange(this.payload, start, start + length);
	}

	private int skip(int length) {
		if (length < 0 || length > this.payload.length - this.position) {
			throw malformed("is truncated");
		}
		this.position += length;
		return this.position - length;
	}

	private int readNumber() {
		int value = 0;
		for (int shift = 0; shift < Integer.SIZE; shift += 7) {
			byte next = this.payload[skip(1)];
			value |= (next & 0x7F) << shift;
			if (next >= 0) {
				return value;
			}
		}
		throw malformed("contains a number that is too large");
	}

	private static IllegalArgumentException malformed(String what) {
		return new IllegalArgumentException("The log entry of a command " + what
				+ ". It is damaged, or was written by a different version of vr-spring-boot");
	}

	/**
	 * A key and its new value; {@code null} if it was removed.
	 */
	private record Change(String map, byte[] key, byte @Nullable [] value) {

		private void applyTo(StateMaps maps, @Nullable ChangeObserver observer) {
			StateMap changed = maps.map(this.map);
			if (observer != null && observer.observes(this.map)) {
				observer.changed(this.map, this.key, changed.entries().get(this.key), this.value);
			}
			if (this.value != null) {
				changed.put(this.key, this.value);
			}
			else {
				changed.remove(this.key);
			}
		}

	}

}
