package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;

import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * A change to a value that leaves its start and its end as they are. Immutable.
 *
 * @param prefix the number of leading bytes that remain
 * @param middle the bytes that replace everything in between
 * @param suffix the number of trailing bytes that remain
 */
record ValueDelta(int prefix, byte[] middle, int suffix) {

	/**
	 * Return the length of the changed value.
	 */
	int length() {
		return (int) Math.min(Integer.MAX_VALUE, (long) this.prefix + this.suffix + this.middle.length);
	}

	boolean fits(int valueLength) {
		return (long) this.prefix + this.suffix <= valueLength;
	}

	/**
	 * Return the result of applying this delta to a value.
	 * @throws IllegalArgumentException if the value is {@code null}, or is shorter than
	 * the prefix and suffix that the delta keeps
	 */
	byte[] applyTo(byte @Nullable [] value) {
		if (value == null || !fits(value.length)) {
			throw mismatch();
		}
		return applyTo(value, 0);
	}

	static IllegalArgumentException mismatch() {
		return WriteSet.malformed(new MalformedDataException("A partial update does not match the existing value"));
	}

	/**
	 * Return the changed value.
	 * @param bytes an array that ends with the value
	 * @param start where the value starts
	 */
	byte[] applyTo(byte[] bytes, int start) {
		// Use copyOfRange, because the JVM would first fill a new array with zeros
		byte[] changed = Arrays.copyOfRange(bytes, start, start + length());
		System.arraycopy(this.middle, 0, changed, this.prefix, this.middle.length);
		if (changed.length != bytes.length - start) {
			System.arraycopy(bytes, bytes.length - this.suffix, changed, changed.length - this.suffix, this.suffix);
		}
		return changed;
	}

	/**
	 * Combine this delta and the next one into a single delta with the same effect.
	 * @param bytes an array that ends with the value before this delta
	 * @param start where that value starts
	 */
	ValueDelta andThen(ValueDelta next, byte[] bytes, int start) {
		int commonPrefix = Math.min(this.prefix, next.prefix);
		int commonSuffix = Math.min(this.suffix, next.suffix);
		// Cut off the prefix and suffix that neither delta changes, and apply both deltas
		// to the rest
		byte[] part = Arrays.copyOfRange(bytes, start + commonPrefix, bytes.length - commonSuffix);
		part = within(commonPrefix, commonSuffix).applyTo(part);
		return new ValueDelta(commonPrefix, next.within(commonPrefix, commonSuffix).applyTo(part), commonSuffix);
	}

	/**
	 * Return this delta adjusted for a value from which the given numbers of leading and
	 * trailing bytes have been cut off.
	 */
	private ValueDelta within(int leading, int trailing) {
		return new ValueDelta(this.prefix - leading, this.middle, this.suffix - trailing);
	}

}
