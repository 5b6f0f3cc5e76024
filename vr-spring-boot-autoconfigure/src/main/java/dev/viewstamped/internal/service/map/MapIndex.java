package dev.viewstamped.internal.service.map;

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
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.service.common.HandlerRefusal;
import dev.viewstamped.internal.service.key.KeyCodec;
import dev.viewstamped.internal.service.key.KeyRange;
import dev.viewstamped.internal.service.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.service.map.MapStatus.Phase;
import org.jspecify.annotations.Nullable;

/**
 * {@link ReplicatedIndex} implementation. Like its map, it holds no entries.
 *
 * @param <I> the type of the indexed values
 * @param <K> the key type
 * @param <V> the value type
 */
public final class MapIndex<I, K, V> implements ReplicatedIndex<I, K, V> {

	private static final String UNIQUE_PREFIX = "vr.unique.";

	private final TypedMap<K, V> map;

	private final String name;

	private final String treeName;

	private final KeyCodec<I> codec;

	private final boolean unique;

	private final Function<? super V, ? extends @Nullable Collection<? extends @Nullable I>> function;

	MapIndex(TypedMap<K, V> map, String name, KeyCodec<I> codec, boolean unique,
			Function<? super V, ? extends @Nullable Collection<? extends @Nullable I>> function) {
		this.map = map;
		this.name = name;
		// An index that becomes unique is a different index, because it must be verified
		this.treeName = (unique ? UNIQUE_PREFIX : "vr.index.") + map.name() + "/" + name;
		this.codec = codec;
		this.unique = unique;
		this.function = function;
	}

	/**
	 * Return the name of the index that a tree belongs to.
	 */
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

	public String treeName() {
		return this.treeName;
	}

	boolean isUnique() {
		return this.unique;
	}

	@Override
	public boolean isComplete() {
		return phase(this.map.forReading()) == Phase.COMPLETE;
	}

	/**
	 * Return the phase of this index in the stored state. An index that the state does
	 * not know yet is complete if its map is empty.
	 */
	public Phase phase(StateView view) {
		if (view.versions().protocol() < Versions.PROGRAMMING_MODEL_PROTOCOL) {
			return Phase.STALE;
		}
		IndexStatus status = this.map.status(view).indexes().get(this.treeName);
		if (status != null) {
			return status.phase();
		}
		return (view.tree(this.map.name()).size() == 0) ? Phase.COMPLETE : Phase.STALE;
	}

	/**
	 * Create the refusal for a call that needs this index while it is incomplete.
	 */
	HandlerRefusal refusal(StateView view) {
		if (view.versions().protocol() < Versions.PROGRAMMING_MODEL_PROTOCOL) {
			return HandlerRefusal.upgradePending("The " + this);
		}
		return new HandlerRefusal(
				("The %s is not complete yet. It is built when the primary runs a release that "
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
		return select(IndexTree.between((fromInclusive != null) ? encode(fromInclusive) : KeyRange.MIN_KEY,
				(toExclusive != null) ? encode(toExclusive) : null));
	}

	@Override
	public EntryRange<K, V> startingWith(@Nullable Object... components) {
		return select(IndexTree.startingWith(this.codec.encodePrefix(components, true)));
	}

	private EntryRange<K, V> select(KeyRange positions) {
		return new SelectedRange<>(this.map, positions, (view, range) -> {
			if (phase(view) != Phase.COMPLETE) {
				throw refusal(view);
			}
			return view.scan(this, range);
		});
	}

	/**
	 * Apply the function.
	 * @param value the value, or {@code null} for a removed entry
	 */
	Collection<? extends @Nullable I> indexedValues(@Nullable V value) {
		Collection<? extends @Nullable I> indexed = (value != null) ? this.function.apply(value) : null;
		return (indexed != null) ? indexed : List.of();
	}

	/**
	 * Compute the distinct index keys of a value, in ascending order.
	 * @param value the value, or {@code null} for a removed entry
	 */
	List<byte[]> indexKeys(@Nullable V value) {
		TreeSet<byte[]> indexKeys = new TreeSet<>(Arrays::compareUnsigned);
		for (I each : indexedValues(value)) {
			if (each != null) {
				indexKeys.add(encode(each));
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
						"The entries with the keys '%s' and '%s' have the same value in the %s"
							.formatted(this.map.keyCodec().decode(other), this.map.keyCodec().decode(key), this));
			}
		}
	}

	/**
	 * Add a stored entry to this index while it is being built. Nothing changes if this
	 * method throws an exception.
	 */
	public void add(UnitOfWork work, byte[] key, byte[] value) {
		IndexTree tree = new IndexTree(work.trees().tree(this.treeName));
		List<byte[]> indexKeys = indexKeys(StateView.decode(this.map, key, value));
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
