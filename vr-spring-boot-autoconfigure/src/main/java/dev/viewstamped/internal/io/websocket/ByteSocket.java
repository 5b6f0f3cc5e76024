package dev.viewstamped.internal.io.websocket;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Abstraction of the TCP or TLS socket beneath a WebSocket connection. One thread reads,
 * and one thread at a time writes.
 */
public interface ByteSocket extends Closeable {

	/**
	 * Read what has arrived, or wait until something has.
	 * @param buffer what takes it, with room
	 * @return the number of bytes; -1 at the end
	 */
	int read(ByteBuffer buffer) throws IOException;

	/**
	 * Write some of what goes without waiting, perhaps nothing.
	 */
	void offer(ByteBuffer bytes) throws IOException;

	/**
	 * Write, however long it takes.
	 */
	void write(ByteBuffer bytes) throws IOException;

	/**
	 * Close the connection, whatever others do there now. Does not block.
	 */
	@Override
	void close();

}
