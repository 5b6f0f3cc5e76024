package dev.viewstamped;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A map in the replicated state, ordered by key. It can be changed only in a
 * {@link ReplicatedCommand command} handler. It can be read in a command or
 * {@link ReplicatedQuery query} handler, and within {@link VrOperations#read}. Only the
 * thread that runs that code has access. Any other access throws an
 * {@link IllegalStateException} that explains the problem. Keys and values must not be
 * {@code null}.
 * <p>
 * Entries are stored in serialized form. Within a command, values behave like managed JPA
 * entities within a transaction. If the command modifies a value that it read, or that it
 * passed to {@link #put}, the modification is saved when the handler returns, without a
 * further call to {@code put}. If the handler throws an exception, all changes are
 * discarded. Modifying a value within a query has no effect on the map.
 * <p>
 * If a command leaves one object under two keys, in any maps, and has modified it since
 * it came under the second, the command fails with an {@link IllegalStateException}. Put
 * a copy instead.
 * <p>
 * Declare a map's indexes, time to live and migrations during bean creation, directly
 * after creating the map. Those methods throw {@link IllegalStateException} once the
 * replica has started.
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
	 * Return the value for the given key, or a default.
	 * @param key the key
	 * @param defaultValue the value to return if there is none, which is not stored
	 * @return the value or the default
	 */
	default V getOrDefault(K key, V defaultValue) {
		V value = get(key);
		return (value != null) ? value : defaultValue;
	}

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
	 * <p>
	 * The entry expires after the map's {@linkplain #expireAfter time to live}, or never
	 * if the map has none. Any earlier expiry time is replaced.
	 * @param key the key
	 * @param value the value. If it would not survive a JSON round trip unchanged, the
	 * command fails when the handler returns, with a message that gives the offending
	 * JSON path
	 */
	void put(K key, V value);

	/**
	 * Set the value for the given key, and let the entry expire. From its expiry time on,
	 * the entry is invisible, and the primary removes it shortly afterwards. Listeners
	 * see that as an ordinary removal. A command judges expiry by
	 * {@link CommandContext#time()}, and a query by the time of the last log entry in the
	 * state that it reads.
	 * @param key the key
	 * @param value the value
	 * @param timeToLive the positive time from {@link CommandContext#time()} to the
	 * expiry
	 */
	void put(K key, V value, Duration timeToLive);

	/**
	 * Set the value for the given key, and let the entry expire at a given time. To move
	 * an entry to another key, pass the result of {@link #expiresAt}.
	 * @param key the key
	 * @param value the value
	 * @param expiry the expiry time, or {@code null} for never, even if the map has a
	 * {@linkplain #expireAfter time to live}. A time that has already been reached
	 * removes the entry
	 * @see #put(Object, Object, Duration)
	 */
	void putUntil(K key, V value, @Nullable Instant expiry);

	/**
	 * Return the time at which an entry expires, without deserializing its value.
	 * @param key the key
	 * @return the expiry time, or {@code null} if the key has no value or never expires.
	 * A time after the year 2262 counts as never
	 */
	@Nullable Instant expiresAt(K key);

	/**
	 * Set the value for the given key, unless it has one.
	 * @param key the key
	 * @param value the value
	 * @return the existing value, or {@code null} if the given value was set
	 */
	@Nullable V putIfAbsent(K key, V value);

	/**
	 * Compute a new value from the current one. An existing entry retains its expiry
	 * time.
	 * @param key the key
	 * @param function receives the key and the current value, or {@code null} if there is
	 * none. Returns the new value, or {@code null} to remove the entry
	 * @return the new value, or {@code null} if there is none
	 */
	@Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function);

	/**
	 * Set a value, or combine it with the current one. An existing entry retains its
	 * expiry time.
	 * @param key the key
	 * @param value the value to set if the key has none
	 * @param function receives the current value and the given one. Returns the new
	 * value, or {@code null} to remove the entry
	 * @return the new value, or {@code null} if there is none
	 */
	default @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
		Objects.requireNonNull(value, "'value' must not be null");
		return compute(key, (_, current) -> (current != null) ? function.apply(current, value) : value);
	}

	/**
	 * Remove the entry for the given key, if present.
	 * @param key the key
	 */
	void remove(K key);

	/**
	 * Remove all entries, one by one. The command fails if the removals together exceed
	 * the size limit of a log entry (16 MB) or the time limit of a command.
	 */
	void clear();

	/**
	 * Return the number of entries, including expired ones that the primary has not
	 * removed yet.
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
	default Stream<Map.Entry<K, V>> entries() {
		return all().entries();
	}

	/**
	 * Return a snapshot of all keys, in order.
	 * @return the keys, which must be consumed before the handler returns
	 */
	default Stream<K> keys() {
		return all().keys();
	}

	/**
	 * Return a snapshot of all values, in key order.
	 * @return the values, which must be consumed before the handler returns
	 */
	default Stream<V> values() {
		return all().values();
	}

	/**
	 * Select all entries, for example to read them in descending order or in pages.
	 * @return the range, ordered by key
	 */
	default EntryRange<K, V> all() {
		return range(null, null);
	}

	/**
	 * Select the entries whose key is within the given bounds. A {@code BigDecimal} in a
	 * bound compares by number, whatever its scale. A {@code null} component sorts first.
	 * @param fromInclusive the lower bound, or {@code null} for none
	 * @param toExclusive the upper bound, or {@code null} for none
	 * @return the range, ordered by key
	 * @throws IllegalArgumentException if the bounds are reversed only because a
	 * component of the upper one is {@code null}
	 */
	EntryRange<K, V> range(@Nullable K fromInclusive, @Nullable K toExclusive);

	/**
	 * Select the entries whose key is a record that starts with the given components, or
	 * a string that starts with the given string.
	 * @param components the leading components, in the order of their declaration
	 * @return the range, ordered by key
	 * @throws IllegalArgumentException if the components do not match the key type
	 */
	EntryRange<K, V> startingWith(@Nullable Object... components);

	/**
	 * Declare an index.
	 * @param name a name that is unique within this map, of at most 100 letters, digits,
	 * dots, hyphens and underscores. If the function or the type changes, use a new name
	 * @param type the type of the indexed values, which can be any key type. Use a record
	 * to order by several properties
	 * @param function returns the value under which an entry is indexed, or {@code null}
	 * to leave it out. The result must depend only on the argument
	 * @param <I> the type of the indexed values
	 * @return the index
	 */
	<I> ReplicatedIndex<I, K, V> index(String name, Class<I> type, Function<? super V, ? extends @Nullable I> function);

	/**
	 * Declare an index in which no two entries have the same value. A command that
	 * violates this fails with a {@link UniqueIndexViolationException}. While the index
	 * is being built, commands that add or change an indexed value are rejected as
	 * retryable.
	 * @param name the name, as for {@link #index}
	 * @param type the type of the indexed values, which can be any key type
	 * @param function returns the value under which an entry is indexed, or {@code null}
	 * to leave it out. The result must depend only on the argument
	 * @param <I> the type of the indexed values
	 * @return the index
	 */
	<I> ReplicatedIndex<I, K, V> uniqueIndex(String name, Class<I> type,
			Function<? super V, ? extends @Nullable I> function);

	/**
	 * Declare an index in which an entry can have several values, such as tags. A range
	 * of this index contains an entry once for each of its values in the range.
	 * @param name the name, as for {@link #index}
	 * @param type the type of the indexed values, which can be any key type
	 * @param function returns the values under which an entry is indexed. The result must
	 * depend only on the argument
	 * @param <I> the type of the indexed values
	 * @return the index
	 */
	<I> ReplicatedIndex<I, K, V> multiIndex(String name, Class<I> type,
			Function<? super V, ? extends @Nullable Collection<? extends I>> function);

	/**
	 * Declare an index in which an entry can have several values, and no two entries
	 * share one, such as the seats of orders. It combines {@link #multiIndex} and
	 * {@link #uniqueIndex}.
	 * @param name the name, as for {@link #index}
	 * @param type the type of the indexed values, which can be any key type
	 * @param function returns the values under which an entry is indexed. The result must
	 * depend only on the argument
	 * @param <I> the type of the indexed values
	 * @return the index
	 */
	<I> ReplicatedIndex<I, K, V> uniqueMultiIndex(String name, Class<I> type,
			Function<? super V, ? extends @Nullable Collection<? extends I>> function);

	/**
	 * Declare the time to live of entries that are put without one. Entries that are
	 * already stored are not affected.
	 * @param timeToLive the positive time from a put to the expiry
	 * @return this map
	 * @see #put(Object, Object, Duration)
	 */
	ReplicatedMap<K, V> expireAfter(Duration timeToLive);

	/**
	 * Declare a migration, which rewrites every entry of this map once, in the
	 * background. It starts when all groups have agreed on its level, so that no earlier
	 * release can write the old form afterwards. Migrations run one at a time, ordered by
	 * level and then by declaration, and resume after a failover. Entries retain their
	 * expiry time.
	 * <p>
	 * Other commands run between the batches, so handlers must read both forms. If such a
	 * command moves or copies a value to a key that the batches have passed, the function
	 * runs as part of that command. If the function throws an exception, its batch
	 * changes nothing and the migration stops.
	 * @param name a name that is unique within this map, as for {@link #index}. The group
	 * remembers that a migration with this name has run
	 * @param level the {@code vr.application.level} of the first release that reads the
	 * new form and never writes the old one, at least 1
	 * @param function receives a key and a value, and returns the value in its new form.
	 * It runs in a command, and must return a value of the new form unchanged
	 * @return this map
	 */
	ReplicatedMap<K, V> migrate(String name, int level, BiFunction<? super K, ? super V, ? extends V> function);

	/**
	 * Declare that this release depends on a migration whose function it no longer has.
	 * Use this in place of {@link #migrate} in the release that deletes the old form.
	 * <p>
	 * If the map has entries that the migration has not rewritten, as after a restore of
	 * an older backup or if a release was skipped, every use of the map throws a
	 * {@link CommandRejectedException} that names the migration, and the instance is not
	 * ready. A map without entries, as in a new group, needs no migration.
	 * @param name the name that the migration had
	 * @param level the level that it had
	 * @return this map
	 */
	ReplicatedMap<K, V> requireMigration(String name, int level);

}
