package dev.viewstamped.internal.feature.session;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.spi.JavaSerialization.Decoded;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * One attribute of an HTTP session, with lazy deserialization and dirty checking. An
 * unreadable attribute appears to be absent. Until it is set or removed, it remains
 * stored for instances that can read it.
 */
public final class SessionAttribute {

	private final String name;

	private final AttributeSerializer serializer;

	/** The {@link PackedAttribute} in the group, or {@code null} if there is none. */
	private byte @Nullable [] stored;

	/** The stored bytes after decompression, once the attribute is loaded. */
	private byte @Nullable [] plain;

	/**
	 * The result of serializing the unmodified value again, which is the baseline for
	 * dirty checking, or {@code null} if not needed yet. It may differ from the stored
	 * bytes, for example if the value's class has changed since they were written.
	 */
	private byte @Nullable [] unmodified;

	/** The most recent bytes that were verified to be readable. */
	private byte @Nullable [] checked;

	/** The uncompressed bytes of the value that was last sent to the group. */
	private byte @Nullable [] sent;

	private @Nullable Object value;

	private boolean loaded;

	/** Whether the stored value is known to serialize identically each time. */
	private boolean repeatable;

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
		byte[] bytes = this.loaded ? null : unpack();
		if (bytes != null) {
			Decoded decoded = this.serializer.read(this.name, bytes);
			// Serialize the value now as the baseline for dirty checking, unless it is
			// unlikely to be needed, and can be computed later from the stored bytes
			boolean needed = !decoded.repeatable() || (track && this.serializer.tendsToChange(this.name));
			this.unmodified = needed ? write(decoded.value()) : null;
			this.repeatable = decoded.repeatable();
			this.value = decoded.value();
		}
		this.loaded = true;
		this.tracked |= track && !isImmutable(this.value);
		return this.value;
	}

	private byte @Nullable [] unpack() {
		this.plain = (this.stored != null) ? this.serializer.unpack(this.name, this.stored) : null;
		return this.plain;
	}

	private byte @Nullable [] write(@Nullable Object object) {
		return (object != null) ? this.serializer.write(this.name, object) : null;
	}

	private static boolean isImmutable(@Nullable Object value) {
		return value == null || value instanceof String || value instanceof Enum
				|| ClassUtils.isPrimitiveWrapper(value.getClass());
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
			this.unmodified = unpack();
		}
		this.value = newValue;
		this.loaded = true;
		this.tracked = true;
		this.assigned = true;
	}

	/**
	 * Add this attribute's change, if any, to the given map: the new
	 * {@link PackedAttribute}, or {@code null} if it was removed.
	 * @throws IllegalArgumentException if the value cannot be serialized and read back
	 */
	public synchronized void addChangeTo(Map<String, byte @Nullable []> changes) {
		if (this.value == null) {
			if (this.assigned && this.stored != null) {
				changes.put(this.name, null);
				this.sent = null;
			}
		}
		else if (this.tracked) {
			byte[] bytes = this.serializer.write(this.name, this.value);
			if (this.plain == null || isModified(this.value, bytes, this.plain)) {
				checkReadable(bytes);
				changes.put(this.name, PackedAttribute.pack(bytes));
				this.sent = bytes;
			}
		}
	}

	private boolean isModified(Object current, byte[] bytes, byte[] before) {
		boolean same = Arrays.equals(bytes, before);
		this.serializer.recordChange(this.name, !same && this.repeatable);
		if (same) {
			return false;
		}
		if (this.unmodified == null) {
			this.unmodified = write(this.serializer.read(this.name, before).value());
		}
		if (Arrays.equals(bytes, this.unmodified)) {
			return false;
		}
		// The bytes differ, but that proves a change only if serialization is
		// deterministic. If it is not (as with encryption), compare the objects instead
		return this.assigned || this.repeatable || Arrays.equals(bytes, write(current))
				|| !Objects.deepEquals(current, this.serializer.read(this.name, before).value());
	}

	private void checkReadable(byte[] bytes) {
		if (!Arrays.equals(bytes, this.checked)) {
			this.serializer.checkReadable(this.name, bytes);
			this.checked = bytes;
		}
	}

	/**
	 * Return the {@link PackedAttribute} as of the last load or save, or {@code null} if
	 * there was none.
	 */
	public synchronized byte @Nullable [] stored() {
		return this.stored;
	}

	/** Record that the group has the latest change. */
	public synchronized void saved(byte @Nullable [] packed) {
		this.stored = packed;
		this.plain = this.sent;
		this.unmodified = this.sent;
		this.repeatable = false;
	}

}
