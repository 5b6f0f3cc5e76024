package dev.viewstamped.internal.io.transport;

import dev.viewstamped.internal.io.wire.MessageCodec;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import org.jspecify.annotations.Nullable;

/**
 * A client's automatically reconnecting connection to one replica address. The handshake
 * reveals which member is at that address.
 */
final class ClientTarget {

	private final int target;

	private final MessageCodec<ClientMessage> codec;

	private final ClientTransportListener listener;

	private final Connector dialer;

	private volatile @Nullable ConnectionSender<ClientMessage> link;

	/** The member that last authenticated at this address. */
	private volatile int memberId = TransportSettings.NO_MEMBER;

	private volatile boolean gone;

	ClientTarget(int target, ConnectionRole role, TransportContext context, MessageCodec<ClientMessage> codec,
			ClientTransportListener listener) {
		this.target = target;
		this.codec = codec;
		this.listener = listener;
		this.dialer = new Connector(context, role, target, () -> context.roster().address(target), this::open,
				Connector.Listener.NOBODY);
	}

	void start() {
		this.dialer.start();
	}

	int memberId() {
		return this.memberId;
	}

	@Nullable ConnectionSender<ClientMessage> link() {
		return this.gone ? null : this.link;
	}

	/**
	 * Return whether this target is closed, so that its slot can be reused for another
	 * address.
	 */
	boolean isGone() {
		return this.gone;
	}

	void redial(String why) {
		this.dialer.redial(why);
	}

	ConnectionReport report() {
		return this.dialer.report(this.memberId, link() != null);
	}

	/**
	 * Close the connection and stop reconnecting. Does not block.
	 */
	void close() {
		this.gone = true;
		this.dialer.close();
	}

	private void open(OutboundConnection conversation, Identity other) {
		MessageCodec<ClientMessage> spoken = this.codec.of(conversation.version());
		ConnectionSender<ClientMessage> opened = new ConnectionSender<>(conversation, spoken,
				conversation.context().settings().maxRequestFrameBytes(), Integer.toString(this.target));
		this.memberId = other.memberId();
		this.link = opened;
		conversation.establish((frame) -> conversation.deliver(spoken.read(frame),
				(message) -> this.listener.onMessage(this.target, message)), () -> end(opened));
		opened.start();
	}

	private synchronized void end(ConnectionSender<ClientMessage> ended) {
		ended.close();
		if (this.link == ended) {
			this.link = null;
		}
	}

}
