package dev.viewstamped.internal.feature.maintenance;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.viewstamped.EntryRange;
import dev.viewstamped.internal.feature.maintenance.EntryRefusal.Kind;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries that an operator names in a declared map. It refuses a request that
 * would miss entries, which would look like lost data.
 *
 * @param map the map
 * @param state the view of the running call
 * @param <K> the key type
 * @param <V> the value type
 */
record EntryLocator<K, V>(TypedMap<K, V> map, StateView state) {

	static EntryLocator<?, ?> of(String name, ReplicatedMaps maps) {
		TypedMap<?, ?> map = maps.find(name);
		if (map == null || map.isOfLibrary()) {
			throw Kind.NOT_FOUND
				.because("The application does not declare a map named '%s', so the types of its entries are unknown"
					.formatted(UserText.of(name)));
		}
		return new EntryLocator<>(map, maps.handlers().forReading(name));
	}

	/**
	 * Return the encoded form of a key that this group has.
	 */
	byte[] locate(String key) {
		return locate(this.map.keyCodec().encode(KeyText.parse(key, this.map.keyCodec())));
	}

	byte[] locate(byte[] key) {
		enter(this.map.partitionAt(key));
		String problem = this.map.keyProblem(this.state);
		if (problem != null) {
			throw Kind.CONFLICT.because(problem);
		}
		return key;
	}

	/**
	 * Return the entries that an index, a prefix or a range selects.
	 */
	EntryRange<K, V> select(Map<String, String> criteria) {
		try {
			String index = criteria.get("index");
			return (index != null) ? byIndex(indexNamed(index), criteria) : byKey(criteria);
		}
		catch (IllegalArgumentException ex) {
			throw Kind.INVALID.because(String.valueOf(ex.getMessage()));
		}
	}

	private EntryRange<K, V> byKey(Map<String, String> criteria) {
		KeyCodec<K> codec = this.map.keyCodec();
		if (criteria.get("prefix") != null) {
			@Nullable Object[] components = KeyText.parsePrefix(criteria.get("prefix"), codec);
			Object first = codec.isRecord() ? components[0] : null;
			enterPartitionOf(first, first);
			return this.map.startingWith(components);
		}
		K start = bound(criteria.get("start"), codec);
		K end = bound(criteria.get("end"), codec);
		enterPartitionOf(start, end);
		return this.map.range(start, end);
	}

	private <I> EntryRange<K, V> byIndex(MapIndex<I, K, V> index, Map<String, String> criteria) {
		Class<?> partitionType = this.map.keyCodec().partitionKeyType();
		if ((partitionType != null) != (criteria.get("partition") != null)) {
			throw Kind.INVALID.because((partitionType != null)
					? "The %s is read within one partition. Pass its key as 'partition'".formatted(index)
					: "The map '%s' is not partitioned. Remove 'partition'".formatted(this.map.name()));
		}
		Object partition = (partitionType != null) ? bound(criteria.get("partition"), new KeyCodec<>(partitionType))
				: null;
		enterPartitionOf(partition, partition);
		KeyCodec<I> codec = index.codec();
		if (criteria.get("value") != null) {
			return index.equalTo(KeyText.parse(criteria.get("value"), codec));
		}
		return (criteria.get("prefix") != null) ? index.startingWith(KeyText.parsePrefix(criteria.get("prefix"), codec))
				: index.range(bound(criteria.get("start"), codec), bound(criteria.get("end"), codec));
	}

	private MapIndex<?, K, V> indexNamed(String name) {
		return this.map.indexes()
			.stream()
			.filter((index) -> index.name().equals(name))
			.findFirst()
			.orElseThrow(() -> Kind.NOT_FOUND
				.because("The map '%s' declares no index named '%s'. Its indexes are %s".formatted(this.map.name(),
						UserText.of(name), this.map.indexes().stream().map(MapIndex::name).toList())));
	}

	private static <T> @Nullable T bound(@Nullable String text, KeyCodec<T> codec) {
		return (text != null) ? KeyText.parse(text, codec) : null;
	}

	/** A selection across partitions would have to scan the whole map in each group. */
	private void enterPartitionOf(@Nullable Object first, @Nullable Object last) {
		if (this.map.isPartitioned()
				&& (first == null || last == null || !Partition.of(first).equals(Partition.of(last)))) {
			throw Kind.INVALID.because(("The keys of '%s' are ordered only within a partition. "
					+ "Pass a 'prefix' with the partition key, or a 'start' and an 'end' that have the same one")
				.formatted(this.map.name()));
		}
		enter(this.map.isPartitioned() ? Partition.of(Objects.requireNonNull(first)) : null);
	}

	/**
	 * Let the call use a partition, or the global state, provided that this group has it.
	 */
	void enter(@Nullable Partition partition) {
		if (partition == null) {
			if (!this.map.isPartitioned() && !this.state.ownership().ownsGlobalState()) {
				throw Kind.CONFLICT
					.because("The map '%s' is not partitioned. Ask a member of group 0".formatted(this.map.name()));
			}
			return;
		}
		if (this.state.ownership().isForeign(partition)) {
			throw new EntryRefusal.Raised(new EntryRefusal(Kind.CONFLICT,
					"Another group has this partition. Ask a member of the group that /actuator/vr/groups/%s/{partition key} names"
						.formatted(this.map.name()),
					partition.slot()));
		}
		this.state.restrictTo(Scope.of(new Footprint(Set.of(partition), false)));
	}

}
