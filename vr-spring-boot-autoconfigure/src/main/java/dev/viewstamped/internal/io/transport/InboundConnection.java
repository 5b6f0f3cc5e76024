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

	/** What each connection has room for. More than that is counted. */
	private static final int MAX_WHOLE_FRAME_BYTES = 1 << 15;

	private final InboundConnections links;

	private final boolean clientEndpoint;

	private final long beginNanos;

	private byte[] helloFrame = new byte[0];

	private byte[] challengeFrame = new byte[0];

	/** What the other end has said with a proof; {@code null} before. */
	private byte @Nullable [] provenClaim;

	/** What the other end has to prove, and this one; depends on what it wants. */
	private SharedSecret secret;

	/** What the other end wants; {@code null} before it has said so. */
	private @Nullable ConnectionRole role;

	/** Whether there is nothing more to prove. */
	private boolean decided;

	/** Since when a frame is arriving, on the context's clock; 0 while none is. */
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
		// The other end speaks first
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
	 * Say goodbye, and see to it that the connection ends whatever the other end does,
	 * and sooner if that has proven nothing.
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
	 * Tell the other end why it is not accepted, and end the conversation.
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
