package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D15: a recovering replica must not take part in the protocol. If an old StartView
 * returned it to normal status, or if it sent a DoViewChange with an empty log, it would
 * lose the entries that it acknowledged before its crash.
 * <p>
 * Our rule: a recovering replica ignores everything except the responses to its own
 * requests.
 */
class PassiveRecoveryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	/**
	 * B and C commit x in view 1, and A lacks it. C crashes. A StartView from before x
	 * reaches C's next incarnation while B is unreachable. A and C must not start view 2.
	 */
	@Test
	void recoveringReplicaIgnoresOldStartView() {
		Story.bootstrapped(3)
			.copy(B, C, StartView.class)
			.crash(A)
			.eventuallyNormalIn(1, B, C)
			.restart(A)
			.recovers(A)
			.drop(B, A, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.crash(C)
			.drop(-1, C, RecoveryResponse.class, NewState.class)
			.restart(C)
			.later(0.2)
			.separate(B, A, C)
			.release(StartView.class)
			.later(4)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingStartViewDuringRecoveryIsCaught() {
		NaiveRule.replace("row(StartView.class, ACTIVE,", "row(StartView.class, RUNNING,")
			.isCaughtBy(getClass(), "recoveringReplicaIgnoresOldStartView", "RECOVERED-LOG");
	}

	/**
	 * A and C commit x, and B lacks it. C crashes and is still recovering when A and B
	 * vote to leave view 0. B must wait for A's DoViewChange, because C's would contain
	 * an empty log.
	 */
	@Test
	void recoveringReplicaDoesNotJoinViewChange() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(A, B, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.crash(C)
			.drop(-1, C, RecoveryResponse.class)
			.drop(A, B, DoViewChange.class)
			.restart(C)
			.later(0.2)
			.write()
			.later(4)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.inspect(B, (report) -> assertThat(report.status()).isEqualTo(Status.VIEW_CHANGE))
			.converges();
	}

	@Test
	@Tag("mutation")
	void joiningAViewChangeIsCaught() {
		NaiveRule.replace("row(StartViewChange.class, ACTIVE,", "row(StartViewChange.class, RUNNING,")
			.isCaughtBy(getClass(), "recoveringReplicaDoesNotJoinViewChange", "RECOVERED-LOG");
	}

}
