package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.handshake.Handshake;
import dev.viewstamped.internal.protocol.handshake.Handshake.Introduction;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.transport.HandshakeFrames.Challenge;
import dev.viewstamped.internal.transport.HandshakeFrames.Hello;
import dev.viewstamped.internal.transport.HandshakeFrames.Signed;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import org.jspecify.annotations.Nullable;

import org.springframework.web.socket.CloseStatus;

/**
 * Initiating side of a connection to a replica: performs the mutual authentication
 * handshake, then receives frames.
 */
final class OutboundConnection extends Connection {

	static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(2);

	private final ConnectionRole role;

	private final int memberId;

	private final String targetAddress;

	private final BiConsumer<OutboundConnection, Identity> onEstablished;

	private final SharedSecret secret;

	private final CompletableFuture<Identity> outcome = new CompletableFuture<>();

	private byte[] helloFrame = new byte[0];

	private byte[] challengeFrame = new byte[0];

	private byte[] payload = new byte[0];

	private volatile @Nullable ConnectAttempt connectAttempt;

	private volatile long keepAliveNanos;

	private volatile String closeReason = "closed";

	/**
	 * Create a connection that is not connected yet.
	 * @param memberId the ID of the member that must respond. A client accepts any
	 * member, and passes the index in its address list instead
	 * @param onEstablished called when both ends are authenticated
	 */
	OutboundConnection(TransportContext context, ConnectionRole role, int memberId, String targetAddress,
			BiConsumer<OutboundConnection, Identity> onEstablished) {
		super(context, context.settings().maxFrameBytes());
		this.role = role;
		this.memberId = memberId;
		this.targetAddress = targetAddress;
		this.onEstablished = onEstablished;
		this.secret = context.secret(role);
		this.keepAliveNanos = context.nanoTime();
	}

	/**
	 * Connect to the remote end, and block until the connection closes.
	 * @param timeout the time allowed for opening the socket, and again for the handshake
	 */
	void connect(URI base, Duration timeout, ConnectAttempts attempts) {
		context().add(this);
		try {
			ConnectAttempt attempt = attempts.open(base, timeout, this.outcome);
			this.connectAttempt = attempt;
			if (isCut()) {
				attempt.abandon();
				return;
			}
			context().after(timeout, () -> fail(ConnectFailedException.timedOut()));
			DirectFrameSocket socket = new DirectFrameSocket(context(), this, attempt.upgraded().join(),
					context().random(), attempt.endpoint().toString());
			socket.start();
			socket.awaitClosed();
		}
		catch (ConnectFailedException ex) {
			fail(ex);
		}
		catch (IllegalArgumentException | IOException ex) {
			fail(ConnectFailedException.of("cannot connect: " + ex.getMessage()));
		}
		catch (InterruptedException _) {
			fail(ConnectFailedException.of("interrupted"));
			Thread.currentThread().interrupt();
		}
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

	String closeReason() {
		return this.closeReason;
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
	 * Close the connection if nothing has arrived for too long, since a live replica
	 * sends continually to a peer, and answers the keep-alives of a client. No failed
	 * write would reveal in time that packets are being dropped.
	 */
	@Override
	void disconnectIfStuck() {
		if (!isEstablished() || isCut() || this.role == ConnectionRole.PROBE) {
			return;
		}
		long nowNanos = context().nanoTime();
		if (isClient() && nowNanos - this.keepAliveNanos >= KEEP_ALIVE_INTERVAL.toNanos()) {
			this.keepAliveNanos = nowNanos;
			sendKeepAlive();
		}
		disconnectIfSilent();
	}

	@Override
	void onOpen() throws IOException {
		int newest = context().protocols(this.role).newest();
		this.helloFrame = HandshakeFrames.hello(new Hello(newest, this.role, this.secret.isSet(), context().nonce()));
		frameSocket().send(this.helloFrame);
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
	void onCut(String reason) {
		this.closeReason = reason;
		ConnectAttempt attempt = this.connectAttempt;
		if (attempt != null) {
			attempt.abandon();
		}
		this.outcome.completeExceptionally(ConnectFailedException.of(reason));
	}

	/**
	 * Abort without a close frame, since the remote end does not need the reason.
	 */
	@Override
	void close(FrameSocket socket, CloseStatus reason) {
		socket.abandon();
	}

	private void onChallenge(ByteBuffer frame) throws IOException {
		Challenge challenge = HandshakeFrames.readChallenge(frame);
		Refusal refusal = selectVersion(challenge.version(), this.role);
		if (refusal != null) {
			fail(ConnectFailedException.of("handshake refused: ", refusal.message()));
			return;
		}
		if (challenge.secured() != this.secret.isSet() || challenge.nonce().length != HandshakeFrames.NONCE_BYTES) {
			fail(unauthorized());
			return;
		}
		this.challengeFrame = HandshakeFrames.copy(frame);
		this.payload = HandshakeFrames.payload(introduction());
		frameSocket().send(HandshakeFrames.signed(HandshakeFrames.PROOF, this.payload,
				this.secret.sign(HandshakeFrames.CONNECT, this.helloFrame, this.challengeFrame, this.payload)));
	}

	private Introduction introduction() {
		return new Introduction(context().addressBook().identity(), this.memberId, this.targetAddress);
	}

	private void onAccepted(Signed<Identity> accepted) throws IOException {
		if (!isAuthentic(accepted, HandshakeFrames.ACCEPT)) {
			fail(unauthorized());
			return;
		}
		Identity other = accepted.content();
		Refusal refusal = Handshake.checkAcceptor(this.role, introduction(), other);
		if (refusal != null) {
			fail(ConnectFailedException.refused(refusal));
			return;
		}
		frameSocket().stopBlocking();
		if (this.outcome.complete(other)) {
			this.onEstablished.accept(this, other);
		}
	}

	private void onRefused(Signed<Refusal> refused) {
		Refusal refusal = refused.content();
		boolean unauthenticated = refusal.reason().needsProof() && !isAuthentic(refused, HandshakeFrames.REFUSE);
		fail((unauthenticated || refusal.reason() == Refusal.Reason.UNAUTHORIZED) ? unauthorized()
				: ConnectFailedException.refused(refusal));
	}

	private boolean isAuthentic(Signed<?> signed, String purpose) {
		return this.secret.verify(signed.signature(), purpose, this.helloFrame, this.challengeFrame, this.payload,
				signed.payload());
	}

	private ConnectFailedException unauthorized() {
		return ConnectFailedException.refused(Refusal.unauthorized(this.role, "The process at " + this.targetAddress
				+ (this.role.isMember() ? " (member " + this.memberId + ")" : "")));
	}

}
