package dev.viewstamped.internal.service.map;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.service.json.LossyValueException;
import org.jspecify.annotations.Nullable;

/**
 * The read and write set of a command in one map: the entries that it has touched, on top
 * of those that are stored.
 */
final class ManagedMap<V> {

	/** Before all other keys. */
	static final byte[] LEAST_KEY = {};

	private final TypedMap<?, V> map;

	private final PageTree stored;

	private final TreeMap<byte[], ManagedValue<V>> values = new TreeMap<>(Arrays::compareUnsigned);

	private long size;

	/** The first key of a range in which the command has removed all entries. */
	private byte[] emptyFrom = LEAST_KEY;

	/** The key after that range. */
	private byte[] emptyTo = LEAST_KEY;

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
	 * The command has read a value for the first time.
	 */
	void read(byte[] key, ManagedValue<V> value) {
		this.values.put(key, value);
	}

	/**
	 * Set a value.
	 * @param origin what it was made from, if the command has read it elsewhere
	 */
	void put(byte[] key, V value, byte @Nullable [] origin) {
		takeOut(key).set(value, origin);
		this.size++;
		if (isInEmptyRange(key)) {
			this.emptyTo = key;
		}
	}

	void remove(byte[] key) {
		takeOut(key).remove();
	}

	/** The value that is about to be replaced or removed, which counts no more. */
	private ManagedValue<V> takeOut(byte[] key) {
		ManagedValue<V> value = this.values.computeIfAbsent(key,
				(absent) -> ManagedValue.unread(this.stored.get(absent)));
		if (value.isSet() ? value.value() != null : value.stored() != null) {
			this.size--;
		}
		return value;
	}

	/**
	 * Skip the removed entries with which a range begins. They are remembered, so that a
	 * command that empties a queue from its head does not pass them again and again.
	 * @return a key from which on there are the same entries
	 */
	byte[] skipRemoved(byte[] from, byte @Nullable [] to) {
		byte[] begin = isInEmptyRange(from) ? this.emptyTo : from;
		for (Map.Entry<byte[], ManagedValue<V>> next : range(begin, to).entrySet()) {
			if (next.getValue().value() != null || this.stored.cursor(begin, next.getKey()).next()) {
				break;
			}
			begin = Arrays.copyOf(next.getKey(), next.getKey().length + 1);
			this.emptyFrom = from;
			this.emptyTo = begin;
		}
		return begin;
	}

	private boolean isInEmptyRange(byte[] key) {
		return Arrays.compareUnsigned(key, this.emptyTo) < 0 && Arrays.compareUnsigned(key, this.emptyFrom) >= 0;
	}

	/**
	 * What the command has touched in a range, as it is now.
	 * @param to the key at which to stop; {@code null} to go on to the end
	 * @return a copy, with {@code null} for what is removed
	 */
	TreeMap<byte[], @Nullable V> touched(byte[] from, byte @Nullable [] to) {
		TreeMap<byte[], @Nullable V> now = new TreeMap<>(Arrays::compareUnsigned);
		range(from, to).forEach((key, value) -> now.put(key, value.value()));
		return now;
	}

	private Map<byte[], ManagedValue<V>> range(byte[] from, byte @Nullable [] to) {
		if (to == null) {
			return this.values.tailMap(from);
		}
		return (Arrays.compareUnsigned(from, to) < 0) ? this.values.subMap(from, to) : Map.of();
	}

	/**
	 * Record what has changed.
	 * @throws LossyValueException if a value could not be read back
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
