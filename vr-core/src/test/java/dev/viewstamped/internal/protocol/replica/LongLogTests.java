package dev.viewstamped.internal.protocol.replica;

import java.util.UUID;

import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.report.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that failover time does not depend on the length of the log, because a view
 * change transfers only a history (§5.3).
 */
@Tag("thorough")
class LongLogTests {

	private static final UUID CLIENT = new UUID(0, 9);

	private static final int MAX_TICKS = 1000;

	/** The number of commands that the client has in flight. */
	private static final int WINDOW = DirectGroup.CLIENT_WINDOW / 2;

	private final DirectGroup group = new DirectGroup();

	@Test
	void viewChangeDurationIsIndependentOfLogLength() {
		int ticks = failoverTicks(WINDOW);
		// The last heartbeat may have been sent one tick later
		assertThat(new LongLogTests().failoverTicks(100_000)).isBetween(ticks - 1, ticks + 1);
	}

	/**
	 * Execute the given number of commands, then pause the primary.
	 * @return the number of ticks until the new primary replies to a new command
	 */
	private int failoverTicks(int commands) {
		for (int member = 0; member < 3; member++) {
			this.group.start(member);
		}
		this.group.run(DirectGroup.TIMEOUT_NANOS);
		request(0, 0, 0, Operation.REGISTER);
		this.group.run(DirectGroup.TIMEOUT_NANOS);
		long session = ((Reply) this.group.replies().get(0)).viewstamp().opNumber();
		for (int n = 1; n <= commands; n++) {
			request(0, session, n, Operation.COMMAND);
			if (n % WINDOW == 0) {
				this.group.runTick();
				this.group.replies().clear();
			}
		}
		this.group.run(DirectGroup.TIMEOUT_NANOS);
		assertThat(this.group.at(1).report().appliedNumber()).isGreaterThan(commands);
		this.group.pause(this.group.at(0));
		int ticks = 0;
		while (this.group.replies().stream().noneMatch(Reply.class::isInstance)) {
			assertThat(ticks++).isLessThan(MAX_TICKS);
			if (this.group.at(1).report().role() == Role.PRIMARY) {
				request(1, session, commands + 1, Operation.COMMAND);
			}
			this.group.runTick();
		}
		return ticks;
	}

	private void request(int member, long session, long number, Operation operation) {
		UUID groupId = this.group.at(member).report().groupId();
		this.group.at(member)
			.onClientMessage(1, new Request(groupId, CLIENT, session, number, Math.max(0, number - WINDOW), 1,
					operation, new byte[0]));
	}

}
