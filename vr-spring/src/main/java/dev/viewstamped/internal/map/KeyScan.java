package dev.viewstamped.internal.map;

import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.viewstamped.EntryRange;
import dev.viewstamped.internal.protocol.state.Cursor;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the encoded keys of entries, so that even those which cannot be decoded
 * can be shown.
 *
 * @param next advances to the next entry, and returns whether there is one
 * @param key returns the key of the current entry
 * @param position returns its position in the scanned map or index
 */
public record KeyScan(BooleanSupplier next, Supplier<byte[]> key, Supplier<byte[]> position) {

	/**
	 * Scan a range of a map or an index in the running query.
	 * @param after the paging cursor, or {@code null} for the whole range
	 */
	public static KeyScan of(EntryRange<?, ?> entries, @Nullable String after) {
		SelectedRange<?, ?> selected = (SelectedRange<?, ?>) entries;
		EntryScan<?> scan = selected.scanner()
			.apply(selected.map().forReading(), selected.range().afterPosition(after));
		return new KeyScan(scan::next, scan::key, scan::position);
	}

	/**
	 * Scan those keys of a map's cursor that pass a test.
	 */
	public static KeyScan of(Cursor cursor, Predicate<byte[]> filter) {
		return new KeyScan(() -> {
			boolean more = cursor.next();
			while (more && !filter.test(cursor.key())) {
				more = cursor.next();
			}
			return more;
		}, cursor::key, cursor::key);
	}

}
