package dev.viewstamped.internal.service.map;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.service.json.LossyValueException;
import org.jspecify.annotations.Nullable;

/**
 * A command's read and write set for one map: the entries that it has accessed, layered
 * over the stored entries.
 */
final class ManagedMap<V> {

	/** Sorts before all other keys. */
	static final byte[] MIN_KEY = {};

	private final TypedMap<?, V> map;

	private final PageTree stored;

	private final TreeMap<byte[], ManagedValue<V>> values = new TreeMap<>(Arrays::compareUnsigned);

	private long size;

	/**
	 * The inclusive start of a key range in which the command has removed all entries.
	 */
	private byte[] emptyFrom = MIN_KEY;

	/** The exclusive end of that range. */
	private byte[] emptyTo = MIN_KEY;

	ManagedMap(TypedMap<?, V> map, PageTree stored) {
		this.map = map;
		this.stored = stored;
		this.size = stored.size();
	}

	boolean isOf(TypedMap<?, ?> other) {
		return this.map == other;
	}

	PageTree stored() {
		return this.stored;
	}

	long size() {
		return this.size;
	}

	@Nullable ManagedValue<V> touched(byte[] key) {
		return this.values.get(key);
	}

	/**
	 * Track a value that the command has read for the first time.
	 */
	void read(byte[] key, ManagedValue<V> value) {
		this.values.put(key, value);
	}

	/**
	 * Set a value.
	 * @param origin the bytes from which the value was decoded, if the command read it
	 * from another entry
	 */
	void put(byte[] key, V value, byte @Nullable [] origin) {
		detach(key).set(value, origin);
		this.size++;
		if (isInEmptyRange(key)) {
			this.emptyTo = key;
		}
	}

	void remove(byte[] key) {
		detach(key).remove();
	}

	/**
	 * Return the entry that is about to be replaced or removed, and subtract it from the
	 * size.
	 */
	private ManagedValue<V> detach(byte[] key) {
		ManagedValue<V> value = this.values.computeIfAbsent(key,
				(absent) -> ManagedValue.unread(this.stored.get(absent)));
		if (value.isSet() ? value.value() != null : value.stored() != null) {
			this.size--;
		}
		return value;
	}

	/**
	 * Skip the removed entries at the start of a range. The skipped range is cached, so
	 * that a command that drains a queue from its head does not rescan them each time.
	 * @return a start key that yields the same entries
	 */
	byte[] skipRemoved(byte[] from, byte @Nullable [] to) {
		byte[] start = isInEmptyRange(from) ? this.emptyTo : from;
		for (Map.Entry<byte[], ManagedValue<V>> next : range(start, to).entrySet()) {
			if (next.getValue().value() != null || this.stored.cursor(start, next.getKey()).next()) {
				break;
			}
			start = Arrays.copyOf(next.getKey(), next.getKey().length + 1);
			this.emptyFrom = from;
			this.emptyTo = start;
		}
		return start;
	}

	private boolean isInEmptyRange(byte[] key) {
		return Arrays.compareUnsigned(key, this.emptyTo) < 0 && Arrays.compareUnsigned(key, this.emptyFrom) >= 0;
	}

	/**
	 * Return a snapshot of the entries in a range that the command has accessed.
	 * @param to the exclusive upper bound, or {@code null} for none
	 * @return a copy, with {@code null} values for removed entries
	 */
	TreeMap<byte[], @Nullable V> touched(byte[] from, byte @Nullable [] to) {
		TreeMap<byte[], @Nullable V> snapshot = new TreeMap<>(Arrays::compareUnsigned);
		range(from, to).forEach((key, value) -> snapshot.put(key, value.value()));
		return snapshot;
	}

	private Map<byte[], ManagedValue<V>> range(byte[] from, byte @Nullable [] to) {
		if (to == null) {
			return this.values.tailMap(from);
		}
		return (Arrays.compareUnsigned(from, to) < 0) ? this.values.subMap(from, to) : Map.of();
	}

	/**
	 * Add this map's changes to the write set.
	 * @throws LossyValueException if a value would not survive a JSON round trip
	 */
	void addTo(WriteSetWriter record) {
		this.values.forEach((key, value) -> {
			byte[] before = value.stored();
			byte[] after = encode(key, value);
			if (after == null && before != null) {
				record.remove(this.map.name(), key, before);
			}
			else if (after != null && after != before && !Arrays.equals(after, before)) {
				record.put(this.map.name(), key, after, before);
			}
		});
	}

	private byte @Nullable [] encode(byte[] key, ManagedValue<V> value) {
		try {
			return value.encode(this.map.values());
		}
		catch (IllegalArgumentException ex) {
			throw new LossyValueException("The value of key '%s' in '%s' cannot be stored: %s"
				.formatted(this.map.keys().decode(key), this.map.name(), ex.getMessage()), ex);
		}
	}

}
