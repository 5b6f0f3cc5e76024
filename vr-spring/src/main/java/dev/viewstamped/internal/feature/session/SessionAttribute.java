package dev.viewstamped.internal.feature.session;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * One attribute of an HTTP session, with lazy deserialization and dirty checking. An
 * unreadable attribute appears to be absent. Until it is set or removed, it remains
 * stored for instances that can read it.
 */
public final class SessionAttribute {

	private final String name;

	private final AttributeSerializer serializer;

	/** The bytes stored in the group, or {@code null} if the attribute is not stored. */
	private byte @Nullable [] stored;

	/**
	 * The serialized form of the unmodified value. It may differ from {@link #stored},
	 * for example in the capacity or the order of a hash table.
	 */
	private byte @Nullable [] unmodified;

	/** The most recent bytes that were verified to be readable. */
	private byte @Nullable [] checked;

	private @Nullable Object value;

	private boolean loaded;

	/**
	 * Whether the application holds a reference to the value, and may therefore modify it
	 * at any time.
	 */
	private boolean tracked;

	/**
	 * Whether the attribute was set or removed, even if its apparent value did not
	 * change.
	 */
	private boolean assigned;

	public SessionAttribute(String name, AttributeSerializer serializer, byte @Nullable [] stored) {
		this.name = name;
		this.serializer = serializer;
		this.stored = stored;
	}

	public boolean exists() {
		return get(false) != null;
	}

	/**
	 * Return the value.
	 * @param track whether every later save checks the value for modifications
	 */
	public synchronized @Nullable Object get(boolean track) {
		if (!this.loaded && this.stored != null) {
			Object read = this.serializer.read(this.name, this.stored);
			this.unmodified = (read != null) ? this.serializer.write(this.name, read) : null;
			this.value = read;
		}
		this.loaded = true;
		this.tracked |= track;
		return this.value;
	}

	/**
	 * Set or remove the value.
	 * @throws IllegalArgumentException if it cannot be serialized and read back
	 */
	public synchronized void set(@Nullable Object newValue) {
		if (newValue != null && newValue != this.value) {
			checkReadable(this.serializer.write(this.name, newValue));
		}
		if (!this.loaded) {
			this.unmodified = this.stored;
		}
		this.value = newValue;
		this.loaded = true;
		this.tracked = true;
		this.assigned = true;
	}

	/**
	 * Add this attribute's change, if any, to the given map: the new bytes, or
	 * {@code null} if it was removed.
	 * @throws IllegalArgumentException if the value cannot be serialized and read back
	 */
	public synchronized void addChangeTo(Map<String, byte @Nullable []> changes) {
		if (this.value == null) {
			if (this.assigned && this.stored != null) {
				changes.put(this.name, null);
			}
		}
		else if (this.tracked) {
			byte[] bytes = this.serializer.write(this.name, this.value);
			if (isModified(this.value, bytes)) {
				checkReadable(bytes);
				changes.put(this.name, bytes);
			}
		}
	}

	private boolean isModified(Object current, byte[] bytes) {
		if (this.stored == null || this.unmodified == null) {
			return true;
		}
		if (Arrays.equals(bytes, this.unmodified)) {
			return false;
		}
		// A serializer that encrypts never writes the same bytes twice
		return this.assigned || Arrays.equals(bytes, this.serializer.write(this.name, current))
				|| !Objects.deepEquals(current, this.serializer.read(this.name, this.stored));
	}

	private void checkReadable(byte[] bytes) {
		if (!Arrays.equals(bytes, this.checked)) {
			this.serializer.checkReadable(this.name, bytes);
			this.checked = bytes;
		}
	}

	/**
	 * Return the bytes as of the last load or save, or {@code null} if there were none.
	 */
	public synchronized byte @Nullable [] stored() {
		return this.stored;
	}

	public synchronized void saved(byte @Nullable [] bytes) {
		this.stored = bytes;
		this.unmodified = bytes;
	}

}
