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
 * Base class for the state of one end of a connection: passes incoming frames first to
 * the handshake and then to the message receiver, and handles closing. Frames come one at
 * a time.
 */
abstract class Connection {

	/** How long the other end may take to close the connection. */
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
	 * A conversation to be.
	 * @param maxFrameBytes the largest frame after the handshake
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
	 * The version of the protocol that this link has.
	 */
	final int version() {
		return this.version;
	}

	/**
	 * Have a version of the protocol on this link.
	 * @return why not; {@code null} if that may be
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
	 * End the conversation if the group has gone on to a newer version.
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
	 * Whether both ends have proven themselves.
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
	 * Take messages from here on.
	 * @param newReceiver takes their frames; {@code null} on a link without any
	 * @param newEnd called when the conversation has ended, perhaps twice
	 */
	final void establish(@Nullable Receiver newReceiver, Runnable newEnd) {
		this.end = newEnd;
		this.receiver = newReceiver;
		if (this.cut) {
			newEnd.run();
		}
	}

	/**
	 * Count what no process of this version sends, and end the conversation.
	 */
	final void malformed(@Nullable String what) {
		if (!this.cut) {
			this.context.meter().malformed();
			cut(CloseStatus.BAD_DATA, "malformed frame: " + what);
		}
	}

	/**
	 * End the conversation. Once this returns, nothing more of it is delivered. Does not
	 * block.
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
	 * End the conversation and its connection, without waiting for the other end.
	 */
	final void abandon(String why) {
		cut(CloseStatus.SERVICE_OVERLOAD, why);
		FrameSocket connection = this.wire;
		if (connection != null) {
			connection.abandon();
		}
	}

	/**
	 * End what the other end keeps waiting. Called again and again.
	 */
	final void endIfStuck() {
		FrameSocket connection = this.wire;
		if (connection != null) {
			connection.abandonIfStuck(this.context.settings().ioTimeout());
		}
		cutIfStuck();
	}

	/**
	 * Hand messages to a listener, unless the conversation has ended.
	 * @param listener takes a message, or says that it has no room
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
	 * How large a frame may be that is read as a whole. Larger ones come in parts.
	 */
	int maxWholeFrameBytes() {
		return maxFrameBytes();
	}

	/**
	 * Called when something of a frame has arrived, perhaps more than once.
	 */
	void begun() {
	}

	abstract void heard();

	/**
	 * End the conversation if the other end has not said in time what it must.
	 */
	abstract void cutIfStuck();

	abstract void onOpen() throws IOException;

	abstract void onHandshake(ByteBuffer frame) throws IOException;

	abstract void onCut(String why);

	/**
	 * Close the connection without blocking.
	 */
	abstract void close(FrameSocket connection, CloseStatus why);

	/**
	 * Takes the frames of an established link, each valid during the call.
	 */
	@FunctionalInterface
	interface Receiver {

		void receive(ByteBuffer frame) throws MalformedDataException;

	}

}
