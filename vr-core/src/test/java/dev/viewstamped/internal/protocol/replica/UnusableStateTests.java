package dev.viewstamped.internal.protocol.replica;

import java.util.UUID;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.replica.port.Network;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which queries a replica serves while its release cannot use all of the state.
 */
class UnusableStateTests {

	private static final long REMOTE_ORIGIN = Network.LOCAL_ORIGIN + 1;

	private final CheckpointedGroup group = new CheckpointedGroup(3, 1000).bootstrapped();

	private final int backup = (this.group.primary() + 1) % 3;

	@Test
	void backupMakesAClientRetryElsewhere() {
		query(this.backup, REMOTE_ORIGIN);
		assertThat(this.group.latest(QueryRefused.class)).isNotNull().returns(Reason.NO_PRIMARY, QueryRefused::reason);
	}

	@Test
	void backupServesItsOwnApplication() {
		query(this.backup, Network.LOCAL_ORIGIN);
		assertThat(this.group.latest(QueryReply.class)).isNotNull();
	}

	@Test
	void primaryServesClients() {
		query(this.group.primary(), REMOTE_ORIGIN);
		assertThat(this.group.latest(QueryReply.class)).isNotNull();
	}

	private void query(int member, long origin) {
		this.group.service(member).makeUnusable();
		this.group.replica(member)
			.onClientMessage(origin, new QueryRequest(new UUID(1, 1), 1, Consistency.STALE, 0, 5000, new byte[1]));
	}

}
