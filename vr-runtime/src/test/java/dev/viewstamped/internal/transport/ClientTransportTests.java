package dev.viewstamped.internal.transport;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.thread.GroupThreads;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class ClientTransportTests {

	private static final UUID CLIENT = UUID.randomUUID();

	private final List<AutoCloseable> resources = new ArrayList<>();

	private final Queue<Map.Entry<Integer, ClientMessage>> received = new ConcurrentLinkedQueue<>();

	private LongSupplier nanoTime = System::nanoTime;

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void messagesGoBothWays() {
		Ports ports = new Ports(2);
		TransportNode replica = node(1, ports);
		ClientTransport client = client("test", 2, "a secret", ports);
		eventually().until(() -> client.isConnected(1));
		assertThat(client.targets()).isEqualTo(2);
		assertThat(client.isConnected(0)).isFalse();
		assertThat(client.send(0, new LocatePrimary(CLIENT))).isFalse();
		assertThat(client.send(1, new LocatePrimary(CLIENT))).isTrue();
		client.flush();
		eventually().until(() -> !replica.clientMessages.isEmpty());
		long connection = replica.clientMessages.element().getKey();
		assertThat(connection).isPositive();
		assertThat(replica.clientMessages).containsExactly(Map.entry(connection, new LocatePrimary(CLIENT)));
		PrimaryLocation response = new PrimaryLocation(TransportNode.GROUP_ID, CLIENT, 0, 3, -1);
		replica.transport.reply(connection, response);
		replica.transport.flush();
		eventually().until(() -> this.received.contains(Map.entry(1, response)));
		QueryRequest large = new QueryRequest(CLIENT, 1, Consistency.STALE, 0, 1000, new byte[1 << 20]);
		assertThat(client.send(1, large)).isTrue();
		client.flush();
		eventually().until(() -> replica.clientMessages.size() == 2);
	}

	@Test
	void replicaIsNotifiedWhenConnectionCloses() {
		Ports ports = new Ports(1);
		TransportNode replica = node(0, ports);
		ClientTransport client = client("test", 1, "a secret", ports);
		eventually().until(() -> client.isConnected(0));
		client.reset();
		eventually().until(() -> replica.closedClients.contains(1L));
		eventually().until(() -> client.isConnected(0));
		client.close();
		eventually().until(() -> replica.closedClients.contains(2L));
		assertThat(replica.closedClients).containsExactly(1L, 2L);
	}

	@Test
	void clientReconnectsAfterALongSilence() {
		AtomicLong skippedNanos = new AtomicLong();
		this.nanoTime = () -> System.nanoTime() + skippedNanos.get();
		Ports ports = new Ports(1);
		TransportNode replica = node(0, ports);
		ClientTransport client = client("test", 1, "a secret", ports);
		eventually().until(() -> client.isConnected(0));
		eventually().until(() -> {
			skippedNanos.addAndGet(Duration.ofMinutes(1).toNanos());
			return replica.closedClients.contains(1L);
		});
		eventually().until(() -> client.isConnected(0));
	}

	@Test
	void clientWithAnotherSecretIsUnauthorized() {
		Ports ports = new Ports(1);
		node(0, ports);
		ClientTransport client = client("test", 1, "another", ports);
		awaitCondition(client, Code.UNAUTHORIZED);
		assertThat(client.isConnected(0)).isFalse();
	}

	@Test
	void clientOfAnotherGroupIsRefused() {
		Ports ports = new Ports(1);
		node(0, ports);
		awaitCondition(client("other", 1, "a secret", ports), Code.GROUP_MISMATCH);
	}

	@Test
	void addressListNeedNotMatchMemberList() {
		Ports ports = new Ports(3);
		TransportNode first = node(1, ports);
		TransportNode second = node(2, ports);
		Ports own = new Ports(4);
		own.set(0, second.port);
		own.set(1, first.port);
		own.set(2, second.port);
		ClientTransport client = client("test", 4, "a secret", own);
		eventually().until(() -> client.isConnected(0) && client.isConnected(1) && client.isConnected(2));
		assertThat(client.condition()).isNull();
		assertThat(client.targets()).isEqualTo(4);
		assertThat(IntStream.range(0, 4).map(client::memberId)).containsExactly(2, 1, 2, -1);
		eventually().untilAsserted(() -> assertThat(client.connections()).containsExactly(
				new ConnectionReport(2, "localhost:" + second.port, true, null),
				new ConnectionReport(1, "localhost:" + first.port, true, null),
				new ConnectionReport(2, "localhost:" + second.port, true, null),
				new ConnectionReport(-1, "localhost:0", false, "address not known yet")));
		assertThat(client.send(0, new LocatePrimary(CLIENT))).isTrue();
		client.flush();
		eventually().until(() -> !second.clientMessages.isEmpty());
		PrimaryLocation response = new PrimaryLocation(TransportNode.GROUP_ID, CLIENT, 0, 4, 1);
		second.transport.reply(second.clientMessages.element().getKey(), response);
		second.transport.flush();
		eventually().until(() -> this.received.contains(Map.entry(0, response)));
		assertThat(first.clientMessages).isEmpty();
	}

	@Test
	void followedMembersAreTargetsUntilRemoved() {
		Ports ports = new Ports(3);
		TransportNode first = node(0, ports);
		TransportNode second = node(1, ports);
		TransportNode third = node(2, ports);
		Ports seeds = new Ports(1);
		seeds.set(0, first.port);
		ClientTransport client = client("test", 1, "a secret", seeds);
		client.updateTargets(List.of(first.member(), second.member()));
		eventually().until(() -> client.isConnected(0) && client.isConnected(1));
		assertThat(IntStream.range(0, client.targets()).map(client::memberId)).containsExactly(0, 1);
		client.updateTargets(List.of(second.member(), third.member()));
		eventually().until(() -> client.isConnected(2));
		assertThat(client.isConnected(0)).as("a seed address is retained").isTrue();
		assertThat(client.isConnected(1)).isTrue();
		client.updateTargets(List.of(third.member()));
		assertThat(client.isConnected(1)).isFalse();
		assertThat(client.send(1, new LocatePrimary(CLIENT))).isFalse();
		assertThat(client.targets()).isEqualTo(3);
		assertThat(client.connections()).extracting(ConnectionReport::memberId).containsExactly(0, 2);
		eventually().until(() -> second.closedClients.size() == 1);
		client.updateTargets(List.of(third.member(), second.member()));
		eventually().until(() -> client.isConnected(1));
		assertThat(client.memberId(1)).isEqualTo(1);
		assertThat(client.targets()).isEqualTo(3);
		assertThat(client.send(1, new LocatePrimary(CLIENT))).isTrue();
		client.flush();
		eventually().until(() -> second.clientMessages.size() == 1);
		PrimaryLocation response = new PrimaryLocation(TransportNode.GROUP_ID, CLIENT, 1, 4, 1);
		second.transport.reply(second.clientMessages.element().getKey(), response);
		second.transport.flush();
		eventually().until(() -> this.received.contains(Map.entry(1, response)));
	}

	@Test
	void connectionReportsExplainUnreachableMembers() {
		Ports ports = new Ports(2);
		TransportNode replica = node(0, ports);
		replica.close();
		ClientTransport client = client("test", 2, "a secret", ports);
		eventually().untilAsserted(() -> assertThat(client.connections()).containsExactly(
				new ConnectionReport(-1, "localhost:" + replica.port, false, "connection refused"),
				new ConnectionReport(-1, "localhost:0", false, "address not known yet")));
	}

	private TransportNode node(int memberId, Ports ports) {
		TransportNode node = new TransportNode(TransportNode.settings(memberId, ports.peers().size()), ports);
		this.resources.add(node);
		ports.set(memberId, node.port);
		node.transport.start();
		return node;
	}

	private ClientTransport client(String group, int members, @Nullable String secret, Ports ports) {
		TransportSettings settings = TransportNode.settings(group, TransportSettings.NO_MEMBER, members, secret);
		ClientTransport client = new ClientTransport(settings, ports, new Recorder(), SocketLoop.SELECTOR,
				new SecureRandom(), this.nanoTime, new GroupThreads());
		this.resources.add(client);
		client.start();
		return client;
	}

	private static void awaitCondition(ClientTransport client, Code code) {
		eventually().untilAsserted(
				() -> assertThat(client.condition()).isNotNull().extracting(Condition::code).isEqualTo(code));
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

	private final class Recorder implements ClientTransportListener {

		@Override
		public boolean onMessage(int target, ClientMessage message) {
			return ClientTransportTests.this.received.add(Map.entry(target, message));
		}

	}

}
