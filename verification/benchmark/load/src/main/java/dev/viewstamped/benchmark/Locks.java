package dev.viewstamped.benchmark;

import java.io.Closeable;
import java.io.IOException;

/**
 * A client of distributed locks, with its own session.
 */
@FunctionalInterface
public interface Locks extends Closeable {

	/**
	 * Acquire a lock, waiting for as long as necessary.
	 * @param name the name of the lock
	 * @return a handle that releases the lock, to be closed on the same thread
	 * @throws Exception if the lock cannot be acquired
	 */
	AutoCloseable lock(String name) throws Exception;

	@Override
	default void close() throws IOException {
	}

}
