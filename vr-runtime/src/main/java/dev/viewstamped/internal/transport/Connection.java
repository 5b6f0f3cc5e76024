package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.transport.websocket.FrameAssembler;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Base class for one end of a connection. Passes incoming frames first to the handshake
 * and then to the message receiver, and handles closing. Frames arrive one at a time.
 * <p>
 * Both ends of a client's connection can be idle, so the client sends an empty frame as a
 * keep-alive, and the replica echoes it. Silence then means that the connection is dead.
 */
abstract class Connection {

	/** How long the remote end may take to close the connection. */
	static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

	private static final int MAX_REASON_CHARACTERS = 40;

	private final TransportContext context;

	private final int maxFrameBytes;

	private final FrameAssembler assembler;

	private final Object delivery = new Object();

	private volatile @Nullable ConnectionRole role;

	private volatile int version;

	private volatile boolean cut;

	private volatile boolean closedRemotely;

	private volatile CloseStatus status = CloseStatus.NORMAL;

	private volatile @Nullable FrameSocket frameSocket;

	private volatile @Nullable Receiver receiver;

	private volatile @Nullable Runnable closeCallback;

	private volatile long lastReceivedNanos;

	/**
	 * Create a connection that is not open yet.
	 * @param maxFrameBytes the maximum frame size after the handshake
	 */
	Connection(TransportContext context, int maxFrameBytes) {
		this.context = context;
		this.maxFrameBytes = maxFrameBytes;
		this.assembler = new FrameAssembler(context.frameBudget());
		this.lastReceivedNanos = context.nanoTime();
	}

	final TransportContext context() {
		return this.context;
	}

	final FrameSocket frameSocket() {
		return Objects.requireNonNull(this.frameSocket);
	}

	final int version() {
		return this.version;
	}

	/**
	 * Set the protocol version and role of this connection.
	 * @return the reason why the version is unacceptable, or {@code null} if it is
	 * acceptable
	 */
	final @Nullable Refusal selectVersion(int newVersion, ConnectionRole connectionRole) {
		this.version = newVersion;
		this.role = connectionRole;
		return compareVersions(connectionRole);
	}

	private @Nullable Refusal compareVersions(ConnectionRole connectionRole) {
		ProtocolRange supported = this.context.protocols(connectionRole);
		return supported.contains(this.version) ? null : Refusal.version(this.version, supported.describe());
	}

	/**
	 * Close the connection if its protocol version is older than the version to which the
	 * group has upgraded.
	 */
	final void cutIfOutdated() {
		ConnectionRole connectionRole = this.role;
		Refusal refusal = (connectionRole != null) ? compareVersions(connectionRole) : null;
		if (refusal != null) {
			cut(CloseStatus.POLICY_VIOLATION, refusal.message());
		}
	}

	final boolean isCut() {
		return this.cut;
	}

	final boolean isOpen() {
		return this.frameSocket != null;
	}

	/**
	 * Return whether both ends have authenticated.
	 */
	final boolean isEstablished() {
		return this.closeCallback != null;
	}

	final void opened(FrameSocket socket) {
		this.frameSocket = socket;
		this.context.add(this);
		if (this.cut) {
			close(socket, this.status);
			return;
		}
		try {
			onOpen();
		}
		catch (IOException _) {
			cut(CloseStatus.SERVER_ERROR, "sending failed");
		}
	}

	final void received(ByteBuffer part, boolean last) {
		if (this.cut) {
			return;
		}
		this.lastReceivedNanos = this.context.nanoTime();
		if (!last) {
			onFrameStarted();
		}
		try {
			ByteBuffer frame = assemble(part, last);
			if (frame != null) {
				onFrameReceived();
				Receiver established = this.receiver;
				if (established != null && !frame.hasRemaining() && isClient()) {
					onKeepAlive();
				}
				else if (established != null) {
					established.receive(frame);
				}
				else {
					onHandshake(frame);
				}
			}
		}
		catch (MalformedDataException ex) {
			malformed(ex.getMessage());
		}
		catch (IOException _) {
			cut(CloseStatus.SERVER_ERROR, "sending failed");
		}
	}

	final long lastReceivedNanos() {
		return this.lastReceivedNanos;
	}

	/**
	 * Return whether this is the connection of a client or a joining replica.
	 */
	final boolean isClient() {
		ConnectionRole connectionRole = this.role;
		return connectionRole != null && !connectionRole.isMember();
	}

	/**
	 * Send a keep-alive, unless other frames are still waiting to be sent.
	 */
	final void sendKeepAlive() {
		try {
			if (frameSocket().unsentBytes() == 0) {
				frameSocket().send(new byte[0]);
			}
		}
		catch (IOException _) {
			cut(CloseStatus.SERVER_ERROR, "sending failed");
		}
	}

	/**
	 * Close the connection if nothing has arrived for too long.
	 */
	final void disconnectIfSilent() {
		long silenceNanos = this.context.nanoTime() - this.lastReceivedNanos;
		if (silenceNanos > this.context.settings().silenceTimeout().toNanos()) {
			cut(CloseStatus.GOING_AWAY, "nothing received for " + TimeUnit.NANOSECONDS.toSeconds(silenceNanos) + " s");
		}
	}

	private @Nullable ByteBuffer assemble(ByteBuffer part, boolean last) throws MalformedDataException {
		try {
			return this.assembler.add(part, last, maxFrameBytes());
		}
		catch (MalformedDataException ex) {
			throw ex;
		}
		catch (IOException ex) {
			cut(CloseStatus.SERVICE_OVERLOAD, String.valueOf(ex.getMessage()));
			return null;
		}
	}

	/**
	 * Complete the handshake and start receiving messages.
	 * @param newReceiver the receiver of message frames, or {@code null} if the
	 * connection carries no incoming messages
	 * @param newCloseCallback called when the connection has closed, possibly twice
	 */
	final void establish(@Nullable Receiver newReceiver, Runnable newCloseCallback) {
		this.closeCallback = newCloseCallback;
		this.receiver = newReceiver;
		if (this.cut) {
			newCloseCallback.run();
		}
	}

	/**
	 * Count a malformed frame and close the connection.
	 */
	final void malformed(@Nullable String what) {
		if (!this.cut) {
			this.context.meter().malformed();
			cut(CloseStatus.BAD_DATA, "malformed frame: " + what);
		}
	}

	/**
	 * Close the connection. No further messages are delivered after this method returns.
	 * Does not block.
	 */
	final void cut(CloseStatus newStatus, String why) {
		synchronized (this.delivery) {
			if (this.cut) {
				return;
			}
			this.status = newStatus.withReason(why.substring(0, Math.min(why.length(), MAX_REASON_CHARACTERS)));
			this.cut = true;
		}
		this.assembler.close();
		FrameSocket socket = this.frameSocket;
		if (socket != null) {
			close(socket, this.status);
		}
		else {
			this.context.remove(this);
		}
		onCut(why);
		Runnable task = this.closeCallback;
		if (task != null) {
			task.run();
		}
	}

	/**
	 * Close the connection because the remote end has closed or reset it.
	 */
	final void onRemoteClose(CloseStatus newStatus, String why) {
		this.closedRemotely = !this.cut;
		cut(newStatus, why);
	}

	final boolean wasClosedRemotely() {
		return this.closedRemotely;
	}

	/**
	 * Close the connection and its socket without waiting for the remote end.
	 */
	final void abandon(String why) {
		cut(CloseStatus.SERVICE_OVERLOAD, why);
		FrameSocket socket = this.frameSocket;
		if (socket != null) {
			socket.abandon();
		}
	}

	/**
	 * Close the connection if the remote end has stalled. Called periodically.
	 */
	final void closeIfStuck() {
		FrameSocket socket = this.frameSocket;
		if (socket != null) {
			socket.abandonIfStuck(this.context.settings().silenceTimeout());
		}
		disconnectIfStuck();
	}

	/**
	 * Deliver messages to a listener, unless the connection is closed.
	 * @param listener accepts a message, or returns {@code false} if it has no capacity
	 */
	final <M extends Message> void deliver(List<M> messages, Predicate<M> listener) {
		synchronized (this.delivery) {
			if (this.cut) {
				return;
			}
			for (M message : messages) {
				this.context.meter().received();
				if (!listener.test(message)) {
					this.context.meter().dropped(1);
				}
			}
		}
	}

	final int maxFrameBytes() {
		return (this.receiver != null) ? this.maxFrameBytes : HandshakeFrames.MAX_BYTES;
	}

	/**
	 * Return the maximum size of a frame that is read in one piece. Larger frames arrive
	 * in parts.
	 */
	int maxWholeFrameBytes() {
		return maxFrameBytes();
	}

	/**
	 * Called when part of a frame has arrived, possibly more than once per frame.
	 */
	void onFrameStarted() {
	}

	void onFrameReceived() {
	}

	void onKeepAlive() {
	}

	/**
	 * Close the connection if the remote end is overdue with data that it must send, such
	 * as a handshake frame or a heartbeat.
	 */
	abstract void disconnectIfStuck();

	abstract void onOpen() throws IOException;

	abstract void onHandshake(ByteBuffer frame) throws IOException;

	abstract void onCut(String why);

	/**
	 * Close the socket without blocking.
	 */
	abstract void close(FrameSocket socket, CloseStatus why);

	/**
	 * Receives the frames of an established connection. Each frame is valid only during
	 * the call.
	 */
	@FunctionalInterface
	interface Receiver {

		void receive(ByteBuffer frame) throws MalformedDataException;

	}

}
