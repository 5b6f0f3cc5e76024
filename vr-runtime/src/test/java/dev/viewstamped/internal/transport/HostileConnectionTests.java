package dev.viewstamped.internal.transport;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import dev.viewstamped.internal.wire.ClientMessageCodec;
import dev.viewstamped.internal.wire.MessageCodec;
import dev.viewstamped.internal.wire.RandomMessages;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketHttpHeaders;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.handler.BinaryWebSocketHandler;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@Tag("thorough")
class HostileConnectionTests {

	private static final int MEGABYTE = 1 << 20;

	private static final long HEAP_MARGIN = 48L * MEGABYTE;

	private static final byte[] GARBAGE = new byte[10 * MEGABYTE];

	static {
		new SplittableRandom(13).nextBytes(GARBAGE);
	}

	private final SplittableRandom random = new SplittableRandom(11);

	private final Ports ports = new Ports(2);

	private final List<AutoCloseable> resources = new ArrayList<>();

	private TransportNode first;

	private TransportNode second;

	@BeforeEach
	void startAll() {
		this.first = node(0);
		this.second = node(1);
		eventually().until(() -> this.first.transport.connections().get(0).connected());
	}

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void garbageBeforeTheHandshakeIsRefused() throws Exception {
		long heap = usedHeap();
		for (String endpoint : List.of("peer", "client")) {
			long malformed = this.first.transport.counters().malformed();
			sendUntilClosed(connect(endpoint), 10 * MEGABYTE);
			for (int i = 0; i < 20; i++) {
				sendUntilClosed(connect(endpoint), 1 + this.random.nextInt(30_000));
			}
			eventually().until(() -> this.first.transport.counters().malformed() >= malformed + 21);
		}
		assertThat(usedHeap() - heap).isLessThan(HEAP_MARGIN);
		assertThatMessagesFlow();
	}

	@Test
	void invalidWebSocketFramesAreCounted() throws Exception {
		for (String endpoint : List.of("peer", "client")) {
			long malformed = this.first.transport.counters().malformed();
			sendRaw(endpoint, 10 * MEGABYTE);
			sendRaw(endpoint, 100);
			eventually().until(() -> this.first.transport.counters().malformed() >= malformed + 2);
		}
		assertThatMessagesFlow();
	}

	/**
	 * Send raw bytes right after the upgrade, starting with a byte that cannot start a
	 * frame.
	 */
	private void sendRaw(String endpoint, int length) throws IOException {
		byte[] bytes = garbage(length);
		bytes[0] = (byte) 0xF3;
		try (Socket socket = upgrade(endpoint, new byte[0])) {
			assertThat(socket.getInputStream().read()).isEqualTo('H');
			try {
				socket.getOutputStream().write(bytes);
				socket.getInputStream().transferTo(OutputStream.nullOutputStream());
			}
			catch (IOException ex) {
				// The server closed the connection, as expected
				assertThat(socket.isConnected()).isTrue();
			}
		}
	}

	@Test
	void textFrameIsRefused() throws Exception {
		WebSocketSession session = connect("peer");
		session.sendMessage(new TextMessage("hello"));
		eventually().until(() -> !session.isOpen());
		assertThat(this.first.transport.counters().malformed()).isEqualTo(1);
	}

	@Test
	void garbageAfterHandshakeClosesConnectionAndIsCounted() throws Exception {
		long heap = usedHeap();
		for (int i = 0; i < 10; i++) {
			sendUntilClosed(handshake(), MEGABYTE);
		}
		sendUntilClosed(handshake(), 10 * MEGABYTE);
		eventually().until(() -> this.first.closedClients.size() == 11);
		assertThat(this.first.transport.counters().malformed()).isEqualTo(11);
		assertThat(this.first.clientMessages).isEmpty();
		assertThat(usedHeap() - heap).isLessThan(HEAP_MARGIN);
		assertThatMessagesFlow();
	}

	@Test
	void truncatedFrameClosesConnectionAndIsCounted() throws Exception {
		OutboundConnection connection = handshake();
		MessageCodec<ClientMessage> codec = new MessageCodec<>(ClientMessageCodec.types());
		ByteWriter out = new ByteWriter(MEGABYTE);
		codec.writeHeader(out);
		codec.write(out, new RandomMessages(5).next(Request.class));
		codec.seal(out, 0, out.position());
		connection.frameSocket().send(Arrays.copyOf(out.buffer(), out.position() - 1));
		eventually().until(() -> this.first.closedClients.size() == 1);
		assertThat(this.first.transport.counters().malformed()).isEqualTo(1);
	}

	@Test
	void unauthenticatedConnectionsAreEvictedByNewerOnesAndTimeOut() throws Exception {
		List<WebSocketSession> sessions = new ArrayList<>();
		for (int i = 0; i < 64; i++) {
			sessions.add(connect("peer"));
		}
		this.second.transport.reset();
		eventually().until(() -> this.first.transport.connections().get(0).connected());
		eventually().until(() -> !sessions.get(0).isOpen());
		this.first.advance(Duration.ofSeconds(6));
		eventually().until(() -> sessions.stream().noneMatch(WebSocketSession::isOpen));
		assertThatMessagesFlow();
	}

	@Test
	void stalledReceiverDoesNotBlockTheSender() throws Exception {
		CountDownLatch stalled = new CountDownLatch(1);
		this.second.onPeerMessage = () -> await(stalled);
		byte[] payload = new byte[100_000];
		PeerMessage message = new Forward(new Header(TransportNode.GROUP_ID, 0, 0, 0, 1),
				new Request(TransportNode.GROUP_ID, TransportNode.GROUP_ID, 1, 1, 0, 1, Operation.COMMAND, payload));
		long droppedBefore = this.first.transport.counters().dropped();
		try {
			// The socket buffers absorb the first messages, so keep sending until the
			// queue is full. A sender that blocked would never fill it
			eventually().pollInterval(Duration.ofMillis(1)).until(() -> {
				this.first.transport.send(1, message);
				this.first.transport.flush();
				return this.first.transport.counters().dropped() > droppedBefore;
			});
		}
		finally {
			stalled.countDown();
		}
		assertThat(this.first.transport.connections().get(0).connected()).isTrue();
		assertThatMessagesFlow();
	}

	@Test
	void browsersAreRefused() throws Exception {
		try (Socket socket = upgrade("client", new byte[0], "Origin: http://localhost")) {
			String status = new BufferedReader(
					new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
				.readLine();
			assertThat(status).startsWith("HTTP/1.1 403");
		}
		assertThat(this.first.closedClients).isEmpty();
	}

	@Test
	void bytesSentWithUpgradeRequestAreNotLost() throws Exception {
		byte[] bytes = new byte[5000];
		bytes[0] = (byte) 0xF3;
		try (Socket socket = upgrade("client", bytes)) {
			eventually().until(() -> this.first.transport.counters().malformed() == 1);
			assertThat(socket.isConnected()).isTrue();
		}
	}

	@Test
	void immediatelyClosedConnectionsDoNotLeak() throws Exception {
		for (int i = 0; i < 200; i++) {
			try (Socket socket = upgrade((i % 2 == 0) ? "peer" : "client", new byte[0])) {
				socket.shutdownOutput();
				socket.getInputStream().transferTo(OutputStream.nullOutputStream());
			}
		}
		eventually().untilAsserted(this::assertThatOnlyPeerConnectionsRemain);
		assertThatMessagesFlow();
	}

	@Test
	void connectionsAreClosedEvenIfPeerKeepsThemOpen() throws Exception {
		List<Socket> sockets = new ArrayList<>();
		for (int i = 0; i < 60; i++) {
			Socket socket = upgrade("client", new byte[] { (byte) 0xF3, 0 });
			this.resources.add(socket);
			sockets.add(socket);
		}
		for (Socket socket : sockets) {
			socket.setSoTimeout(30_000);
			socket.getInputStream().transferTo(OutputStream.nullOutputStream());
		}
		// On a busy machine, the handshake may time out before a frame is read
		assertThat(this.first.transport.counters().malformed()).isPositive();
		eventually().untilAsserted(this::assertThatOnlyPeerConnectionsRemain);
		assertThatMessagesFlow();
	}

	/**
	 * Assert that only the connections between the two nodes remain. The limits are fixed
	 * because a baseline taken earlier could be too low: a connection is usable before
	 * the web server has registered it.
	 */
	private void assertThatOnlyPeerConnectionsRemain() {
		assertThat(this.first.waitingConnections()).as("in the web server").isLessThanOrEqualTo(takesOver() ? 1 : 2);
		assertThat(SocketLoop.sockets()).as("in the selector").isLessThanOrEqualTo(4);
	}

	private Socket upgrade(String endpoint, byte[] trailingBytes, String... headers) throws IOException {
		List<String> lines = new ArrayList<>(List.of("GET /vr/" + endpoint + " HTTP/1.1", "Host: localhost",
				"Upgrade: websocket", "Connection: Upgrade", "Sec-WebSocket-Version: 13",
				"Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA=="));
		lines.addAll(List.of(headers));
		ByteArrayOutputStream request = new ByteArrayOutputStream();
		request.writeBytes((String.join("\r\n", lines) + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
		request.writeBytes(trailingBytes);
		Socket socket = new Socket("localhost", this.first.port);
		socket.getOutputStream().write(request.toByteArray());
		return socket;
	}

	/**
	 * Return whether the transport takes connections over from the web server.
	 */
	boolean takesOver() {
		return true;
	}

	private void assertThatMessagesFlow() {
		eventually().untilAsserted(() -> {
			this.first.send(1, 77);
			assertThat(this.second.hasReceived(0, 77)).isTrue();
		});
	}

	private void sendUntilClosed(WebSocketSession session, int bytes) {
		try {
			session.sendMessage(new BinaryMessage(garbage(bytes)));
		}
		catch (IOException | IllegalStateException ex) {
			// The connection may close before the session notices
			assertThat(ex).isNotNull();
		}
		eventually().until(() -> !session.isOpen());
	}

	private void sendUntilClosed(OutboundConnection connection, int bytes) {
		try {
			connection.frameSocket().send(garbage(bytes));
		}
		catch (IOException ex) {
			assertThat(ex).isNotNull();
		}
		eventually().until(() -> connection.isCut());
	}

	private static byte[] garbage(int bytes) {
		return Arrays.copyOfRange(GARBAGE, GARBAGE.length - bytes, GARBAGE.length);
	}

	private WebSocketSession connect(String endpoint) throws Exception {
		return new StandardWebSocketClient()
			.execute(new BinaryWebSocketHandler(), (WebSocketHttpHeaders) null,
					URI.create("ws://localhost:" + this.first.port + "/vr/" + endpoint))
			.get(30, TimeUnit.SECONDS);
	}

	/**
	 * Connect as a client and complete the handshake.
	 */
	private OutboundConnection handshake() throws Exception {
		TransportSettings settings = TransportNode.settings("test", TransportSettings.NO_MEMBER, 2, "a secret");
		TransportContext context = new TransportContext(settings, this.ports, new SecureRandom(), System::nanoTime,
				SocketLoop.SELECTOR, new GroupThreads());
		this.resources.add(context::close);
		OutboundConnection connection = new OutboundConnection(context, ConnectionRole.CLIENT, 0, "here",
				(self, other) -> self.establish((frame) -> {
				}, () -> {
				}));
		URI base = URI.create("ws://localhost:" + this.first.port + "/vr");
		context
			.thread("connecting",
					() -> connection.connect(base, Duration.ofSeconds(30),
							new ConnectAttempts(context, connection.role())))
			.start();
		eventually().until(connection::isEstablished);
		return connection;
	}

	private TransportNode node(int memberId) {
		TransportNode node = new TransportNode(TransportNode.settings(memberId, 2), this.ports,
				takesOver() ? new ConnectionUpgradeStrategy(new TomcatSocketTakeover())
						: new IncompatibleTomcatTests.ChangedTomcat());
		this.resources.add(node);
		this.ports.set(memberId, node.port);
		node.transport.start();
		return node;
	}

	private static long usedHeap() {
		System.gc();
		return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

}
