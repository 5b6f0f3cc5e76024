package dev.viewstamped.internal.map;

import java.util.Objects;

import dev.viewstamped.ReplicatedValue;

/**
 * {@link ReplicatedValue} implementation, backed by a replicated map with a single entry.
 *
 * @param map the map that holds the value once it has been set
 * @param initial the encoded value to use until then
 * @param <V> the value type
 */
record TypedValue<V>(TypedMap<String, V> map, byte[] initial) implements ReplicatedValue<V> {

	private static final byte[] KEY = {};

	@Override
	public String name() {
		return this.map.name();
	}

	@Override
	public V get() {
		return this.map.forReading().get(this.map, KEY, this.initial);
	}

	@Override
	public void set(V value) {
		Objects.requireNonNull(value, () -> "'%s' must not be set to null".formatted(name()));
		this.map.forWriting().put(this.map, KEY, value, null);
	}

	@Override
	public String toString() {
		return "replicated value '" + name() + "'";
	}

}
