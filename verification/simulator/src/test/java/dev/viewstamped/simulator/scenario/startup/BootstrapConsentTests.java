package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * CE5: a group is bootstrapped because every member reported that it has no state,
 * although not at the same time. B restarts and reports that it has no state, but delayed
 * responses then let it recover into the old group. A and C also restart, and C reports
 * that it has no state. A now has this response from all members, and would bootstrap a
 * second group while B serves the first.
 * <p>
 * Our rule: every member must consent to the proposed group. A member consents only if it
 * is the process that was asked, the proposal refers to its latest response, and it still
 * has no state.
 */
class BootstrapConsentTests {

	@Test
	void delayedResponsesDoNotBootstrapSecondGroup() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(A, B, RecoveryResponse.class)
			.hold(B, A, HelloResponse.class)
			.drop(C, A, HelloResponse.class)
			.crash(B)
			.restart(B)
			.later(0.3)
			.crash(A)
			.restart(A)
			.later(0.3)
			.release(RecoveryResponse.class)
			.eventually("member 1 recovers", (cluster) -> cluster.replica(B).isNormal())
			.crash(C)
			.restart(C)
			.pass()
			.later(0.4)
			.release(HelloResponse.class)
			.later(20)
			.now("only member 1 serves",
					(cluster) -> cluster.count((replica) -> replica.isNormal()) == 1 && cluster.replica(B).isNormal());
	}

	@Test
	@Tag("mutation")
	void bootstrapWithoutConsentIsCaught() {
		NaiveRule
			.replace("this.state.knownMembership().broadcast(newProposal);",
					"this.state.knownMembership().broadcast(newProposal); this.proposal = null; form(group);")
			.isCaughtBy(BootstrapConsentTests.class, "delayedResponsesDoNotBootstrapSecondGroup", "ONE-GROUP");
	}

}
