package dev.viewstamped.internal.protocol.replica.startup;

import java.util.List;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.DurableReplica;
import dev.viewstamped.internal.protocol.replica.ScriptedStorage;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Bootstrap} with a single initial member.
 */
class BootstrapTests {

	private static final long HEARTBEAT_NANOS = DurableReplica.TIMEOUT_NANOS / 10;

	private static final int HEARTBEATS = 30;

	private static final long DELAY_NANOS = HEARTBEATS * HEARTBEAT_NANOS;

	private final DurableReplica member = new DurableReplica(0, 1, new ScriptedStorage(), DELAY_NANOS);

	@Test
	void singleMemberBootstrapsAfterListeningPeriod() {
		assertThat(this.member.report().condition()).isNotNull()
			.satisfies((condition) -> assertThat(ConditionMessages.of(condition))
				.startsWith("Checking whether other members joined"));
		run(HEARTBEATS - 1);
		assertThat(this.member.report().status()).isEqualTo(Status.RECOVERING);
		run(1);
		assertThat(this.member.report().status()).isEqualTo(Status.NORMAL);
	}

	@Test
	void processPauseDoesNotCountTowardsListeningPeriod() {
		this.member.advance(10 * DELAY_NANOS);
		assertThat(this.member.report().status()).isEqualTo(Status.RECOVERING);
		run(HEARTBEATS - 2);
		assertThat(this.member.report().status()).isEqualTo(Status.RECOVERING);
		run(1);
		assertThat(this.member.report().status()).isEqualTo(Status.NORMAL);
	}

	@Test
	void unknownPeerRestartsListeningPeriod() {
		run(HEARTBEATS - 1);
		this.member.replica.onUnknownPeer(new Member(4, "member4"));
		run(HEARTBEATS - 1);
		assertThat(this.member.report().status()).isEqualTo(Status.RECOVERING);
		run(1);
		assertThat(this.member.report().status()).isEqualTo(Status.NORMAL);
	}

	/**
	 * The runtime may leave the replica running, because it is not a member of the new
	 * epoch.
	 */
	@Test
	void replacedInitialMemberDoesNotBootstrap() {
		Configuration next = new Configuration(1, List.of(new Member(4, "member4")));
		Viewstamp start = new Viewstamp(0, 0, 2);
		this.member.receive(new StartEpoch(new Header(DurableReplica.GROUP, 1, 0, 4, 0),
				new Membership(next, List.of(0L), null, start, List.of(), 5, 0, Versions.FIRST, GroupAncestry.NONE),
				new History(start, List.of())));
		assertThat(this.member.replica.ending()).isNotNull();
		run(10 * HEARTBEATS);
		assertThat(this.member.report().status()).isEqualTo(Status.RECOVERING);
	}

	private void run(int heartbeats) {
		for (int i = 0; i < heartbeats; i++) {
			this.member.advance(HEARTBEAT_NANOS);
		}
	}

}
