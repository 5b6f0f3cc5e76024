package dev.viewstamped.simulator.scenario;

import java.util.Arrays;
import java.util.function.Consumer;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.simulator.Cluster;
import dev.viewstamped.simulator.SimulatedReplica;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Test;

/**
 * D3, where the group has grown: the members of the first configuration are all lost, and
 * come back as they were started the first time. They know nobody but each other, have no
 * state, and would form a second group. Our rule: they listen first, hear whoever dials
 * them, and give those time to say where the group is.
 */
class D3LostFoundersTests {

	/**
	 * Three of seven, as many as the group survives.
	 */
	@Test
	void foundersAreToldOfTheGroup() {
		ofSeven().crash(0, 1, 2)
			.happens(start(0, 1, 2))
			.recovers(0)
			.recovers(1)
			.recovers(2)
			.writeAt(0)
			.answered()
			.converges();
	}

	@Test
	void loneFounderIsToldOfTheGroup() {
		Story.formed(1)
			.write()
			.answered()
			.join(1, 2)
			.reconfigure(0, 1, 2)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.crash(0)
			.happens(start(0))
			.recovers(0)
			.writeAt(0)
			.answered()
			.converges();
	}

	/**
	 * The only other member that it was told of was replaced and switched off.
	 */
	@Test
	void founderThatKnowsNobodyWhoIsLeftIsToldOfTheGroup() {
		Story.formed(2)
			.write()
			.answered()
			.join(2, 3)
			.reconfigure(0, 2, 3)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyRetired(1)
			.switchOff(1)
			.crash(0)
			.happens(start(0))
			.recovers(0)
			.converges();
	}

	/**
	 * Those who took their places have nothing more to say to them, and are asked.
	 */
	@Test
	void foundersWhoWereReplacedAreToldOfTheGroup() {
		Story.formed(2)
			.write()
			.answered()
			.join(2, 3, 4)
			.reconfigure(2, 3, 4)
			.operatorIsAnswered(Outcome.ACCEPTED)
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
	void notAskingThoseWhoDialIsCaught() {
		NaiveRule.replace("this.strangers.add(memberId);", "")
			.isCaughtBy(getClass(), "foundersWhoWereReplacedAreToldOfTheGroup", "S12-ONE-GROUP");
	}

	/**
	 * Member 0 is cut off from those who know, and has waited for long. The others have
	 * just started.
	 */
	@Test
	void eachFounderListens() {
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
	void formingAGroupWithoutListeningIsCaught() {
		NaiveRule.replace("this.leftNanos = state.options().formationDelayNanos();", "this.leftNanos = 0;")
			.isCaughtBy(getClass(), "loneFounderIsToldOfTheGroup", "S12-ONE-GROUP");
	}

	@Test
	void listeningByTheProposerOnlyIsCaught() {
		NaiveRule.replace("return this.state.formation().hasListened() && this.state.formation().isAllowed()",
				"return (this.state.self() != this.coordinator || this.state.formation().hasListened()) && this.state.formation().isAllowed()")
			.isCaughtBy(getClass(), "eachFounderListens", "S12-ONE-GROUP");
	}

	/**
	 * Those who dial the founders take a while to say where the group is.
	 */
	@Test
	void foundersWaitForThoseWhoDialThem() {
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
	void notWaitingForThoseWhoDialIsCaught() {
		NaiveRule.replace("this.state.formation().onStranger(stranger.memberId());", "")
			.isCaughtBy(getClass(), "foundersWaitForThoseWhoDialThem", "S12-ONE-GROUP");
	}

	/**
	 * The proposer is dialled while the last consent is on its way.
	 */
	@Test
	void proposerThatIsDialledDoesNotFormTheGroup() {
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
	void formingTheGroupWhenDialledIsCaught() {
		NaiveRule
			.replace("if (this.consents.size() == this.state.configuration().size() - 1 && allMayForm(this.answers)) {",
					"if (this.consents.size() == this.state.configuration().size() - 1) {")
			.isCaughtBy(getClass(), "proposerThatIsDialledDoesNotFormTheGroup", "S12-ONE-GROUP");
	}

	/**
	 * Member 1 has consented to a group that nobody forms any more, since the proposer
	 * has crashed.
	 */
	@Test
	void founderThatHasConsentedIsToldOfTheGroup() {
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
	void deafnessAfterAConsentIsCaught() {
		NaiveRule
			.replace("(ownGroup || !this.state.hasGroup())",
					"(ownGroup || !this.state.hasGroup()) && !this.protocols.genesis.isBound()")
			.isCaughtBy(getClass(), "founderThatHasConsentedIsToldOfTheGroup", "LIVENESS");
	}

	/**
	 * Three of five are lost, which is more than the group survives. The others are
	 * heard, so no new group is formed, and nothing can be recovered.
	 */
	@Test
	void foundersSayWhenTheGroupHasLostItsState() {
		Story.formed(3)
			.write()
			.answered()
			.join(3, 4)
			.reconfigure(0, 1, 2, 3, 4)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyChecked(1)
			.crash(0, 1, 2)
			.happens(start(0, 1, 2))
			.eventuallyCondition(0, Code.STATE_LOST)
			.eventuallyCondition(3, Code.STATE_LOST);
	}

	private static Story ofSeven() {
		return Story.formed(3)
			.write()
			.answered()
			.join(3, 4, 5, 6)
			.reconfigure(0, 1, 2, 3, 4, 5, 6)
			.operatorIsAnswered(Outcome.ACCEPTED)
			.eventuallyChecked(1);
	}

	/** Until the links are healed, the founders reach only each other. */
	private static Story lostAndCutOff() {
		return ofSeven().crash(0, 1, 2).disconnect(0, 3, 4, 5, 6).disconnect(1, 3, 4, 5, 6).disconnect(2, 3, 4, 5, 6);
	}

	/** As the first time, not as an operator would who knows of the change. */
	private static Consumer<Cluster> start(int... founders) {
		return (cluster) -> Arrays.stream(founders).mapToObj(cluster::replica).forEach(SimulatedReplica::start);
	}

}
