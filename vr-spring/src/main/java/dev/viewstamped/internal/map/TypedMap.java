package dev.viewstamped.internal.map;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;

import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.EntryRange;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.map.key.KeyBounds;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * {@link ReplicatedMap} implementation: a typed facade that holds no entries and
 * delegates to the state of the command or query that is running on the calling thread.
 */
public sealed class TypedMap<K, V> implements ReplicatedMap<K, V> permits TypedPartitionedMap {

	private final String name;

	private final KeyCodec<K> keyCodec;

	private final ValueCodec<V> valueCodec;

	private final CurrentHandler handlers;

	private final Declarations declarations;

	private final String expiryTreeName;

	private final byte[] statusKey;

	/** Whether this is a library map, which every group has and no scope restricts. */
	private final boolean library;

	private final int partitionOffset;

	private final KeyGuard keyGuard;

	private final IndexGuard indexGuard = new IndexGuard(this);

	private final List<MapIndex<?, K, V>> indexes = new CopyOnWriteArrayList<>();

	private volatile List<Migration<?, ?>> migrations = List.of();

	private volatile List<Migration<?, ?>> requiredMigrations = List.of();

	private volatile @Nullable Duration defaultTimeToLive;

	private volatile DecodedStatus lastStatus = new DecodedStatus(null, MapStatus.NONE);

	TypedMap(String name, KeyCodec<K> keyCodec, ValueCodec<V> valueCodec, CurrentHandler handlers,
			Declarations declarations) {
		this.name = name;
		this.keyCodec = keyCodec;
		this.valueCodec = valueCodec;
		this.handlers = handlers;
		this.declarations = declarations;
		this.expiryTreeName = ExpiryTimes.treeName(name);
		this.statusKey = MapStatus.keyOf(name);
		this.library = name.startsWith(LibraryNames.PREFIX);
		this.partitionOffset = keyCodec.partitionOffset();
		this.keyGuard = new KeyGuard(this);
	}

	@Override
	public String name() {
		return this.name;
	}

	public KeyCodec<K> keyCodec() {
		return this.keyCodec;
	}

	public ValueCodec<V> valueCodec() {
		return this.valueCodec;
	}

	public CurrentHandler handlers() {
		return this.handlers;
	}

	public List<MapIndex<?, K, V>> indexes() {
		return this.indexes;
	}

	/**
	 * Return the declared index that a tree belongs to, if any.
	 */
	public @Nullable MapIndex<?, K, V> indexStoredIn(String treeName) {
		for (MapIndex<?, K, V> index : this.indexes) {
			if (index.treeName().equals(treeName)) {
				return index;
			}
		}
		return null;
	}

	List<Migration<?, ?>> allMigrations() {
		return this.declarations.migrations();
	}

	/**
	 * Return the migrations of this map that this release can run, in their order.
	 */
	List<Migration<?, ?>> migrations() {
		return this.migrations;
	}

	/**
	 * Return the migrations that this release requires to have run, but cannot run.
	 */
	List<Migration<?, ?>> requiredMigrations() {
		return this.requiredMigrations;
	}

	/**
	 * Return the first required migration that has not run on the entries, if any.
	 */
	public @Nullable Migration<?, ?> missingMigration(StateView view) {
		for (Migration<?, ?> migration : this.requiredMigrations) {
			if (migration.isMissing(view)) {
				return migration;
			}
		}
		return null;
	}

	final void checkMigrations(StateView view) {
		Migration<?, ?> missing = missingMigration(view);
		if (missing != null) {
			// Throw a refusal, which does not count as a handler failure, so that timers
			// keep waiting until a release that can run the migration is deployed
			throw new HandlerRefusal(missing.describeMissing(), Reason.OTHER);
		}
	}

	/** Return why this release would not find the stored keys, if it would not. */
	public @Nullable String keyProblem(StateView view) {
		return this.keyGuard.problem(view);
	}

	/** Return whether the keys of the applied state have another type. */
	public boolean isRefused() {
		return this.keyGuard.refusal() != null;
	}

	KeyGuard keyGuard() {
		return this.keyGuard;
	}

	public boolean isOfLibrary() {
		return this.library;
	}

	String expiryTreeName() {
		return this.expiryTreeName;
	}

	/**
	 * Return the stored status of this map. It rarely changes, so the last one is cached.
	 */
	public MapStatus status(StateView view) {
		byte[] bytes = view.tree(MapStatus.MAP).get(this.statusKey);
		DecodedStatus last = this.lastStatus;
		if (!Arrays.equals(bytes, last.bytes())) {
			last = new DecodedStatus(bytes, MapStatus.decode(bytes));
			this.lastStatus = last;
		}
		return last.status();
	}

	/**
	 * Return whether all indexes are stored as complete, and no migration is due. In that
	 * case, neither a write nor a background job changes the {@link #status}.
	 */
	public boolean hasFinalStatus(StateView view) {
		MapStatus status = status(view);
		return !status.hasUnfinishedJob()
				&& this.indexes.stream().allMatch((index) -> status.indexes().containsKey(index.treeName()))
				&& this.requiredMigrations.stream().allMatch((migration) -> migration.isComplete(view))
				&& this.migrations.stream()
					.allMatch((migration) -> migration.isComplete(view) || !migration.mayRun(view));
	}

	/**
	 * Return the partition that an entry belongs to.
	 * @param key the encoded key
	 * @return the partition, or {@code null} if this map is not partitioned
	 */
	public @Nullable Partition partitionAt(byte[] key) {
		return isPartitioned() ? Partition.at(key, this.partitionOffset) : null;
	}

	public boolean isPartitioned() {
		return this.partitionOffset >= 0;
	}

	int partitionOffset() {
		return this.partitionOffset;
	}

	public IndexGuard indexGuard() {
		return this.indexGuard;
	}

	/**
	 * Return the view of the running call, provided that it may use this map.
	 */
	StateView forReading() {
		return checked(this.handlers.forReading(this.name));
	}

	UnitOfWork forWriting() {
		return (UnitOfWork) checked(this.handlers.forWriting(this.name));
	}

	StateView checked(StateView view) {
		if (!this.library) {
			view.scope().checkGlobal(this, view);
			checkStoredForm(view);
		}
		return view;
	}

	/**
	 * Return the state view of the group that holds a key, if the call may use the key.
	 */
	StateView viewOf(StateView view, Object key, byte[] encoded) {
		return checked(view);
	}

	/**
	 * Check that the stored entries match this release's declaration of the map: required
	 * migrations have run, the key types agree, and both are partitioned or neither is.
	 */
	public final void checkStoredForm(StateView view) {
		checkMigrations(view);
		this.keyGuard.check(view);
	}

	private StateView forReading(K key, byte[] encoded) {
		return viewOf(this.handlers.forReading(this.name), key, encoded);
	}

	private UnitOfWork forWriting(K key, byte[] encoded) {
		return (UnitOfWork) viewOf(this.handlers.forWriting(this.name), key, encoded);
	}

	@Override
	public @Nullable V get(K key) {
		byte[] encoded = encode(key);
		return forReading(key, encoded).get(this, encoded);
	}

	@Override
	public boolean containsKey(K key) {
		byte[] encoded = encode(key);
		return forReading(key, encoded).contains(this, encoded);
	}

	@Override
	public void put(K key, V value) {
		byte[] encoded = encode(key);
		forWriting(key, encoded).put(this, encoded, requireValue(value), this.defaultTimeToLive);
	}

	@Override
	public void put(K key, V value, Duration timeToLive) {
		byte[] encoded = encode(key);
		forWriting(key, encoded).put(this, encoded, requireValue(value), requirePositive(timeToLive));
	}

	@Override
	public void putUntil(K key, V value, @Nullable Instant expiry) {
		requireValue(value);
		byte[] encoded = encode(key);
		UnitOfWork work = forWriting(key, encoded);
		Duration remaining = (expiry != null) ? Duration.between(Instant.ofEpochSecond(0, work.timeNanos()), expiry)
				: null;
		if (remaining == null || remaining.compareTo(Duration.ZERO) > 0) {
			work.put(this, encoded, value, remaining);
		}
		else {
			work.remove(this, encoded);
		}
	}

	@Override
	public @Nullable Instant expiresAt(K key) {
		byte[] encoded = encode(key);
		StateView view = forReading(key, encoded);
		long nanos = view.contains(this, encoded) ? view.expiryNanos(this, encoded) : ExpiryTimes.NEVER;
		return (nanos != ExpiryTimes.NEVER) ? Instant.ofEpochSecond(0, nanos) : null;
	}

	@Override
	public @Nullable V putIfAbsent(K key, V value) {
		requireValue(value);
		byte[] encoded = encode(key);
		V current = forWriting(key, encoded).get(this, encoded);
		if (current == null) {
			put(key, value);
		}
		return current;
	}

	@Override
	public @Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
		byte[] encoded = encode(key);
		UnitOfWork work = forWriting(key, encoded);
		V value = function.apply(key, work.get(this, encoded));
		if (value == null) {
			work.remove(this, encoded);
		}
		else if (work.contains(this, encoded)) {
			work.replace(this, encoded, value);
		}
		else {
			work.put(this, encoded, value, this.defaultTimeToLive);
		}
		return value;
	}

	@Override
	public void remove(K key) {
		byte[] encoded = encode(key);
		forWriting(key, encoded).remove(this, encoded);
	}

	@Override
	public void clear() {
		forWriting().removeAll(this);
	}

	@Override
	public long size() {
		return forReading().size(this);
	}

	@Override
	public EntryRange<K, V> range(@Nullable K fromInclusive, @Nullable K toExclusive) {
		KeyBounds bounds = bounds(fromInclusive, toExclusive);
		return new SelectedRange<>(this, bounds.range(),
				(view, range) -> view.scan(this, range).filter(bounds.filter()));
	}

	final KeyBounds bounds(@Nullable K fromInclusive, @Nullable K toExclusive) {
		try {
			return this.keyCodec.between(fromInclusive, toExclusive);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("Invalid range of map '%s': %s".formatted(this.name, ex.getMessage()),
					ex);
		}
	}

	@Override
	public EntryRange<K, V> startingWith(@Nullable Object... components) {
		KeyRange keys = KeyRange.startingWith(this.keyCodec.encodePrefix(components, false));
		return new SelectedRange<>(this, keys, (view, range) -> view.scan(this, range));
	}

	@Override
	public <I> ReplicatedIndex<I, K, V> index(String indexName, Class<I> type,
			Function<? super V, ? extends @Nullable I> function) {
		return addIndex(indexName, type, false, function.andThen(Collections::singletonList));
	}

	@Override
	public <I> ReplicatedIndex<I, K, V> uniqueIndex(String indexName, Class<I> type,
			Function<? super V, ? extends @Nullable I> function) {
		return addIndex(indexName, type, true, function.andThen(Collections::singletonList));
	}

	@Override
	public <I> ReplicatedIndex<I, K, V> multiIndex(String indexName, Class<I> type,
			Function<? super V, ? extends @Nullable Collection<? extends I>> function) {
		return addIndex(indexName, type, false, function);
	}

	@Override
	public <I> ReplicatedIndex<I, K, V> uniqueMultiIndex(String indexName, Class<I> type,
			Function<? super V, ? extends @Nullable Collection<? extends I>> function) {
		return addIndex(indexName, type, true, function);
	}

	private <I> ReplicatedIndex<I, K, V> addIndex(String indexName, Class<I> type, boolean unique,
			Function<? super V, ? extends @Nullable Collection<? extends @Nullable I>> function) {
		Objects.requireNonNull(function, "'function' must not be null");
		MapIndex<I, K, V> index = new MapIndex<>(this, indexName,
				this.declarations.addIndex(this.name, indexName, type), unique, function);
		this.indexes.add(index);
		return index;
	}

	@Override
	public ReplicatedMap<K, V> expireAfter(Duration timeToLive) {
		this.declarations.checkOpen("The time to live of '%s'".formatted(this.name));
		this.defaultTimeToLive = requirePositive(timeToLive);
		return this;
	}

	@Override
	public ReplicatedMap<K, V> migrate(String migrationName, int level,
			BiFunction<? super K, ? super V, ? extends V> function) {
		Objects.requireNonNull(function, "'function' must not be null");
		return add(new Migration<>(this, migrationName, level, function));
	}

	@Override
	public ReplicatedMap<K, V> requireMigration(String migrationName, int level) {
		return add(new Migration<>(this, migrationName, level, null));
	}

	private ReplicatedMap<K, V> add(Migration<K, V> migration) {
		this.declarations.addMigration(migration);
		List<Migration<?, ?>> own = allMigrations().stream().filter((each) -> each.map() == this).toList();
		this.migrations = own.stream().filter((each) -> each.function() != null).toList();
		this.requiredMigrations = own.stream().filter((each) -> each.function() == null).toList();
		return this;
	}

	private V requireValue(V value) {
		return Objects.requireNonNull(value, () -> "'value' must not be null in map '%s'".formatted(this.name));
	}

	private Duration requirePositive(Duration timeToLive) {
		Assert.isTrue(timeToLive.compareTo(Duration.ZERO) > 0,
				() -> "'timeToLive' must be positive in map '%s', but is %s".formatted(this.name, timeToLive));
		return timeToLive;
	}

	private byte[] encode(K key) {
		Objects.requireNonNull(key, () -> "'key' must not be null in map '%s'".formatted(this.name));
		try {
			return this.keyCodec.encode(key);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"'key' cannot be a key of map '%s': %s".formatted(this.name, ex.getMessage()), ex);
		}
	}

	@Override
	public String toString() {
		return "replicated map '" + this.name + "'";
	}

	private record DecodedStatus(byte @Nullable [] bytes, MapStatus status) {
	}

}
