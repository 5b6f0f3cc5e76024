package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Random;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

import dev.viewstamped.internal.transport.KeyStores;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link TlsSocket}, on a connection in memory that takes few bytes at a time.
 */
class TlsSocketTests {

	private static SSLContext context;

	private final Wire toClient = new Wire();

	private final Wire toServer = new Wire();

	private SSLEngine clientEngine;

	private SSLEngine serverEngine;

	@BeforeAll
	static void createContext(@TempDir Path directory) throws Exception {
		Path file = directory.resolve("server.p12");
		KeyStores.create("server", file);
		KeyStore store = KeyStore.getInstance(file.toFile(), KeyStores.PASSWORD.toCharArray());
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(store, KeyStores.PASSWORD.toCharArray());
		TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		trust.init(store);
		context = SSLContext.getInstance("TLS");
		context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
	}

	@BeforeEach
	void createEngines() {
		this.clientEngine = context.createSSLEngine();
		this.serverEngine = context.createSSLEngine();
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLSv1.2", "TLSv1.3" })
	void bytesArriveThroughASocketThatTakesFewAtATime(String protocol) throws IOException {
		handshake(protocol);
		TlsSocket server = server();
		ByteBuffer sent = ByteBuffer.wrap(bytes(200_000));
		server.write(sent);
		assertThat(sent.hasRemaining()).isTrue();
		assertThat(server.flush()).isFalse();
		write(server, sent);
		assertThat(read(client(), 200_000)).isEqualTo(sent.array());
	}

	@Test
	void socketIsNotDrainedWhileItHoldsDecryptedBytes() throws IOException {
		handshake("TLSv1.3");
		write(client(), ByteBuffer.wrap(bytes(10)));
		TlsSocket server = server();
		read(server, 5);
		assertThat(server.isDrained()).isFalse();
		assertThat(server.read(ByteBuffer.allocate(100))).isEqualTo(5);
		assertThat(server.read(ByteBuffer.allocate(100))).isZero();
		assertThat(server.isDrained()).isTrue();
	}

	@Test
	void readerRespondsToKeyUpdateBetweenPartialWrites() throws IOException {
		handshake("TLSv1.3");
		TlsSocket server = server();
		TlsSocket client = client();
		ByteBuffer sent = ByteBuffer.wrap(bytes(100_000));
		server.write(sent);
		this.clientEngine.beginHandshake();
		write(client, ByteBuffer.wrap(bytes(10)));
		assertThat(read(server, 10)).isEqualTo(bytes(10));
		write(server, sent);
		assertThat(read(client, 100_000)).isEqualTo(sent.array());
	}

	@Test
	void keyUpdatesWithLittleDataBetweenThemAreRefused() throws IOException {
		handshake("TLSv1.3");
		assertThatExceptionOfType(SSLException.class).isThrownBy(() -> updateKeys(40, 1))
			.withMessageContaining("records without data");
	}

	@Test
	void keyUpdatesWithMuchDataBetweenThemAreAccepted() throws IOException {
		handshake("TLSv1.3");
		updateKeys(40, 50_000);
	}

	private void updateKeys(int times, int bytesBetween) throws IOException {
		TlsSocket server = server();
		TlsSocket client = client();
		byte[] bytes = bytes(bytesBetween);
		for (int i = 0; i < times; i++) {
			this.clientEngine.beginHandshake();
			write(client, ByteBuffer.wrap(bytes));
			assertThat(read(server, bytesBetween)).isEqualTo(bytes);
		}
	}

	@Test
	void secondHandshakeIsRefused() throws IOException {
		handshake("TLSv1.2");
		this.clientEngine.beginHandshake();
		this.clientEngine.wrap(ByteBuffer.allocate(0), this.toServer.bytes);
		assertThatExceptionOfType(SSLException.class).isThrownBy(() -> read(server(), 1))
			.withMessageContaining("another handshake");
	}

	@Test
	void alteredRecordFailsTheRead() throws IOException {
		handshake("TLSv1.3");
		client().write(ByteBuffer.wrap(bytes(10)));
		this.toServer.bytes.array()[this.toServer.bytes.position() - 1]++;
		assertThatExceptionOfType(SSLException.class).isThrownBy(() -> read(server(), 10));
	}

	@Test
	void closingEndsTheStream() throws IOException {
		handshake("TLSv1.3");
		this.clientEngine.closeOutbound();
		this.clientEngine.wrap(ByteBuffer.allocate(0), this.toServer.bytes);
		assertThat(server().read(ByteBuffer.allocate(1))).isEqualTo(-1);
	}

	private TlsSocket server() {
		return new TlsSocket(new End(this.toServer, this.toClient), this.serverEngine);
	}

	private TlsSocket client() {
		return new TlsSocket(new End(this.toClient, this.toServer), this.clientEngine);
	}

	private void handshake(String protocol) throws SSLException {
		this.clientEngine.setUseClientMode(true);
		this.clientEngine.setEnabledProtocols(new String[] { protocol });
		this.serverEngine.setUseClientMode(false);
		this.clientEngine.beginHandshake();
		for (int i = 0; i < 30; i++) {
			step(this.clientEngine, this.toClient, this.toServer);
			step(this.serverEngine, this.toServer, this.toClient);
		}
		assertThat(this.serverEngine.getSession().getProtocol()).isEqualTo(protocol);
	}

	private static void step(SSLEngine engine, Wire in, Wire out) throws SSLException {
		if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
			engine.getDelegatedTask().run();
		}
		else if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
			engine.wrap(ByteBuffer.allocate(0), out.bytes);
		}
		else {
			engine.unwrap(in.bytes.flip(), ByteBuffer.allocate(1 << 15));
			in.bytes.compact();
		}
	}

	private static byte[] read(TlsSocket socket, int length) throws IOException {
		ByteBuffer buffer = ByteBuffer.allocate(length);
		for (int reads = 0; buffer.hasRemaining(); reads++) {
			assertThat(socket.read(buffer)).isNotNegative();
			assertThat(reads).isLessThan(10_000);
		}
		return buffer.array();
	}

	private static void write(TlsSocket socket, ByteBuffer bytes) throws IOException {
		while (bytes.hasRemaining() || !socket.flush()) {
			socket.write(bytes);
		}
	}

	private static byte[] bytes(int length) {
		byte[] bytes = new byte[length];
		new Random(length).nextBytes(bytes);
		return bytes;
	}

	private static final class Wire {

		private final ByteBuffer bytes = ByteBuffer.allocate(1 << 19);

	}

	private record End(Wire in, Wire out) implements ByteSocket {

		@Override
		public int read(ByteBuffer buffer) {
			int length = transfer(this.in.bytes.flip(), buffer);
			this.in.bytes.compact();
			return length;
		}

		@Override
		public boolean isDrained() {
			return this.in.bytes.position() == 0;
		}

		@Override
		public void write(ByteBuffer bytes) {
			transfer(bytes, this.out.bytes);
		}

		private static int transfer(ByteBuffer from, ByteBuffer to) {
			int length = Math.min(1000, Math.min(from.remaining(), to.remaining()));
			to.put(from.slice(from.position(), length));
			from.position(from.position() + length);
			return length;
		}

		@Override
		public SocketChannel channel() {
			throw new UnsupportedOperationException();
		}

		@Override
		public void close() {
		}

	}

}
