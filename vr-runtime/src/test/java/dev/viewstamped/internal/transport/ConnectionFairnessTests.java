package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.websocket.ByteSocket;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.FrameSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests that one slow or hostile connection delays no other. The test's thread is the
 * event loop, so each test counts the work of a round instead of timing it, and would
 * time out if the loop waited for a socket.
 */
@Timeout(60)
class ConnectionFairnessTests {

	/** Frames from a client, whose masking key is 0. */
	private static final byte[] MESSAGE = { (byte) 0x82, (byte) 0x81, 0, 0, 0, 0, 7 };

	private static final byte[] PING = { (byte) 0x89, (byte) 0x81, 0, 0, 0, 0, 7 };

	private static final byte[] PONG = { (byte) 0x8a, (byte) 0x80, 0, 0, 0, 0 };

	private static final int MAX_BYTES_PER_ROUND = 1 << 19;

	private final CountedBacklog backlog = new CountedBacklog();

	private final SocketSelector selector = new SocketSelector(this.backlog);

	private final GroupThreads threads = new GroupThreads();

	private final AtomicLong nanoTime = new AtomicLong();

	private final TransportSettings settings = TransportNode.settings(0, 1);

	private TransportContext context;

	private final List<Remote> remotes = new ArrayList<>();

	private Remote bystander;

	@BeforeEach
	void start() throws IOException {
		// The tests look for stuck connections themselves
		this.threads.close();
		this.context = new TransportContext(this.settings, new Ports(1), new SplittableRandom(1), this.nanoTime::get,
				this.selector, this.threads);
		this.bystander = new Remote().authenticated();
	}

	@AfterEach
	void close() throws IOException {
		for (Remote remote : this.remotes) {
			remote.connection.abandon("closed");
			remote.channel.close();
		}
		this.context.close();
		this.selector.close();
	}

	@Test
	void floodOfMessagesIsReadInTurns() throws IOException {
		Remote flooder = new Remote().authenticated().flooding(MESSAGE);
		for (int i = 0; i < 3; i++) {
			long before = flooder.bytesRead;
			round();
			assertThat(flooder.bytesRead - before).isPositive().isLessThanOrEqualTo(MAX_BYTES_PER_ROUND);
		}
		assertThatBystanderIsServed();
	}

	@Test
	void floodOfMessagesWaitsInItsSocketUntilTheLoopHasCaughtUp() throws IOException {
		Remote flooder = new Remote().authenticated().flooding(MESSAGE);
		select();
		long firstTurn = flooder.messages;
		this.bystander.send(MESSAGE);
		do {
			select();
		}
		while (this.bystander.messages == 0);
		assertThat(flooder.messages).isPositive().isEqualTo(firstTurn);
		this.backlog.handled = this.backlog.added;
		select();
		assertThat(flooder.messages).isGreaterThan(firstTurn);
	}

	@Test
	void floodOfPingsGetsOnePongPerTurn() throws IOException {
		Remote flooder = new Remote().authenticated().flooding(PING);
		round();
		assertThat(flooder.writes).isOne();
		ByteBuffer pong = ByteBuffer.allocate(3);
		flooder.channel.read(pong);
		assertThat(pong.array()).containsExactly(0x8a, 1, 7);
		assertThatBystanderIsServed();
	}

	@Test
	void floodInPlaceOfAHandshakeIsNeitherAnsweredNorReadOn() throws IOException {
		List<Remote> flooders = List.of(new Remote().flooding(PING), new Remote().flooding(PONG),
				new Remote().flooding(MESSAGE));
		for (int i = 0; i < 10; i++) {
			round();
		}
		assertThat(flooders).allSatisfy((flooder) -> {
			assertThat(flooder.bytesRead).isLessThan(8L * HandshakeFrames.MAX_BYTES);
			assertThat(flooder.writes).as("the close frame").isOne();
			assertThat(flooder.channel().isOpen()).isFalse();
		});
		assertThatBystanderIsServed();
	}

	@Test
	void remoteEndThatNeverReadsIsDisconnected() throws IOException {
		Remote deaf = new Remote().authenticated();
		FrameSocket socket = deaf.connection.frameSocket();
		while (socket.unsentBytes() < this.settings.maxQueueBytes()) {
			socket.send(new byte[1 << 16]);
		}
		assertThatBystanderIsServed();
		assertThat(this.settings.silenceTimeout()).isGreaterThan(TransportSettings.LONGEST_PAUSE);
		assertThatItIsCutAfter(deaf, this.settings.silenceTimeout());
		assertThat(deaf.channel().isOpen()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 4, 6 })
	void frameThatNeverEndsTimesOut(int sentBytes) throws IOException {
		Remote stalled = new Remote().authenticated();
		stalled.send(Arrays.copyOf(MESSAGE, sentBytes));
		while (stalled.bytesRead < sentBytes) {
			round();
		}
		assertThatBystanderIsServed();
		assertThatItIsCutAfter(stalled, this.settings.silenceTimeout());
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 4 })
	void handshakeThatNeverEndsTimesOut(int sentBytes) throws IOException {
		Remote stalled = new Remote();
		stalled.send(Arrays.copyOf(MESSAGE, sentBytes));
		assertThatBystanderIsServed();
		assertThatItIsCutAfter(stalled, this.settings.connectTimeout());
	}

	private void assertThatItIsCutAfter(Remote remote, Duration timeout) throws IOException {
		assertThat(remote.connection.isCut()).isFalse();
		this.nanoTime.addAndGet(timeout.plusMillis(1).toNanos());
		this.remotes.forEach((each) -> each.connection.closeIfStuck());
		assertThat(remote.connection.isCut()).isTrue();
		assertThatBystanderIsServed();
	}

	private void assertThatBystanderIsServed() throws IOException {
		long before = this.bystander.messages;
		this.bystander.send(MESSAGE);
		while (this.bystander.messages == before) {
			round();
		}
		this.bystander.connection.frameSocket().send(new byte[] { 9 });
		ByteBuffer reply = ByteBuffer.allocate(3);
		this.bystander.channel.read(reply);
		assertThat(reply.array()).containsExactly(0x82, 1, 9);
	}

	private void round() {
		select();
		this.backlog.handled = this.backlog.added;
	}

	private void select() {
		assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
		this.selector.select(0, () -> false);
	}

	/**
	 * The remote end of an inbound connection, and the socket that observes what the loop
	 * does for it.
	 */
	private final class Remote implements ByteSocket {

		private final SocketChannel channel;

		private final ChannelSocket accepted;

		private final InboundConnection connection;

		/** The frame that arrives again and again, faster than any loop reads. */
		private byte @Nullable [] flood;

		private long bytesRead;

		private long messages;

		private int writes;

		Remote() throws IOException {
			try (ServerSocketChannel server = ServerSocketChannel.open()) {
				server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
				this.channel = SocketChannel.open(server.getLocalAddress());
				this.accepted = new ChannelSocket(server.accept(), ChannelSocket.EMPTY, Runnable::run);
			}
			channel().configureBlocking(false);
			TransportContext shared = ConnectionFairnessTests.this.context;

			this.connection = new InboundConnection(shared,
					new InboundConnections(shared, (memberId) -> new CompletableFuture<>(), mock(), (peer) -> {
					}), true);
			ConnectionFairnessTests.this.remotes.add(this);
			new DirectFrameSocket(shared, this.connection, this, null, "a test").start();
		}

		Remote authenticated() {
			this.connection.establish((frame) -> {
				this.messages++;
				ConnectionFairnessTests.this.backlog.added++;
			}, () -> {
			});
			return this;
		}

		Remote flooding(byte[] frame) {
			this.flood = frame;
			return this;
		}

		void send(byte[] bytes) throws IOException {
			this.channel.write(ByteBuffer.wrap(bytes));
		}

		@Override
		public SocketChannel channel() {
			return this.accepted.channel();
		}

		@Override
		public int read(ByteBuffer buffer) throws IOException {
			int read = this.accepted.read(buffer);
			while (this.flood != null && buffer.hasRemaining()) {
				buffer.put(this.flood[(int) ((this.bytesRead + read++) % this.flood.length)]);
			}
			this.bytesRead += read;
			return read;
		}

		@Override
		public boolean isDrained() {
			return this.flood == null && this.accepted.isDrained();
		}

		@Override
		public void write(ByteBuffer bytes) throws IOException {
			this.writes++;
			this.accepted.write(bytes);
		}

		@Override
		public void close() {
			this.accepted.close();
		}

	}

	@Test
	void clientStaysConnectedOnlyWhileItSendsKeepAlives() throws IOException {
		Remote client = new Remote().authenticated();
		assertThat(client.connection.selectVersion(Versions.NEWEST_PROTOCOL, ConnectionRole.CLIENT)).isNull();
		for (int i = 1; i <= 3; i++) {
			this.nanoTime.addAndGet(this.settings.silenceTimeout().toNanos());
			client.send(new byte[] { (byte) 0x82, (byte) 0x80, 0, 0, 0, 0 });
			while (client.writes < i) {
				round();
			}
			ByteBuffer echo = ByteBuffer.allocate(2);
			client.channel.read(echo);
			assertThat(echo.array()).containsExactly(0x82, 0);
		}
		assertThat(client.messages).isZero();
		assertThatItIsCutAfter(client, this.settings.silenceTimeout());
	}

}
