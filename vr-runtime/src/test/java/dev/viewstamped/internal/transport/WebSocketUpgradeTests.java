package dev.viewstamped.internal.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

import dev.viewstamped.internal.transport.http.HttpHead;
import dev.viewstamped.internal.transport.websocket.ChannelSocket;
import dev.viewstamped.internal.transport.websocket.MemorySocket;
import dev.viewstamped.internal.transport.websocket.TlsSocket;
import dev.viewstamped.internal.transport.websocket.WebSocketInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class WebSocketUpgradeTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			ws  | 401 |                  | That server has no endpoint at '/shop/vr/peer'
			wss | 404 |                  | that both sides have vr.transport.secret=
			ws  | 302 | /login           | That server has no endpoint at '/shop/vr/peer'
			wss | 302 | https://a/login  | That server has no endpoint at '/shop/vr/peer'
			ws  | 302 | https://a/vr     | set 'vr.transport.ssl-bundle' in this application
			ws  | 400 |                  | set 'vr.transport.ssl-bundle' in this application
			ws  | 404 |                  | That server has no endpoint at '/shop/vr/peer'
			""")
	void refusalIncludesItsRemedy(String scheme, String status, String location, String remedy) {
		String response = "HTTP/1.1 " + status + " \r\n" + ((location != null) ? "location: " + location + "\r\n" : "")
				+ "\r\n";
		assertThatExceptionOfType(ConnectFailedException.class)
			.isThrownBy(() -> upgrade(scheme).readResponse(input(response)))
			.withMessageStartingWith("WebSocket upgrade failed: HTTP status " + status + ". ")
			.withMessageContaining(remedy);
	}

	@ParameterizedTest
	@CsvSource({ "wss, 400", "ws, 503" })
	void refusalForOtherReasonsHasNoRemedy(String scheme, String status) {
		assertThatExceptionOfType(ConnectFailedException.class)
			.isThrownBy(() -> upgrade(scheme).readResponse(input("HTTP/1.1 " + status + "\r\n\r\n")))
			.withMessage("WebSocket upgrade failed: HTTP status " + status);
	}

	@Test
	void interimResponsesAreSkipped() throws Exception {
		WebSocketUpgrade upgrade = upgrade("ws");
		String key = StandardCharsets.US_ASCII.decode(upgrade.request())
			.toString()
			.replaceAll("(?s).*Key: (\\S+).*", "$1");
		WebSocketInput.Source in = input("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n"
				+ "HTTP/1.1 101 Switching Protocols\r\nSec-WebSocket-Accept: " + WebSocketUpgrade.accept(key)
				+ "\r\n\r\nrest");
		upgrade.readResponse(in);
		assertThat(HttpHead.readContent(in, 4)).asString().isEqualTo("rest");
	}

	@Test
	void plainResponseToTlsIncludesRemedy() throws Exception {
		SSLEngine engine = SSLContext.getDefault().createSSLEngine();
		engine.setUseClientMode(true);
		ByteBuffer response = StandardCharsets.US_ASCII.encode("HTTP/1.1 400 Bad Request\r\n\r\n");
		try (ServerSocketChannel server = ServerSocketChannel.open()
			.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
				SocketChannel channel = SocketChannel.open(server.getLocalAddress())) {
			TlsSocket socket = new TlsSocket(new ChannelSocket(channel, response, Runnable::run), engine);
			assertThatExceptionOfType(SSLException.class).isThrownBy(socket::handshake)
				.satisfies((ex) -> assertThat(ConnectHints.ofTls(ex)).contains("does not use TLS"));
		}
		assertThat(ConnectHints.ofTls(new SSLException("Another failure"))).isEmpty();
	}

	@Test
	void untrustedCertificateIncludesRemedy() {
		SSLException failure = new SSLHandshakeException("Rejected");
		assertThat(ConnectHints.ofTls(failure)).isEmpty();
		failure.initCause(new CertificateException(new CertPathBuilderException()));
		assertThat(ConnectHints.ofTls(failure)).contains("must trust that certificate");
	}

	private static WebSocketUpgrade upgrade(String scheme) {
		return new WebSocketUpgrade(URI.create(scheme + "://a:1/shop/vr/peer"), new SplittableRandom(1));
	}

	private static WebSocketInput.Source input(String response) {
		return MemorySocket.of(response.getBytes(StandardCharsets.US_ASCII))::read;
	}

	@ParameterizedTest
	@CsvSource({ "ws://vr_node_1:8080/vr,vr_node_1,8080,vr-node-1:8080", "wss://a-b.c/vr,a-b.c,-1,a-b.c",
			"ws://[::1]:8080/vr,::1,8080,[::1]:8080" })
	void hostHeaderUsesFormThatEveryServerAccepts(URI endpoint, String host, int port, String header) {
		assertThat(HostAndPort.of(endpoint)).isEqualTo(new HostAndPort(host, port));
		WebSocketUpgrade upgrade = new WebSocketUpgrade(endpoint, RandomGenerator.getDefault());
		assertThat(StandardCharsets.US_ASCII.decode(upgrade.request()).toString())
			.contains("\r\nHost: " + header + "\r\n");
	}

}
