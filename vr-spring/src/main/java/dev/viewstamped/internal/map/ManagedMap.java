package dev.viewstamped.internal.map;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.internal.json.check.LossyValueException;
import dev.viewstamped.internal.map.EntryScan.PendingEntry;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * A command's read and write set for one map: the entries that it has accessed, layered
 * over the stored entries.
 */
final class ManagedMap<V> {

	/** Stands for the value of a removed entry, which is read when the command ends. */
	private static final byte[] NOT_COPIED = {};

	private final TypedMap<?, V> map;

	private final UnitOfWork view;

	private final Tree stored;

	private final ExpiryTimes expiry;

	/** The indexes that the command has read. */
	private final Map<String, IndexOverlay<V>> overlays = new HashMap<>(0);

	private final TreeMap<byte[], ManagedValue<V>> values = new TreeMap<>(Arrays::compareUnsigned);

	private final EmptyRanges emptyRanges = new EmptyRanges();

	private long size;

	ManagedMap(TypedMap<?, V> map, UnitOfWork view) {
		this.map = map;
		this.view = view;
		this.stored = view.tree(map.name());
		this.expiry = view.expiry(map);
		this.size = this.stored.size();
	}

	TypedMap<?, V> map() {
		return this.map;
	}

	Map<byte[], ManagedValue<V>> touched() {
		return this.values;
	}

	/**
	 * Return whether the command has set an entry, or has changed it in place.
	 */
	boolean isWritten(byte[] key) {
		ManagedValue<V> value = Objects.requireNonNull(this.values.get(key));
		return value.value() != null && (value.isSet() || !Arrays.equals(encode(key, value), value.stored()));
	}

	boolean isOf(TypedMap<?, ?> other) {
		return this.map == other;
	}

	/**
	 * Return the stored value of a key, unless it has expired.
	 */
	byte @Nullable [] stored(byte[] key) {
		return this.expiry.isExpired(key) ? null : this.stored.get(key);
	}

	long size() {
		return this.size;
	}

	@Nullable ManagedValue<V> touched(byte[] key) {
		return this.values.get(key);
	}

	void read(byte[] key, ManagedValue<V> value) {
		this.values.put(key, value);
		this.view.shared().hold(value.value());
		accessed(key, value);
	}

	private void accessed(byte[] key, ManagedValue<V> value) {
		if (!this.overlays.isEmpty()) {
			this.overlays.values().forEach((overlay) -> overlay.accessed(key, value));
		}
	}

	/**
	 * Set a value.
	 * @param origin the bytes from which the value was decoded, if the command read it
	 * from another entry
	 * @param mutable whether the value could be changed in place
	 * @return the entry
	 */
	ManagedValue<V> put(byte[] key, V value, byte @Nullable [] origin, boolean mutable) {
		// Load the old value only if an index update needs it, because loading may mean a
		// request to another group
		ManagedValue<V> entry = detach(key,
				() -> this.map.indexes().isEmpty() ? this.stored.peek(key) : this.stored.get(key));
		if (!entry.isSet()) {
			this.view.held().addValue(value, this.map.valueCodec(), entry.wasRead());
		}
		this.view.shared().put(this.map, key, entry, value, mutable);
		entry.set(value, origin);
		this.size++;
		this.emptyRanges.added(key);
		return entry;
	}

	void remove(byte[] key) {
		ManagedValue<V> entry = detach(key, () -> this.stored.contains(key) ? NOT_COPIED : null);
		this.view.shared().release(entry);
		entry.remove();
	}

	/**
	 * Remove all entries, including the expired ones.
	 */
	void removeAll() {
		List.copyOf(this.values.keySet()).forEach(this::remove);
		for (Cursor cursor = KeyRange.ALL.cursor(this.stored); cursor.next();) {
			remove(cursor.key());
		}
	}

	/**
	 * Return the entry that is about to be replaced or removed, and subtract it from the
	 * size.
	 * @param oldValue looks up the stored value, if the command has not accessed the
	 * entry
	 */
	private ManagedValue<V> detach(byte[] key, Supplier<byte @Nullable []> oldValue) {
		ManagedValue<V> value = this.values.computeIfAbsent(key, (_) -> {
			byte[] before = oldValue.get();
			this.view.held().add((long) key.length + ((before != null) ? before.length : 0));
			return ManagedValue.unread(before);
		});
		if (value.isSet() ? value.value() != null : value.stored() != null) {
			this.size--;
		}
		accessed(key, value);
		return value;
	}

	/**
	 * Start a scan over a snapshot of a range of keys.
	 */
	EntryScan<V> scan(KeyRange keys) {
		KeyRange range = this.emptyRanges.skip(keys, this.stored, this.values, (entry) -> entry.value() == null);
		TreeMap<byte[], @Nullable PendingEntry<V>> touched = new TreeMap<>(Arrays::compareUnsigned);
		range.select(this.values).forEach((key, entry) -> {
			V value = entry.value();
			touched.put(key, (value != null) ? new PendingEntry<>(key, value) : null);
		});
		return new EntryScan<>(this.view, this.map, range.cursor(this.stored, touched), false);
	}

	/**
	 * Start a scan over a snapshot of a range of a fully built index.
	 */
	EntryScan<V> scan(MapIndex<?, ?, V> index, KeyRange range) {
		IndexOverlay<V> overlay = this.overlays.computeIfAbsent(index.treeName(), (_) -> {
			IndexOverlay<V> created = new IndexOverlay<>(index, this.view.tree(index.treeName()));
			this.values.forEach(created::accessed);
			return created;
		});
		return new EntryScan<>(this.view, this.map, overlay.cursor(range), true);
	}

	/**
	 * Add this map's changes to the write set, and derive the changes to its indexes,
	 * expiry times and status.
	 * @param trees lazily supplies the collector for the derived changes, which most
	 * commands do not have
	 * @param observer receives the changes, if anything does
	 * @throws LossyValueException if a value would not survive a JSON round trip
	 */
	void addTo(WriteSetWriter record, Supplier<PendingTrees> trees, @Nullable EntryObserver observer) {
		boolean indexed = !this.map.indexes().isEmpty() || !this.map.status(this.view).indexes().isEmpty();
		List<IndexUpdate.Change<V>> changes = new ArrayList<>(0);
		int changesBefore = record.changes();
		this.values.forEach((key, value) -> {
			byte[] before = (value.stored() == NOT_COPIED) ? this.stored.get(key) : value.stored();
			boolean changed = addChange(record, key, before, encode(key, value), observer);
			this.view.held().checkEncoded(record);
			long expiryNanos = value.expiryNanos();
			if (expiryNanos != ManagedValue.SAME_EXPIRY && expiryNanos != this.expiry.timeOf(key)) {
				new IndexTree(trees.get().tree(this.map.expiryTreeName())).set(key, ExpiryTimes.indexKeys(expiryNanos));
			}
			if (indexed) {
				boolean expired = this.expiry.isExpired(key);
				if (changed || expired) {
					changes.add(new IndexUpdate.Change<>(key, !expired && before != null, value.value()));
				}
			}
		});
		if (!changes.isEmpty()) {
			new IndexUpdate<>(this.view, this.map, trees.get(), changes,
					(key) -> this.values.containsKey(key) || !this.expiry.isExpired(key))
				.run();
		}
		if (record.changes() > changesBefore && this.size >= this.stored.size()) {
			this.map.keyGuard().record(this.view, trees);
		}
		if (this.stored.size() == 0 && record.changes() > changesBefore) {
			markMigrationsComplete(trees);
			if (this.map.isPartitioned() != PartitionedMaps.contains(this.view.tree(PartitionedMaps.TREE),
					this.map.name())) {
				PartitionedMaps.update(trees.get(), this.map.name(), this.map.partitionOffset());
			}
		}
	}

	/** An entry that has expired is removed first, so that listeners see its expiry. */
	private boolean addChange(WriteSetWriter record, byte[] key, byte @Nullable [] before, byte @Nullable [] after,
			@Nullable EntryObserver observer) {
		String name = this.map.name();
		if (this.map.isOfLibrary()) {
			return record.change(name, key, before, after);
		}
		boolean expired = before != null && this.expiry.isExpired(key);
		if (expired && after != null && this.view.isRemote()) {
			// Send even an equal value. The group that owns the entry removes it first
			record.put(name, key, after, before);
		}
		else if (expired && after != null) {
			record.renew(name, key, Objects.requireNonNull(before), after);
		}
		else if (!record.change(name, key, before, after)) {
			return false;
		}
		if (observer != null && expired) {
			observer.onChange(name, key, before, null, true);
		}
		if (observer != null && (!expired || after != null)) {
			observer.onChange(name, key, expired ? null : before, after, false);
		}
		return true;
	}

	/**
	 * Mark this map's migrations as complete, because the map was empty and has nothing
	 * to migrate. Leave a migration open if unmigrated values could still be copied into
	 * this map: while an earlier migration of any map has work left, or if this command
	 * has read an unmigrated entry.
	 */
	private void markMigrationsComplete(Supplier<PendingTrees> trees) {
		for (Migration<?, ?> required : this.map.requiredMigrations()) {
			if (!required.isComplete(this.view) && !required.mayRun(this.view)) {
				throw new HandlerRefusal(
						("The map '%s' cannot be written before the group has reached level %s, because "
								+ "an earlier release could still write the form that its migration '%s' replaces. "
								+ "See /actuator/vr/upgrade")
							.formatted(this.map.name(), required.level(), required.name()),
						Reason.BUSY);
			}
			skip(required, trees);
		}
		for (Migration<?, ?> migration : this.map.allMigrations()) {
			if (!migration.isComplete(this.view) && this.view.tree(migration.map().name()).size() > 0) {
				return;
			}
			if (migration.map() == this.map && migration.mayRun(this.view) && migration.status(this.view) == null
					&& !migration.awaitsTransaction(this.view)
					&& !this.view.migrationsOfWrites().hasReadOldForm(migration)) {
				skip(migration, trees);
			}
		}
	}

	private void skip(Migration<?, ?> migration, Supplier<PendingTrees> trees) {
		if (!migration.isComplete(this.view)) {
			Instant now = Instant.ofEpochSecond(0, this.view.timeNanos());
			trees.get()
				.updateStatus(this.map.name(), (status) -> status.withMigration(migration.name(),
						new MapStatus.MigrationStatus(migration.level(), null, 0, now, now, null)));
		}
	}

	private byte @Nullable [] encode(byte[] key, ManagedValue<V> value) {
		try {
			return value.encode(this.map.valueCodec());
		}
		catch (IllegalArgumentException ex) {
			throw new LossyValueException("The value of key '%s' in '%s' cannot be stored: %s"
				.formatted(UserText.of(this.map.keyCodec().decode(key)), this.map.name(), ex.getMessage()), ex);
		}
	}

}
