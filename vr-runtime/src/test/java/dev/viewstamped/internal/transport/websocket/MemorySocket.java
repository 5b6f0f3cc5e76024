package dev.viewstamped.internal.transport.websocket;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * An in-memory socket that records written bytes and supplies predefined input.
 */
public final class MemorySocket implements ByteSocket {

	private final ByteArrayOutputStream written = new ByteArrayOutputStream();

	private ByteBuffer toRead = ByteBuffer.allocate(0);

	int capacity = Integer.MAX_VALUE;

	public static MemorySocket of(byte[] toRead) {
		MemorySocket socket = new MemorySocket();
		socket.toRead = ByteBuffer.wrap(toRead);
		return socket;
	}

	ByteBuffer written() {
		return ByteBuffer.wrap(this.written.toByteArray());
	}

	@Override
	public int read(ByteBuffer buffer) {
		int length = Math.min(buffer.remaining(), this.toRead.remaining());
		buffer.put(this.toRead.slice(this.toRead.position(), length));
		this.toRead.position(this.toRead.position() + length);
		return (length > 0 || this.toRead.hasRemaining()) ? length : -1;
	}

	@Override
	public boolean isDrained() {
		return false;
	}

	@Override
	public SocketChannel channel() {
		throw new UnsupportedOperationException();
	}

	@Override
	public void write(ByteBuffer bytes) {
		byte[] part = new byte[Math.min(bytes.remaining(), this.capacity)];
		bytes.get(part);
		this.written.writeBytes(part);
	}

	@Override
	public void close() {
		this.capacity = 0;
	}

}
