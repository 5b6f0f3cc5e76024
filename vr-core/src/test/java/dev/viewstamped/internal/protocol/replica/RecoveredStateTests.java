package dev.viewstamped.internal.protocol.replica;

import java.util.UUID;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.DirectGroup.CLIENT_WINDOW;
import static dev.viewstamped.internal.protocol.replica.DirectGroup.TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a replica that has recovered a long log but not yet applied it.
 */
class RecoveredStateTests {

	private static final UUID CLIENT = new UUID(5, 5);

	private static final int COMMANDS = 9000;

	private final DirectGroup group = new DirectGroup();

	@Test
	void replicaIsUnavailableUntilRecoveredLogIsApplied() {
		for (int id = 0; id < 3; id++) {
			this.group.start(id);
		}
		this.group.run(5 * TIMEOUT_NANOS);
		commit(COMMANDS);
		this.group.pause(this.group.at(2));
		Replica recovering = this.group.start(2);
		while (recovering.report().status() != Status.NORMAL) {
			this.group.runTick();
		}

		assertThat(recovering.report().appliedNumber()).isLessThan(COMMANDS);
		assertThat(recovering.report().available()).isFalse();
		assertThat(recovering.report().condition()).satisfies((condition) -> {
			assertThat(condition.code()).isEqualTo(Code.RECOVERING);
			assertThat(ConditionMessages.of(condition)).contains(" of " + (COMMANDS + 1));
		});
		assertThat(staleQuery(recovering)).isInstanceOf(QueryRefused.class);

		while (recovering.report().appliedNumber() <= COMMANDS) {
			this.group.runTick();
		}
		assertThat(recovering.report().available()).isTrue();
		assertThat(staleQuery(recovering)).isInstanceOf(QueryReply.class);
	}

	private void commit(int commands) {
		Replica primary = this.group.at(0);
		UUID groupId = primary.report().groupId();
		primary.onClientMessage(1, new Request(groupId, CLIENT, 0, 0, 0, 1, Operation.REGISTER, new byte[0]));
		this.group.run(TIMEOUT_NANOS);
		long session = ((Reply) this.group.replies().get(0)).viewstamp().opNumber();
		for (int n = 1; n <= commands; n++) {
			primary.onClientMessage(1,
					new Request(groupId, CLIENT, session, n, n - 1, 1, Operation.COMMAND, new byte[] { 1 }));
			if (n % (CLIENT_WINDOW / 2) == 0) {
				this.group.run(TIMEOUT_NANOS / 5);
			}
		}
		this.group.run(TIMEOUT_NANOS);
		assertThat(primary.report().appliedNumber()).isEqualTo(commands + 1);
	}

	private ClientMessage staleQuery(Replica replica) {
		replica.onClientMessage(2, new QueryRequest(CLIENT, 1, Consistency.STALE, 0, 1000, new byte[] { 2 }));
		return this.group.replies().get(this.group.replies().size() - 1);
	}

}
