package dev.viewstamped.internal.map;

import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.check.LossyValueException;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.MergedCursor;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the reads and buffers the writes of one command, as a JPA persistence context
 * does for a transaction. It never modifies the state itself. It produces a write set, or
 * nothing if the command fails. An aborted command is therefore harmless, however long it
 * keeps running.
 */
public final class UnitOfWork extends StateView {

	/** The maps that the command has used. They are few, so a list is fast enough. */
	private final List<ManagedMap<?>> maps = new ArrayList<>(2);

	/**
	 * The stored JSON of each value that may have properties which its class does not
	 * know. If such a value is put under another key, these properties are kept.
	 */
	private @Nullable Map<Object, Origin> origins;

	private final HeldEntries held = new HeldEntries();

	private SharedValues shared = new SharedValues(this);

	private @Nullable PendingTrees trees;

	private @Nullable MigrationsOfWrites migrationsOfWrites;

	private @Nullable Runnable onWritten;

	private Supplier<@Nullable EntryObserver> observers = () -> null;

	private List<UnitOfWork> remotes = List.of();

	private long writes;

	private boolean hasMutableValues;

	private volatile boolean aborted;

	private boolean readOnly;

	/**
	 * Create the unit of work for a command.
	 * @param state returns the entries of the map with a given name, which must not
	 * change while the command runs
	 * @param timeNanos the command's timestamp
	 * @param versions the versions that the group has agreed on
	 */
	public UnitOfWork(Function<String, Tree> state, long timeNanos, Versions versions) {
		super(state, timeNanos, versions);
	}

	/**
	 * Revoke the command's access to the state. Called from another thread.
	 */
	public void abort() {
		this.aborted = true;
	}

	public boolean isAborted() {
		return call().aborted;
	}

	/**
	 * Return how often the command has asked to write, in any group, since
	 * {@link #resetActivity}.
	 */
	public long writes() {
		return this.writes;
	}

	void countWrite() {
		call().writes++;
	}

	/**
	 * Return whether, since {@link #resetActivity}, the command has read or put a mutable
	 * value, which it could change in place without calling the map.
	 */
	public boolean hasMutableValues() {
		return this.hasMutableValues;
	}

	public void resetActivity() {
		this.writes = 0;
		this.hasMutableValues = false;
	}

	/**
	 * Forbid changes, because the call is a query that runs as a command.
	 */
	public void makeReadOnly() {
		this.readOnly = true;
	}

	public boolean isReadOnly() {
		return this.readOnly;
	}

	/**
	 * Create the unit of work for the partitions that this command has locked in another
	 * group.
	 * @param state returns that group's tree by its name
	 * @param timeNanos the time of the lock in that group, whose clock decides when its
	 * entries expire
	 * @return a unit of work whose changes are for that group
	 */
	public UnitOfWork remote(Function<String, Tree> state, long timeNanos) {
		UnitOfWork remote = new UnitOfWork(state, timeNanos, versions());
		remote.joinCallOf(this);
		remote.readOnly = this.readOnly;
		this.remotes = Stream.concat(this.remotes.stream(), Stream.of(remote)).toList();
		return remote;
	}

	/**
	 * Return the application level that all groups have reached. Other groups in the
	 * transaction are consulted too, because they may have learned of a new level first.
	 */
	public int level() {
		int level = PartitionedMaps.commonLevel(this);
		for (Partition partition : scope().footprint().partitions()) {
			level = Math.max(level, PartitionedMaps.commonLevel(scope().viewOf(partition, "level", this)));
		}
		return level;
	}

	private UnitOfWork call() {
		return (UnitOfWork) root();
	}

	/**
	 * Return the heap usage of the command's entries, in all groups.
	 */
	public HeldEntries held() {
		return call().held;
	}

	SharedValues shared() {
		return call().shared;
	}

	/**
	 * Discard everything that the command has read and changed.
	 */
	public void clear() {
		this.maps.clear();
		this.held.clear();
		this.shared = new SharedValues(this);
		this.origins = null;
		this.trees = null;
		this.remotes.forEach(UnitOfWork::clear);
	}

	/**
	 * Return the command's direct changes to the maps that the library maintains.
	 */
	public PendingTrees trees() {
		PendingTrees current = this.trees;
		if (current == null) {
			current = new PendingTrees(this);
			this.trees = current;
		}
		return current;
	}

	MigrationsOfWrites migrationsOfWrites() {
		UnitOfWork call = call();
		MigrationsOfWrites current = call.migrationsOfWrites;
		if (current == null) {
			current = new MigrationsOfWrites();
			call.migrationsOfWrites = current;
		}
		return current;
	}

	List<ManagedMap<?>> managedMaps() {
		return this.maps;
	}

	List<ManagedMap<?>> mapsInAllGroups() {
		return this.remotes.isEmpty() ? this.maps
				: Stream.concat(this.maps.stream(), this.remotes.stream().flatMap((remote) -> remote.maps.stream()))
					.toList();
	}

	/**
	 * Migrate the values written to keys that a background migration has already passed.
	 * Must be called on the handler's thread, after the handler has returned.
	 */
	public void migrateWrites() {
		if (this.migrationsOfWrites != null && !this.readOnly) {
			// What a migration changes in a shared value is not the handler's mistake
			this.shared.check();
			this.shared = new SharedValues(this);
			this.migrationsOfWrites.run();
		}
	}

	private void read(TypedMap<?, ?> map, byte[] key) {
		if (!map.migrations().isEmpty()) {
			migrationsOfWrites().read(this, map, key);
		}
	}

	/**
	 * Register a callback for when the values have been serialized and the indexes have
	 * been updated, which happens after the handler has returned.
	 */
	public void onWritten(Runnable callback) {
		this.onWritten = callback;
	}

	/**
	 * Have the changes to the application's maps observed.
	 * @param newObservers supplies an observer for each write set, if any is needed
	 */
	public void observeWith(Supplier<@Nullable EntryObserver> newObservers) {
		this.observers = newObservers;
	}

	/** Return a new observer of this command's changes, if they need one. */
	public @Nullable EntryObserver observer() {
		return this.observers.get();
	}

	/**
	 * Add the command's changes to the write set. May be called more than once.
	 * @throws LossyValueException if a value would not survive a JSON round trip
	 * @throws UniqueIndexViolationException if the changes violate a unique index
	 * @throws IllegalStateException if an object has changed under several keys
	 */
	public void addTo(WriteSetWriter record) {
		if (this.readOnly) {
			return;
		}
		held().check();
		record.useProtocol(versions().protocol());
		PendingTrees direct = this.trees;
		this.trees = (direct != null) ? direct.copy() : null;
		try {
			EntryObserver observer = observer();
			held().temporarily(() -> this.maps.forEach((map) -> map.addTo(record, this::trees, observer)));
			shared().check();
			if (this.trees != null) {
				this.trees.addTo(record);
			}
			if (this.onWritten != null) {
				this.onWritten.run();
			}
		}
		finally {
			this.trees = direct;
		}
	}

	@Override
	<V> @Nullable V get(TypedMap<?, V> map, byte[] key) {
		ManagedMap<V> managed = managed(map);
		ManagedValue<V> known = managed.touched(key);
		if (known != null) {
			return known.value();
		}
		byte[] stored = managed.stored(key);
		if (stored == null) {
			return null;
		}
		read(map, key);
		return manage(map, key, stored, stored);
	}

	@Override
	<V> V get(TypedMap<?, V> map, byte[] key, byte[] initial) {
		V current = get(map, key);
		return (current != null) ? current : manage(map, key, null, initial);
	}

	/**
	 * Variant of {@link #get} for the value that a migration function receives.
	 */
	<V> @Nullable V getForMigration(TypedMap<?, V> map, byte[] key) {
		boolean untouched = managed(map).touched(key) == null;
		V value = get(map, key);
		if (untouched && value != null) {
			Objects.requireNonNull(managed(map).touched(key)).takeSnapshot(map.valueCodec());
		}
		return value;
	}

	@Override
	boolean contains(TypedMap<?, ?> map, byte[] key) {
		ManagedValue<?> known = managed(map).touched(key);
		return (known != null) ? known.value() != null : super.contains(map, key);
	}

	@Override
	long expiryNanos(TypedMap<?, ?> map, byte[] key) {
		ManagedValue<?> known = managed(map).touched(key);
		return (known != null && known.expiryNanos() != ManagedValue.SAME_EXPIRY) ? known.expiryNanos()
				: super.expiryNanos(map, key);
	}

	@Override
	long size(TypedMap<?, ?> map) {
		return managed(map).size();
	}

	@Override
	<V> EntryScan<V> scan(TypedMap<?, V> map, KeyRange range) {
		return managed(map).scan(range);
	}

	@Override
	<V> EntryScan<V> scan(MapIndex<?, ?, V> index, KeyRange range) {
		return managed(index.map()).scan(index, range);
	}

	/**
	 * Return the value of a stored entry that a stream has reached. Streams are
	 * snapshots, so if the command has replaced the value since it created the stream,
	 * the old value is returned.
	 */
	@Override
	<V> V valueOf(TypedMap<?, V> map, byte[] key, byte[] stored) {
		read(map, key);
		ManagedValue<V> known = managed(map).touched(key);
		if (known == null) {
			// Track the value only if it can be changed in place, or has JSON properties
			// that its class does not know. Tracking every value of a large scan is
			// costly
			V exact = map.valueCodec().decodeExact(stored);
			return (exact != null && map.valueCodec().isImmutable(exact)) ? exact : manage(map, key, stored, stored);
		}
		V current = known.value();
		return (current != null && !known.isSet()) ? current : decode(map, key, stored);
	}

	@Override
	<V> V valueAt(TypedMap<?, V> map, MergedCursor<?> cursor) {
		return valueOf(map, cursor.key(), cursor.stored());
	}

	/**
	 * Set a value and its expiry time.
	 * @param timeToLive the time to live, or {@code null} if the entry does not expire
	 */
	<V> void put(TypedMap<?, V> map, byte[] key, V value, @Nullable Duration timeToLive) {
		replace(map, key, value)
			.expireAt((timeToLive != null) ? ExpiryTimes.after(timeNanos(), timeToLive) : ExpiryTimes.NEVER);
	}

	/**
	 * Set a value without changing the expiry time.
	 */
	<V> ManagedValue<V> replace(TypedMap<?, V> map, byte[] key, V value) {
		boolean mutable = !map.valueCodec().isImmutable(value);
		call().hasMutableValues |= mutable;
		Map<Object, Origin> known = call().origins;
		Origin origin = (known != null) ? known.get(value) : null;
		byte[] source = (origin != null && origin.codec.hasTypeOf(map.valueCodec())) ? origin.bytes : null;
		ManagedValue<V> entry = managed(map).put(key, value, source, mutable);
		// If the value was read from another entry, do not reuse that entry's JSON, which
		// may still have the property names from before a migration
		if (source != null && source != entry.stored() && !map.migrations().isEmpty()) {
			entry.markMigrated();
		}
		return entry;
	}

	public void remove(TypedMap<?, ?> map, byte[] key) {
		managed(map).remove(key);
	}

	void removeAll(TypedMap<?, ?> map) {
		managed(map).removeAll();
	}

	private <V> V manage(TypedMap<?, V> map, byte[] key, byte @Nullable [] stored, byte[] readFrom) {
		held().addDecoded(key, readFrom);
		ManagedValue<V> managed;
		try {
			managed = ManagedValue.read(stored, readFrom, map.valueCodec());
		}
		catch (IllegalArgumentException ex) {
			throw unreadable(map, key, ex);
		}
		managed(map).read(key, managed);
		V value = Objects.requireNonNull(managed.value());
		call().hasMutableValues |= !map.valueCodec().isImmutable(value);
		byte[] origin = managed.unknownOrigin();
		if (origin != null) {
			UnitOfWork call = call();
			call.origins = (call.origins != null) ? call.origins : new IdentityHashMap<>();
			call.origins.put(value, new Origin(origin, map.valueCodec()));
		}
		return value;
	}

	@SuppressWarnings("unchecked")
	private <V> ManagedMap<V> managed(TypedMap<?, V> map) {
		if (isAborted()) {
			throw new IllegalStateException(("The command was aborted because it took too long. "
					+ "Its further changes to '%s' have no effect")
				.formatted(map.name()));
		}
		for (ManagedMap<?> known : this.maps) {
			if (known.isOf(map)) {
				return (ManagedMap<V>) known;
			}
		}
		ManagedMap<V> created = new ManagedMap<>(map, this);
		this.maps.add(created);
		if (!map.migrations().isEmpty()) {
			migrationsOfWrites().usedBy(this);
		}
		return created;
	}

	/**
	 * The bytes and codec from which a value was decoded.
	 */
	private record Origin(byte[] bytes, ValueCodec<?> codec) {

	}

}
