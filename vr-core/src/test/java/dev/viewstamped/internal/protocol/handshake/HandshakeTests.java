package dev.viewstamped.internal.protocol.handshake;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.handshake.Handshake.Hint;
import dev.viewstamped.internal.protocol.handshake.Handshake.Rule;
import dev.viewstamped.internal.protocol.handshake.Identity.Group;
import dev.viewstamped.internal.protocol.model.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Handshake}. Each row has what the acceptor knows, the acceptor, a peer
 * that connects, the ID that the peer expects, and the verdict.
 */
class HandshakeTests {

	private static final Group NONE = Group.NONE;

	private static final Group FIRST = new Group(new UUID(1, 1), false);

	private static final Group LATER = new Group(FIRST.id(), true);

	private static final Group FOREIGN = new Group(new UUID(2, 2), false);

	private static final UUID PROCESS = new UUID(0, 1);

	private static final KnownPeers LIST = KnownPeers.atStart(0, List.of("a", "b", "c"), false);

	private static final KnownPeers VOLUMES = KnownPeers.atStart(0, List.of(), true)
		.withPeers(new Member(0, "a"), List.of(new Member(1, "b")), (peer) -> true);

	private static final Identity EMPTY = listed(0, "a", "a,b,c", NONE);

	private static final Identity MEMBER = listed(0, "a", "a,b,c", FIRST);

	private static final Identity VOLUME = discovered("shop", "prod", 0, "a", FIRST);

	// @formatter:off
	static final List<Row> ROWS = List.of(
		row(VOLUMES, VOLUME, discovered("bank", "prod", 1, "b", FIRST),   0, Rule.OTHER_NAME),
		row(VOLUMES, VOLUME, discovered("shop", "test", 1, "b", FIRST),   0, Rule.OTHER_INSTALLATION),
		row(VOLUMES, VOLUME, discovered("shop", "prod", 1, "b", FIRST),   2, Rule.OTHER_DIRECTORY),
		row(VOLUMES, VOLUME, discovered("shop", "prod", 1, "b", FOREIGN), 0, Rule.OTHER_GROUP),
		row(VOLUMES, VOLUME, discovered("shop", "prod", 1, "x", FIRST),   0, Rule.KNOWN_ELSEWHERE, Hint.ADDRESS),
		row(VOLUMES, VOLUME, discovered("shop", "prod", 1, "x", NONE),    0, Rule.KNOWN_ELSEWHERE),
		row(VOLUMES, VOLUME, listed(1, "x", "x", FIRST),                  0, Rule.KNOWN_ELSEWHERE),
		row(VOLUMES, VOLUME, discovered("shop", "prod", 0, "x", FIRST),   0, Rule.OWN_ID),
		row(VOLUMES, VOLUME, discovered("shop", "prod", 1, "b", FIRST),   0, Rule.PROBE, Hint.ADDRESS),
		row(VOLUMES, VOLUME, discovered("shop", "prod", 5, "x", FIRST),   0, Rule.NO_ADDRESS, Hint.ADDRESS),
		row(LIST,    EMPTY,  listed(1, "b", "a,b,c", NONE),               0, Rule.PROBE),
		row(LIST,    EMPTY,  listed(1, "b", "a,b,c:0", NONE),             0, Rule.PROBE),
		row(LIST,    EMPTY,  listed(1, "c", "a,c,b", NONE),               0, Rule.OTHER_LIST),
		row(LIST,    MEMBER, listed(1, "b", "a,b,x", FIRST),              0, Rule.OTHER_LIST),
		row(LIST,    MEMBER, listed(1, "b", "a,b,x", LATER),              0, Rule.PROBE),
		row(LIST,    MEMBER, listed(1, "c", "a,c,b", NONE),               0, Rule.PROBE),
		row(LIST,    EMPTY,  listed(1, "c", "a,c,b", FIRST),              0, Rule.KNOWN_ELSEWHERE, Hint.RENUMBERED),
		row(LIST,    EMPTY,  listed(1, "b", "c,b,a", FIRST),              2, Rule.WRONG_ID, Hint.RENUMBERED),
		row(LIST,    EMPTY,  listed(1, "b", "x,b,c", LATER),              3, Rule.WRONG_ID, Hint.RENUMBERED, Hint.LATER_EPOCH),
		row(LIST,    MEMBER, listed(1, "b", "c,b,a", NONE),               2, Rule.WRONG_ID),
		row(LIST,    MEMBER, listed(0, "a", "a,b,c", NONE),               0, Rule.OWN_ID),

		row(LIST, listed(-1, "a", "a,b,c", NONE), listed(1, "b", "a,b,c", NONE), 0, Rule.NO_ID_YET),
		row(LIST, listed(3, "a", "a,b,c", LATER), listed(1, "b", "a,b,c", NONE), 0, Rule.REPLACED),

		row(LIST.withProcess(1, PROCESS),              MEMBER, listed(1, "b", "a,b,c", NONE), 0, Rule.KNOWN_PROCESS),
		row(LIST.withProcess(1, new UUID(0, 2)),       MEMBER, listed(1, "b", "a,b,c", NONE), 0, Rule.PROBE),
		row(LIST.withListed(List.of("a", "b:0", "c")), MEMBER, listed(1, "b", "a,b,c", NONE), 0, Rule.NO_ADDRESS),
		row(VOLUMES.withProcess(1, PROCESS), VOLUME, discovered("shop", "prod", 1, "alias", FIRST), 0, Rule.KNOWN_PROCESS, Hint.ADDRESS));
	// @formatter:on

	@ParameterizedTest
	@FieldSource("ROWS")
	void peerGetsVerdict(Row row) {
		Handshake.Verdict verdict = Handshake.decide(row.known(), row.own(), ConnectionRole.PEER, row.other());
		assertThat(verdict.rule()).isEqualTo(row.rule());
		assertThat(verdict.hints()).isEqualTo(row.hints());
	}

	@Test
	void clientAcceptsAnyMemberButAProbeDoesNot() {
		Handshake.Introduction other = new Handshake.Introduction(listed(1, "b", "a,b,c", NONE), 2, "a");
		assertThat(Handshake.decide(LIST, MEMBER, ConnectionRole.CLIENT, other).refusal()).isNull();
		assertThat(Handshake.checkAcceptor(ConnectionRole.CLIENT, other, MEMBER)).isNull();
		assertThat(Handshake.decide(LIST, MEMBER, ConnectionRole.PROBE, other).rule()).isEqualTo(Rule.WRONG_ID);
		assertThat(Handshake.checkAcceptor(ConnectionRole.PROBE, other, MEMBER)).isNotNull();
	}

	@Test
	void probeRefusesOnlyIfAnotherProcessResponds() {
		Identity peer = listed(1, "b", "a,b,c", NONE);
		UUID other = new UUID(0, 2);
		assertThat(Handshake.afterProbe(LIST, peer, null).refusal()).isNull();
		assertThat(Handshake.afterProbe(LIST, peer, PROCESS).refusal()).isNull();
		assertThat(Handshake.afterProbe(LIST, peer, other).refusal()).isEqualTo(
				new Refusal(Refusal.Reason.DUPLICATE_MEMBER, "Member ID 1 is in use by the process at b (process ID "
						+ other + "). Give this process a different vr.member-id, or stop the other process"));
	}

	private static Identity listed(int memberId, String address, String members, Group group) {
		return new Identity("shop", memberId, PROCESS, members.split(",", -1).length, members, address, "", false,
				group);
	}

	private static Identity discovered(String name, String installation, int memberId, String address, Group group) {
		return new Identity(name, memberId, PROCESS, 0, "", address, installation, true, group);
	}

	private static Row row(KnownPeers known, Identity own, Identity other, int expectedId, Rule rule, Hint... hints) {
		return new Row(known, own, new Handshake.Introduction(other, expectedId, "a"), rule, List.of(hints));
	}

	record Row(KnownPeers known, Identity own, Handshake.Introduction other, Rule rule, List<Hint> hints) {
	}

}
