package dev.viewstamped.internal.map;

import dev.viewstamped.internal.json.ValueCodec;
import org.jspecify.annotations.Nullable;

/**
 * A map value that a command has read or written. Like a managed JPA entity, it is
 * dirty-checked when the command ends.
 */
final class ManagedValue<V> {

	static final long SAME_EXPIRY = Long.MIN_VALUE;

	/** The stored bytes, or {@code null} if the state has no value. */
	private final byte @Nullable [] stored;

	/**
	 * The bytes from which the value was decoded, or {@code null} if the command created
	 * the value.
	 */
	private byte @Nullable [] readFrom;

	/** Whether {@link #readFrom} is known to contain no unknown JSON properties. */
	private boolean fullyKnown;

	private @Nullable V value;

	private boolean read;

	private boolean set;

	private boolean migrated;

	/**
	 * The value as the migration function received it, if it came straight from the
	 * state.
	 */
	private byte @Nullable [] snapshot;

	/** The new expiry time, or {@link #SAME_EXPIRY} if the command has not set one. */
	private long expiryNanos = SAME_EXPIRY;

	private ManagedValue(byte @Nullable [] stored) {
		this.stored = stored;
	}

	/**
	 * Create a managed value by decoding it.
	 * @param stored the stored bytes, or {@code null} if the state has no value and the
	 * initial value is used
	 * @throws IllegalArgumentException if the value cannot be decoded
	 */
	static <V> ManagedValue<V> read(byte @Nullable [] stored, byte[] readFrom, ValueCodec<V> codec) {
		ManagedValue<V> managed = new ManagedValue<>(stored);
		V exact = codec.decodeExact(readFrom);
		managed.read = true;
		managed.readFrom = readFrom;
		managed.fullyKnown = exact != null;
		managed.value = (exact != null) ? exact : codec.decode(readFrom);
		return managed;
	}

	/**
	 * Create a managed value that the command is about to set or remove without having
	 * read it.
	 * @param stored the stored bytes, or {@code null} if the state has no value
	 */
	static <V> ManagedValue<V> unread(byte @Nullable [] stored) {
		return new ManagedValue<>(stored);
	}

	byte @Nullable [] stored() {
		return this.stored;
	}

	/**
	 * Return the bytes from which the value was decoded, if they may contain JSON
	 * properties that its class does not know.
	 */
	byte @Nullable [] unknownOrigin() {
		return this.fullyKnown ? null : this.readFrom;
	}

	@Nullable V value() {
		return this.value;
	}

	/**
	 * Return whether the command has read this entry before it has changed it.
	 */
	boolean wasRead() {
		return this.read;
	}

	boolean isSet() {
		return this.set;
	}

	/**
	 * Set the value.
	 * @param origin the bytes from which the value was decoded, if the command read it
	 * from another entry
	 */
	void set(V newValue, byte @Nullable [] origin) {
		this.value = newValue;
		this.set = true;
		if (origin != null) {
			this.snapshot = (origin == this.readFrom) ? this.snapshot : null;
			this.readFrom = origin;
			this.fullyKnown = false;
		}
	}

	/**
	 * Force the value to be encoded again, even if the old bytes still decode to it.
	 */
	void markMigrated() {
		this.migrated = true;
	}

	/**
	 * Record the value that has just been decoded, if it may have unknown properties.
	 */
	void takeSnapshot(ValueCodec<V> codec) {
		if (!this.fullyKnown && this.value != null) {
			this.snapshot = codec.snapshot(this.value);
		}
	}

	long expiryNanos() {
		return this.expiryNanos;
	}

	void expireAt(long nanos) {
		this.expiryNanos = nanos;
	}

	void remove() {
		this.expiryNanos = ExpiryTimes.NEVER;
		this.value = null;
		this.readFrom = null;
		this.set = true;
	}

	/**
	 * Return the bytes to store.
	 * @return the stored array itself if the value is unchanged, the new bytes if it
	 * changed, or {@code null} if there is no value
	 * @throws IllegalArgumentException if the value would not survive a JSON round trip
	 */
	byte @Nullable [] encode(ValueCodec<V> codec) {
		V current = this.value;
		byte[] before = this.readFrom;
		if (current == null) {
			return null;
		}
		if (before == null) {
			return codec.encode(current);
		}
		if (!this.set && codec.isImmutable(current)) {
			return this.stored;
		}
		if (this.migrated) {
			return this.fullyKnown ? codec.encode(current) : codec.rewrite(before, current, this.snapshot);
		}
		byte[] after = this.fullyKnown ? codec.updateExact(before, current, this.set)
				: this.set ? codec.replace(before, current) : codec.update(before, current);
		return (after == before && !this.set) ? this.stored : after;
	}

}
