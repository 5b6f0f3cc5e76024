package dev.viewstamped.internal.map;

import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.viewstamped.EntryRange;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.map.key.KeyBounds;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * {@link PartitionedMap} implementation. It checks each access against the call's
 * {@link Scope}, and delegates to the view of the group that owns the partition.
 */
final class TypedPartitionedMap<K, V> extends TypedMap<K, V> implements PartitionedMap<K, V> {

	TypedPartitionedMap(String name, KeyCodec<K> keyCodec, ValueCodec<V> valueCodec, CurrentHandler handlers,
			Declarations declarations) {
		super(name, keyCodec, valueCodec, handlers, declarations);
	}

	@Override
	StateView checked(StateView view) {
		checkStoredForm(view);
		return view;
	}

	@Override
	StateView viewOf(StateView view, Object key, byte[] encoded) {
		StateView owner = checked(view).scope().viewOf(Partition.at(encoded, 0), new Use(key, name()), view);
		if (owner != view) {
			checkMigrations(owner);
			keyGuard().check(owner);
		}
		return owner;
	}

	@Override
	public void clear() {
		throw new IllegalStateException(("clear() spans several partitions of the partitioned map '%s'. "
				+ "Remove the entries of the declared partitions instead")
			.formatted(name()));
	}

	/**
	 * Count the entries in the slots that the query reads. One page of
	 * {@code queryAllInPages} counts them one by one. Any other query normally reads all
	 * of the group's slots, so it subtracts the entries of other slots from the total.
	 */
	@Override
	public long size() {
		StateView view = forReading();
		BitSet slots = view.scope().slots("size()", this);
		Tree entries = view.tree(name());
		if (view.scope().isPage()) {
			long count = 0;
			for (Cursor cursor = clip(KeyRange.ALL, slots).cursor(entries); cursor.next();) {
				count += slots.get(Partition.slotOf(cursor.key())) ? 1 : 0;
			}
			return count;
		}
		long size = entries.size();
		Cursor cursor = entries.cursor(Partition.slotPrefix(slots.nextClearBit(0)), null);
		while (cursor.next()) {
			int slot = Partition.slotOf(cursor.key());
			if (slots.get(slot)) {
				cursor = entries.cursor(Partition.slotPrefix(slots.nextClearBit(slot)), null);
			}
			else {
				size--;
			}
		}
		return size;
	}

	@Override
	public Stream<Map.Entry<K, V>> partition(Object key) {
		return within(key, KeyRange.startingWith(partitionOf(key).prefix()), null).entries();
	}

	@Override
	public EntryRange<K, V> range(@Nullable K fromInclusive, @Nullable K toExclusive) {
		KeyBounds bounds = bounds(fromInclusive, toExclusive);
		if (fromInclusive != null && toExclusive != null) {
			Partition partition = partitionOf(fromInclusive);
			if (partition.equals(partitionOf(toExclusive))) {
				return within(fromInclusive, keyCodec().storedRange(partition, bounds.range()), bounds.filter());
			}
		}
		return across(
				(fromInclusive == null && toExclusive == null) ? "A scan of all entries"
						: "The range from '%s' to '%s'".formatted(UserText.of(fromInclusive), UserText.of(toExclusive)),
				bounds.range(), bounds.filter());
	}

	@Override
	public EntryRange<K, V> startingWith(@Nullable Object... components) {
		byte[] prefix = keyCodec().encodePrefix(components, false);
		Object first = (components.length > 0) ? components[0] : null;
		if (first == null || !keyCodec().isRecord()) {
			return across("The prefix " + UserText.of(Arrays.toString(components)), KeyRange.startingWith(prefix),
					null);
		}
		return within(first, KeyRange.startingWith(keyCodec().storedPrefix(first, prefix)), null);
	}

	private EntryRange<K, V> within(Object key, KeyRange keys, @Nullable Predicate<byte[]> filter) {
		return new SelectedRange<>(this, keys,
				(view, range) -> viewOf(view, key, keys.from()).scan(this, range).filter(filter));
	}

	private EntryRange<K, V> across(String operation, KeyRange ordered, @Nullable Predicate<byte[]> filter) {
		boolean bounded = ordered.from().length > 0 || ordered.to() != null;
		return new SelectedRange<>(this, KeyRange.ALL, (view, range) -> {
			BitSet slots = view.scope().slots(operation, this);
			return view.scan(this, clip(range, slots))
				.filter((key) -> slots.get(Partition.slotOf(key))
						&& (!bounded || ordered.contains(keyCodec().ordered(key)))
						&& (filter == null || filter.test(key)));
		});
	}

	/**
	 * Limit a range to the keys from the first of the slots to the last.
	 */
	private static KeyRange clip(KeyRange range, BitSet slots) {
		return range.within(
				new KeyRange(Partition.slotPrefix(slots.nextSetBit(0)), Partition.slotPrefix(slots.length()), false));
	}

	Partition partitionOf(Object key) {
		Objects.requireNonNull(key, () -> "The partition key must not be null in map '%s'".formatted(name()));
		try {
			return keyCodec().partitionOf(key);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"Invalid partition key for map '%s': %s".formatted(name(), ex.getMessage()), ex);
		}
	}

	@Override
	public PartitionedMap<K, V> expireAfter(Duration timeToLive) {
		super.expireAfter(timeToLive);
		return this;
	}

	@Override
	public PartitionedMap<K, V> migrate(String migrationName, int level,
			BiFunction<? super K, ? super V, ? extends V> function) {
		super.migrate(migrationName, level, function);
		return this;
	}

	@Override
	public PartitionedMap<K, V> requireMigration(String migrationName, int level) {
		super.requireMigration(migrationName, level);
		return this;
	}

	/**
	 * Describes a key access for an error message, which is formatted only if needed.
	 */
	private record Use(Object key, String map) {

		@Override
		public String toString() {
			return "key '%s' of the partitioned map '%s'".formatted(UserText.of(this.key), this.map);
		}

	}

}
