package dev.viewstamped;

import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A secondary index of a {@link ReplicatedMap}, which finds and orders entries by a value
 * that is derived from them. Entries with the same indexed value are ordered by key.
 * <p>
 * The library updates the index in the command that changes the map, also if the command
 * modifies a value in place. A command sees its own changes through the index. The index
 * can be read wherever its map can be read.
 * <p>
 * An index never returns an incomplete result. If it is added to a map that has entries,
 * it is built in the background, and until then every read fails with a retryable
 * {@link CommandRejectedException} whose reason is
 * {@link CommandRejectedException.Reason#INDEX_INCOMPLETE INDEX_INCOMPLETE}.
 *
 * @param <I> the type of the indexed values
 * @param <K> the key type of the map
 * @param <V> the value type of the map
 * @see ReplicatedMap#index
 * @see ReplicatedMap#uniqueIndex
 * @see ReplicatedMap#multiIndex
 */
public interface ReplicatedIndex<I, K, V> {

	/**
	 * Return the name of the index.
	 * @return the name with which the index was declared
	 */
	String name();

	/**
	 * Return whether the index can be read. A handler can use this to fall back to a scan
	 * while the index is being built.
	 * @return {@code true} if the index is complete in the state that the caller sees
	 */
	boolean isComplete();

	/**
	 * <b>Experimental.</b> Return the part of this index that covers one partition of a
	 * {@link PartitionedMap}. A call that declares exactly one partition need not name
	 * it.
	 * @param key the partition key
	 * @return the index of that partition
	 * @throws IllegalStateException if the map is not partitioned
	 */
	ReplicatedIndex<I, K, V> inPartition(Object key);

	/**
	 * Return the first entry with the given indexed value, which in a unique index is the
	 * only one.
	 * @param value the indexed value
	 * @return the entry's value, or {@code null} if there is no such entry
	 */
	default @Nullable V get(I value) {
		return values(value).findFirst().orElse(null);
	}

	/**
	 * Return the entries with the given indexed value.
	 * @param value the indexed value
	 * @return the entries' values, in key order
	 */
	default Stream<V> values(I value) {
		return equalTo(value).values();
	}

	/**
	 * Select the entries with the given indexed value.
	 * @param value the indexed value
	 * @return the range
	 */
	EntryRange<K, V> equalTo(I value);

	/**
	 * Select all indexed entries.
	 * @return the range, ordered by indexed value
	 */
	default EntryRange<K, V> all() {
		return range(null, null);
	}

	/**
	 * Select the entries whose indexed value is within the given bounds. A {@code null}
	 * component sorts first.
	 * @param fromInclusive the lower bound, or {@code null} for none
	 * @param toExclusive the upper bound, or {@code null} for none
	 * @return the range, ordered by indexed value
	 * @throws IllegalArgumentException if the bounds are reversed only because a
	 * component of the upper one is {@code null}
	 */
	EntryRange<K, V> range(@Nullable I fromInclusive, @Nullable I toExclusive);

	/**
	 * Select the entries whose indexed value is a record that starts with the given
	 * components, or a string that starts with the given string.
	 * @param components the leading components, in the order of their declaration
	 * @return the range, ordered by indexed value
	 * @throws IllegalArgumentException if the components do not match the indexed type
	 */
	EntryRange<K, V> startingWith(@Nullable Object... components);

}
