package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D36: when replaced members may leave. If they left as soon as f'+1 new members had
 * reported starting the epoch, one of those might have crashed since, and the last
 * replicas with the state would be gone.
 * <p>
 * Our rule: replaced members stay until a quorum of live new members has started the
 * epoch and the new group has proved with CHECKEPOCH that it can commit.
 */
class OldGroupTests {

	@Test
	void replacedMembersStayUntilTheNewGroupHasCommitted() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4, 5)
			.drop(3, -1, Prepare.class, NewState.class)
			.reconfigure(3, 4, 5)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyInEpoch(1, 3, 4, 5)
			.later(0.5)
			.now("the old members are still there",
					(cluster) -> cluster.count((replica) -> replica.report().status() == Status.RETIRED) == 0)
			.pass()
			.eventuallyChecked(1)
			.eventuallyRetired(0, 1, 2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void retiringBeforeCheckEpochIsCaught() {
		NaiveRule
			.replace("else if (this.state.knownMembership().isChecked()) { this.transitions.retire(); }",
					"else { this.transitions.retire(); }")
			.isCaughtBy(getClass(), "replacedMembersStayUntilTheNewGroupHasCommitted", "S12-RETIRED-EARLY");
	}

	/**
	 * Member 2 was isolated when the others left. It returns to a group whose members it
	 * does not know, and is notified of the change.
	 */
	@Test
	void memberThatMissedReconfigurationIsNotified() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4, 5)
			.isolate(2)
			.reconfigure(3, 4, 5)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.eventuallyRetired(0, 1)
			.heal()
			.eventuallyRetired(2)
			.writeAt(2)
			.converges();
	}

	@Test
	void callsToADepartedMemberEnd() {
		replaceMemberTwo(Story.bootstrapped(3).join(3)).eventuallyRetired(2)
			.later(70)
			.now("it is called while it runs", (cluster) -> isCalled(cluster, 2))
			.switchOff(2)
			.later(70)
			.now("the calls have ended", (cluster) -> !isCalled(cluster, 2))
			.converges();
	}

	@Test
	@Tag("mutation")
	void callingADepartedMemberForGoodIsCaught() {
		NaiveRule.replace("this.replacedMembers.tick();", "")
			.isCaughtBy(getClass(), "callsToADepartedMemberEnd", "the calls have ended");
	}

	@Test
	void replacedMemberThatReturnsLateIsCalledAgain() {
		replaceMemberTwo(Story.bootstrapped(3).join(3).isolate(2)).later(70)
			.now("the calls have ended", (cluster) -> !isCalled(cluster, 2))
			.heal()
			.eventuallyRetired(2)
			.later(2)
			.now("it is called again", (cluster) -> isCalled(cluster, 2))
			.writeAt(2)
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void ignoringTheReturnOfAReplacedMemberIsCaught() {
		NaiveRule.replace("this.replacedMembers.onConnection(memberId);", "")
			.isCaughtBy(getClass(), "replacedMemberThatReturnsLateIsCalledAgain", "it is called again");
	}

	@Test
	void replacedMemberThatKnowsNoCurrentMemberIsCalledForLonger() {
		Story.bootstrapped(3)
			.join(3, 4, 5)
			.isolate(2)
			.reconfigure(3, 4, 5)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyRetired(0, 1)
			.switchOff(0, 1)
			.later(70)
			.now("it is still called", (cluster) -> isCalled(cluster, 2))
			.heal()
			.eventuallyRetired(2)
			.converges();
	}

	private static Story replaceMemberTwo(Story story) {
		return story.reconfigure(0, 1, 3).operatorReceives(Outcome.ACCEPTED).eventuallyChecked(1);
	}

	private static boolean isCalled(Cluster cluster, int memberId) {
		return cluster.members().stream().anyMatch((member) -> member.exchangesWith(memberId));
	}

	/**
	 * The machine of member 2 has been suspended since bootstrap. When it learns that it
	 * was replaced, it has the first entries but not the reconfiguration. It must still
	 * treat the configuration that it started with as the initial one. If it mistook the
	 * new configuration for the initial one, it would not wait for the new group to prove
	 * itself.
	 */
	@Test
	void memberThatAppliedNothingAlsoWaitsForNewGroup() {
		Story.bootstrapped(3)
			.suspend(2)
			.join(3, 4, 5)
			.drop(0, 2, Prepare.class)
			.drop(3, -1, Prepare.class, NewState.class)
			.reconfigure(3, 4, 5)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyInEpoch(1, 3, 4, 5)
			.resume(2)
			.eventually("member 2 has applied its log", (cluster) -> cluster.replica(2).report().appliedNumber() == 3)
			.later(1)
			.now("it is still there", (cluster) -> cluster.replica(2).report().status() == Status.TRANSITIONING)
			.now("it knows who was replaced",
					(cluster) -> cluster.replica(2).report().membership().oldConfiguration() != null)
			.pass()
			.eventuallyRetired(0, 1, 2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void treatingLaterConfigurationAsInitialIsCaught() {
		NaiveRule
			.replace(": this.state.knownMembership().appliedMembership().configuration();",
					": this.state.configuration();")
			.isCaughtBy(getClass(), "memberThatAppliedNothingAlsoWaitsForNewGroup", "STORY");
	}

	/**
	 * Member 2 is down while all the members that it knows are replaced. Its disk has no
	 * record of the current members, so they are the ones that connect to it.
	 */
	@Test
	void memberThatKnowsNoCurrentMemberAcceptsUnknownPeers() {
		Story.durable(3)
			.write()
			.succeeds()
			.crash(2)
			.join(3)
			.reconfigure(1, 2, 3)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.eventuallyRetired(0)
			.switchOff(0)
			.join(4)
			.reconfigure(2, 3, 4)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(2)
			.eventuallyRetired(1)
			.switchOff(1)
			.restart(2)
			.eventuallyInEpoch(2, 2, 3, 4)
			.converges();
	}

	/**
	 * Standby 3 is fetching the log of an epoch whose members are replaced before the
	 * transfer completes.
	 */
	@Test
	void transitioningStandbyAcceptsMembersOfLaterEpoch() {
		Story.bootstrapped(3)
			.join(3, 4, 5, 6)
			.drop(-1, 3, Prepare.class, NewState.class)
			.reconfigure(4, 5, 6)
			.operatorReceives(Outcome.ACCEPTED)
			.eventually("3 is on its way", (cluster) -> cluster.replica(3).report().status() == Status.TRANSITIONING)
			.isolate(3)
			.eventuallyChecked(1)
			.eventuallyRetired(0, 1, 2)
			.switchOff(0, 1, 2)
			.join(7, 8, 9)
			.reconfigure(7, 8, 9)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(2)
			.eventuallyRetired(4, 5, 6)
			.switchOff(4, 5, 6)
			.pass()
			.heal()
			.eventually("3 follows", (cluster) -> cluster.replica(3).report().configuration().epoch() == 2)
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingUnknownPeersOnlyDuringRecoveryIsCaught() {
		NaiveRule
			.replace("if (recovering || this.failureDetector.reachable() < this.state.quorums().viewChange()) {",
					"if (recovering) {")
			.isCaughtBy(getClass(), "memberThatKnowsNoCurrentMemberAcceptsUnknownPeers", "LIVENESS");
	}

	/**
	 * A client that is configured with only the initial members finds the group through
	 * them (§7.4).
	 */
	@Test
	void clientFindsGroupThroughRetiredMembers() {
		Story.bootstrapped(3)
			.join(3, 4, 5)
			.reconfigure(3, 4, 5)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyRetired(0, 1, 2)
			.later(10)
			.restartClient()
			.write()
			.succeeds()
			.converges();
	}

	/**
	 * Member 0 restarts without state, and learns the group's location only from a
	 * standby that missed the reconfiguration. It was the only member of the old epoch,
	 * so its requests there get no response. It therefore asks the replicas that contact
	 * it from the new epoch.
	 */
	@Test
	void memberDirectedToOldEpochAsksMembersOfNewEpoch() {
		Story.bootstrapped(1)
			.write()
			.succeeds()
			.join(1, 2, 3)
			.separate(3, 0, 1, 2)
			.reconfigure(0, 1, 2)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.pause(1, 2)
			.crash(0)
			.restart(0)
			.eventually("it learns of epoch 0", (cluster) -> cluster.replica(0).isUp())
			.resume(1, 2)
			.recovers(0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void ignoringLaterEpochDuringRecoveryIsCaught() {
		NaiveRule.replace("if (!(message instanceof StartEpoch)) {", "if (false) {")
			.isCaughtBy(getClass(), "memberDirectedToOldEpochAsksMembersOfNewEpoch", "LIVENESS");
	}

	/**
	 * Member 3 reports that it has started the epoch and then crashes. That report does
	 * not count for its next incarnation.
	 */
	@Test
	void crashedMembersDoNotCountAsStarted() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.join(3, 4, 5)
			.drop(5, 0, EpochStarted.class)
			.drop(5, 1, EpochStarted.class)
			.drop(5, 2, EpochStarted.class)
			.drop(4, 0, EpochStarted.class)
			.drop(4, 1, EpochStarted.class)
			.drop(4, 2, EpochStarted.class)
			.reconfigure(3, 4, 5)
			.operatorReceives(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.crash(3)
			.restart(3)
			.later(1)
			.now("the old members are still there",
					(cluster) -> cluster
						.count((replica) -> replica.isUp() && replica.report().status() == Status.RETIRED) == 0)
			.pass()
			.eventuallyRetired(0, 1, 2)
			.converges();
	}

}
