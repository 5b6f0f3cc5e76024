package dev.viewstamped.benchmark;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * A system under test, as seen by the load generator. An implementation must have a
 * public constructor that takes the number of lanes, and the text after a colon in its
 * row's class name, if any. A lane is a closed-loop client with at most one operation in
 * flight.
 */
public interface Kv extends AutoCloseable {

	/** The result of an operation whose answer the implementation has found right. */
	long RIGHT = -2;

	/** The result of an operation whose answer the implementation has found wrong. */
	long WRONG = -3;

	/**
	 * Connect to a server, replacing any existing connection. Called repeatedly until the
	 * first put succeeds.
	 * @throws Exception if the attempt failed and may be retried
	 */
	default void connect() throws Exception {
	}

	/**
	 * Store a value.
	 * @param operation the key and the value
	 * @return the number of earlier puts of that key, {@link #RIGHT} or {@link #WRONG}
	 */
	CompletableFuture<Long> put(Operation operation);

	/**
	 * Return whether this instance stays open for later loads, which then continue with
	 * the same connections and keys. It must serve any number of lanes, and do no work
	 * between loads.
	 * @return {@code false} to be closed after one load
	 */
	default boolean isReusable() {
		return false;
	}

	@Override
	default void close() throws IOException {
	}

}
