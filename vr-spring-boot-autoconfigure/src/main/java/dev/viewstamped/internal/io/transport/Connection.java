package dev.viewstamped.internal.io.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import dev.viewstamped.internal.io.websocket.FrameAssembler;
import dev.viewstamped.internal.io.websocket.FrameSocket;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import dev.viewstamped.internal.protocol.message.Message;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Base class for one end of a connection. Passes incoming frames first to the handshake
 * and then to the message receiver, and handles closing. Frames arrive one at a time.
 */
abstract class Connection {

	/** How long the remote end may take to close the connection. */
	static final Duration FAREWELL = Duration.ofSeconds(1);

	private static final int MAX_REASON_CHARACTERS = 40;

	private final TransportContext context;

	private final int maxFrameBytes;

	private final FrameAssembler assembler;

	private final Object delivery = new Object();

	private volatile @Nullable ConnectionRole role;

	private volatile int version;

	private volatile boolean cut;

	private volatile CloseStatus status = CloseStatus.NORMAL;

	private volatile @Nullable FrameSocket wire;

	private volatile @Nullable Receiver receiver;

	private volatile @Nullable Runnable end;

	/**
	 * Create a connection that is not open yet.
	 * @param maxFrameBytes the maximum frame size after the handshake
	 */
	Connection(TransportContext context, int maxFrameBytes) {
		this.context = context;
		this.maxFrameBytes = maxFrameBytes;
		this.assembler = new FrameAssembler(context.frames());
	}

	final TransportContext context() {
		return this.context;
	}

	final FrameSocket wire() {
		return Objects.requireNonNull(this.wire);
	}

	/**
	 * Return the protocol version of this connection.
	 */
	final int version() {
		return this.version;
	}

	/**
	 * Set the protocol version and role of this connection.
	 * @return the reason why the version is unacceptable, or {@code null} if it is
	 * acceptable
	 */
	final @Nullable Refusal speak(int newVersion, ConnectionRole purpose) {
		this.version = newVersion;
		this.role = purpose;
		return compareVersions(purpose);
	}

	private @Nullable Refusal compareVersions(ConnectionRole purpose) {
		ProtocolRange spoken = this.context.protocols(purpose);
		return spoken.contains(this.version) ? null : Refusal.version(this.version, spoken);
	}

	/**
	 * Close the connection if the group has upgraded beyond its protocol version.
	 */
	final void cutIfOutdated() {
		ConnectionRole purpose = this.role;
		Refusal refusal = (purpose != null) ? compareVersions(purpose) : null;
		if (refusal != null) {
			cut(CloseStatus.POLICY_VIOLATION, refusal.text());
		}
	}

	final boolean isCut() {
		return this.cut;
	}

	final boolean isOpen() {
		return this.wire != null;
	}

	/**
	 * Return whether both ends have authenticated.
	 */
	final boolean isEstablished() {
		return this.end != null;
	}

	final void opened(FrameSocket connection) {
		this.wire = connection;
		this.context.add(this);
		if (this.cut) {
			close(connection, this.status);
			return;
		}
		try {
			onOpen();
		}
		catch (IOException ex) {
			cut(CloseStatus.SERVER_ERROR, "sending failed");
		}
	}

	final void received(ByteBuffer part, boolean last) {
		if (this.cut) {
			return;
		}
		if (!last) {
			begun();
		}
		try {
			ByteBuffer frame = assemble(part, last);
			if (frame != null) {
				heard();
				Receiver established = this.receiver;
				if (established != null) {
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
		catch (IOException ex) {
			cut(CloseStatus.SERVER_ERROR, "sending failed");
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
	 * @param newEnd called when the connection has closed, possibly twice
	 */
	final void establish(@Nullable Receiver newReceiver, Runnable newEnd) {
		this.end = newEnd;
		this.receiver = newReceiver;
		if (this.cut) {
			newEnd.run();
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
		FrameSocket connection = this.wire;
		if (connection != null) {
			close(connection, this.status);
		}
		else {
			this.context.remove(this);
		}
		onCut(why);
		Runnable task = this.end;
		if (task != null) {
			task.run();
		}
	}

	/**
	 * Close the connection and its socket without waiting for the remote end.
	 */
	final void abandon(String why) {
		cut(CloseStatus.SERVICE_OVERLOAD, why);
		FrameSocket connection = this.wire;
		if (connection != null) {
			connection.abandon();
		}
	}

	/**
	 * Close the connection if the remote end has stalled. Called periodically.
	 */
	final void endIfStuck() {
		FrameSocket connection = this.wire;
		if (connection != null) {
			connection.abandonIfStuck(this.context.settings().ioTimeout());
		}
		cutIfStuck();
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
	void begun() {
	}

	abstract void heard();

	/**
	 * Close the connection if the remote end has not sent a required frame in time.
	 */
	abstract void cutIfStuck();

	abstract void onOpen() throws IOException;

	abstract void onHandshake(ByteBuffer frame) throws IOException;

	abstract void onCut(String why);

	/**
	 * Close the socket without blocking.
	 */
	abstract void close(FrameSocket connection, CloseStatus why);

	/**
	 * Receives the frames of an established connection. Each frame is valid only during
	 * the call.
	 */
	@FunctionalInterface
	interface Receiver {

		void receive(ByteBuffer frame) throws MalformedDataException;

	}

}
