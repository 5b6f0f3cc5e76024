package dev.viewstamped.internal.transport.websocket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

import dev.viewstamped.internal.thread.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Socket with blocking reads and both blocking and non-blocking writes, built on a
 * non-blocking NIO channel. The reader and the writer each wait on their own selector.
 * Reads and writes can therefore proceed concurrently, even on a channel that a web
 * server accepted.
 */
public final class ChannelSocket implements ByteSocket {

	private static final Log logger = NonBlockingLog.of(ChannelSocket.class);

	/**
	 * The interval at which a waiting thread checks whether another thread has closed the
	 * channel.
	 */
	private static final long POLL_MILLIS = 1000;

	/**
	 * Limits each write, because the JDK caches an off-heap buffer of the same size for
	 * each writing thread.
	 */
	private static final int WRITE_BYTES = 1 << 16;

	/** An empty buffer, for a channel from which nothing has been read yet. */
	public static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

	private final SocketChannel channel;

	private ByteBuffer prefetched;

	private final Runnable onClose;

	private final Selector readable;

	/** Created the first time that a writer has to wait. */
	private @Nullable Selector writable;

	private boolean closed;

	/** Whether the last read appeared to consume all available bytes. */
	private boolean drained = true;

	/**
	 * Take ownership of a channel. The channel stays open if this fails.
	 * @param channel a connected, non-blocking channel
	 * @param prefetched the bytes that were already read from the channel
	 */
	public ChannelSocket(SocketChannel channel, ByteBuffer prefetched, Runnable onClose) throws IOException {
		this.channel = channel;
		this.prefetched = prefetched;
		this.onClose = onClose;
		this.readable = selector(SelectionKey.OP_READ);
	}

	private Selector selector(int operation) throws IOException {
		Selector selector = Selector.open();
		try {
			this.channel.register(selector, operation);
		}
		catch (IOException ex) {
			selector.close();
			throw ex;
		}
		return selector;
	}

	private synchronized Selector writable() throws IOException {
		Selector selector = this.writable;
		if (this.closed) {
			throw new EOFException("The connection is closed");
		}
		if (selector == null) {
			selector = selector(SelectionKey.OP_WRITE);
			this.writable = selector;
		}
		return selector;
	}

	@Override
	public int read(ByteBuffer buffer) throws IOException {
		if (this.prefetched.hasRemaining()) {
			int length = Math.min(this.prefetched.remaining(), buffer.remaining());
			buffer.put(this.prefetched.slice(this.prefetched.position(), length));
			this.prefetched.position(this.prefetched.position() + length);
			if (!this.prefetched.hasRemaining()) {
				this.prefetched = EMPTY;
			}
			return length;
		}
		while (true) {
			if (this.drained) {
				await(this.readable);
			}
			int read = this.channel.read(buffer);
			this.drained = buffer.hasRemaining();
			if (read != 0) {
				return read;
			}
		}
	}

	@Override
	public void offer(ByteBuffer bytes) throws IOException {
		int end = bytes.limit();
		try {
			this.channel.write(bytes.limit(Math.min(end, bytes.position() + WRITE_BYTES)));
		}
		finally {
			bytes.limit(end);
		}
	}

	@Override
	public void write(ByteBuffer bytes) throws IOException {
		while (bytes.hasRemaining()) {
			int before = bytes.remaining();
			offer(bytes);
			if (bytes.remaining() == before) {
				await(writable());
			}
		}
	}

	private void await(Selector selector) throws IOException {
		try {
			int ready = 0;
			while (ready == 0) {
				if (!this.channel.isOpen()) {
					throw new EOFException("The connection is closed");
				}
				if (Thread.currentThread().isInterrupted()) {
					throw new InterruptedIOException("Interrupted while waiting for the connection");
				}
				ready = selector.select((key) -> {
				}, POLL_MILLIS);
			}
		}
		catch (ClosedSelectorException | CancelledKeyException ex) {
			throw new IOException("The connection is closed", ex);
		}
	}

	@Override
	public synchronized void close() {
		this.closed = true;
		closeQuietly(this.channel);
		// Wakes any waiting thread and releases the channel
		closeQuietly(this.readable);
		if (this.writable != null) {
			closeQuietly(this.writable);
		}
		this.onClose.run();
	}

	private static void closeQuietly(AutoCloseable resource) {
		try {
			resource.close();
		}
		catch (Exception ex) {
			logger.debug("Failed to close a connection", ex);
		}
	}

}
