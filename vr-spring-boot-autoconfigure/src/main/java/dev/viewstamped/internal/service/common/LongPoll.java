package dev.viewstamped.internal.service.common;

import java.util.List;

import dev.viewstamped.Query;
import org.jspecify.annotations.Nullable;

/**
 * A query whose answer the replica holds back until there is something new to report, or
 * its wait time is over. While it waits nothing is sent again and again, and nothing is
 * left of it if its client goes. The handler is asked again when what the query is about
 * has changed, on the replica's loop, so it has to be quick.
 *
 * @param <R> the type of the result
 */
public interface LongPoll<R> extends Query<R> {

	/**
	 * How long the answer may take if there is nothing to tell.
	 * @return milliseconds, 0 to have it at once
	 */
	long waitMillis();

	/**
	 * What it is about.
	 * @return names of replicated maps
	 */
	List<String> maps();

	/**
	 * What it is about in these maps.
	 * @return the key, {@code null} for all
	 */
	default @Nullable Object key() {
		return null;
	}

	/**
	 * Whether an answer tells something.
	 * @param answer what the handler has returned
	 * @return {@code false} if it can wait
	 */
	boolean isNews(R answer);

}
