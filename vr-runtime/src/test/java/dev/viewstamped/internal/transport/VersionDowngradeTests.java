package dev.viewstamped.internal.transport;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.HandshakeFrames.Challenge;
import dev.viewstamped.internal.transport.HandshakeFrames.Hello;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.web.socket.CloseStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a handshake in which a man in the middle tries to downgrade the protocol
 * version.
 */
class VersionDowngradeTests {

	private static final ProtocolRange NEXT = new ProtocolRange(Versions.NEWEST_PROTOCOL, Versions.NEWEST_PROTOCOL + 1);

	private final List<TransportContext> contexts = new ArrayList<>();

	@AfterEach
	void closeAll() {
		this.contexts.forEach(TransportContext::close);
	}

	@Test
	void untouchedHandshakeSelectsTheNewestVersion() {
		OutboundConnection outbound = connect(UnaryOperator.identity(), UnaryOperator.identity());
		assertThat(outbound.outcome()).isCompleted();
		assertThat(outbound.version()).isEqualTo(NEXT.newest());
	}

	@Test
	void downgradedHelloIsUnauthorized() {
		assertUnauthorized(connect((frame) -> {
			Hello hello = read(() -> HandshakeFrames.readHello(frame));
			assertThat(hello.newest()).isEqualTo(NEXT.newest());
			return ByteBuffer.wrap(HandshakeFrames
				.hello(new Hello(NEXT.oldest(), hello.role(), true, new byte[HandshakeFrames.NONCE_BYTES])));
		}, UnaryOperator.identity()));
	}

	@Test
	void downgradedChallengeIsUnauthorized() {
		assertUnauthorized(connect(UnaryOperator.identity(), (frame) -> {
			Challenge challenge = read(() -> HandshakeFrames.readChallenge(frame));
			return ByteBuffer.wrap(HandshakeFrames.challenge(new Challenge(NEXT.oldest(), true, challenge.nonce())));
		}));
	}

	private static void assertUnauthorized(OutboundConnection outbound) {
		assertThat(outbound.outcome()).isCompletedExceptionally();
		assertThat(outbound.closeReason()).contains("does not have the same vr.client.secret");
	}

	/**
	 * Connect two ends that support an invented next version.
	 * @param onHello modifies the first frame from the connecting side
	 * @param onChallenge modifies the first frame from the accepting side
	 */
	private OutboundConnection connect(UnaryOperator<ByteBuffer> onHello, UnaryOperator<ByteBuffer> onChallenge) {
		TransportContext member = context(0);
		InboundConnections connections = new InboundConnections(member, (id) -> new CompletableFuture<>(),
				new NoOpListener(), (peer) -> {
				});
		connections.open();
		Connection accepted = Objects.requireNonNull(connections.register(true));
		TransportContext client = context(TransportSettings.NO_MEMBER);
		OutboundConnection outbound = new OutboundConnection(client, ConnectionRole.CLIENT, 0, "here",
				(self, other) -> {
				});
		accepted.opened(new TamperingSocket(outbound, onChallenge, () -> member.remove(accepted)));
		outbound.opened(new TamperingSocket(accepted, onHello, () -> client.remove(outbound)));
		return outbound;
	}

	private TransportContext context(int memberId) {
		TransportContext context = new TransportContext(TransportNode.settings(memberId, 1), NEXT, new Ports(1),
				new SecureRandom(), System::nanoTime, SocketLoop.SELECTOR, new GroupThreads());
		this.contexts.add(context);
		return context;
	}

	private static <T> T read(Reading<T> reading) {
		try {
			return reading.read();
		}
		catch (MalformedDataException ex) {
			throw new AssertionError(ex);
		}
	}

	@FunctionalInterface
	private interface Reading<T> {

		T read() throws MalformedDataException;

	}

	/**
	 * Forwards frames to another connection and modifies the first one.
	 */
	private static final class TamperingSocket implements FrameSocket {

		private final Connection to;

		private final Runnable onClose;

		private UnaryOperator<ByteBuffer> change;

		TamperingSocket(Connection to, UnaryOperator<ByteBuffer> change, Runnable onClose) {
			this.to = to;
			this.change = change;
			this.onClose = onClose;
		}

		@Override
		public void send(ByteBuffer frame) {
			ByteBuffer changed = this.change.apply(ByteBuffer.wrap(HandshakeFrames.copy(frame)));
			this.change = UnaryOperator.identity();
			this.to.received(changed, true);
		}

		@Override
		public void close(CloseStatus status) {
			this.onClose.run();
		}

		@Override
		public void abandon() {
			this.onClose.run();
		}

	}

	private static final class NoOpListener implements TransportListener {

		@Override
		public boolean onPeerMessage(PeerMessage message) {
			return true;
		}

		@Override
		public boolean onClientMessage(long connection, ClientMessage message) {
			return true;
		}

		@Override
		public void onClientClosed(long connection) {
		}

		@Override
		public void onPeerGone(int memberId) {
		}

		@Override
		public void onSuperseded(String why) {
		}

	}

}
