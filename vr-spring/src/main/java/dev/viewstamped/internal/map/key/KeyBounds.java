package dev.viewstamped.internal.map.key;

import java.util.Objects;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The keys of a map between two bounds, whose decimals compare by number. A stored key
 * has the scale of a decimal before its further components, so the keys that have the
 * same number as a bound can lie on both sides of it, and must be filtered.
 *
 * @param range includes all selected keys. For a partitioned map, it has the form of
 * {@link KeyCodec#ordered}
 * @param filter tests the stored keys in that range, unless all are selected
 */
public record KeyBounds(KeyRange range, @Nullable Predicate<byte[]> filter) {

	static <K> KeyBounds of(KeyCodec<K> codec, @Nullable Bound from, @Nullable Bound to) {
		Bound lower = Objects.requireNonNullElse(from, new Bound(KeyRange.MIN_KEY, KeyRange.MIN_KEY));
		KeyRange numbers = new KeyRange(lower.number(), (to != null) ? to.number() : null, false);
		if (lower.isExact() && (to == null || to.isExact())) {
			return new KeyBounds(numbers, null);
		}
		KeyRange certain = new KeyRange(lower.end(), (to != null) ? to.start() : null, false);
		return new KeyBounds(new KeyRange(lower.start(), (to != null) ? to.end() : null, false),
				(key) -> certain.contains((codec.partitionKeyType() != null) ? codec.ordered(key) : key)
						|| numbers.contains(codec.encodeIndexed(codec.decode(key))));
	}

	/**
	 * An encoded bound.
	 *
	 * @param number the bound without scales
	 * @param start its bytes up to the end of the first decimal
	 */
	record Bound(byte[] number, byte[] start) {

		/** Return whether no component follows a decimal. */
		boolean isExact() {
			return this.start.length == this.number.length;
		}

		/** Return the position from which all keys are at or above this bound. */
		byte[] end() {
			// The key is a record, so it starts with the marker 1, which has a successor
			return isExact() ? this.start : Objects.requireNonNull(KeyRange.startingWith(this.start).to());
		}

	}

}
