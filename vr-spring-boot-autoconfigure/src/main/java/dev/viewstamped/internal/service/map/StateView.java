package dev.viewstamped.internal.service.map;

import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import dev.viewstamped.internal.protocol.state.PageTree;
import org.jspecify.annotations.Nullable;

/**
 * Read-only view of the replicated state, on which a query runs. Objects are made anew
 * from their bytes, so the query may do with them what it likes.
 */
public class StateView {

	private final Function<String, PageTree> state;

	/**
	 * Create a view.
	 * @param state the entries of a map, by its name
	 */
	public StateView(Function<String, PageTree> state) {
		this.state = state;
	}

	final PageTree tree(TypedMap<?, ?> map) {
		return this.state.apply(map.name());
	}

	<V> @Nullable V get(TypedMap<?, V> map, byte[] key) {
		byte[] value = tree(map).get(key);
		return (value != null) ? decode(map, key, value) : null;
	}

	/**
	 * Look up a value that there always is.
	 * @param initial the encoded value if nobody has set one
	 */
	<V> V get(TypedMap<?, V> map, byte[] key, byte[] initial) {
		return Objects.requireNonNullElseGet(get(map, key), () -> decode(map, key, initial));
	}

	boolean contains(TypedMap<?, ?> map, byte[] key) {
		return tree(map).contains(key);
	}

	long size(TypedMap<?, ?> map) {
		return tree(map).size();
	}

	/**
	 * The entries of a range as they are now, in the order of their keys.
	 * @param from the first key; {@code null} to start at the beginning
	 * @param to the key at which to stop; {@code null} to go on to the end
	 */
	<K, V> Stream<Map.Entry<K, V>> entries(TypedMap<K, V> map, byte @Nullable [] from, byte @Nullable [] to) {
		return stream(new EntrySpliterator<>(this, map, tree(map).cursor(from, to)));
	}

	static <K, V> Stream<Map.Entry<K, V>> stream(EntrySpliterator<K, V> entries) {
		return StreamSupport.stream(entries, false);
	}

	/**
	 * The value of an entry that a stream has come to.
	 */
	<V> V valueOf(TypedMap<?, V> map, byte[] key, byte[] value) {
		return decode(map, key, value);
	}

	public static <V> V decode(TypedMap<?, V> map, byte[] key, byte[] value) {
		return read(map, key, () -> map.values().decode(value));
	}

	static <T> T read(TypedMap<?, ?> map, byte[] key, Supplier<T> reading) {
		try {
			return reading.get();
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalStateException(("The value of key '%s' in '%s' cannot be read: %s. "
					+ "The value is still stored, and a release with compatible classes can read it")
				.formatted(map.keys().decode(key), map.name(), ex.getMessage()), ex);
		}
	}

}
