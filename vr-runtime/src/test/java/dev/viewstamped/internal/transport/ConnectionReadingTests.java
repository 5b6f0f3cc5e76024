package dev.viewstamped.internal.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.internal.protocol.message.PrepareOk;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the threads that read from connections.
 */
class ConnectionReadingTests {

	private final List<AutoCloseable> resources = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	@Tag("slow")
	void connectionPreservesMessageOrder() {
		Ports ports = new Ports(2);
		TransportNode first = start(0, ports);
		TransportNode second = start(1, ports);
		awaitConnected(first);
		for (int i = 0; i < 20_000; i++) {
			first.transport.send(1, TransportNode.message(0, i));
			if (i % 100 == 99) {
				first.transport.flush();
			}
		}
		eventually().until(() -> second.hasReceived(0, 19_999));
		assertThat(second.peerMessages).extracting((message) -> ((PrepareOk) message).opNumber()).isSorted();
		assertThat(second.peerMessages).hasSize(20_000);
	}

	private TransportNode start(int memberId, Ports ports) {
		TransportNode node = new TransportNode(TransportNode.settings(memberId, 2), ports);
		this.resources.add(node);
		ports.set(memberId, node.port);
		node.transport.start();
		return node;
	}

	private static void awaitConnected(TransportNode node) {
		eventually().until(() -> node.transport.connections().get(0).connected());
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

}
