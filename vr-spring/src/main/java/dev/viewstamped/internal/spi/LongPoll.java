package dev.viewstamped.internal.spi;

import java.util.List;

import dev.viewstamped.Query;
import org.jspecify.annotations.Nullable;

/**
 * A query whose response the replica delays until there is something new to report or the
 * wait time elapses. No messages are resent during the wait, and the poll leaves no state
 * behind if its client disappears. The handler runs again whenever the watched data
 * changes. It runs on the replica's loop, so it must be fast.
 */
public interface LongPoll<R> extends Query<R> {

	/**
	 * Return how long to delay the response while there is nothing new to report.
	 * @return the time in milliseconds, or 0 to respond immediately
	 */
	long waitMillis();

	/**
	 * Return the names of the replicated maps whose changes end the wait.
	 */
	List<String> maps();

	/**
	 * Return the key to watch in those maps.
	 * @return the key, or {@code null} to watch all keys
	 */
	default @Nullable Object key() {
		return null;
	}

	/**
	 * Return whether a handler's result should be sent now, which ends the wait.
	 */
	boolean isReady(R result);

}
