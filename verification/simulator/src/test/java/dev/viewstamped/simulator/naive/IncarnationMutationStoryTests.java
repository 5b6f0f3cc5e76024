package dev.viewstamped.simulator.naive;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Scenarios for mutations in how members track each other's incarnations, and in which
 * processes may take part in a group.
 */
class IncarnationMutationStoryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	@Test
	void restartedMemberGetsHigherIncarnation() {
		Story.bootstrapped(3).write().succeeds().crash(C).restart(C).recovers(C).write().succeeds().converges();
	}

	@Test
	@Tag("mutation")
	void reusingPreviousIncarnationIsCaught() {
		NaiveRule
			.replace("this.transitions.join(group, known.get(this.state.self()) + 1, known);",
					"this.transitions.join(group, known.get(this.state.self()), known);")
			.isCaughtBy(getClass(), "restartedMemberGetsHigherIncarnation", "S4-MONOTONE-INCARNATION");
	}

	/**
	 * D does not learn of C's new incarnation, and sends its outdated crash vector to B,
	 * which has. C restarts twice, because a vector omits incarnation 0.
	 */
	@Test
	void earlierIncarnationDoesNotOverwriteLaterOne() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.crash(C)
			.restart(C)
			.recovers(C)
			.crash(C)
			.separate(C, D)
			.restart(C)
			.recovers(C)
			.pause(A)
			.eventuallyNormalIn(1, B, D)
			.resume(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void adoptingEarlierIncarnationIsCaught() {
		NaiveRule.replace("if (get(memberId) >= incarnation) {", "if (get(memberId) == incarnation) {")
			.isCaughtBy(getClass(), "earlierIncarnationDoesNotOverwriteLaterOne", "S4-MONOTONE-KNOWN-INCARNATION");
	}

	@Test
	void groupDoesNotBootstrapWhenMemberForbidsIt() {
		Story.start(3)
			.crash(C)
			.happens((cluster) -> cluster.replica(C).forbidBootstrap())
			.restart(C)
			.eventuallyCondition(A, Code.STATE_LOST)
			.later(10)
			.now("no group is formed", (cluster) -> cluster.normalGroups().isEmpty());
	}

	@Test
	@Tag("mutation")
	void bootstrappingWhenMemberForbidsItIsCaught() {
		NaiveRule.replace(
				"return this.state.bootstrapConsent().hasListened() && this.state.bootstrapConsent().isAllowed() && memberResponses.values()",
				"return memberResponses.values()")
			.and("response.status() != BootstrapStatus.FORMED && response.mayBootstrap()",
					"response.status() != BootstrapStatus.FORMED")
			.isCaughtBy(getClass(), "groupDoesNotBootstrapWhenMemberForbidsIt", "STORY", "LIVENESS");
	}

	/**
	 * B restarts before it receives the proposal, which was addressed to its previous
	 * incarnation.
	 */
	@Test
	void proposalToDeadIncarnationTimesOut() {
		Story.start(3)
			.hold(A, B, Propose.class)
			.eventuallyHeld(A, B, Propose.class)
			.crash(B)
			.restart(B)
			.pass()
			.eventuallyNormalIn(0, A, B, C)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void waitingForeverForConsentIsCaught() {
		NaiveRule
			.replace("else if (hasElapsed(this.proposedNanos, this.state.timing().viewChangeTimeoutNanos())) {",
					"else if (false) {")
			.isCaughtBy(getClass(), "proposalToDeadIncarnationTimesOut", "LIVENESS");
	}

	/**
	 * A responds to C as primary of view 0, and is primary of view 5 by the time the
	 * others respond.
	 */
	@Test
	void responseFromPrimaryOfEarlierViewIsIgnored() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.later(5)
			.drop(-1, D, DoViewChange.class)
			.drop(-1, E, DoViewChange.class)
			.hold(-1, A, DoViewChange.class)
			.separate(A, B, C, D, E)
			.eventuallyNormalIn(1, B, C, D, E)
			.writeAt(B)
			.succeeds()
			.crash(C)
			.drop(-1, B, PrepareOk.class)
			.writeAt(B)
			.eventually("view 5 is entered",
					(cluster) -> cluster.replica(B).report().view() == 5 && cluster.replica(D).report().view() == 5
							&& cluster.replica(E).report().view() == 5)
			.later(0.05)
			.pass()
			.hold(-1, A, DoViewChange.class)
			.separate(A, B, D, E)
			.copy(A, C, RecoveryResponse.class)
			.restart(C)
			.eventuallyHeld(A, C, RecoveryResponse.class)
			.pass()
			.drop(A, C, RecoveryResponse.class)
			.release(-1, A, DoViewChange.class)
			.later(0.6)
			.pass()
			.recovers(C)
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingResponseFromPrimaryOfEarlierViewIsCaught() {
		NaiveRule.replace("best.header().view() == view && best.history() != null", "best.history() != null")
			.isCaughtBy(getClass(), "responseFromPrimaryOfEarlierViewIsIgnored", "S15-RECOVERED-VIEW");
	}

	/**
	 * C has consented to a new group when a message from an earlier group arrives.
	 */
	@Test
	void messageFromEarlierGroupDoesNotCompleteBootstrap() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(A, C, Commit.class)
			.eventuallyHeld(A, C, Commit.class)
			.crash(A, B, C)
			.pass()
			.hold(C, A, Consent.class)
			.restart(A, B, C)
			.eventuallyHeld(C, A, Consent.class)
			.release(A, C, Commit.class)
			.later(0.05)
			.pass()
			.release(C, A, Consent.class)
			.eventuallyNormalIn(0, A, B, C)
			.write()
			.completesWith(Outcome.OK, Outcome.UNKNOWN)
			.converges();
	}

	@Test
	@Tag("mutation")
	void joiningAnyGroupAfterAConsentIsCaught() {
		NaiveRule.replace(
				"if (!group.equals(this.pending) || this.state.bootstrapConsent().knowsOfGroup()) { return false; }",
				"if (this.pending == null) { return false; }")
			.isCaughtBy(getClass(), "messageFromEarlierGroupDoesNotCompleteBootstrap", "S4-MONOTONE-INCARNATION",
					"S12-ONE-GROUP", "NOT-STOPPED");
	}

	/**
	 * C crashes right after bootstrap, before any other member has received a message
	 * from it in the new group.
	 */
	@Test
	void initialMembersStartWithFirstIncarnation() {
		Story.start(3)
			.drop(C, -1, Ping.class, Pong.class, PrepareOk.class)
			.eventuallyNormalIn(0, A, B, C)
			.crash(C)
			.pass()
			.restart(C)
			.recovers(C)
			.converges();
	}

	@Test
	@Tag("mutation")
	void wrongInitialIncarnationIsCaught() {
		NaiveRule
			.replace("this.transitions.join(group, 0, CrashVector.of(",
					"this.transitions.join(group, this.state.self(), CrashVector.of(")
			.isCaughtBy(getClass(), "initialMembersStartWithFirstIncarnation", "S4-MONOTONE-INCARNATION");
	}

}
