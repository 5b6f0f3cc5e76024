package dev.viewstamped.internal.transport;

import java.net.URI;
import java.security.Principal;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.socket.WebSocketExtension;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.RequestUpgradeStrategy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for connections between processes that support different protocol versions.
 */
@Tag("slow")
class ConnectionVersionTests {

	private static final int NEWEST = Versions.NEWEST_PROTOCOL;

	private static final ProtocolRange OLD = new ProtocolRange(9, 9);

	private static final ProtocolRange LATER = new ProtocolRange(NEWEST + 1, NEWEST + 2);

	private static final Build BUILD = new Build(new Versions(NEWEST, 3), "1.4.2");

	private final Ports ports = new Ports(2);

	private final List<AutoCloseable> resources = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void connectionUsesNewestCommonVersion(boolean takesOver) {
		TransportNode first = start(0, ProtocolRange.SUPPORTED,
				takesOver ? new ConnectionUpgradeStrategy(new TomcatSocketTakeover())
						: new IncompatibleTomcatTests.ChangedTomcat());
		TransportNode second = start(1, ProtocolRange.SUPPORTED,
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		awaitPing(first, second, BUILD);
		awaitPing(second, first, BUILD);
	}

	@Test
	void connectionToOlderProcessCarriesOnlySupportedMessages() {
		TransportNode first = start(0, ProtocolRange.SUPPORTED,
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		TransportNode second = start(1, OLD, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		awaitPing(first, second, Build.OLDEST);
		awaitPing(second, first, Build.OLDEST);
		long dropped = first.transport.counters().dropped();
		Entry upgrade = new Entry(0, 0, 1, 1, Operation.UPGRADE, new UUID(1, 2), 0, 0, 0, new byte[0]);
		first.transport.send(1, new Prepare(new Header(TransportNode.GROUP_ID, 0, 0, 0, 1), false, CrashVector.of(),
				Viewstamp.ZERO, 0, List.of(upgrade)));
		first.send(1, 5);
		eventually().until(() -> second.hasReceived(0, 5));
		assertThat(second.peerMessages).noneMatch(Prepare.class::isInstance);
		assertThat(first.transport.counters().dropped()).isEqualTo(dropped + 1);
	}

	@Test
	void proxyThatDropsTheSubprotocolDoesNotLowerTheVersion() {
		TransportNode first = start(0, ProtocolRange.SUPPORTED, new SubprotocolDroppingProxy());
		TransportNode second = start(1, ProtocolRange.SUPPORTED, new SubprotocolDroppingProxy());
		first.transport.requireProtocol(NEWEST);
		awaitPing(first, second, BUILD);
		awaitPing(second, first, BUILD);
	}

	@Test
	void olderMemberIsRefusedAfterUpgrade() {
		TransportNode first = start(0, ProtocolRange.SUPPORTED,
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		TransportNode second = start(1, OLD, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		awaitPing(first, second, Build.OLDEST);
		awaitPing(second, first, Build.OLDEST);
		first.transport.requireProtocol(NEWEST);
		for (TransportNode node : List.of(first, second)) {
			eventually().untilAsserted(() -> assertThat(node.transport.connections()).singleElement()
				.isEqualTo(new ConnectionReport(node == first ? 1 : 0,
						"localhost:" + (node == first ? second : first).port, false,
						"handshake refused: Protocol version 9 is not compatible with this group, which uses version "
								+ NEWEST + ". Run the same release as the other members, or a later one")));
		}
		assertThat(first.transport.condition()).isNull();
		Condition outdated = new Condition.ConnectionRefused(Code.OUTDATED,
				"Protocol version 9 is not compatible with this group, which uses version " + NEWEST
						+ ". Run the same release as the other members, or a later one");
		eventually().until(() -> outdated.equals(second.transport.condition()));
	}

	@ParameterizedTest
	@EnumSource(names = { "PROBE", "JOINING" })
	void olderJoiningProcessIsRefusedAfterUpgrade(ConnectionRole role) {
		TransportNode first = start(0, ProtocolRange.SUPPORTED,
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		first.transport.requireProtocol(NEWEST);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> connect(first, role).outcome().join())
			.havingCause()
			.withMessageContaining(
					"Protocol version 9 is not compatible with this group, which uses version " + NEWEST);
	}

	@Test
	void olderClientStillWorksAfterUpgrade() {
		TransportNode first = start(0, ProtocolRange.SUPPORTED,
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		OutboundConnection before = connect(first, ConnectionRole.CLIENT);
		assertThat(before.outcome().join().memberId()).isZero();
		first.transport.requireProtocol(NEWEST);
		assertThat(connect(first, ConnectionRole.CLIENT).outcome().join().memberId()).isZero();
		assertThat(first.closedClients).isEmpty();
	}

	@Test
	void bothSidesReportMissingCommonVersion() {
		TransportNode first = start(0, ProtocolRange.SUPPORTED,
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		TransportNode second = start(1, LATER, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		for (TransportNode node : List.of(first, second)) {
			eventually().untilAsserted(() -> assertThat(node.transport.connections().get(0).problem())
				.contains(("Protocol version %s is not compatible with this group, which uses versions %s to %s. "
						+ "Run the same release")
					.formatted(NEWEST, NEWEST + 1, NEWEST + 2)));
		}
	}

	private OutboundConnection connect(TransportNode node, ConnectionRole role) {
		TransportSettings settings = TransportNode.settings("test", role.isMember() ? 1 : TransportSettings.NO_MEMBER,
				2, "a secret");
		TransportContext context = new TransportContext(settings, OLD, this.ports, new SecureRandom(), System::nanoTime,
				() -> {
				}, new GroupThreads());
		this.resources.add(context::close);
		OutboundConnection connection = new OutboundConnection(context, role, 0, "localhost:" + node.port,
				(self, other) -> self.establish((frame) -> {
				}, () -> {
				}));
		URI base = URI.create("ws://localhost:" + node.port + "/vr");
		context.thread("connecting", () -> connection.connect(base, Duration.ofSeconds(30))).start();
		return connection;
	}

	private TransportNode start(int memberId, ProtocolRange protocols, RequestUpgradeStrategy upgrades) {
		TransportNode node = new TransportNode(TransportNode.settings(memberId, 2), protocols, this.ports, upgrades);
		this.resources.add(node);
		this.ports.set(memberId, node.port);
		node.transport.start();
		return node;
	}

	/**
	 * Send pings with the sender's build information until the receiver gets one.
	 * @param expected the build information that the receiver should see
	 */
	private static void awaitPing(TransportNode from, TransportNode to, Build expected) {
		Header header = new Header(TransportNode.GROUP_ID, 0, 0, from.member().memberId(), 1);
		eventually().untilAsserted(() -> {
			from.transport.send(to.member().memberId(),
					new Ping(header, true, false, BUILD, Long.MAX_VALUE, 7, Holdings.UNKNOWN));
			from.transport.flush();
			assertThat(to.peerMessages)
				.contains(new Ping(header, true, false, expected, Long.MAX_VALUE, 7, Holdings.UNKNOWN));
		});
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

	/**
	 * Simulates a proxy that drops the subprotocol header.
	 */
	private static final class SubprotocolDroppingProxy implements RequestUpgradeStrategy {

		private final RequestUpgradeStrategy delegate = new ConnectionUpgradeStrategy(new TomcatSocketTakeover());

		@Override
		public String[] getSupportedVersions() {
			return this.delegate.getSupportedVersions();
		}

		@Override
		public List<WebSocketExtension> getSupportedExtensions(ServerHttpRequest request) {
			return List.of();
		}

		@Override
		public void upgrade(ServerHttpRequest request, ServerHttpResponse response, @Nullable String selectedProtocol,
				List<WebSocketExtension> selectedExtensions, @Nullable Principal user, WebSocketHandler handler,
				Map<String, Object> attributes) {
			this.delegate.upgrade(request, response, null, selectedExtensions, user, handler, attributes);
		}

	}

}
