package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;

import dev.viewstamped.internal.thread.NonBlockingLog;
import org.apache.commons.logging.Log;

/**
 * Socket adapter on blocking streams, for outbound connections that use TLS or a proxy,
 * or that receive from another replica.
 */
public final class StreamSocket implements ByteSocket {

	private static final Log logger = NonBlockingLog.of(StreamSocket.class);

	private final Socket connection;

	private final InputStream in;

	private final OutputStream out;

	public StreamSocket(Socket connection, Socket layer) throws IOException {
		this.connection = connection;
		this.in = layer.getInputStream();
		this.out = layer.getOutputStream();
	}

	@Override
	public int read(ByteBuffer buffer) throws IOException {
		int read = this.in.read(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
		if (read > 0) {
			buffer.position(buffer.position() + read);
		}
		return read;
	}

	@Override
	public void offer(ByteBuffer bytes) {
		// A stream cannot be written without the risk of blocking
	}

	@Override
	public void write(ByteBuffer bytes) throws IOException {
		int start = bytes.position();
		// Consume the bytes first, so that a failed write is not repeated
		bytes.position(bytes.limit());
		this.out.write(bytes.array(), bytes.arrayOffset() + start, bytes.limit() - start);
	}

	@Override
	public void close() {
		try {
			this.connection.close();
		}
		catch (IOException ex) {
			logger.debug("Failed to close a connection", ex);
		}
	}

}
