package dev.viewstamped.benchmark;

import java.io.Closeable;
import java.io.IOException;

/**
 * Locks that a process shares with others, with a session of its own.
 */
@FunctionalInterface
public interface Locks extends Closeable {

	/**
	 * Take a lock, and wait for it as long as that takes.
	 * @param name its name
	 * @return what releases it, in the same thread
	 * @throws Exception if that does not work
	 */
	AutoCloseable lock(String name) throws Exception;

	@Override
	default void close() throws IOException {
	}

}
