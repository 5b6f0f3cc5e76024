package dev.viewstamped.internal.io.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.io.websocket.ByteSocket;
import dev.viewstamped.internal.io.websocket.FrameSocket;
import dev.viewstamped.internal.io.websocket.WebSocketInput;
import dev.viewstamped.internal.io.websocket.WebSocketOutput;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * One end of a connection in this library's own low-latency WebSocket implementation:
 * sends frames and runs the read loop. Each frame is sent at once and is read by the
 * thread that the kernel wakes for it. WebSockets of general use cost a link its speed:
 * Tomcat's client leaves Nagle's algorithm on, so that with several requests under way
 * each waits until the one before is acknowledged, for up to 40 ms; the JDK's hands what
 * it has read from thread to thread; Tomcat's server does that too, and unmasks byte by
 * byte.
 */
final class DirectFrameSocket implements FrameSocket, WebSocketInput.Receiver {

	private static final Log logger = LogFactory.getLog(DirectFrameSocket.class);

	private final TransportContext context;

	private final Connection conversation;

	private final ByteSocket socket;

	private final WebSocketInput input;

	private final WebSocketOutput output;

	private final String description;

	private final ReentrantLock sending = new ReentrantLock();

	/** Whether the other end was told that this one closes the connection. */
	private volatile boolean closing;

	/** Whether nothing more comes from the other end. */
	private volatile boolean readToEnd;

	/** Since when a frame is being sent, on the context's clock; 0 while none is. */
	private volatile long sendingNanos;

	/**
	 * One end of an open connection.
	 * @param keySource where the client's end has its keys from; {@code null} at a server
	 */
	DirectFrameSocket(TransportContext context, Connection conversation, ByteSocket socket, WebSocketInput input,
			@Nullable RandomGenerator keySource, String description) {
		this.context = context;
		this.conversation = conversation;
		this.socket = socket;
		this.input = input;
		this.output = new WebSocketOutput(socket, keySource);
		this.description = description;
	}

	/**
	 * What is read from a connection.
	 * @param masked whether the other end is a client
	 */
	static WebSocketInput input(TransportContext context, ByteSocket socket, boolean masked) {
		return new WebSocketInput((buffer) -> {
			context.onReadIdle();
			return socket.read(buffer);
		}, masked);
	}

	/**
	 * Begin the conversation, and read to the end. Blocks.
	 */
	void run() {
		try {
			this.conversation.opened(this);
			read();
		}
		finally {
			this.conversation.cut(CloseStatus.SERVER_ERROR, "the receiving thread stopped");
			this.context.onReadIdle();
			readToEnd();
		}
	}

	private void readToEnd() {
		this.readToEnd = true;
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
			this.conversation.malformed(ex.getMessage());
		}
		catch (EOFException ex) {
			this.conversation.cut(CloseStatus.NORMAL, ConnectionHandler.describe(CloseStatus.NO_CLOSE_FRAME));
		}
		catch (IOException ex) {
			this.conversation.cut(CloseStatus.SERVER_ERROR, "connection lost");
		}
		catch (RuntimeException ex) {
			logger.warn("Receiving from " + this.description
					+ " failed unexpectedly; closing the connection so that it can be reopened", ex);
			this.conversation.cut(CloseStatus.SERVER_ERROR, "receiving failed");
		}
	}

	@Override
	public int maxFrameBytes() {
		return this.conversation.isCut() ? 0 : this.conversation.maxWholeFrameBytes();
	}

	@Override
	public void begun() {
		this.conversation.begun();
	}

	@Override
	public void received(ByteBuffer part, boolean last) {
		this.conversation.received(part, last);
	}

	@Override
	public void pinged(ByteBuffer content) throws IOException {
		// Whoever has proven nothing must not fill the connection
		if (this.conversation.isEstablished()) {
			write(() -> this.output.writePong(content));
		}
	}

	@Override
	public void closed(int code) {
		this.conversation.cut(CloseStatus.NORMAL, ConnectionHandler.describe(new CloseStatus(code)));
		readToEnd();
	}

	@Override
	public void send(ByteBuffer frame) throws IOException {
		write(() -> this.output.writeBinary(frame));
	}

	@Override
	public Offer offer(ByteBuffer frame) throws IOException {
		if (!this.sending.tryLock()) {
			return Offer.REFUSED;
		}
		try {
			return this.closing ? Offer.REFUSED : this.output.offerBinary(frame);
		}
		finally {
			this.sending.unlock();
		}
	}

	@Override
	public void flush() throws IOException {
		write(this.output::flush);
	}

	private void write(Writing writing) throws IOException {
		this.sending.lock();
		try {
			if (this.closing) {
				throw new IOException("The connection is closed");
			}
			this.sendingNanos = this.context.nanoTime() | 1;
			writing.run();
			this.sendingNanos = 0;
		}
		finally {
			this.sending.unlock();
		}
	}

	@Override
	public void abandonIfStuck(Duration timeout) {
		long since = this.sendingNanos;
		if (since != 0 && this.context.nanoTime() - since > timeout.toNanos()) {
			abandon();
		}
	}

	@Override
	public void abandon() {
		this.socket.close();
		this.context.remove(this.conversation);
	}

	@Override
	public void close(CloseStatus status) {
		try {
			// Whoever holds the lock for that long is stuck
			if (this.sending.tryLock(Connection.FAREWELL.toMillis(), TimeUnit.MILLISECONDS)) {
				try {
					String reason = (status.getReason() != null) ? status.getReason() : "";
					write(() -> this.output.writeClose(status.getCode(), reason));
					this.closing = true;
				}
				finally {
					this.sending.unlock();
				}
			}
		}
		catch (IOException ex) {
			logger.debug("Failed to close a connection", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		if (!this.closing || this.readToEnd) {
			abandon();
		}
	}

	@FunctionalInterface
	private interface Writing {

		void run() throws IOException;

	}

}
