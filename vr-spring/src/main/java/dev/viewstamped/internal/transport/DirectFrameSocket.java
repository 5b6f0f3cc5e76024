package dev.viewstamped.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.thread.NonBlockingLog;
import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.transport.websocket.WebSocketInput;
import dev.viewstamped.internal.transport.websocket.WebSocketOutput;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * One end of a connection in this library's own low-latency WebSocket implementation.
 * Sends frames and runs the read loop. Each frame is sent immediately and is read by the
 * thread that the kernel wakes for it.
 * <p>
 * General-purpose WebSocket implementations are too slow. Tomcat's client leaves Nagle's
 * algorithm on, so with several requests in flight each one waits up to 40 ms for the
 * previous one to be acknowledged. The JDK's client passes received data between threads.
 * Tomcat's server does the same, and also unmasks byte by byte.
 */
final class DirectFrameSocket implements FrameSocket, WebSocketInput.Receiver {

	private static final Log logger = NonBlockingLog.of(DirectFrameSocket.class);

	private final TransportContext context;

	private final Connection connection;

	private final ByteSocket socket;

	private final WebSocketInput input;

	private final WebSocketOutput output;

	private final String description;

	private final ReentrantLock sendLock = new ReentrantLock();

	/** Whether a close frame has been sent. */
	private volatile boolean closing;

	/** Whether the remote end has finished sending. */
	private volatile boolean endOfInput;

	/**
	 * Start time of the current send on the context's clock, or 0 if no send is in
	 * progress.
	 */
	private volatile long sendStartNanos;

	/**
	 * Create one end of an open connection.
	 * @param keySource the source of masking keys on the client side, or {@code null} on
	 * the server side
	 */
	DirectFrameSocket(TransportContext context, Connection connection, ByteSocket socket, WebSocketInput input,
			@Nullable RandomGenerator keySource, String description) {
		this.context = context;
		this.connection = connection;
		this.socket = socket;
		this.input = input;
		this.output = new WebSocketOutput(socket, keySource);
		this.description = description;
	}

	/**
	 * Create the input for a connection.
	 * @param masked whether the remote end is a WebSocket client, which masks its frames
	 */
	static WebSocketInput input(TransportContext context, ByteSocket socket, boolean masked) {
		return new WebSocketInput((buffer) -> {
			context.onReadIdle();
			return socket.read(buffer);
		}, masked);
	}

	/**
	 * Start the handshake and read until the connection closes. Blocks.
	 */
	void run() {
		try {
			this.connection.opened(this);
			read();
		}
		finally {
			this.connection.cut(CloseStatus.SERVER_ERROR, "the receiving thread stopped");
			this.context.onReadIdle();
			endOfInput();
		}
	}

	private void endOfInput() {
		this.endOfInput = true;
		if (this.closing) {
			abandon();
		}
	}

	private void read() {
		try {
			while (true) {
				this.input.readFrame(this);
			}
		}
		catch (MalformedDataException ex) {
			this.connection.malformed(ex.getMessage());
		}
		catch (EOFException ex) {
			this.connection.cut(CloseStatus.NORMAL, ConnectionHandler.describe(CloseStatus.NO_CLOSE_FRAME));
		}
		catch (IOException ex) {
			this.connection.cut(CloseStatus.SERVER_ERROR, "connection lost");
		}
		catch (RuntimeException ex) {
			logger.warn("Receiving from " + this.description
					+ " failed unexpectedly; closing the connection so that it can be reopened", ex);
			this.connection.cut(CloseStatus.SERVER_ERROR, "receiving failed");
		}
	}

	@Override
	public int maxFrameBytes() {
		return this.connection.isCut() ? 0 : this.connection.maxWholeFrameBytes();
	}

	@Override
	public void onFrameStarted() {
		this.connection.onFrameStarted();
	}

	@Override
	public void onData(ByteBuffer part, boolean last) {
		this.connection.received(part, last);
	}

	@Override
	public void onPing(ByteBuffer content) throws IOException {
		// An unauthenticated sender must not be able to fill the connection with pongs
		if (this.connection.isEstablished()) {
			write(() -> this.output.writePong(content));
		}
	}

	@Override
	public void onClose(int code) {
		this.connection.cut(CloseStatus.NORMAL, ConnectionHandler.describe(new CloseStatus(code)));
		endOfInput();
	}

	@Override
	public void send(ByteBuffer frame) throws IOException {
		write(() -> this.output.writeBinary(frame));
	}

	@Override
	public Offer offer(ByteBuffer frame) throws IOException {
		if (!this.sendLock.tryLock()) {
			return Offer.REFUSED;
		}
		try {
			return this.closing ? Offer.REFUSED : this.output.offerBinary(frame);
		}
		finally {
			this.sendLock.unlock();
		}
	}

	@Override
	public void flush() throws IOException {
		write(this.output::flush);
	}

	private void write(Writing writing) throws IOException {
		this.sendLock.lock();
		try {
			if (this.closing) {
				throw new IOException("The connection is closed");
			}
			this.sendStartNanos = this.context.nanoTime() | 1;
			writing.run();
			this.sendStartNanos = 0;
		}
		finally {
			this.sendLock.unlock();
		}
	}

	@Override
	public void abandonIfStuck(Duration timeout) {
		long since = this.sendStartNanos;
		if (since != 0 && this.context.nanoTime() - since > timeout.toNanos()) {
			abandon();
		}
	}

	@Override
	public void abandon() {
		this.socket.close();
		this.context.remove(this.connection);
	}

	@Override
	public void close(CloseStatus status) {
		try {
			// A thread that holds the lock this long is stuck
			if (this.sendLock.tryLock(Connection.CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
				try {
					String reason = (status.getReason() != null) ? status.getReason() : "";
					write(() -> this.output.writeClose(status.getCode(), reason));
					this.closing = true;
				}
				finally {
					this.sendLock.unlock();
				}
			}
		}
		catch (IOException ex) {
			logger.debug("Failed to close a connection", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (!this.closing || this.endOfInput) {
			abandon();
		}
	}

	@FunctionalInterface
	private interface Writing {

		void run() throws IOException;

	}

}
