package dev.viewstamped;

import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * An ordered selection of the entries of a {@link ReplicatedMap}, by key or through a
 * {@link ReplicatedIndex}. A range only describes the selection. Its methods read the
 * map, and follow the same rules as the map's own methods.
 * <p>
 * Streams are lazy. They show the entries as they were when the stream was requested, and
 * must be consumed before the handler returns. Expired entries are left out.
 *
 * @param <K> the key type of the map
 * @param <V> the value type of the map
 */
public interface EntryRange<K, V> {

	/**
	 * Return the same entries in descending order.
	 * @return the descending range
	 */
	EntryRange<K, V> descending();

	/**
	 * Return the entries.
	 * @return the entries, in the order of this range
	 */
	Stream<Map.Entry<K, V>> entries();

	/**
	 * Return the keys of the entries, without deserializing the values.
	 * @return the keys, in the order of this range
	 */
	Stream<K> keys();

	/**
	 * Return the values of the entries.
	 * @return the values, in the order of this range
	 */
	Stream<V> values();

	/**
	 * Return a page of the values. The cost depends on the size of the page, not on its
	 * position. An entry that stays in place while a client pages through the range
	 * appears exactly once, whatever happens to the other entries.
	 * @param cursor the {@linkplain CursorPage#nextCursor() cursor} of the previous page,
	 * or {@code null} or an empty string for the first page
	 * @param size the maximum number of values, at least 1
	 * @return the page, which contains only entries of this range, whatever the cursor
	 * @throws InvalidCursorException if the string is not a cursor
	 */
	default CursorPage<V> page(@Nullable String cursor, int size) {
		return page(cursor, size, (_, value) -> value);
	}

	/**
	 * Return a page whose elements are made from keys and values.
	 * @param cursor the {@linkplain CursorPage#nextCursor() cursor} of the previous page,
	 * or {@code null} or an empty string for the first page
	 * @param size the maximum number of elements, at least 1
	 * @param element creates the element for an entry
	 * @param <T> the element type
	 * @return the page, which contains only entries of this range, whatever the cursor
	 * @throws InvalidCursorException if the string is not a cursor
	 */
	<T> CursorPage<T> page(@Nullable String cursor, int size, BiFunction<? super K, ? super V, ? extends T> element);

}
