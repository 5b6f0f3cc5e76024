package dev.viewstamped;

import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A map in the replicated state, ordered by key. It can be changed only in a
 * {@link ReplicatedCommand command} handler, and read only in a command or
 * {@link ReplicatedQuery query} handler, on the thread that runs the handler. Any other
 * access throws an {@link IllegalStateException} that explains the problem. Keys and
 * values must not be {@code null}.
 * <p>
 * Entries are stored in serialized form. Within a command, values behave like managed JPA
 * entities within a transaction. If the command modifies a value that it read, or that it
 * passed to {@link #put}, the modification is saved when the handler returns, without a
 * further call to {@code put}. If the handler throws an exception, all changes are
 * discarded. Modifying a value within a query has no effect on the map.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public interface ReplicatedMap<K, V> {

	/**
	 * Return the name of the map.
	 * @return the name with which the map was created
	 */
	String name();

	/**
	 * Return the value for the given key. Within a command, the same key always returns
	 * the same object.
	 * @param key the key
	 * @return the value, or {@code null} if there is none
	 */
	@Nullable V get(K key);

	/**
	 * Return whether the map contains the given key, without deserializing the value.
	 * @param key the key
	 * @return {@code true} if the key has a value
	 */
	boolean containsKey(K key);

	/**
	 * Set the value for the given key. The old value may have JSON properties that a
	 * later release wrote and that the value class does not know. These properties are
	 * preserved if the command has read the old value.
	 * @param key the key
	 * @param value the value. If it would not survive a JSON round trip unchanged, the
	 * command fails when the handler returns, with a message that gives the offending
	 * JSON path
	 */
	void put(K key, V value);

	/**
	 * Remove the entry for the given key, if present.
	 * @param key the key
	 */
	void remove(K key);

	/**
	 * Return the number of entries.
	 * @return the number of entries
	 */
	long size();

	/**
	 * Return whether the map has no entries.
	 * @return {@code true} if the map is empty
	 */
	default boolean isEmpty() {
		return size() == 0;
	}

	/**
	 * Return a snapshot of all entries, in key order. The stream does not reflect later
	 * changes.
	 * @return the entries, which must be consumed before the handler returns
	 */
	Stream<Map.Entry<K, V>> entries();

	/**
	 * Return a snapshot of the entries from the given key onwards, in key order.
	 * @param fromInclusive the lower bound of the keys, inclusive
	 * @return the entries, which must be consumed before the handler returns
	 */
	Stream<Map.Entry<K, V>> entriesFrom(K fromInclusive);

	/**
	 * Return a snapshot of the entries in the given key range, in key order.
	 * @param fromInclusive the lower bound of the keys, inclusive
	 * @param toExclusive the upper bound of the keys, exclusive
	 * @return the entries, which must be consumed before the handler returns
	 */
	Stream<Map.Entry<K, V>> entries(K fromInclusive, K toExclusive);

}
