package dev.viewstamped.internal.transport;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.handshake.ConnectionRole;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.tomcat.TomcatSocketTakeover;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.web.socket.server.RequestUpgradeStrategy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for connections between processes that support different protocol versions.
 */
@Tag("slow")
class ConnectionVersionTests {

	/** An invented next version. */
	private static final int NEWEST = Versions.NEWEST_PROTOCOL + 1;

	private static final ProtocolRange OLD = new ProtocolRange(NEWEST - 1, NEWEST - 1);

	private static final ProtocolRange NEW = new ProtocolRange(NEWEST - 1, NEWEST);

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
		TransportNode first = start(0, NEW, takesOver ? new ConnectionUpgradeStrategy(new TomcatSocketTakeover())
				: new IncompatibleTomcatTests.ChangedTomcat());
		TransportNode second = start(1, NEW, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		awaitPing(first, second);
		awaitPing(second, first);
		assertThat(negotiate(first, NEW)).isEqualTo(NEWEST);
		assertThat(negotiate(first, OLD)).isEqualTo(NEWEST - 1);
		assertThat(negotiate(first, new ProtocolRange(NEWEST, NEWEST + 1))).isEqualTo(NEWEST);
	}

	@Test
	void processOlderThanItsGroupOffersItsNewestVersion() {
		assertThat(NEW.from(NEWEST + 1)).isEqualTo(new ProtocolRange(NEWEST, NEWEST));
	}

	@Test
	void developmentBuildFromBeforeTheFirstReleaseIsRefusedInBothDirections() {
		TransportNode first = start(0, ProtocolRange.SUPPORTED,
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		TransportNode second = start(1, new ProtocolRange(9, 16),
				new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		for (TransportNode node : List.of(first, second)) {
			eventually().untilAsserted(() -> assertThat(node.transport.connections().get(0).problem())
				.contains("is not compatible with this group, which uses versions 9 to 16"));
		}
	}

	@Test
	void olderMemberIsRefusedAfterUpgrade() {
		TransportNode first = start(0, NEW, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		TransportNode second = start(1, OLD, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		awaitPing(first, second);
		awaitPing(second, first);
		first.transport.requireProtocol(NEWEST);
		for (TransportNode node : List.of(first, second)) {
			eventually().untilAsserted(() -> assertThat(node.transport.connections()).singleElement()
				.isEqualTo(new ConnectionReport(node == first ? 1 : 0,
						"localhost:" + (node == first ? second : first).port, false,
						"handshake refused: Protocol version " + (NEWEST - 1)
								+ " is not compatible with this group, which uses version " + NEWEST
								+ ". Run the same release as the other members, or a later one")));
		}
		assertThat(first.transport.condition()).isNull();
		Condition outdated = new Condition.ConnectionRefused(Code.OUTDATED,
				"Protocol version " + (NEWEST - 1) + " is not compatible with this group, which uses version " + NEWEST
						+ ". Run the same release as the other members, or a later one");
		eventually().until(() -> outdated.equals(second.transport.condition()));
	}

	@ParameterizedTest
	@EnumSource(names = { "PROBE", "JOINING" })
	void olderJoiningProcessIsRefusedAfterUpgrade(ConnectionRole role) {
		TransportNode first = start(0, NEW, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		first.transport.requireProtocol(NEWEST);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> connect(first, role, OLD).outcome().join())
			.havingCause()
			.withMessageContaining("Protocol version " + (NEWEST - 1)
					+ " is not compatible with this group, which uses version " + NEWEST);
	}

	@Test
	void olderClientStillWorksAfterUpgrade() {
		TransportNode first = start(0, NEW, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		OutboundConnection before = connect(first, ConnectionRole.CLIENT, OLD);
		assertThat(before.outcome().join().memberId()).isZero();
		first.transport.requireProtocol(NEWEST);
		assertThat(connect(first, ConnectionRole.CLIENT, OLD).outcome().join().memberId()).isZero();
		assertThat(first.closedClients).isEmpty();
	}

	@Test
	void bothSidesReportMissingCommonVersion() {
		TransportNode first = start(0, NEW, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		TransportNode second = start(1, LATER, new ConnectionUpgradeStrategy(new TomcatSocketTakeover()));
		for (TransportNode node : List.of(first, second)) {
			eventually().untilAsserted(() -> assertThat(node.transport.connections().get(0).problem())
				.contains(("Protocol version %s is not compatible with this group, which uses versions %s to %s. "
						+ "Run the same release")
					.formatted(NEWEST, NEWEST + 1, NEWEST + 2)));
		}
	}

	private int negotiate(TransportNode node, ProtocolRange protocols) {
		OutboundConnection connection = connect(node, ConnectionRole.CLIENT, protocols);
		connection.outcome().join();
		return connection.version();
	}

	private OutboundConnection connect(TransportNode node, ConnectionRole role, ProtocolRange protocols) {
		TransportSettings settings = TransportNode.settings("test", role.isMember() ? 1 : TransportSettings.NO_MEMBER,
				2, "a secret");
		TransportContext context = new TransportContext(settings, protocols, this.ports, new SecureRandom(),
				System::nanoTime, SocketLoop.SELECTOR, new GroupThreads());
		this.resources.add(context::close);
		OutboundConnection connection = new OutboundConnection(context, role, 0, "localhost:" + node.port,
				(self, other) -> self.establish((frame) -> {
				}, () -> {
				}));
		URI base = URI.create("ws://localhost:" + node.port + "/vr");
		context
			.thread("connecting",
					() -> connection.connect(base, Duration.ofSeconds(30),
							new ConnectAttempts(context, connection.role())))
			.start();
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
	 */
	private static void awaitPing(TransportNode from, TransportNode to) {
		Header header = new Header(TransportNode.GROUP_ID, 0, 0, from.member().memberId(), 1);
		eventually().untilAsserted(() -> {
			from.transport.send(to.member().memberId(),
					new Ping(header, true, Lifecycle.ELIGIBLE, StateCheck.PASSED, "", 0, Obstacle.NONE, false, BUILD,
							Long.MAX_VALUE, QuotaSource.Reason.HEAP, 7, Holdings.UNKNOWN, null));
			from.transport.flush();
			assertThat(to.peerMessages).contains(new Ping(header, true, Lifecycle.ELIGIBLE, StateCheck.PASSED, "", 0,
					Obstacle.NONE, false, BUILD, Long.MAX_VALUE, QuotaSource.Reason.HEAP, 7, Holdings.UNKNOWN, null));
		});
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

}
