package dev.viewstamped.session;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;

/**
 * One attribute of an HTTP session, with lazy deserialization and dirty checking.
 */
final class SessionAttribute {

	private static final TypeDescriptor OBJECT = TypeDescriptor.valueOf(Object.class);

	private static final TypeDescriptor BYTES = TypeDescriptor.valueOf(byte[].class);

	private final String name;

	private final ConversionService serializer;

	/** What the group has; {@code null} if it has no such attribute. */
	private byte @Nullable [] saved;

	/** What the group is to have. */
	private byte @Nullable [] current;

	/**
	 * What the value is written as while it is what the group has. It may differ from
	 * {@link #saved}, as by the capacity of a hash table.
	 */
	private byte @Nullable [] unchanged;

	/** {@code null} if there is none, or nobody has asked for it. */
	private @Nullable Object value;

	private boolean deserialized;

	/** Whether the value may not be what {@link #current} says. */
	private boolean touched;

	SessionAttribute(String name, ConversionService serializer, byte @Nullable [] saved) {
		this.name = name;
		this.serializer = serializer;
		this.saved = saved;
		this.current = saved;
		this.unchanged = saved;
	}

	boolean exists() {
		return this.deserialized ? this.value != null : this.saved != null;
	}

	/**
	 * The value.
	 * @param mayChange whether to look for changes inside it when the session is saved
	 * @throws IllegalStateException if it cannot be deserialized
	 */
	@Nullable Object get(boolean mayChange) {
		if (!this.deserialized) {
			this.value = convert(this.saved, BYTES, OBJECT);
			this.deserialized = true;
			this.unchanged = (byte[]) convert(this.value, OBJECT, BYTES);
		}
		this.touched |= mayChange;
		return this.value;
	}

	void set(@Nullable Object newValue) {
		this.value = newValue;
		this.deserialized = true;
		this.touched = true;
	}

	/**
	 * Whether the group has something else.
	 * @throws IllegalStateException if the value cannot be serialized
	 */
	boolean isChanged() {
		if (this.touched) {
			byte[] written = (byte[]) convert(this.value, OBJECT, BYTES);
			this.current = Arrays.equals(written, this.unchanged) ? this.saved : written;
			this.touched = false;
		}
		return !Arrays.equals(this.current, this.saved);
	}

	/**
	 * The attribute as the group is to have it.
	 * @return its bytes; {@code null} if it was removed
	 */
	byte @Nullable [] current() {
		return this.current;
	}

	void saved() {
		if (!Arrays.equals(this.current, this.saved)) {
			this.saved = this.current;
			this.unchanged = this.current;
		}
	}

	private @Nullable Object convert(@Nullable Object from, TypeDescriptor fromType, TypeDescriptor toType) {
		try {
			return (from != null) ? this.serializer.convert(from, fromType, toType) : null;
		}
		catch (ConversionException ex) {
			throw new IllegalStateException((toType == BYTES)
					? "The session attribute '%s' cannot be serialized. Let %s and all that it refers to implement Serializable"
						.formatted(this.name, (from != null) ? from.getClass().getName() : null)
					: "The session attribute '%s' cannot be deserialized. Let its class read what all releases write that run side by side"
						.formatted(this.name),
					ex);
		}
	}

}
