package dev.viewstamped;

import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * One page of an {@link EntryRange}. A query can return it as its result.
 *
 * @param content the elements of the page, in the order of the range
 * @param nextCursor the cursor for the next page, or {@code null} if this is the last
 * page. It is a URL-safe string that holds only a position: it is valid on every replica,
 * does not expire, and grants no access outside the range that it is used with
 * @param <T> the element type
 */
public record CursorPage<T>(List<T> content, @Nullable String nextCursor) {

	public CursorPage {
		content = List.copyOf(content);
	}

	/**
	 * Convert the elements of this page.
	 * @param converter the function to apply to each element
	 * @param <U> the new element type
	 * @return a page with the same cursor
	 */
	public <U> CursorPage<U> map(Function<? super T, ? extends U> converter) {
		return new CursorPage<>(this.content.stream().<U>map(converter).toList(), this.nextCursor);
	}

}
