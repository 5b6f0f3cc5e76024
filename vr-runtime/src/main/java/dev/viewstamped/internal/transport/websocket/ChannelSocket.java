package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * A TCP socket, which this process has connected or a web server has accepted.
 */
public final class ChannelSocket implements ByteSocket {

	private static final Log logger = NonBlockingLog.of(ChannelSocket.class);

	/**
	 * Limits each write, because the JDK caches an off-heap buffer of the same size for
	 * each writing thread.
	 */
	private static final int WRITE_BYTES = 1 << 16;

	/** An empty buffer, for a channel from which nothing has been read yet. */
	public static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

	private final SocketChannel channel;

	private ByteBuffer prefetched;

	private final Consumer<Runnable> closer;

	private boolean drained;

	/**
	 * Take ownership of a channel.
	 * @param prefetched the bytes that were already read from the channel
	 * @param closer runs the task that closes the channel, and releases what belongs to
	 * it
	 */
	public ChannelSocket(SocketChannel channel, ByteBuffer prefetched, Consumer<Runnable> closer) {
		this.channel = channel;
		this.prefetched = prefetched;
		this.closer = closer;
	}

	@Override
	public SocketChannel channel() {
		return this.channel;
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
		int read = this.channel.read(buffer);
		this.drained = buffer.hasRemaining();
		return read;
	}

	@Override
	public boolean isDrained() {
		return this.drained;
	}

	@Override
	public void write(ByteBuffer bytes) throws IOException {
		int end = bytes.limit();
		try {
			do {
				this.channel.write(bytes.limit(Math.min(end, bytes.position() + WRITE_BYTES)));
			}
			while (!bytes.hasRemaining() && bytes.position() < end);
		}
		finally {
			bytes.limit(end);
		}
	}

	@Override
	public void close() {
		this.closer.accept(this::closeChannel);
	}

	private void closeChannel() {
		try (SocketChannel closed = this.channel) {
			// Send the FIN now, because closing a registered channel takes effect only
			// when its selector runs, and the event loop may be stuck
			if (closed.isConnected() && closed.isRegistered()) {
				closed.shutdownOutput();
			}
		}
		catch (IOException ex) {
			logger.debug("Failed to close a connection", ex);
		}
	}

}
