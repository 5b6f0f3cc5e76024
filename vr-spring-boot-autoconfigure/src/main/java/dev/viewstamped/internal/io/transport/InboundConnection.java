package dev.viewstamped.internal.io.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

import dev.viewstamped.internal.io.transport.HandshakeFrames.Challenge;
import dev.viewstamped.internal.io.transport.HandshakeFrames.Hello;
import dev.viewstamped.internal.io.transport.HandshakeFrames.Introduction;
import dev.viewstamped.internal.io.transport.HandshakeFrames.Signed;
import dev.viewstamped.internal.io.websocket.FrameSocket;
import dev.viewstamped.internal.protocol.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Server side of the handshake on an inbound connection: negotiates the protocol version,
 * and authenticates the replica or client by challenge and response.
 */
final class InboundConnection extends Connection {

	/**
	 * Maximum frame size that each connection can buffer by itself. Larger frames count
	 * against the shared budget.
	 */
	private static final int MAX_WHOLE_FRAME_BYTES = 1 << 15;

	private final InboundConnections links;

	private final boolean clientEndpoint;

	private final long beginNanos;

	private byte[] helloFrame = new byte[0];

	private byte[] challengeFrame = new byte[0];

	/**
	 * The authenticated handshake payload of the remote end, or {@code null} before
	 * authentication.
	 */
	private byte @Nullable [] provenClaim;

	/**
	 * The secret that both ends must prove knowledge of. Depends on the requested role.
	 */
	private SharedSecret secret;

	/** The role that the remote end requested, or {@code null} before its hello. */
	private @Nullable ConnectionRole role;

	/** Whether the handshake expects no further frames. */
	private boolean decided;

	/**
	 * Time on the context's clock at which the current frame started to arrive, or 0 if
	 * no frame is arriving.
	 */
	private volatile long arrivingNanos;

	InboundConnection(TransportContext context, InboundConnections links, boolean clientEndpoint) {
		super(context, context.settings().maxRequestFrameBytes());
		this.links = links;
		this.secret = context.secret(ConnectionRole.PEER);
		this.clientEndpoint = clientEndpoint;
		this.beginNanos = context.nanoTime();
	}

	@Override
	int maxWholeFrameBytes() {
		return Math.min(maxFrameBytes(), MAX_WHOLE_FRAME_BYTES);
	}

	@Override
	void begun() {
		if (this.arrivingNanos == 0) {
			this.arrivingNanos = context().nanoTime() | 1;
		}
	}

	@Override
	void heard() {
		this.arrivingNanos = 0;
	}

	@Override
	void cutIfStuck() {
		long now = context().nanoTime();
		long since = this.arrivingNanos;
		if (!isEstablished() && now - this.beginNanos > context().settings().dialTimeout().toNanos()) {
			cut(CloseStatus.POLICY_VIOLATION, "handshake timed out");
		}
		else if (since != 0 && now - since > context().settings().silenceTimeout().toNanos()) {
			cut(CloseStatus.POLICY_VIOLATION, "timed out waiting for the rest of a frame");
		}
	}

	@Override
	void onOpen() {
		// The initiator sends the first frame
	}

	@Override
	void onHandshake(ByteBuffer frame) throws IOException {
		ConnectionRole wanted = this.role;
		if (this.decided) {
			throw new MalformedDataException("no further frame is expected on this connection");
		}
		if (wanted == null) {
			onHello(frame);
		}
		else {
			onProof(frame, wanted);
		}
	}

	@Override
	void onCut(String why) {
		this.links.settled(this);
	}

	/**
	 * Send a close frame, and abort the connection after a timeout regardless of what the
	 * remote end does. The timeout is shorter for an unauthenticated connection.
	 */
	@Override
	void close(FrameSocket connection, CloseStatus why) {
		context().after(isEstablished() ? FAREWELL.plus(context().settings().ioTimeout()) : FAREWELL, () -> {
			connection.abandon();
			context().remove(this);
		});
		context().thread("closer", () -> connection.close(why)).start();
	}

	void accept() throws IOException {
		byte[] claim = HandshakeFrames.claim(context().roster().identity());
		wire().send(HandshakeFrames.signed(HandshakeFrames.ACCEPTED, claim, sign(HandshakeFrames.ACCEPT, claim)));
	}

	/**
	 * Send the reason for the refusal to the remote end and close the connection.
	 */
	void refuse(Refusal refusal) throws IOException {
		this.decided = true;
		context().meter().malformed();
		byte[] claim = HandshakeFrames.claim(refusal);
		wire().send(HandshakeFrames.signed(HandshakeFrames.REFUSED, claim, sign(HandshakeFrames.REFUSE, claim)));
		cut(CloseStatus.POLICY_VIOLATION, refusal.reason().name());
	}

	private byte[] sign(String purpose, byte[] claim) {
		byte[] proven = this.provenClaim;
		return (proven != null) ? this.secret.sign(purpose, this.helloFrame, this.challengeFrame, proven, claim)
				: new byte[0];
	}

	private void onHello(ByteBuffer frame) throws IOException {
		Hello received = HandshakeFrames.readHello(frame);
		if (received.nonce().length != HandshakeFrames.NONCE_BYTES) {
			throw new MalformedDataException("invalid nonce length of " + received.nonce().length + " bytes");
		}
		int newest = context().protocols(received.role()).newest();
		Refusal refusal = speak(Math.max(received.version(), Math.min(received.newest(), newest)), received.role());
		if (refusal != null) {
			refuse(refusal);
			return;
		}
		if (this.clientEndpoint == received.role().isMember()) {
			throw new MalformedDataException("a " + received.role() + " connection was opened at the wrong endpoint");
		}
		this.secret = context().secret(received.role());
		if (received.secured() != this.secret.isSet()) {
			refuse(Refusal.unauthorized(received.role(), context().roster().identity().describe()));
			return;
		}
		this.role = received.role();
		this.helloFrame = HandshakeFrames.copy(frame);
		this.challengeFrame = HandshakeFrames
			.challenge(new Challenge(version(), this.secret.isSet(), context().nonce()));
		wire().send(this.challengeFrame);
	}

	private void onProof(ByteBuffer frame, ConnectionRole wanted) throws IOException {
		Signed<Introduction> proof = HandshakeFrames.readProof(frame);
		this.decided = true;
		if (!this.secret.verify(proof.signature(), HandshakeFrames.DIAL, this.helloFrame, this.challengeFrame,
				proof.claim())) {
			refuse(Refusal.unauthorized(wanted, context().roster().identity().describe()));
			return;
		}
		this.provenClaim = proof.claim();
		this.links.proven(this, wanted, proof.content());
	}

}
