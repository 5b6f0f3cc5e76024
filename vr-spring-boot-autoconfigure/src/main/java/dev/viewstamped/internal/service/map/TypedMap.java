package dev.viewstamped.internal.service.map;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.service.json.ValueCodec;
import dev.viewstamped.internal.service.key.KeyCodec;
import org.jspecify.annotations.Nullable;

/**
 * {@link ReplicatedMap} implementation: a typed facade that holds no entries and
 * delegates to the state of the command or query that is running on the calling thread.
 *
 * @param name the name of the map
 * @param keys the key codec
 * @param values the value codec
 * @param handlers tracks the handler on each thread
 * @param <K> the key type
 * @param <V> the value type
 */
public record TypedMap<K, V>(String name, KeyCodec<K> keys, ValueCodec<V> values,
		CurrentHandler handlers) implements ReplicatedMap<K, V> {

	@Override
	public @Nullable V get(K key) {
		return this.handlers.forReading(this.name).get(this, encode("key", key));
	}

	@Override
	public boolean containsKey(K key) {
		return this.handlers.forReading(this.name).contains(this, encode("key", key));
	}

	@Override
	public void put(K key, V value) {
		Objects.requireNonNull(value, () -> "'value' must not be null in map '%s'".formatted(this.name));
		this.handlers.forWriting(this.name).put(this, encode("key", key), value);
	}

	@Override
	public void remove(K key) {
		this.handlers.forWriting(this.name).remove(this, encode("key", key));
	}

	@Override
	public long size() {
		return this.handlers.forReading(this.name).size(this);
	}

	@Override
	public Stream<Map.Entry<K, V>> entries() {
		return this.handlers.forReading(this.name).entries(this, null, null);
	}

	@Override
	public Stream<Map.Entry<K, V>> entriesFrom(K fromInclusive) {
		return this.handlers.forReading(this.name).entries(this, encode("fromInclusive", fromInclusive), null);
	}

	@Override
	public Stream<Map.Entry<K, V>> entries(K fromInclusive, K toExclusive) {
		return this.handlers.forReading(this.name)
			.entries(this, encode("fromInclusive", fromInclusive), encode("toExclusive", toExclusive));
	}

	private byte[] encode(String parameter, K key) {
		Objects.requireNonNull(key, () -> "'%s' must not be null in map '%s'".formatted(parameter, this.name));
		try {
			return this.keys.encode(key);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"'%s' cannot be a key of map '%s': %s".formatted(parameter, this.name, ex.getMessage()), ex);
		}
	}

	@Override
	public String toString() {
		return "replicated map '" + this.name + "'";
	}

}
