package dev.viewstamped.internal.transport.websocket;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Abstraction of the TCP or TLS socket underneath a WebSocket connection. Supports one
 * reader thread, and one writer at a time.
 */
public interface ByteSocket extends Closeable {

	/**
	 * Read the available bytes, blocking until there is at least one.
	 * @param buffer the destination buffer, which must have space remaining
	 * @return the number of bytes read, or -1 at the end of the stream
	 */
	int read(ByteBuffer buffer) throws IOException;

	/**
	 * Write as many bytes as possible without blocking, which may be none. The next write
	 * must start with the bytes that remain.
	 */
	void offer(ByteBuffer bytes) throws IOException;

	/**
	 * Write all bytes, blocking for as long as necessary.
	 */
	void write(ByteBuffer bytes) throws IOException;

	/**
	 * Close the connection, even if other threads are using it. Does not block.
	 */
	@Override
	void close();

}
