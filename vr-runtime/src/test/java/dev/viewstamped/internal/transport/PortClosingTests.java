package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@Timeout(60)
@Tag("thorough")
class PortClosingTests {

	@Test
	void connectionsInTheBacklogAreServedWhenThePortCloses() throws Exception {
		CountDownLatch arrived = new CountDownLatch(1);
		List<Socket> callers = new ArrayList<>();
		try (TransportNode node = new TransportNode(TransportNode.settings(0, 1), new Ports(1),
				"server.tomcat.max-connections=1")) {
			node.onRequest = arrived::countDown;
			callers.add(call(node));
			assertThat(arrived.await(30, TimeUnit.SECONDS)).isTrue();
			// Tomcat is at its connection limit, so these connections wait in the accept
			// queue
			for (int i = 0; i < 5; i++) {
				callers.add(call(node));
			}
			node.closePort();
			for (Socket caller : callers) {
				assertThat(new String(caller.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
					.isEqualTo("HTTP/1.1 200");
			}
		}
		finally {
			for (Socket caller : callers) {
				caller.close();
			}
		}
	}

	private static Socket call(TransportNode node) throws IOException {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port);
		socket.getOutputStream()
			.write("GET /application HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
		return socket;
	}

}
