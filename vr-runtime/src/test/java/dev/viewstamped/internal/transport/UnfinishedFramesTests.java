package dev.viewstamped.internal.transport;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import dev.viewstamped.internal.wire.ClientMessageCodec;
import dev.viewstamped.internal.wire.MessageCodec;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketSession;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/**
 * Tests for the limit on the memory that clients can consume on a member by never
 * finishing their frames. The connections use mock WebSocket sessions instead of a web
 * server.
 */
@Tag("slow")
@Tag("thorough")
class UnfinishedFramesTests {

	private static final int MEGABYTE = 1 << 20;

	private final Ports ports = new Ports(1);

	private final AtomicLong nanoTime = new AtomicLong();

	private final TransportListener listener = mock(TransportListener.class);

	private final ReplicaTransport member = new ReplicaTransport(settings(0), this.ports, this.listener,
			SocketLoop.SELECTOR, new SecureRandom(), this.nanoTime::get, new GroupThreads());

	private final TransportContext clients = new TransportContext(settings(TransportSettings.NO_MEMBER), this.ports,
			new SecureRandom(), this.nanoTime::get, SocketLoop.SELECTOR, new GroupThreads());

	private final ConnectionHandler handler = (ConnectionHandler) this.member.clientHandler();

	/** The sessions that the member has closed. */
	private final Map<WebSocketSession, CloseStatus> closed = new ConcurrentHashMap<>();

	@BeforeEach
	void start() {
		this.member.start();
	}

	@AfterEach
	void close() {
		this.clients.close();
		this.member.close();
	}

	@Test
	void unfinishedFramesStayWithinBudgetAndTimeOut() throws Exception {
		long budget = settings(0).maxUnfinishedBytes();
		int fitting = (int) (budget / MEGABYTE);
		List<WebSocketSession> sessions = new ArrayList<>();
		for (int i = 0; i < 3 * fitting; i++) {
			WebSocketSession session = connect();
			sessions.add(session);
			this.handler.handleMessage(session, new BinaryMessage(new byte[MEGABYTE], false));
		}
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.closed.size() == 2 * fitting);
		assertThat(this.closed.values()).extracting(CloseStatus::getCode).containsOnly(1013);
		assertThat(this.closed).doesNotContainKeys(sessions.subList(0, fitting).toArray(WebSocketSession[]::new));
		this.nanoTime.addAndGet(Duration.ofMinutes(1).toNanos());
		Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> this.closed.size() == 3 * fitting);
		assertThatLargeFrameArrives();
	}

	private void assertThatLargeFrameArrives() throws Exception {
		QueryRequest query = new QueryRequest(UUID.randomUUID(), 1, Consistency.STALE, 0, 1000, new byte[MEGABYTE]);
		MessageCodec<ClientMessage> codec = new MessageCodec<>(ClientMessageCodec.types());
		ByteWriter out = new ByteWriter(2 * MEGABYTE);
		codec.writeHeader(out);
		codec.write(out, query);
		codec.seal(out, 0, out.position());
		WebSocketSession session = connect();
		int half = out.position() / 2;
		this.handler.handleMessage(session, new BinaryMessage(out.buffer(), 0, half, false));
		this.handler.handleMessage(session, new BinaryMessage(out.buffer(), half, out.position() - half, true));
		verify(this.listener).onClientMessage(anyLong(), any(QueryRequest.class));
	}

	/**
	 * Connect as a client and complete the handshake.
	 */
	private WebSocketSession connect() throws Exception {
		OutboundConnection client = new OutboundConnection(this.clients, ConnectionRole.CLIENT, 0, "here",
				(self, other) -> {
				});
		WebSocketSession session = mock(WebSocketSession.class);
		Map<String, Object> attributes = new HashMap<>();
		assertThat(this.handler.accept(attributes)).isNotNull();
		given(session.getAttributes()).willReturn(attributes);
		willAnswer((call) -> {
			client.received(((BinaryMessage) call.getArgument(0)).getPayload(), true);
			return null;
		}).given(session).sendMessage(any());
		willAnswer((call) -> this.closed.put(session, call.getArgument(0))).given(session).close(any());
		this.handler.afterConnectionEstablished(session);
		client.opened(new MemberSocket(session));
		assertThat(client.outcome()).succeedsWithin(Duration.ofMinutes(1));
		return session;
	}

	private static TransportSettings settings(int memberId) {
		return new TransportSettings("test", memberId, new UUID(memberId, 1), 1, new SharedSecret("a secret"),
				new SharedSecret("a secret"), null, MEGABYTE, MEGABYTE, Duration.ofMillis(20));
	}

	/**
	 * Delivers a client's frames to the member.
	 */
	private final class MemberSocket implements FrameSocket {

		private final WebSocketSession session;

		MemberSocket(WebSocketSession session) {
			this.session = session;
		}

		@Override
		public void send(ByteBuffer frame) {
			try {
				UnfinishedFramesTests.this.handler.handleMessage(this.session, new BinaryMessage(frame));
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		public void close(CloseStatus status) {
			// In this test, only the member closes connections
		}

	}

}
