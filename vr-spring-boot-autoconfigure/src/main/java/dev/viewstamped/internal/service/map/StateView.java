package dev.viewstamped.internal.service.map;

import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import dev.viewstamped.CallerContext;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.PageTree;
import org.jspecify.annotations.Nullable;

/**
 * Read-only view of the replicated state, on which a query runs. Values are decoded on
 * every access, so the query may freely modify them.
 */
public class StateView {

	private final Function<String, PageTree> state;

	private @Nullable CallerContext caller;

	private final long timeNanos;

	private final Versions versions;

	/**
	 * Create a new view.
	 * @param state returns the entries of the map with a given name
	 * @param timeNanos the replicated time by which expiry is judged, in nanoseconds
	 * since the Unix epoch
	 * @param versions the versions that the group has agreed on
	 */
	public StateView(Function<String, PageTree> state, long timeNanos, Versions versions) {
		this.state = state;
		this.timeNanos = timeNanos;
		this.versions = versions;
	}

	public final long timeNanos() {
		return this.timeNanos;
	}

	public final Versions versions() {
		return this.versions;
	}

	final PageTree tree(TypedMap<?, ?> map) {
		return this.state.apply(map.name());
	}

	<V> @Nullable V get(TypedMap<?, V> map, byte[] key) {
		byte[] value = tree(map).get(key);
		return (value != null) ? decode(map, key, value) : null;
	}

	/**
	 * Look up a value that has a default.
	 * @param initial the encoded value to use if none has been set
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
	 * Return a snapshot of the entries in a range, in key order.
	 * @param from the inclusive lower bound, or {@code null} for none
	 * @param to the exclusive upper bound, or {@code null} for none
	 */
	<K, V> Stream<Map.Entry<K, V>> entries(TypedMap<K, V> map, byte @Nullable [] from, byte @Nullable [] to) {
		return stream(new EntrySpliterator<>(this, map, tree(map).cursor(from, to)));
	}

	static <K, V> Stream<Map.Entry<K, V>> stream(EntrySpliterator<K, V> entries) {
		return StreamSupport.stream(entries, false);
	}

	/**
	 * Return the value of an entry that a stream has reached.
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

	/**
	 * Record who has sent the call whose handler uses this view.
	 */
	public void calledBy(CallerContext sender) {
		this.caller = sender;
	}

	/**
	 * Return who has sent the call.
	 * @return the caller, or {@code null} if the view is used on the caller's own thread
	 */
	@Nullable CallerContext caller() {
		return this.caller;
	}

}
