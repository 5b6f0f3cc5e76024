package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.MapStatus.Phase;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * {@link ReplicatedIndex} implementation. Like its map, it holds no entries.
 */
public final class MapIndex<I, K, V> implements ReplicatedIndex<I, K, V> {

	private static final String UNIQUE_PREFIX = "vr.unique.";

	private final TypedMap<K, V> map;

	private final String name;

	private final String treeName;

	private final KeyCodec<I> codec;

	private final boolean unique;

	/** The partition key that {@link #inPartition} has selected, if any. */
	private final @Nullable Object partitionKey;

	private final Function<? super V, ? extends @Nullable Collection<? extends @Nullable I>> function;

	MapIndex(TypedMap<K, V> map, String name, KeyCodec<I> codec, boolean unique,
			Function<? super V, ? extends @Nullable Collection<? extends @Nullable I>> function) {
		this(map, name, codec, unique, function, null);
	}

	private MapIndex(TypedMap<K, V> map, String name, KeyCodec<I> codec, boolean unique,
			Function<? super V, ? extends @Nullable Collection<? extends @Nullable I>> function,
			@Nullable Object partitionKey) {
		this.partitionKey = partitionKey;
		this.map = map;
		this.name = name;
		// Uniqueness is part of the tree name, so making an index unique rebuilds it
		this.treeName = (unique ? UNIQUE_PREFIX : "vr.index.") + map.name() + "/" + name;
		this.codec = codec;
		this.unique = unique;
		this.function = function;
	}

	public static String nameOf(String treeName) {
		return treeName.substring(treeName.lastIndexOf('/') + 1);
	}

	public static boolean isUnique(String treeName) {
		return treeName.startsWith(UNIQUE_PREFIX);
	}

	@Override
	public String name() {
		return this.name;
	}

	public TypedMap<K, V> map() {
		return this.map;
	}

	public KeyCodec<I> codec() {
		return this.codec;
	}

	public String treeName() {
		return this.treeName;
	}

	boolean isUnique() {
		return this.unique;
	}

	@Override
	public boolean isComplete() {
		StateView view = this.map.forReading();
		return isUsable(viewOf(view, partition()));
	}

	boolean isUsable(StateView view) {
		return phase(view) == Phase.COMPLETE && !this.map.indexGuard().refuses(this, view);
	}

	@Override
	public ReplicatedIndex<I, K, V> inPartition(Object key) {
		Assert.state(this.map.isPartitioned(),
				() -> "The %s has no partitions, because its map is not partitioned. Remove the call of inPartition"
					.formatted(this));
		Objects.requireNonNull(key, () -> "'key' must not be null in the " + this);
		return new MapIndex<>(this.map, this.name, this.codec, this.unique, this.function, key);
	}

	private @Nullable Partition partition() {
		if (!(this.map instanceof TypedPartitionedMap<K, V> partitioned)) {
			return null;
		}
		if (this.partitionKey != null) {
			return partitioned.partitionOf(this.partitionKey);
		}
		Footprint footprint = this.map.forReading().scope().footprint();
		Assert.state(footprint.partitions().size() == 1,
				() -> ("The %s is read within one partition, but the call declares %s. "
						+ "Select one with inPartition(key). To search across partitions, add a map whose key is the indexed value")
					.formatted(this, footprint.partitions().size()));
		Partition declared = Objects.requireNonNull(footprint.first());
		Object key = declared.key();
		return (key != null) ? partitioned.partitionOf(key) : declared;
	}

	private StateView viewOf(StateView view, @Nullable Partition partition) {
		return (partition != null) ? this.map.viewOf(view, partition, partition.prefix()) : view;
	}

	/**
	 * Return the phase of this index in the stored state. An index that the state does
	 * not know yet is complete if its map is empty.
	 */
	public Phase phase(StateView view) {
		Phase phase = storedPhase(view);
		// Keep updating another group's index even if it is stale. That group may start a
		// rebuild before this command's changes arrive, which would miss them
		return (phase == Phase.STALE && view.isRemote()) ? Phase.BUILDING : phase;
	}

	private Phase storedPhase(StateView view) {
		IndexStatus status = this.map.status(view).indexes().get(this.treeName);
		if (status != null) {
			return status.phase();
		}
		return (view.tree(this.map.name()).size() == 0) ? Phase.COMPLETE : Phase.STALE;
	}

	/**
	 * Create the refusal for a call that needs this index while it is incomplete.
	 */
	HandlerRefusal refusal() {
		return new HandlerRefusal(
				("The %s is not complete yet, or its function has changed. It is built when the primary runs a release that "
						+ "declares it. Retry later, and see /actuator/vr/indexes for the progress")
					.formatted(this),
				CommandRejectedException.Reason.INDEX_INCOMPLETE);
	}

	@Override
	public EntryRange<K, V> equalTo(I value) {
		Objects.requireNonNull(value, () -> "'value' must not be null in the " + this);
		return select(IndexTree.startingWith(encode(value)));
	}

	@Override
	public EntryRange<K, V> range(@Nullable I fromInclusive, @Nullable I toExclusive) {
		byte[] from = (fromInclusive != null) ? encode(fromInclusive) : KeyRange.MIN_KEY;
		byte[] to = (toExclusive != null) ? encode(toExclusive) : null;
		if (to != null && Arrays.compareUnsigned(from, to) > 0) {
			this.codec.checkOrder(fromInclusive, toExclusive);
		}
		return select(IndexTree.between(from, to));
	}

	@Override
	public EntryRange<K, V> startingWith(@Nullable Object... components) {
		return select(IndexTree.startingWith(this.codec.encodePrefix(components, true)));
	}

	private EntryRange<K, V> select(KeyRange positions) {
		Partition partition = partition();
		KeyRange selected = (partition != null) ? IndexTree.within(partition.prefix(), positions) : positions;
		return new SelectedRange<>(this.map, selected, (root, range) -> {
			StateView view = viewOf(root, partition);
			if (!isUsable(view)) {
				throw refusal();
			}
			return view.scan(this, range);
		});
	}

	/**
	 * Return the values under which the index function lists a map value.
	 * @param value the value, or {@code null} for a removed entry
	 */
	Collection<? extends @Nullable I> indexedValues(@Nullable V value) {
		Collection<? extends @Nullable I> indexed = (value != null) ? this.function.apply(value) : null;
		return (indexed != null) ? indexed : List.of();
	}

	/**
	 * Compute the distinct index keys of an entry, in ascending order. In a partitioned
	 * map, they begin with the partition.
	 * @param value the value, or {@code null} for a removed entry
	 */
	List<byte[]> indexKeys(byte[] key, @Nullable V value) {
		Partition partition = this.map.partitionAt(key);
		TreeSet<byte[]> indexKeys = new TreeSet<>(Arrays::compareUnsigned);
		for (I each : indexedValues(value)) {
			if (each != null) {
				indexKeys.add((partition != null) ? KeyRange.concat(partition.prefix(), encode(each)) : encode(each));
			}
		}
		return new ArrayList<>(indexKeys);
	}

	/**
	 * Check that no other entry has one of an entry's index keys, if this index is
	 * unique.
	 * @param isLive tests whether the entry with a given key has not expired
	 * @throws UniqueIndexViolationException if there is such an entry
	 */
	void checkUnique(IndexTree tree, byte[] key, List<byte[]> indexKeys, Predicate<byte[]> isLive) {
		if (!this.unique) {
			return;
		}
		for (byte[] indexKey : indexKeys) {
			byte[] other = tree.find(indexKey, (owner) -> !Arrays.equals(owner, key) && isLive.test(owner));
			if (other != null) {
				throw new UniqueIndexViolationException(this.map.name(), this.name,
						"The entries with the keys '%s' and '%s' have the same value in the %s".formatted(
								UserText.of(this.map.keyCodec().decode(other)),
								UserText.of(this.map.keyCodec().decode(key)), this));
			}
		}
	}

	/**
	 * Add a stored entry to this index while it is being built. Nothing changes if this
	 * method throws an exception.
	 */
	public void add(UnitOfWork work, byte[] key, byte[] value) {
		IndexTree tree = new IndexTree(work.trees().tree(this.treeName));
		List<byte[]> indexKeys = indexKeys(key, StateView.decode(this.map, key, value));
		ExpiryTimes expiry = work.expiry(this.map);
		if (!expiry.isExpired(key)) {
			checkUnique(tree, key, indexKeys, (owner) -> !expiry.isExpired(owner));
		}
		tree.set(key, indexKeys);
	}

	private byte[] encode(I value) {
		try {
			return this.codec.encodeIndexed(value);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("Invalid value for the %s: %s".formatted(this, ex.getMessage()), ex);
		}
	}

	@Override
	public String toString() {
		return "%sindex '%s' of '%s'".formatted(this.unique ? "unique " : "", this.name, this.map.name());
	}

}
