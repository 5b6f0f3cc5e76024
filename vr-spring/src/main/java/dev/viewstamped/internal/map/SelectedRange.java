package dev.viewstamped.internal.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.CursorPage;
import dev.viewstamped.EntryRange;
import dev.viewstamped.internal.map.key.KeyRange;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * {@link EntryRange} implementation for both maps and indexes.
 *
 * @param map the map that holds the entries
 * @param range the range of keys in the map or in the index tree
 * @param scanner starts a scan of such a range
 * @param <K> the key type
 * @param <V> the value type
 */
record SelectedRange<K, V>(TypedMap<K, V> map, KeyRange range,
		BiFunction<StateView, KeyRange, EntryScan<V>> scanner) implements EntryRange<K, V> {

	@Override
	public EntryRange<K, V> descending() {
		return new SelectedRange<>(this.map, this.range.inDescendingOrder(), this.scanner);
	}

	@Override
	public Stream<Map.Entry<K, V>> entries() {
		return stream((scan) -> Map.entry(key(scan), scan.value()));
	}

	@Override
	public Stream<K> keys() {
		return stream(this::key);
	}

	@Override
	public Stream<V> values() {
		return stream(EntryScan::value);
	}

	@Override
	public <T> CursorPage<T> page(@Nullable String cursor, int size,
			BiFunction<? super K, ? super V, ? extends T> element) {
		Assert.isTrue(size > 0, () -> "'size' of a page must be at least 1, but is " + size);
		EntryScan<V> scan = this.scanner.apply(this.map.forReading(), this.range.afterPosition(cursor));
		List<T> content = new ArrayList<>();
		while (content.size() < size && scan.next()) {
			content.add(element.apply(key(scan), scan.value()));
		}
		byte[] last = (content.size() == size) ? scan.position() : null;
		return new CursorPage<>(content, (last != null && scan.next()) ? KeyRange.position(last) : null);
	}

	private K key(EntryScan<V> scan) {
		return scan.key(this.map.keyCodec());
	}

	private <T> Stream<T> stream(Function<EntryScan<V>, T> element) {
		return new RangeStream<>(this.scanner.apply(this.map.forReading(), this.range), element);
	}

}
