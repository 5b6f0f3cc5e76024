package dev.viewstamped.internal.io.transport;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ReservedThreadsProtocolTests {

	private static final int THREADS = 2;

	private final List<AutoCloseable> resources = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	@Tag("slow")
	void memberGetsInWhileCallersHoldAllThreads() throws Exception {
		Ports ports = new Ports(2);
		TransportNode first = node(0, ports);
		CountDownLatch held = new CountDownLatch(THREADS);
		CountDownLatch released = new CountDownLatch(1);
		this.resources.add(0, released::countDown);
		first.onRequest = () -> {
			held.countDown();
			Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> released.getCount() == 0);
		};
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + first.port + "/application"))
			.build();
		for (int i = 0; i < THREADS; i++) {
			HttpClient.newHttpClient().sendAsync(request, BodyHandlers.discarding());
		}
		assertThat(held.await(30, TimeUnit.SECONDS)).isTrue();
		TransportNode second = node(1, ports);
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> first.transport.links().get(0).connected() && second.transport.links().get(0).connected());
	}

	@Test
	void onlyWholeRequestsOfMembersHaveReservedThreads() {
		String member = request("ws://localhost:1/context/vr/peer");
		assertThat(ReservedThreadsProtocol.isMember(member)).isTrue();
		assertThat(ReservedThreadsProtocol.isMember(member.substring(0, member.length() - 1))).isFalse();
		assertThat(ReservedThreadsProtocol.isMember(request("ws://localhost:1/vr/client"))).isFalse();
		assertThat(ReservedThreadsProtocol.isMember("")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Content-Length: 9", "transfer-encoding: chunked" })
	void requestWithBodyHasNoReservedThread(String header) {
		String member = request("ws://localhost:1/vr/peer");
		assertThat(ReservedThreadsProtocol.isMember(member.replace("Connection: Upgrade", header))).isFalse();
	}

	private static String request(String endpoint) {
		return StandardCharsets.US_ASCII
			.decode(new WebSocketUpgrade(URI.create(endpoint), ProtocolRange.SPOKEN, new SecureRandom()).request())
			.toString();
	}

	private TransportNode node(int memberId, Ports ports) {
		TransportNode node = new TransportNode(TransportNode.settings(memberId, 2), ports,
				"server.tomcat.threads.max=" + THREADS, "server.tomcat.connection-timeout=5m");
		this.resources.add(node);
		ports.set(memberId, node.port);
		node.transport.start();
		return node;
	}

}
