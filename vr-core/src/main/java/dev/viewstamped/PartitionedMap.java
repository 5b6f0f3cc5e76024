package dev.viewstamped;

import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * <b>Experimental.</b> A {@link ReplicatedMap} whose entries can be spread over several
 * groups. The <em>partition key</em> of an entry is its key or, if that is a record, the
 * partition key of its first component. A <em>partition</em> consists of all entries with
 * the same partition key in all partitioned maps, and always belongs to a single group.
 * <p>
 * A handler can use only the partitions that its call declares with {@link PartitionKey},
 * and a range must lie within one partition. Anything else throws
 * {@link IllegalStateException}, which includes {@link #size()}, {@link #entries()},
 * {@link #clear()} and every use in {@link VrOperations#read}. The exception is a query
 * that was sent with {@link VrOperations#queryAll}. It can read all partitions of the
 * group that runs it, and finds them in no useful order.
 * <p>
 * An index is read within one partition, and a unique index is unique within each
 * partition.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 * @see ReplicatedState#partitionedMap
 * @see ReplicatedIndex#inPartition
 */
public interface PartitionedMap<K, V> extends ReplicatedMap<K, V> {

	/**
	 * Return a snapshot of the entries of one partition, in key order. To read them in
	 * descending order or in pages, use {@link #startingWith}.
	 * @param key the partition key
	 * @return the entries
	 * @throws IllegalArgumentException if the key has another type than the partition
	 * keys of this map
	 */
	Stream<Map.Entry<K, V>> partition(Object key);

	@Override
	PartitionedMap<K, V> expireAfter(Duration timeToLive);

	/**
	 * {@inheritDoc} The function may access only the partition of the entry it rewrites.
	 */
	@Override
	PartitionedMap<K, V> migrate(String name, int level, BiFunction<? super K, ? super V, ? extends V> function);

	@Override
	PartitionedMap<K, V> requireMigration(String name, int level);

}
