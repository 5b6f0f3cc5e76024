package dev.viewstamped.internal.transport.websocket;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * The TCP or TLS socket underneath a WebSocket connection. It blocks only while its
 * channel does, which is during the opening handshake. Supports one reader and one writer
 * at a time.
 */
public interface ByteSocket extends Closeable {

	/**
	 * Return the channel, whose readiness says when to read or write again.
	 */
	SocketChannel channel();

	/**
	 * Read available bytes, with at most one system call.
	 * @param buffer the destination, which must have space remaining
	 * @return the number of bytes read, which may be 0, or -1 at the end of the stream
	 */
	int read(ByteBuffer buffer) throws IOException;

	/**
	 * Return whether the last read consumed all the bytes that had arrived. If not, read
	 * again without waiting for the selector, since the rest may already be buffered.
	 */
	boolean isDrained();

	/**
	 * Write as many bytes as possible, which may be none.
	 */
	void write(ByteBuffer bytes) throws IOException;

	/**
	 * Try to send the bytes that earlier writes have left in this socket's own buffer.
	 * @return whether that buffer is now empty
	 */
	default boolean flush() throws IOException {
		return true;
	}

	/**
	 * Close the connection, even if other threads are using it. Does not block.
	 */
	@Override
	void close();

}
