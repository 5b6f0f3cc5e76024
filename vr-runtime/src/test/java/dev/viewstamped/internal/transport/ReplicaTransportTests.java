package dev.viewstamped.internal.transport;

import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class ReplicaTransportTests {

	private final List<AutoCloseable> resources = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void messagesFlowBetweenAllMembers() {
		Ports ports = new Ports(3);
		List<TransportNode> nodes = List.of(start(0, ports), start(1, ports), start(2, ports));
		eventually().untilAsserted(() -> {
			for (int from = 0; from < 3; from++) {
				for (int to = 0; to < 3; to++) {
					if (from != to) {
						nodes.get(from).send(to, 10 + from);
						assertThat(nodes.get(to).hasReceived(from, 10 + from)).isTrue();
					}
				}
			}
		});
		eventually()
			.untilAsserted(() -> assertThat(nodes.get(0).transport.connections()).extracting(ConnectionReport::problem)
				.containsExactly(null, null));
		assertThat(nodes.get(0).transport.condition()).isNull();
		assertThat(nodes.get(0).transport.counters().received()).isPositive();
		assertThat(nodes.get(0).transport.counters().malformed()).isZero();
	}

	@Test
	void connectionReportsExplainUnreachablePeer() {
		Ports ports = new Ports(3);
		TransportNode first = start(0, ports);
		TransportNode second = start(1, ports);
		awaitUp(first, 1);
		second.close();
		eventually().untilAsserted(() -> assertThat(first.transport.connections()).containsExactly(
				new ConnectionReport(1, "localhost:" + second.port, false, "connection refused"),
				new ConnectionReport(2, "localhost:0", false, "address not known yet")));
		eventually().untilAsserted(() -> assertThat(first.gone).containsExactly(1));
	}

	@Test
	@Tag("slow")
	void connectionReportsShowHowLongPeerHasBeenSilent() throws Exception {
		Ports ports = new Ports(2);
		try (ServerSocket silent = new ServerSocket(0)) {
			ports.set(1, silent.getLocalPort());
			TransportNode first = start(0, ports);
			eventually().until(() -> String.valueOf(problem(first)).startsWith("no answer for"));
			first.advance(Duration.ofMinutes(10));
			eventually().untilAsserted(() -> assertThat(problem(first)).startsWith("no answer for 6"));
		}
	}

	@Test
	void connectionReportsShowThatAddressIsNotAReplica() {
		Ports ports = new Ports(2);
		TransportNode first = start(0, ports);
		MemberAddresses elsewhere = () -> List.of(ports.peers().get(0),
				URI.create("ws://localhost:" + first.port + "/other"));
		TransportNode second = node(TransportNode.settings(0, 2), elsewhere);
		second.transport.start();
		eventually().untilAsserted(
				() -> assertThat(second.transport.connections().get(0).problem()).contains("HTTP status 404"));
	}

	@Test
	void addressLookupFailureDoesNotStopConnectAttempts() {
		Ports ports = new Ports(2);
		AtomicBoolean broken = new AtomicBoolean();
		MemberAddresses addresses = () -> {
			if (broken.get()) {
				throw new IllegalStateException("no addresses today");
			}
			return ports.peers();
		};
		TransportNode first = node(TransportNode.settings(0, 2), addresses);
		ports.set(0, first.port);
		broken.set(true);
		first.transport.start();
		eventually().untilAsserted(() -> assertThat(first.transport.connections().get(0).problem())
			.isEqualTo("cannot connect: no addresses today"));
		broken.set(false);
		start(1, ports);
		awaitUp(first, 1);
	}

	@Test
	void mismatchedSecretIsUnauthorized() {
		Ports ports = new Ports(2);
		TransportNode first = start(TransportNode.settings("test", 0, 2, "a secret"), ports, ports);
		TransportNode second = start(TransportNode.settings("test", 1, 2, "another"), ports, ports);
		awaitCondition(first, Code.UNAUTHORIZED, "localhost:" + second.port,
				"Set the same vr.transport.secret on all members");
		awaitCondition(second, Code.UNAUTHORIZED, "localhost:" + first.port, "vr.transport.secret");
		assertThat(first.transport.connections().get(0).connected()).isFalse();
		assertThat(first.transport.connections().get(0).problem()).startsWith("handshake refused: ");
		assertThat(first.transport.counters().malformed()).isPositive();
	}

	@Test
	void secretAtOneEndOnlyIsUnauthorized() {
		Ports ports = new Ports(2);
		TransportNode first = start(TransportNode.settings("test", 0, 2, "a secret"), ports, ports);
		TransportNode second = start(TransportNode.settings("test", 1, 2, null), ports, ports);
		awaitCondition(first, Code.UNAUTHORIZED, "vr.transport.secret");
		awaitCondition(second, Code.UNAUTHORIZED, "vr.transport.secret");
	}

	@Test
	void connectionsSucceedWithoutSecret() {
		Ports ports = new Ports(2);
		TransportNode first = start(TransportNode.settings("test", 0, 2, null), ports, ports);
		TransportNode second = start(TransportNode.settings("test", 1, 2, null), ports, ports);
		awaitUp(first, 1);
		awaitUp(second, 0);
	}

	@Test
	void mismatchedGroupIsRefused() {
		Ports ports = new Ports(2);
		TransportNode first = start(TransportNode.settings("a", 0, 2, "s"), ports, ports);
		TransportNode second = start(TransportNode.settings("b", 1, 2, "s"), ports, ports);
		awaitCondition(first, Code.GROUP_MISMATCH, "'a'", "'b'", "Set vr.group");
		awaitCondition(second, Code.GROUP_MISMATCH, "'a'", "'b'", "Set vr.group");
	}

	@Test
	void mismatchedMemberListIsRefused() {
		Ports ports = new Ports(3);
		Ports others = new Ports(3);
		others.set(2, 1);
		ports.set(2, 2);
		TransportNode first = node(TransportNode.settings(0, 3), ports);
		TransportNode second = node(TransportNode.settings(1, 3), others);
		ports.set(0, first.port);
		ports.set(1, second.port);
		others.set(0, first.port);
		others.set(1, second.port);
		first.transport.start();
		second.transport.start();
		for (TransportNode node : List.of(first, second)) {
			awaitCondition(node, Code.MEMBER_MISMATCH, "vr.members=" + ports.describe(),
					"vr.members=" + others.describe(), "Set vr.members to the same list on all replicas");
		}
		others.set(2, 2);
		awaitUp(first, 1);
		eventually().untilAsserted(() -> assertThat(first.transport.condition()).isNull());
	}

	@Test
	@Tag("thorough")
	void unexpectedMemberIdIsRefused() {
		Ports ports = new Ports(3);
		TransportNode first = start(0, ports);
		TransportNode second = start(TransportNode.settings(2, 3), ports, 1);
		awaitCondition(first, Code.MEMBER_MISMATCH, "Expected member 1 at localhost:" + second.port,
				"but found member 2", "vr.member-id");
		awaitCondition(second, Code.MEMBER_MISMATCH, "Expected member 1 at localhost:" + second.port,
				"but found member 2");
	}

	@Test
	void duplicateMemberIsRefusedWhileOriginalResponds() {
		Ports ports = new Ports(3);
		TransportNode first = start(0, ports);
		TransportNode second = start(1, ports);
		awaitUp(first, 1);
		awaitUp(second, 0);
		TransportNode duplicate = node(TransportNode.settings(1, 3), ports);
		duplicate.transport.start();
		awaitCondition(duplicate, Code.MEMBER_MISMATCH,
				"Member ID 1 is in use by the process at localhost:" + second.port,
				"Give this process a different vr.member-id, or stop the other process");
		assertThat(duplicate.superseded).isEmpty();
		first.send(1, 5);
		eventually().until(() -> second.hasReceived(0, 5));
		assertThat(duplicate.peerMessages).isEmpty();
		assertThat(first.transport.condition()).isNull();
		assertThat(second.superseded).isEmpty();
	}

	@Test
	void oldProcessIsNotifiedWhenNewProcessTakesOverItsAddress() {
		Ports ports = new Ports(2);
		Ports oldPorts = new Ports(2);
		TransportNode first = start(0, ports);
		TransportNode old = node(TransportNode.settings(1, 2), oldPorts);
		oldPorts.set(0, first.port);
		oldPorts.set(1, old.port);
		ports.set(1, old.port);
		old.transport.setGroup(new Identity.Group(TransportNode.GROUP_ID, false));
		old.transport.start();
		awaitUp(first, 1);
		awaitUp(old, 0);
		TransportNode next = node(TransportNode.settings(1, 2), ports);
		ports.set(1, next.port);
		oldPorts.set(1, next.port);
		next.transport.start();
		awaitUp(next, 0);
		eventually().untilAsserted(() -> assertThat(old.superseded).hasSize(1));
		assertThat(old.superseded.peek()).contains("Member ID 1 is in use by the process at localhost:" + next.port);
		assertThat(next.superseded).isEmpty();
		eventually().untilAsserted(() -> {
			first.send(1, 6);
			assertThat(next.hasReceived(0, 6)).isTrue();
		});
	}

	/**
	 * A connection attempt to the unresponsive old address is still in progress when the
	 * new process connects.
	 */
	@Test
	void inboundConnectionFromNewAddressTriggersImmediateReconnect() throws Exception {
		Ports ports = new Ports(2);
		try (ServerSocket silent = new ServerSocket(0)) {
			ports.set(1, silent.getLocalPort());
			TransportSettings longTimeout = new TransportSettings("test", 0, UUID.randomUUID(), 2,
					new SharedSecret("a secret"), new SharedSecret("a secret"), null, 1 << 20, 1 << 22,
					Duration.ofMinutes(5));
			TransportNode first = start(longTimeout, ports, ports);
			try (Socket unanswered = silent.accept()) {
				TransportNode second = start(1, ports);
				awaitUp(first, 1);
				awaitUp(second, 0);
				assertThat(unanswered.isClosed()).isFalse();
			}
		}
	}

	@Test
	void restartedProcessIsAccepted() {
		Ports ports = new Ports(2);
		TransportNode first = start(0, ports);
		TransportNode second = start(1, ports);
		awaitUp(first, 1);
		second.close();
		TransportNode again = start(1, ports);
		awaitUp(first, 1);
		awaitUp(again, 0);
		assertThat(again.transport.condition()).isNull();
	}

	@Test
	void messageWithWrongSenderClosesConnection() {
		Ports ports = new Ports(2);
		TransportNode first = start(0, ports);
		TransportNode second = start(1, ports);
		awaitConnected(first);
		first.transport.send(1, new PrepareOk(new Header(TransportNode.GROUP_ID, 0, 0, 1, 1), 5));
		first.transport.flush();
		eventually().until(() -> second.transport.counters().malformed() == 1);
		assertThat(second.peerMessages).isEmpty();
		eventually().untilAsserted(() -> {
			first.send(1, 6);
			assertThat(second.hasReceived(0, 6)).isTrue();
		});
	}

	@Test
	@Tag("slow")
	@Tag("thorough")
	void silentConnectionIsReestablished() {
		Ports ports = new Ports(2);
		TransportNode first = start(0, ports);
		TransportNode second = start(1, ports);
		awaitConnected(first);
		first.send(1, 1);
		eventually().until(() -> second.hasReceived(0, 1));
		second.advance(Duration.ofSeconds(3));
		eventually().until(() -> String.valueOf(problem(second)).startsWith("no answer for"));
		second.advance(Duration.ofSeconds(10));
		eventually().until(() -> problem(second) == null);
		eventually().untilAsserted(() -> {
			first.send(1, 2);
			assertThat(second.hasReceived(0, 2)).isTrue();
		});
	}

	@Test
	void resetDropsConnectionsAndReconnects() {
		Ports ports = new Ports(2);
		TransportNode first = start(0, ports);
		TransportNode second = start(1, ports);
		awaitUp(first, 1);
		awaitUp(second, 0);
		first.transport.send(1, TransportNode.message(0, 1));
		first.transport.reset();
		first.transport.flush();
		eventually().untilAsserted(() -> {
			first.send(1, 2);
			second.send(0, 3);
			assertThat(second.hasReceived(0, 2)).isTrue();
			assertThat(first.hasReceived(1, 3)).isTrue();
		});
		assertThat(second.hasReceived(0, 1)).isFalse();
		assertThat(first.transport.counters().dropped()).isPositive();
	}

	@Test
	void sendToAnUnknownMemberIsDropped() {
		Ports ports = new Ports(2);
		TransportNode first = start(0, ports);
		first.send(1, 1);
		first.send(7, 1);
		first.transport.reply(99, new LocatePrimary(UUID.randomUUID()));
		assertThat(first.transport.counters().dropped()).isEqualTo(3);
	}

	private TransportNode start(int memberId, Ports ports) {
		return start(TransportNode.settings(memberId, ports.peers().size()), ports, ports);
	}

	private TransportNode start(TransportSettings settings, Ports ports, Ports known) {
		TransportNode node = node(settings, ports);
		known.set(settings.memberId(), node.port);
		node.transport.start();
		return node;
	}

	private TransportNode start(TransportSettings settings, Ports ports, int index) {
		TransportNode node = node(settings, ports);
		ports.set(index, node.port);
		node.transport.start();
		return node;
	}

	private TransportNode node(TransportSettings settings, MemberAddresses ports) {
		TransportNode node = new TransportNode(settings, ports);
		this.resources.add(node);
		return node;
	}

	private static void awaitConnected(TransportNode node) {
		eventually().until(() -> node.transport.connections().get(0).connected());
	}

	private static @Nullable String problem(TransportNode node) {
		return node.transport.connections().get(0).problem();
	}

	private static void awaitUp(TransportNode node, int memberId) {
		eventually().untilAsserted(
				() -> assertThat(node.transport.connections()).filteredOn((report) -> report.memberId() == memberId)
					.allMatch((report) -> report.connected() && report.problem() == null));
	}

	private static void awaitCondition(TransportNode node, Code code, String... texts) {
		eventually().untilAsserted(() -> {
			Condition condition = node.transport.condition();
			assertThat(condition).isNotNull();
			assertThat(condition).extracting(Condition::code).isEqualTo(code);
			assertThat(condition).extracting(ConditionMessages::of, as(InstanceOfAssertFactories.STRING))
				.contains(texts);
		});
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

}
