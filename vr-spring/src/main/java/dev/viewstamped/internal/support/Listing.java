package dev.viewstamped.internal.support;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A page of timers or events for an operator.
 *
 * @param <T> the type of the items
 * @param items the items
 * @param next the position at which the next page starts, or {@code null} on the last
 * page
 */
public record Listing<T>(List<T> items, @Nullable String next) {

	private static final int MAX_ITEMS = 100;

	/**
	 * The total JSON length at which a page ends, because query results are limited in
	 * size.
	 */
	private static final int MAX_CHARACTERS = 1 << 20;

	/**
	 * Create a page from as many of the given entries as fit.
	 * @param entries the entries from the start of the page
	 * @param position converts a key to a position
	 * @param item converts an entry to an item
	 * @param json returns the application's data in an item, if it has any
	 */
	public static <K, V, T> Listing<T> of(Stream<Map.Entry<K, V>> entries, Function<K, String> position,
			BiFunction<K, V, T> item, Function<T, @Nullable String> json) {
		List<T> items = new ArrayList<>();
		int characters = 0;
		Iterator<Map.Entry<K, V>> remaining = entries.iterator();
		while (items.size() < MAX_ITEMS && characters < MAX_CHARACTERS && remaining.hasNext()) {
			Map.Entry<K, V> entry = remaining.next();
			T next = item.apply(entry.getKey(), entry.getValue());
			items.add(next);
			characters += Objects.requireNonNullElse(json.apply(next), "").length();
		}
		return new Listing<>(items, remaining.hasNext() ? position.apply(remaining.next().getKey()) : null);
	}

}
