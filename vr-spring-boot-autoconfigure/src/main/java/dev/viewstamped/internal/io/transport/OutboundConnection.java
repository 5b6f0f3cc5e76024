package dev.viewstamped.internal.io.transport;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import dev.viewstamped.internal.io.transport.HandshakeFrames.Challenge;
import dev.viewstamped.internal.io.transport.HandshakeFrames.Hello;
import dev.viewstamped.internal.io.transport.HandshakeFrames.Introduction;
import dev.viewstamped.internal.io.transport.HandshakeFrames.Signed;
import dev.viewstamped.internal.io.websocket.FrameSocket;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Initiating side of a connection to a replica: performs the mutual authentication
 * handshake, then receives frames.
 */
final class OutboundConnection extends Connection {

	private final ConnectionRole role;

	private final int memberId;

	private final String dialled;

	private final BiConsumer<OutboundConnection, Identity> opening;

	private final SharedSecret secret;

	private final CompletableFuture<Identity> outcome = new CompletableFuture<>();

	/** The negotiated version of the subprotocol. */
	private int selected;

	private byte[] helloFrame = new byte[0];

	private byte[] challengeFrame = new byte[0];

	private byte[] claim = new byte[0];

	private volatile @Nullable ConnectAttempt dialling;

	private volatile long heardNanos;

	private volatile String end = "closed";

	/**
	 * Create a connection that is not connected yet.
	 * @param memberId the ID of the member that must respond. A client accepts any
	 * member, and passes the index in its address list instead
	 * @param opening called when both ends are authenticated
	 */
	OutboundConnection(TransportContext context, ConnectionRole role, int memberId, String dialled,
			BiConsumer<OutboundConnection, Identity> opening) {
		super(context, context.settings().maxFrameBytes());
		this.role = role;
		this.memberId = memberId;
		this.dialled = dialled;
		this.opening = opening;
		this.secret = context.secret(role);
		this.heardNanos = context.nanoTime();
	}

	/**
	 * Connect to the remote end and read until the connection closes.
	 * @param timeout the time allowed for connecting and completing the handshake
	 */
	void dial(URI base, Duration timeout) {
		context().add(this);
		context().after(timeout, () -> fail(ConnectFailedException.noAnswer()));
		try {
			ConnectAttempt attempt = new ConnectAttempt(context(), this, base);
			this.dialling = attempt;
			if (isCut()) {
				attempt.abandon();
			}
			attempt.run((int) timeout.toMillis());
		}
		catch (IllegalArgumentException | IOException ex) {
			fail(ConnectFailedException.of("cannot connect: " + ex.getMessage()));
		}
	}

	/**
	 * Record the protocol version that the remote end selected.
	 */
	void selected(int version) {
		this.selected = version;
	}

	ConnectionRole role() {
		return this.role;
	}

	/**
	 * Return a future that completes with the identity of the remote process, or fails
	 * with a {@link ConnectFailedException}.
	 */
	CompletableFuture<Identity> outcome() {
		return this.outcome;
	}

	String end() {
		return this.end;
	}

	long heardNanos() {
		return this.heardNanos;
	}

	/**
	 * Abort the connection unless the handshake has completed.
	 */
	void fail(ConnectFailedException failure) {
		if (this.outcome.completeExceptionally(failure)) {
			cut(CloseStatus.POLICY_VIOLATION, String.valueOf(failure.getMessage()));
		}
	}

	/**
	 * Close the connection if the peer is silent. Nothing is ever sent on a connection
	 * that receives from a peer, so silence may be the only sign of the peer's failure. A
	 * live peer sends continually.
	 */
	@Override
	void cutIfStuck() {
		long silence = context().nanoTime() - this.heardNanos;
		if (this.role == ConnectionRole.PEER && isEstablished()
				&& silence > context().settings().silenceTimeout().toNanos()) {
			cut(CloseStatus.GOING_AWAY, "nothing received for " + TimeUnit.NANOSECONDS.toSeconds(silence) + " s");
		}
	}

	@Override
	void onOpen() throws IOException {
		int newest = context().protocols(this.role).newest();
		this.helloFrame = HandshakeFrames
			.hello(Hello.of(this.selected, newest, this.role, this.secret.isSet(), context().nonce()));
		wire().send(this.helloFrame);
	}

	@Override
	void heard() {
		this.heardNanos = context().nanoTime();
	}

	@Override
	void onHandshake(ByteBuffer frame) throws IOException {
		if (HandshakeFrames.isRefusal(frame)) {
			onRefused(HandshakeFrames.readRefused(frame));
		}
		else if (this.challengeFrame.length == 0) {
			onChallenge(frame);
		}
		else {
			onAccepted(HandshakeFrames.readAccepted(frame));
		}
	}

	@Override
	void onCut(String why) {
		this.end = why;
		ConnectAttempt attempt = this.dialling;
		if (attempt != null) {
			attempt.abandon();
		}
		this.outcome.completeExceptionally(ConnectFailedException.of(why));
	}

	/**
	 * Abort without a close frame, since the remote end does not need the reason.
	 */
	@Override
	void close(FrameSocket connection, CloseStatus why) {
		connection.abandon();
	}

	private void onChallenge(ByteBuffer frame) throws IOException {
		Challenge challenge = HandshakeFrames.readChallenge(frame);
		Refusal refusal = speak(challenge.version(), this.role);
		if (refusal != null) {
			// It is the remote end that is too old, not this one
			fail(ConnectFailedException.of("handshake refused: ", refusal.text()));
			return;
		}
		if (challenge.secured() != this.secret.isSet() || challenge.nonce().length != HandshakeFrames.NONCE_BYTES) {
			fail(unauthorized());
			return;
		}
		this.challengeFrame = HandshakeFrames.copy(frame);
		this.claim = HandshakeFrames
			.claim(new Introduction(context().roster().identity(), this.memberId, this.dialled));
		wire().send(HandshakeFrames.signed(HandshakeFrames.PROOF, this.claim,
				this.secret.sign(HandshakeFrames.DIAL, this.helloFrame, this.challengeFrame, this.claim)));
	}

	private void onAccepted(Signed<Identity> accepted) {
		if (!isProven(accepted, HandshakeFrames.ACCEPT)) {
			fail(unauthorized());
			return;
		}
		Identity other = accepted.content();
		Refusal refusal = Identity.compare(context().roster().identity(), other);
		if (refusal == null && this.role.isMember()) {
			refusal = Identity.compare(this.dialled, this.memberId, other.memberId(),
					context().settings().memberCount());
		}
		if (refusal != null) {
			fail(ConnectFailedException.refused(refusal));
		}
		else if (this.outcome.complete(other)) {
			this.opening.accept(this, other);
		}
	}

	private void onRefused(Signed<Refusal> refused) {
		Refusal refusal = refused.content();
		boolean unproven = refusal.reason().needsProof() && !isProven(refused, HandshakeFrames.REFUSE);
		fail((unproven || refusal.reason() == Refusal.Reason.UNAUTHORIZED) ? unauthorized()
				: ConnectFailedException.refused(refusal));
	}

	private boolean isProven(Signed<?> said, String purpose) {
		return this.secret.verify(said.signature(), purpose, this.helloFrame, this.challengeFrame, this.claim,
				said.claim());
	}

	private ConnectFailedException unauthorized() {
		return ConnectFailedException.refused(Refusal.unauthorized(this.role,
				"The process at " + this.dialled + (this.role.isMember() ? " (member " + this.memberId + ")" : "")));
	}

}
