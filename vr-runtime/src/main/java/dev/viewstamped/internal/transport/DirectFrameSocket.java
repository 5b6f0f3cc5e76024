package dev.viewstamped.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.transport.websocket.WebSocketInput;
import dev.viewstamped.internal.transport.websocket.WebSocketOutput;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * One end of a connection in this library's own low-latency WebSocket implementation. The
 * event loop reads from the socket, and completes writes that found the socket full.
 * <p>
 * General-purpose WebSocket implementations are too slow. Tomcat's client leaves Nagle's
 * algorithm on, so with several requests in flight each one waits up to 40 ms for the
 * previous one to be acknowledged. The JDK's client passes received data between threads.
 * Tomcat's server does the same, and also unmasks byte by byte.
 */
final class DirectFrameSocket implements FrameSocket, WebSocketInput.Receiver {

	private static final Log logger = NonBlockingLog.of(DirectFrameSocket.class);

	/**
	 * The maximum consecutive reads on an outbound connection. It is high, because the
	 * member at the other end may be sending a large checkpoint.
	 */
	private static final int READS_FROM_SERVER = 64;

	/** The maximum consecutive reads from a client, so that it cannot starve others. */
	private static final int READS_FROM_CLIENT = 4;

	/** The maximum number of bytes read from a peer before it has authenticated. */
	private static final int MAX_HANDSHAKE_BYTES = 4 * HandshakeFrames.MAX_BYTES;

	private final TransportContext context;

	private final Connection connection;

	private final ByteSocket socket;

	private final WebSocketInput input;

	private final WebSocketOutput output;

	private final boolean inbound;

	private final String description;

	private final CountDownLatch closed = new CountDownLatch(1);

	private @Nullable SelectionKey key;

	/** Whether a close frame has been added to the output. */
	private boolean closing;

	/** Whether there is unsent output because the socket's send buffer is full. */
	private boolean blocked;

	/** When the blocked output last made progress, to detect a stuck connection. */
	private long progressNanos;

	private long progressBytes;

	private long handshakeBytes;

	private boolean readScheduled;

	/**
	 * The position of the newest event in the event loop's queue when this socket was
	 * last read. Reading from a client pauses while the loop is far behind that position.
	 */
	private long readPosition;

	/** The content of the latest ping that has not been answered. */
	private byte @Nullable [] ping;

	/**
	 * Create one end of an open connection.
	 * @param keySource the source of masking keys on the client side, or {@code null} on
	 * the server side
	 */
	DirectFrameSocket(TransportContext context, Connection connection, ByteSocket socket,
			@Nullable RandomGenerator keySource, String description) {
		this.context = context;
		this.connection = connection;
		this.socket = socket;
		this.input = new WebSocketInput(keySource == null);
		this.output = new WebSocketOutput(socket, keySource);
		this.inbound = keySource == null;
		this.description = description;
	}

	/**
	 * Start the handshake, and pass the connection to the loop. If the channel is
	 * blocking, the calling thread first completes the handshake.
	 */
	void start() {
		guarded(() -> {
			this.connection.opened(this);
			while (this.socket.channel().isBlocking() && !this.connection.isCut()) {
				if (!this.input.parse(this)) {
					this.input.readFrom(this.socket::read);
				}
			}
			if (this.closed.getCount() > 0) {
				this.context.selector().execute(() -> guarded(this::register));
			}
		});
	}

	void awaitClosed() throws InterruptedException {
		this.closed.await();
	}

	@Override
	public void stopBlocking() throws IOException {
		this.socket.channel().configureBlocking(false);
	}

	private void register() throws IOException {
		Operation serve = this::serve;
		synchronized (this) {
			this.key = this.context.selector().register(this.socket.channel(), () -> guarded(serve));
			this.blocked = false;
		}
		parse();
		serve();
	}

	private void serve() throws IOException {
		if (!mustWait()) {
			read();
		}
		if (this.handshakeBytes > MAX_HANDSHAKE_BYTES) {
			throw new MalformedDataException("the handshake is too long");
		}
		if (!this.socket.isDrained() && !this.readScheduled) {
			this.readScheduled = true;
			this.context.selector().execute(() -> {
				this.readScheduled = false;
				guarded(this::serve);
			});
		}
		answerPing();
		flush();
	}

	/**
	 * Return whether to pause reading, because the client sends faster than the event
	 * loop handles its messages. The unread data stays in the socket's buffer, so that it
	 * does not fill the queue that the loop shares among all connections.
	 */
	private boolean mustWait() {
		return this.inbound && this.context.selector().backlog().isFarBehind(this.readPosition);
	}

	private void read() throws IOException {
		int maxReads = this.inbound ? READS_FROM_CLIENT : READS_FROM_SERVER;
		int reads = 0;
		do {
			int read = this.input.readFrom(this.socket::read);
			this.handshakeBytes += this.connection.isEstablished() ? 0 : read;
			parse();
		}
		while (!this.socket.isDrained() && this.connection.isEstablished() && ++reads < maxReads);
		if (this.connection.isEstablished()) {
			this.readPosition = this.context.selector().backlog().latestPosition();
		}
	}

	/**
	 * Parse and deliver the received frames. A closing connection discards its input
	 * until the stream ends, because a close with unread bytes could lose sent frames.
	 */
	private void parse() {
		try {
			boolean more = true;
			while (more && !this.connection.isCut()) {
				more = this.input.parse(this);
			}
		}
		catch (MalformedDataException ex) {
			this.connection.malformed(ex.getMessage());
		}
		if (this.connection.isCut()) {
			this.input.discard();
		}
	}

	/**
	 * Run an operation. If it fails, close this connection instead of failing the loop.
	 */
	private void guarded(Operation operation) {
		try {
			operation.run();
			return;
		}
		catch (MalformedDataException ex) {
			this.connection.malformed(ex.getMessage());
		}
		catch (EOFException _) {
			this.connection.onRemoteClose(CloseStatus.NORMAL, ConnectionHandler.describe(CloseStatus.NO_CLOSE_FRAME));
		}
		catch (IOException | CancelledKeyException _) {
			this.connection.onRemoteClose(CloseStatus.SERVER_ERROR, "connection lost");
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			logger.warn("Receiving from " + this.description
					+ " failed unexpectedly; closing the connection so that it can be reopened", ex);
			this.connection.cut(CloseStatus.SERVER_ERROR, "receiving failed");
		}
		abandon();
	}

	@Override
	public int maxFrameBytes() {
		return this.connection.maxWholeFrameBytes();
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
	public void onPing(ByteBuffer content) {
		if (this.connection.isEstablished()) {
			this.ping = HandshakeFrames.copy(content);
		}
	}

	/**
	 * Answer only the latest ping (RFC 6455 §5.5.3), so that a sender can fill neither
	 * the loop's time nor the heap with pongs.
	 */
	private synchronized void answerPing() throws IOException {
		if (this.ping != null && !this.closing && unsentBytes() == 0) {
			this.output.writePong(ByteBuffer.wrap(this.ping));
			this.ping = null;
		}
	}

	@Override
	public void onClose(int code) {
		this.connection.onRemoteClose(CloseStatus.NORMAL, ConnectionHandler.describe(new CloseStatus(code)));
		abandon();
	}

	@Override
	public synchronized void send(ByteBuffer frame) throws IOException {
		if (this.closing) {
			throw new IOException("The connection is closed");
		}
		this.output.writeBinary(frame);
		flush();
	}

	@Override
	public long unsentBytes() {
		return this.output.unsentBytes();
	}

	/**
	 * Write as much output as possible. The loop resumes once the socket is writable.
	 */
	private synchronized void flush() throws IOException {
		boolean wasBlocked = this.blocked;
		this.blocked = !this.output.flush();
		if (this.blocked && (!wasBlocked || this.output.sentBytes() != this.progressBytes)) {
			this.progressNanos = this.context.nanoTime();
			this.progressBytes = this.output.sentBytes();
		}
		if (this.blocked != wasBlocked && this.key != null) {
			setInterest(this.key, this.blocked ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
		}
		if (this.closing && !this.blocked) {
			this.socket.channel().shutdownOutput();
		}
	}

	private void setInterest(SelectionKey registered, int operations) throws IOException {
		try {
			registered.interestOps(operations);
		}
		catch (CancelledKeyException ex) {
			throw new IOException("The connection is closed", ex);
		}
		this.context.selector().wake();
	}

	@Override
	public void abandonIfStuck(Duration timeout) {
		if (isStuck(timeout)) {
			this.connection.cut(CloseStatus.SERVER_ERROR, "sending failed");
			abandon();
		}
	}

	private synchronized boolean isStuck(Duration timeout) {
		return this.blocked && this.context.nanoTime() - this.progressNanos > timeout.toNanos();
	}

	@Override
	public void abandon() {
		this.socket.close();
		this.context.remove(this.connection);
		this.closed.countDown();
		// Wake the selector, which releases a closed channel only when it next selects
		this.context.selector().wake();
	}

	@Override
	public void close(CloseStatus status) {
		try {
			sendClose(status);
		}
		catch (IOException ex) {
			logger.debug("Failed to close a connection", ex);
			abandon();
		}
	}

	private synchronized void sendClose(CloseStatus status) throws IOException {
		if (!this.closing) {
			this.closing = true;
			this.output.writeClose(status.getCode(), (status.getReason() != null) ? status.getReason() : "");
			flush();
		}
	}

	@FunctionalInterface
	private interface Operation {

		void run() throws IOException;

	}

}
