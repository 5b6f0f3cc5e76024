package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D14: which response a replica recovers from. The paper requires the response of the
 * primary of the latest view among the responses. It does not say what to do if that
 * response is missing, if a response belongs to an earlier request, or if the recovering
 * replica is itself the primary of the latest view.
 * <p>
 * Our rule: the replica waits for exactly that response and retries with a new nonce,
 * after which responses to earlier requests no longer count. A replica never recovers
 * into a view of which it is the primary. Its backups leave that view as soon as they
 * learn that their primary has lost its state.
 */
class RecoverySourceTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	private static final NaiveRule ANY_PRIMARY_WILL_DO = NaiveRule
		.replace("boolean fromPrimary = best != null && best.header().view() == view && best.history() != null;", """
				for (RecoveryResponse response : this.responses.values()) {
					best = (response.history() != null) ? response : best;
				}
				boolean fromPrimary = best != null && best.history() != null;
				""");

	private static final NaiveRule ANY_RESPONSE_COUNTS = NaiveRule
		.replace("if (this.announced && message.nonce().equals(this.nonce))", "if (this.announced)");

	private static final NaiveRule PRIMARY_RESTART_IGNORED = NaiveRule.replace("this.suspectsPrimary = true;", "");

	/**
	 * A is still the primary of view 0 and is partitioned from the others. C acknowledges
	 * a command in view 1 and crashes. A responds to its recovery, but the primary of
	 * view 1 does not.
	 */
	@Test
	void stateOfEarlierViewIsRejected() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.separate(A, B, C, D, E)
			.eventuallyNormalIn(1, B, C, D, E)
			.write()
			.succeeds()
			.later(0.2)
			.crash(C)
			.pass()
			.separate(A, B, D, E)
			.drop(B, C)
			.restart(C)
			.later(2)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.inspect(A, (report) -> assertThat(report.view()).isZero())
			.converges();
	}

	@Test
	@Tag("mutation")
	void recoveringFromAnyPrimaryIsCaught() {
		ANY_PRIMARY_WILL_DO.isCaughtBy(getClass(), "stateOfEarlierViewIsRejected", "RECOVERED-VIEW");
	}

	/**
	 * The responses to C's second incarnation are held. It recovers from later responses,
	 * acknowledges x, and crashes. When the held responses reach the third incarnation,
	 * they must not let it recover without x. Otherwise it would start view 1 with B,
	 * which also lacks x.
	 */
	@Test
	void responsesToEarlierRequestAreIgnored() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.crash(C)
			.hold(-1, C, RecoveryResponse.class)
			.restart(C)
			.later(1.5)
			.pass()
			.recovers(C)
			.drop(A, B, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.crash(C)
			.drop(-1, C, RecoveryResponse.class)
			.restart(C)
			.later(0.2)
			.separate(A, B, C)
			.release(RecoveryResponse.class)
			.later(5)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingResponsesToEarlierRequestIsCaught() {
		ANY_RESPONSE_COUNTS.isCaughtBy(getClass(), "responsesToEarlierRequestAreIgnored", "RECOVERED-LOG");
	}

	/**
	 * C's request does not reach the primary of view 1 until the network is healed and C
	 * retries.
	 */
	@Test
	void requestIsRetriedUntilPrimaryResponds() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.crash(A, C)
			.eventuallyNormalIn(1, B, D, E)
			.drop(C, B)
			.restart(A, C)
			.recovers(A)
			.later(2)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.pass()
			.recovers(C)
			.converges();
	}

	@Test
	@Tag("mutation")
	void sendingRequestOnlyOnceIsCaught() {
		NaiveRule
			.replace("if (!this.stateTransfer.isActive() && this.state.nowNanos() - this.sentNanos",
					"if (!this.stateTransfer.isActive() && !this.announced && this.state.nowNanos() - this.sentNanos")
			.isCaughtBy(getClass(), "requestIsRetriedUntilPrimaryResponds", "LIVENESS");
	}

	/**
	 * The primary restarts before any backup suspects it. It must not return as primary
	 * of the same view, and the others start the next view without waiting for a timeout.
	 */
	@Test
	void restartedPrimaryIsReplacedImmediately() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.crash(A)
			.restart(A)
			.later(0.5)
			.now("member 0 has recovered in view 1",
					(cluster) -> cluster.replica(A).isNormal() && cluster.replica(A).report().view() == 1)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForAPrimaryThatHasLostItsStateIsCaught() {
		PRIMARY_RESTART_IGNORED.isCaughtBy(getClass(), "restartedPrimaryIsReplacedImmediately",
				"member 0 has recovered in view 1");
	}

	/**
	 * A restarts while the others would stay in view 0 for a while. None of them may give
	 * A the state of a view of which A is the primary. If backups also sent their log and
	 * ignored the restart, A's next incarnation would assign the same viewstamps again.
	 */
	@Test
	void primaryDoesNotComeBackInItsOwnView() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.hold(A, -1, Prepare.class)
			.writeAt(A)
			.later(0.1)
			.crash(A)
			.drop(-1, -1, StartViewChange.class, Forward.class)
			.restart(A)
			.later(0.5)
			.pass()
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void comingBackAsPrimaryOfTheSameViewIsCaught() {
		PRIMARY_RESTART_IGNORED
			.and("this.state.isPrimary() ? this.state.log().history() : null", "this.state.log().history()")
			.and("RecoveryResponse best = this.responses.get(this.state.configuration().primary(view));", """
					RecoveryResponse best = null;
					for (RecoveryResponse response : this.responses.values()) {
						if (response.header().view() == view && (best == null
								|| response.history().opNumber() > best.history().opNumber())) {
							best = response;
						}
					}
					""")
			.isCaughtBy(getClass(), "primaryDoesNotComeBackInItsOwnView", "ONE-PRIMARY");
	}

}
