package dev.viewstamped.internal.service.map;

import dev.viewstamped.internal.service.json.ValueCodec;
import org.jspecify.annotations.Nullable;

/**
 * A map value that a command has read or written, dirty-checked when the command ends
 * like a managed JPA entity.
 */
final class ManagedValue<V> {

	/** What the state has; {@code null} if it has no value. */
	private final byte @Nullable [] stored;

	/** What the value was made from; {@code null} if the command has brought it. */
	private byte @Nullable [] readFrom;

	/** Whether the class of the value knows all that it was made from. */
	private boolean whole;

	private @Nullable V value;

	private boolean set;

	private ManagedValue(byte @Nullable [] stored) {
		this.stored = stored;
	}

	/**
	 * A value that the command has read.
	 * @param stored what the state has; {@code null} if it has none, and the value is an
	 * initial one
	 * @throws IllegalArgumentException if it cannot be made
	 */
	static <V> ManagedValue<V> read(byte @Nullable [] stored, byte[] readFrom, ValueCodec<V> codec) {
		ManagedValue<V> managed = new ManagedValue<>(stored);
		V plain = codec.decodeWhole(readFrom);
		managed.readFrom = readFrom;
		managed.whole = plain != null;
		managed.value = (plain != null) ? plain : codec.decode(readFrom);
		return managed;
	}

	/**
	 * A value that the command is about to set or remove without having read it.
	 * @param stored what the state has; {@code null} if it has none
	 */
	static <V> ManagedValue<V> unread(byte @Nullable [] stored) {
		return new ManagedValue<>(stored);
	}

	byte @Nullable [] stored() {
		return this.stored;
	}

	/**
	 * What the value was made from, if its class does not know all of that.
	 */
	byte @Nullable [] unknownOrigin() {
		return this.whole ? null : this.readFrom;
	}

	/**
	 * The value now; {@code null} if there is none.
	 */
	@Nullable V value() {
		return this.value;
	}

	boolean isSet() {
		return this.set;
	}

	/**
	 * Set the value.
	 * @param origin what it was made from, if the command has read it elsewhere
	 */
	void set(V newValue, byte @Nullable [] origin) {
		this.value = newValue;
		this.set = true;
		if (origin != null) {
			this.readFrom = origin;
			this.whole = false;
		}
	}

	void remove() {
		this.value = null;
		this.readFrom = null;
		this.set = true;
	}

	/**
	 * The bytes to keep.
	 * @return the bytes, the very ones of the state if nothing has changed; {@code null}
	 * for no value
	 * @throws IllegalArgumentException if the value could not be read back
	 */
	byte @Nullable [] encode(ValueCodec<V> codec) {
		V present = this.value;
		byte[] before = this.readFrom;
		if (present == null) {
			return null;
		}
		if (before == null) {
			return codec.encode(present);
		}
		if (!this.set && codec.isImmutable(present)) {
			return this.stored;
		}
		byte[] after = this.whole ? codec.updateWhole(before, present) : codec.update(before, present);
		return (after == before && !this.set) ? this.stored : after;
	}

}
