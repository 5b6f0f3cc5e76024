package dev.viewstamped.internal.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReplicaTransport} during membership changes.
 */
@Tag("slow")
class ChangingPeersTests {

	private final List<AutoCloseable> resources = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void processIsConnectedOnceItHasMemberId() {
		TransportNode first = member(0, new Ports(1));
		TransportNode joiner = newcomer(TransportSettings.NO_MEMBER);
		first.transport.setPeers(List.of(joiner.member(5)));
		eventually().until(() -> problem(first, 5).contains("has no member ID yet"));
		assertThat(first.transport.condition()).isNull();
		assertThat(joiner.transport.connections()).isEmpty();
		joiner.become(5);
		joiner.transport.setPeers(List.of(first.member()));
		awaitExchange(first, joiner);
		assertThat(joiner.transport.connections()).extracting(ConnectionReport::address)
			.containsExactly("localhost:" + first.port);
		assertThat(first.transport.condition()).isNull();
		assertThat(joiner.transport.condition()).isNull();
		joiner.become(TransportSettings.NO_MEMBER);
		assertThat(joiner.transport.connections()).isEmpty();
		eventually().until(() -> problem(first, 5).contains("has no member ID yet"));
	}

	@Test
	void laterMembersFindEachOtherWithoutAMemberList() {
		TransportNode one = newcomer(7);
		TransportNode other = newcomer(9);
		one.transport.setPeers(List.of(other.member()));
		other.transport.setPeers(List.of(one.member()));
		awaitExchange(one, other);
	}

	@Test
	@Tag("thorough")
	void unknownPeerReceivesMessagesWithoutOutboundConnection() {
		TransportNode first = member(0, new Ports(2));
		TransportNode unknownPeer = newcomer(TransportSettings.NO_MEMBER);
		unknownPeer.become(7);
		unknownPeer.transport.setPeers(List.of(first.member()));
		eventually().until(() -> first.unknownPeers.contains(unknownPeer.member()));
		first.send(7, 3);
		eventually().until(() -> unknownPeer.hasReceived(0, 3));
		eventually().until(() -> first.unknownPeers.size() >= 2);
		assertThat(first.transport.connections()).extracting(ConnectionReport::memberId).containsExactly(1);
		assertThat(first.transport.condition()).isNull();
		assertThat(unknownPeer.transport.connections().get(0).connected()).as("no connection is opened to it")
			.isFalse();
		first.transport.setPeers(List.copyOf(Set.copyOf(first.unknownPeers)));
		awaitExchange(first, unknownPeer);
	}

	/**
	 * The member that the peer expects was replaced, and the process at that address now
	 * has a different ID.
	 */
	@Test
	void peerThatExpectsAnotherMemberIdIsReportedAsUnknown() {
		TransportNode first = member(0, new Ports(1));
		TransportNode unknownPeer = newcomer(TransportSettings.NO_MEMBER);
		unknownPeer.become(7);
		unknownPeer.transport.setPeers(List.of(first.member(5)));
		eventually().until(() -> first.unknownPeers.contains(unknownPeer.member()));
	}

	/**
	 * The ID that an unknown peer claims has no effect. Two peers may claim the same ID,
	 * and neither supersedes the other.
	 */
	@Test
	void messagesFromUnknownPeersAreReceived() {
		TransportNode first = member(0, new Ports(1));
		List<TransportNode> unknownPeers = List.of(newcomer(TransportSettings.NO_MEMBER),
				newcomer(TransportSettings.NO_MEMBER));
		for (TransportNode unknownPeer : unknownPeers) {
			unknownPeer.become(7);
			unknownPeer.transport.setPeers(List.of(first.member()));
			eventually().until(() -> first.unknownPeers.contains(unknownPeer.member()));
			first.transport.listenTo(unknownPeer.member());
			eventually().until(() -> {
				unknownPeer.send(0, unknownPeer.port);
				return first.hasReceived(7, unknownPeer.port);
			});
		}
		assertThat(first.transport.connections()).isEmpty();
		assertThat(unknownPeers).allSatisfy((unknownPeer) -> assertThat(unknownPeer.superseded).isEmpty());
		first.transport.setPeers(List.of());
		eventually().until(() -> unknownPeers.stream()
			.allMatch((unknownPeer) -> unknownPeer.transport.connections()
				.stream()
				.noneMatch(ConnectionReport::connected)));
	}

	/**
	 * A forced recovery needs the votes of all standbys that have missed their removal.
	 */
	@Test
	@Tag("thorough")
	void messagesFromAllRemovedStandbysAreReceived() {
		TransportNode first = member(0, new Ports(1));
		List<TransportNode> removed = IntStream.rangeClosed(1, Membership.MAX_STANDBYS)
			.mapToObj(this::newcomer)
			.toList();
		eventually().until(() -> {
			for (TransportNode standby : removed) {
				first.transport.listenTo(standby.member());
				standby.send(0, 1);
			}
			return removed.stream().allMatch((standby) -> first.hasReceived(standby.member().memberId(), 1));
		});
	}

	@Test
	@Tag("thorough")
	void removedMemberBecomesUnknownPeer() {
		Ports ports = new Ports(3);
		TransportNode first = member(0, ports);
		TransportNode second = member(1, ports);
		TransportNode third = member(2, ports);
		awaitExchange(first, third);
		first.transport.setPeers(List.of(second.member()));
		eventually().until(() -> first.unknownPeers.contains(new Member(2, ports.peers().get(2).toString())));
		assertThat(first.transport.connections()).extracting(ConnectionReport::memberId).containsExactly(1);
		eventually().until(() -> third.transport.connections()
			.stream()
			.anyMatch((connection) -> connection.memberId() == 0 && !connection.connected()));
		assertThat(first.gone).doesNotContain(2);
		first.transport.setPeers(List.of(second.member(), new Member(2, "unused")));
		awaitExchange(first, third);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void newOwnerOfAFormerMembersAddressCausesNoWarning(CapturedOutput output) {
		TransportNode first = member(0, new Ports(1));
		TransportNode owner = node(TransportNode.settings("another", 0, 1, "a secret"), new Ports(1));
		owner.transport.start();
		first.transport.setPeers(List.of(owner.member(7)), Set.of(7));
		eventually().until(() -> problem(first, 7).contains("secret") || problem(first, 7).contains("another"));
		first.transport.setPeers(List.of(owner.member(7), owner.member(8)), Set.of(7));
		eventually().until(() -> output.getAll().contains("Member 8 at "));
		assertThat(output).doesNotContain("Member 7 at ");
	}

	@Test
	void memberWhoseIdChangesIsReachedUnderNewId() {
		Ports ports = new Ports(2);
		TransportNode first = member(0, ports);
		TransportNode second = member(1, ports);
		awaitExchange(first, second);
		second.become(4);
		second.transport.setPeers(List.of(first.member()));
		first.transport.setPeers(List.of(second.member(1), second.member(4)), Set.of(1));
		awaitExchange(first, second);
		eventually().until(() -> problem(first, 1).contains("is now member 4"));
		assertThat(first.transport.condition()).isNull();
		assertThat(second.transport.condition()).isNull();
		assertThat(second.superseded).isEmpty();
	}

	@Test
	void refusalsFromFormerMembersRaiseNoCondition() {
		Ports ports = new Ports(2);
		TransportNode first = member(0, ports);
		TransportNode second = node(TransportNode.settings("another", 1, 2, "a secret"), ports);
		ports.set(1, second.port);
		second.transport.start();
		eventually().until(() -> first.transport.condition() != null);
		first.transport.setPeers(List.of(second.member()), Set.of(1));
		assertThat(first.transport.condition()).isNull();
	}

	@Test
	void invalidAddressIsNotConnectedTo() {
		TransportNode first = member(0, new Ports(1));
		first.transport.setPeers(List.of(new Member(3, "no address"), new Member(4, "localhost:0")));
		eventually().untilAsserted(() -> assertThat(first.transport.connections()).extracting(ConnectionReport::problem)
			.containsExactly("address not known yet", "address not known yet"));
	}

	@Test
	void durablePeerIsAcceptedOnlyFromItsGroupAndItsKnownAddress() {
		TransportNode first = withDirectory(0, TransportNode.GROUP_ID);
		TransportNode foreign = withDirectory(1, new UUID(8, 8));
		TransportNode moved = withDirectory(1, TransportNode.GROUP_ID);
		first.transport.setPeers(List.of(foreign.member()));
		moved.transport.setPeers(List.of(first.member()));
		eventually().until(() -> problem(first, 1).contains("does not run that member"));
		eventually().until(() -> problem(moved, 0).contains("is still known at"));
		assertThat(first.peerAddresses).containsOnly(moved.member());
		first.transport.setPeers(List.of(moved.member()));
		awaitExchange(first, moved);
		assertThat(moved.superseded).isEmpty();
	}

	@Test
	void durablePeerIsAcceptedUnderAnotherNameOfItsAddress() {
		TransportNode first = withDirectory(0, TransportNode.GROUP_ID);
		TransportNode second = withDirectory(1, TransportNode.GROUP_ID);
		first.transport.setPeers(List.of(new Member(1, "127.0.0.1:" + second.port)));
		second.transport.setPeers(List.of(first.member()));
		awaitExchange(first, second);
	}

	private TransportNode withDirectory(int memberId, UUID groupId) {
		TransportNode node = newcomer(TransportSettings.NO_MEMBER);
		node.transport.identifyPeersAs(Entries.options(0)
			.withPolicy(PolicySettings.resolve(PolicySettings.Peers.DISCOVERED, true, PolicySettings.Bootstrap.AUTO,
					null, null, false)));
		node.transport.setGroup(new Identity.Group(groupId, false));
		node.become(memberId);
		return node;
	}

	private TransportNode member(int memberId, Ports ports) {
		TransportNode node = node(TransportNode.settings(memberId, ports.peers().size()), ports);
		ports.set(memberId, node.port);
		node.transport.start();
		return node;
	}

	private TransportNode newcomer(int memberId) {
		TransportNode node = node(TransportNode.settings(memberId, 0), new Ports(0));
		node.transport.start();
		return node;
	}

	private TransportNode node(TransportSettings settings, Ports ports) {
		TransportNode node = new TransportNode(settings, ports);
		this.resources.add(node);
		return node;
	}

	private static String problem(TransportNode node, int memberId) {
		return node.transport.connections()
			.stream()
			.filter((connection) -> connection.memberId() == memberId)
			.map((connection) -> String.valueOf(connection.problem()))
			.findFirst()
			.orElseThrow();
	}

	private static void awaitExchange(TransportNode one, TransportNode other) {
		eventually().untilAsserted(() -> {
			one.send(other.member().memberId(), 1);
			other.send(one.member().memberId(), 2);
			assertThat(other.hasReceived(one.member().memberId(), 1)).isTrue();
			assertThat(one.hasReceived(other.member().memberId(), 2)).isTrue();
		});
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

}
