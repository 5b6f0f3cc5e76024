package dev.viewstamped.internal.protocol.state;

import org.jspecify.annotations.Nullable;

/**
 * Answers queries on any thread from an immutable snapshot of the service's state. Later
 * commands do not change it.
 */
@FunctionalInterface
public interface StateReader {

	/**
	 * Answer a query from that state. May be called on any thread, by several at once.
	 * @param query the query; not to be changed
	 * @return the result; {@code null} if only the replica can answer this query, or if
	 * it may take so long that whoever asks should be able to give up waiting for it
	 */
	byte @Nullable [] read(byte[] query);

}
