package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake.Introduction;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.transport.HandshakeFrames.Challenge;
import dev.viewstamped.internal.transport.HandshakeFrames.Hello;
import dev.viewstamped.internal.transport.HandshakeFrames.Signed;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Server side of the handshake on an inbound connection: negotiates the protocol version,
 * and authenticates the replica or client by challenge and response.
 */
final class InboundConnection extends Connection {

	/**
	 * The maximum size of a frame that is read in one piece. Larger frames are
	 * reassembled from parts, within a memory budget that all connections share.
	 */
	private static final int MAX_WHOLE_FRAME_BYTES = 1 << 15;

	private final InboundConnections connections;

	private final boolean clientEndpoint;

	private final long startNanos;

	private byte[] helloFrame = new byte[0];

	private byte[] challengeFrame = new byte[0];

	/**
	 * The authenticated handshake payload of the remote end, or {@code null} before
	 * authentication.
	 */
	private byte @Nullable [] authenticatedPayload;

	/**
	 * The secret that both ends must prove knowledge of. Depends on the requested role.
	 */
	private SharedSecret secret;

	/** The role that the remote end requested, or {@code null} before its hello. */
	private @Nullable ConnectionRole role;

	/** Whether the handshake expects no further frames. */
	private boolean handshakeDone;

	/**
	 * Time on the context's clock at which the current frame started to arrive, or 0 if
	 * no frame is arriving.
	 */
	private volatile long frameStartNanos;

	InboundConnection(TransportContext context, InboundConnections connections, boolean clientEndpoint) {
		super(context, context.settings().maxRequestFrameBytes());
		this.connections = connections;
		this.secret = context.secret(ConnectionRole.PEER);
		this.clientEndpoint = clientEndpoint;
		this.startNanos = context.nanoTime();
	}

	@Override
	int maxWholeFrameBytes() {
		return Math.min(maxFrameBytes(), MAX_WHOLE_FRAME_BYTES);
	}

	@Override
	void onFrameStarted() {
		if (this.frameStartNanos == 0) {
			this.frameStartNanos = context().nanoTime() | 1;
		}
	}

	@Override
	void onFrameReceived() {
		this.frameStartNanos = 0;
	}

	@Override
	void disconnectIfStuck() {
		long now = context().nanoTime();
		long since = this.frameStartNanos;
		if (!isEstablished() && now - this.startNanos > context().settings().connectTimeout().toNanos()) {
			cut(CloseStatus.POLICY_VIOLATION, "handshake timed out");
		}
		else if (since != 0 && now - since > context().settings().silenceTimeout().toNanos()) {
			cut(CloseStatus.POLICY_VIOLATION, "timed out waiting for the rest of a frame");
		}
		else if (isEstablished() && isClient()) {
			disconnectIfSilent();
		}
	}

	@Override
	void onKeepAlive() {
		sendKeepAlive();
	}

	@Override
	void onOpen() {
		// Nothing to do, because the connecting side sends the first frame
	}

	@Override
	void onHandshake(ByteBuffer frame) throws IOException {
		ConnectionRole requestedRole = this.role;
		if (this.handshakeDone) {
			throw new MalformedDataException("no further frame is expected on this connection");
		}
		if (requestedRole == null) {
			onHello(frame);
		}
		else {
			onProof(frame, requestedRole);
		}
	}

	@Override
	void onCut(String reason) {
		this.connections.onHandshakeEnded(this);
	}

	/**
	 * Send a close frame, and abort the connection after a timeout regardless of what the
	 * remote end does. The timeout is shorter for an unauthenticated connection.
	 */
	@Override
	void close(FrameSocket socket, CloseStatus reason) {
		context().after(isEstablished() ? CLOSE_TIMEOUT.plus(context().settings().ioTimeout()) : CLOSE_TIMEOUT, () -> {
			socket.abandon();
			context().remove(this);
		});
		socket.close(reason);
	}

	void accept() throws IOException {
		byte[] payload = HandshakeFrames.payload(context().addressBook().identity());
		frameSocket()
			.send(HandshakeFrames.signed(HandshakeFrames.ACCEPTED, payload, sign(HandshakeFrames.ACCEPT, payload)));
	}

	/**
	 * Send the reason for the refusal to the remote end and close the connection.
	 */
	void refuse(Refusal refusal) throws IOException {
		this.handshakeDone = true;
		context().meter().malformed();
		byte[] payload = HandshakeFrames.payload(refusal);
		frameSocket()
			.send(HandshakeFrames.signed(HandshakeFrames.REFUSED, payload, sign(HandshakeFrames.REFUSE, payload)));
		cut(CloseStatus.POLICY_VIOLATION, refusal.reason().name());
	}

	private byte[] sign(String purpose, byte[] payload) {
		byte[] authenticated = this.authenticatedPayload;
		return (authenticated != null)
				? this.secret.sign(purpose, this.helloFrame, this.challengeFrame, authenticated, payload) : new byte[0];
	}

	private void onHello(ByteBuffer frame) throws IOException {
		Hello received = HandshakeFrames.readHello(frame);
		if (received.nonce().length != HandshakeFrames.NONCE_BYTES) {
			throw new MalformedDataException("invalid nonce length of " + received.nonce().length + " bytes");
		}
		int newest = context().protocols(received.role()).newest();
		Refusal refusal = selectVersion(Math.min(received.newest(), newest), received.role());
		if (refusal != null) {
			refuse(refusal);
			return;
		}
		if (this.clientEndpoint == received.role().isMember()) {
			throw new MalformedDataException("a " + received.role() + " connection was opened at the wrong endpoint");
		}
		this.secret = context().secret(received.role());
		if (received.secured() != this.secret.isSet()) {
			refuse(Refusal.unauthorized(received.role(), context().addressBook().identity().describe()));
			return;
		}
		this.role = received.role();
		this.helloFrame = HandshakeFrames.copy(frame);
		this.challengeFrame = HandshakeFrames
			.challenge(new Challenge(version(), this.secret.isSet(), context().nonce()));
		frameSocket().send(this.challengeFrame);
	}

	private void onProof(ByteBuffer frame, ConnectionRole requestedRole) throws IOException {
		Signed<Introduction> proof = HandshakeFrames.readProof(frame);
		this.handshakeDone = true;
		SharedSecret proven = this.secret.signerOf(proof.signature(), HandshakeFrames.CONNECT, this.helloFrame,
				this.challengeFrame, proof.payload());
		if (proven == null) {
			refuse(Refusal.unauthorized(requestedRole, context().addressBook().identity().describe()));
			return;
		}
		this.secret = proven;
		this.authenticatedPayload = proof.payload();
		this.connections.onAuthenticated(this, requestedRole, proof.content());
	}

}
