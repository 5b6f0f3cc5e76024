package dev.viewstamped.internal.transport;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.wire.MessageCodec;
import org.jspecify.annotations.Nullable;

/**
 * A client's automatically reconnecting connection to one replica address. The handshake
 * reveals which member is at that address.
 */
final class ClientTarget {

	private final int target;

	private final MessageCodec<ClientMessage> codec;

	private final ClientTransportListener listener;

	private final Connector connector;

	private volatile @Nullable ConnectionSender<ClientMessage> sender;

	/** The member that last authenticated at this address. */
	private volatile int memberId = TransportSettings.NO_MEMBER;

	private volatile boolean closed;

	ClientTarget(int target, ConnectionRole role, TransportContext context, MessageCodec<ClientMessage> codec,
			ClientTransportListener listener) {
		this.target = target;
		this.codec = codec;
		this.listener = listener;
		this.connector = new Connector(context, role, target, () -> context.addressBook().address(target), this::open,
				Connector.Listener.NONE);
	}

	void start() {
		this.connector.start();
	}

	int memberId() {
		return this.memberId;
	}

	@Nullable ConnectionSender<ClientMessage> sender() {
		return this.closed ? null : this.sender;
	}

	/**
	 * Return whether this target is closed, so that its index in the client's list of
	 * targets can be reused for another address.
	 */
	boolean isClosed() {
		return this.closed;
	}

	void reconnect(String reason) {
		this.connector.reconnect(reason);
	}

	ConnectionReport report() {
		return this.connector.report(this.memberId, sender() != null);
	}

	/**
	 * Close the connection and stop reconnecting. Does not block.
	 */
	void close() {
		this.closed = true;
		this.connector.close();
	}

	private void open(OutboundConnection connection, Identity other) {
		MessageCodec<ClientMessage> versionedCodec = this.codec.of(connection.version());
		ConnectionSender<ClientMessage> opened = new ConnectionSender<>(connection, versionedCodec,
				connection.context().settings().maxRequestFrameBytes(), Integer.toString(this.target));
		this.memberId = other.memberId();
		this.sender = opened;
		connection.establish((frame) -> connection.deliver(versionedCodec.read(frame),
				(message) -> this.listener.onMessage(this.target, message)), () -> onClosed(opened));
	}

	private synchronized void onClosed(ConnectionSender<ClientMessage> closedSender) {
		if (this.sender == closedSender) {
			this.sender = null;
		}
	}

}
