package dev.viewstamped.internal.transport.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayDeque;
import java.util.Queue;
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
	void offeredBytesRemainUntilTheirRecordsAreSent(String protocol) throws IOException {
		handshake(protocol);
		TlsSocket server = server();
		ByteBuffer sent = ByteBuffer.wrap(bytes(200_000));
		server.offer(sent);
		assertThat(sent.position()).isZero();
		for (int i = 0; i < 100; i++) {
			server.offer(sent);
		}
		assertThat(sent.position()).isPositive();
		server.write(sent);
		assertThat(read(client(), 200_000)).isEqualTo(sent.array());
	}

	@Test
	void readerRespondsToKeyUpdateBetweenPartialWrites() throws IOException {
		handshake("TLSv1.3");
		TlsSocket server = server();
		TlsSocket client = client();
		ByteBuffer sent = ByteBuffer.wrap(bytes(5000));
		server.offer(sent);
		this.clientEngine.beginHandshake();
		client.write(ByteBuffer.wrap(bytes(10)));
		assertThat(read(server, 10)).isEqualTo(bytes(10));
		server.write(sent);
		server.write(ByteBuffer.wrap(bytes(20)));
		assertThat(read(client, 5000)).isEqualTo(sent.array());
		assertThat(read(client, 20)).isEqualTo(bytes(20));
	}

	@Test
	void writerMayRespondToKeyUpdateBeforeTheReader() throws IOException {
		handshake("TLSv1.3");
		TlsSocket server = server();
		TlsSocket client = client();
		this.clientEngine.beginHandshake();
		client.write(ByteBuffer.wrap(bytes(10)));
		this.toClient.beforeWrite.add(() -> server.write(ByteBuffer.wrap(bytes(20))));
		assertThat(read(server, 10)).isEqualTo(bytes(10));
		assertThat(read(client, 20)).isEqualTo(bytes(20));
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
		while (buffer.hasRemaining()) {
			assertThat(socket.read(buffer)).isPositive();
		}
		return buffer.array();
	}

	private static byte[] bytes(int length) {
		byte[] bytes = new byte[length];
		new Random(length).nextBytes(bytes);
		return bytes;
	}

	private interface Write {

		void run() throws IOException;

	}

	private static final class Wire {

		private final ByteBuffer bytes = ByteBuffer.allocate(1 << 19);

		/** Runs within the next write, as another thread could just before it. */
		private final Queue<Write> beforeWrite = new ArrayDeque<>();

	}

	private record End(Wire in, Wire out) implements ByteSocket {

		@Override
		public int read(ByteBuffer buffer) {
			int length = transfer(this.in.bytes.flip(), buffer);
			this.in.bytes.compact();
			return (length > 0) ? length : -1;
		}

		@Override
		public void offer(ByteBuffer bytes) {
			transfer(bytes, this.out.bytes);
		}

		private static int transfer(ByteBuffer from, ByteBuffer to) {
			int length = Math.min(1000, Math.min(from.remaining(), to.remaining()));
			to.put(from.slice(from.position(), length));
			from.position(from.position() + length);
			return length;
		}

		@Override
		public void write(ByteBuffer bytes) throws IOException {
			if (!this.out.beforeWrite.isEmpty()) {
				this.out.beforeWrite.remove().run();
			}
			this.out.bytes.put(bytes);
		}

		@Override
		public void close() {
		}

	}

}
