package dev.viewstamped.simulator.scenario.startup;

import java.util.Arrays;
import java.util.function.Consumer;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D3, for a group that has grown: all members of the initial configuration are lost and
 * restart with their original settings. They have no state and know only each other, so
 * they would bootstrap a second group.
 * <p>
 * Our rule: they listen first, accept any peer that connects to them, and give those
 * peers time to report where the group is.
 */
class LostInitialMembersTests {

	/**
	 * Three of seven members are lost, which is the most that the group tolerates.
	 */
	@Test
	void initialMembersLearnOfExistingGroup() {
		ofSeven().crash(0, 1, 2)
			.happens(start(0, 1, 2))
			.recovers(0)
			.recovers(1)
			.recovers(2)
			.writeAt(0)
			.succeeds()
			.converges();
	}

	@Test
	void soleInitialMemberLearnsOfExistingGroup() {
		Story.bootstrapped(1)
			.write()
			.succeeds()
			.join(1, 2)
			.reconfigure(0, 1, 2)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.crash(0)
			.happens(start(0))
			.recovers(0)
			.writeAt(0)
			.succeeds()
			.converges();
	}

	/**
	 * The only other member in its configuration was replaced and shut down.
	 */
	@Test
	void initialMemberWithoutKnownPeersLearnsOfExistingGroup() {
		Story.bootstrapped(2)
			.write()
			.succeeds()
			.join(2, 3)
			.reconfigure(0, 2, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyRetired(1)
			.switchOff(1)
			.crash(0)
			.happens(start(0))
			.recovers(0)
			.converges();
	}

	/**
	 * The new members no longer send anything to the initial members that they replaced,
	 * so the initial members have to ask whether a group exists.
	 */
	@Test
	void replacedInitialMembersLearnOfExistingGroup() {
		Story.bootstrapped(2)
			.write()
			.succeeds()
			.join(2, 3, 4)
			.reconfigure(2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyRetired(0)
			.eventuallyRetired(1)
			.eventuallyChecked(1)
			.later(3)
			.crash(0, 1)
			.happens(start(0, 1))
			.eventuallyCondition(0, Code.STATE_LOST)
			.eventuallyCondition(1, Code.STATE_LOST)
			.later(8);
	}

	@Test
	@Tag("mutation")
	void notAskingUnknownPeersIsCaught() {
		NaiveRule.replace("this.unknownPeers.add(memberId);", "")
			.isCaughtBy(getClass(), "replacedInitialMembersLearnOfExistingGroup", "S12-ONE-GROUP");
	}

	/**
	 * Member 0 is partitioned from the members that know the group, and has already
	 * waited for a long time. The other initial members have just started.
	 */
	@Test
	void everyInitialMemberListensBeforeBootstrap() {
		ofSeven().crash(0, 1, 2)
			.disconnect(0, 3, 4, 5, 6)
			.happens(start(0))
			.later(3)
			.happens(start(1, 2))
			.recovers(1)
			.recovers(2)
			.heal()
			.recovers(0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void bootstrappingWithoutListeningIsCaught() {
		NaiveRule
			.replace("this.remainingNanos = state.options().start().bootstrapDelayNanos();", "this.remainingNanos = 0;")
			.isCaughtBy(getClass(), "soleInitialMemberLearnsOfExistingGroup", "S12-ONE-GROUP");
	}

	@Test
	@Tag("mutation")
	void listeningByTheProposerOnlyIsCaught() {
		NaiveRule.replace(
				"return this.state.bootstrapConsent().hasListened() && this.state.bootstrapConsent().isAllowed()",
				"return (this.state.self() != this.coordinator || this.state.bootstrapConsent().hasListened()) && this.state.bootstrapConsent().isAllowed()")
			.isCaughtBy(getClass(), "everyInitialMemberListensBeforeBootstrap", "S12-ONE-GROUP");
	}

	/**
	 * The peers that connect to the initial members are slow to report where the group
	 * is.
	 */
	@Test
	void initialMembersWaitForUnknownPeers() {
		ofSeven().hold(-1, 0, StartEpoch.class)
			.hold(-1, 1, StartEpoch.class)
			.hold(-1, 2, StartEpoch.class)
			.crash(0, 1, 2)
			.happens(start(0, 1, 2))
			.later(1)
			.release()
			.recovers(0)
			.recovers(1)
			.recovers(2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void notWaitingForUnknownPeersIsCaught() {
		NaiveRule.replace("this.state.bootstrapConsent().onUnknownPeer(unknownPeer.memberId());", "")
			.isCaughtBy(getClass(), "initialMembersWaitForUnknownPeers", "S12-ONE-GROUP");
	}

	/**
	 * A peer connects to the proposer while the last consent is in flight.
	 */
	@Test
	void proposerDoesNotBootstrapAfterUnknownPeerConnects() {
		lostAndCutOff().hold(1, 0, Consent.class)
			.hold(-1, 0, StartEpoch.class)
			.hold(-1, 1, StartEpoch.class)
			.hold(-1, 2, StartEpoch.class)
			.happens(start(0, 1, 2))
			.eventuallyHeld(1, 0, Consent.class)
			.heal()
			.later(0.6)
			.release(Consent.class)
			.later(0.2)
			.release()
			.pass()
			.recovers(0)
			.recovers(1)
			.recovers(2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void bootstrappingAfterUnknownPeerConnectsIsCaught() {
		NaiveRule.replace(
				"if (this.consents.size() == this.state.configuration().size() - 1 && allMayBootstrap(this.responses)) {",
				"if (this.consents.size() == this.state.configuration().size() - 1) {")
			.isCaughtBy(getClass(), "proposerDoesNotBootstrapAfterUnknownPeerConnects", "S12-ONE-GROUP");
	}

	/**
	 * Member 1 has consented to a group that will never be bootstrapped, because the
	 * proposer has crashed.
	 */
	@Test
	void initialMemberLearnsOfExistingGroupAfterConsenting() {
		lostAndCutOff().drop(0, 2, Propose.class)
			.hold(1, 0, Consent.class)
			.happens(start(0, 1, 2))
			.eventuallyHeld(1, 0, Consent.class)
			.crash(0)
			.heal()
			.recovers(1)
			.recovers(2)
			.pass()
			.restart(0)
			.recovers(0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void ignoringMessagesAfterConsentIsCaught() {
		NaiveRule
			.replace("(ownGroup || !this.state.hasGroup())",
					"(ownGroup || !this.state.hasGroup()) && !this.protocols.bootstrap.isBound()")
			.isCaughtBy(getClass(), "initialMemberLearnsOfExistingGroupAfterConsenting", "LIVENESS");
	}

	/**
	 * Three of five members are lost, which is more than the group tolerates. The others
	 * are reachable, so no new group is bootstrapped, but the state cannot be recovered
	 * either.
	 */
	@Test
	void initialMembersReportLostState() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4)
			.reconfigure(0, 1, 2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.crash(0, 1, 2)
			.happens(start(0, 1, 2))
			.eventuallyCondition(0, Code.STATE_LOST)
			.eventuallyCondition(3, Code.STATE_LOST);
	}

	private static Story ofSeven() {
		return Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4, 5, 6)
			.reconfigure(0, 1, 2, 3, 4, 5, 6)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1);
	}

	/**
	 * Start a story in which the initial members have crashed and can reach only each
	 * other until the network is healed.
	 */
	private static Story lostAndCutOff() {
		return ofSeven().crash(0, 1, 2).disconnect(0, 3, 4, 5, 6).disconnect(1, 3, 4, 5, 6).disconnect(2, 3, 4, 5, 6);
	}

	/**
	 * Start the members with their original settings, not as an operator who knows of the
	 * reconfiguration would.
	 */
	private static Consumer<Cluster> start(int... initialMembers) {
		return (cluster) -> Arrays.stream(initialMembers).mapToObj(cluster::replica).forEach(SimulatedReplica::start);
	}

}
