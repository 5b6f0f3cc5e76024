package dev.viewstamped.internal.transport.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.thread.GroupThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.http.HttpStatus;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class PortListenerTests {

	private final GroupThreads threads = new GroupThreads();

	private final List<Socket> sockets = new ArrayList<>();

	private final PortListener listener = new PortListener(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
			null, PortListenerTests::echo, this.threads);

	PortListenerTests() throws IOException {
	}

	private static void echo(SocketExchange exchange) throws IOException {
		exchange.sendMessage(HttpStatus.OK, String.join(" ", exchange.method(), exchange.path(),
				exchange.parameters("a").toString(), new String(exchange.readBody(4), StandardCharsets.US_ASCII)));
	}

	@AfterEach
	void close() throws IOException {
		for (Socket socket : this.sockets) {
			socket.close();
		}
		this.listener.close();
		this.threads.close();
	}

	@Test
	void responseArrivesAlthoughTheBodyIsNotReadToItsEnd() throws IOException {
		assertThat(send("POST /x?a=1&b=2&a=3 HTTP/1.1\r\ncontent-length: 9\r\n\r\n123456789"))
			.startsWith("HTTP/1.1 200")
			.contains("POST /x [1, 3] 1234");
	}

	@Test
	void requestIsServedDespiteAThousandIdleConnections() throws IOException {
		for (int i = 0; i < 1000; i++) {
			connect();
		}
		assertThat(send("GET / HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 200");
		assertThat(this.sockets.get(1000 - PortListener.MAX_ANONYMOUS - 1).getInputStream().read()).isEqualTo(-1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "hello\r\n", "GET / HTTP/1.1\r\nno colon\r\n\r\n",
			"POST / HTTP/1.1\r\nContent-Length: -1\r\n\r\n", "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n" })
	void malformedRequestIsRefusedWithTheMark(String request) throws IOException {
		assertThat(send(request)).startsWith("HTTP/1.1 400").contains(Exchange.MARK_HEADER);
	}

	@Test
	void longHeadIsRefused() throws IOException {
		assertThat(send("GET /" + "a".repeat(HttpHead.MAX_REQUEST_BYTES))).contains("exceeds 8192 bytes");
	}

	@Test
	@Tag("thorough")
	void unfinishedRequestIsClosed() throws IOException {
		assertThat(send("GET / HTTP/1.1\r\n")).isEmpty();
	}

	private String send(String request) throws IOException {
		Socket socket = connect();
		socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
		return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
	}

	private Socket connect() throws IOException {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.listener.port());
		this.sockets.add(socket);
		return socket;
	}

}
