package dev.viewstamped.simulator.scenario.epoch;

import java.util.List;

import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests for rolling upgrades. A group upgrades to newer versions once all its members
 * support them, and not before.
 */
class UpgradeTests {

	private static final Versions NEWER = new Versions(Versions.NEWEST_PROTOCOL, 1);

	private static final long TIMEOUT_NANOS = 300_000_000;

	@Test
	void groupUpgradesWhenLastMemberIsReplaced() {
		replace(Story.bootstrapped(3).writes(3), 1, 2).later(5)
			.now("an old member can read everything", (cluster) -> !isAgreed(cluster))
			.writes(3)
			.happens((cluster) -> cluster.releases().set(0, NEWER))
			.crash(0)
			.restart(0)
			.eventually("the group upgrades", UpgradeTests::isAgreed)
			.writes(3)
			.converges();
	}

	@Test
	void memberCanRollBackBeforeGroupUpgrades() {
		replace(Story.bootstrapped(3).writes(3), 1, 2, 0)
			.happens((cluster) -> cluster.releases().set(2, Versions.FIRST))
			.crash(2)
			.restart(2)
			.recovers(2)
			.later(5)
			.now("the group keeps the versions that all members support", (cluster) -> !isAgreed(cluster))
			.writes(3)
			.converges();
	}

	@Test
	void upgradeWaitsForSilentMember() {
		replace(Story.bootstrapped(3).writes(3), 1, 2, 0).pause(2)
			.later(8)
			.resume(2)
			.eventually("the group upgrades", UpgradeTests::isAgreed)
			.converges();
	}

	@Test
	@Tag("mutation")
	void upgradingWithoutSilentMemberIsCaught() {
		NaiveRule.replace("support.silent() == null &&", "")
			.isCaughtBy(getClass(), "upgradeWaitsForSilentMember", "ALL-CAN");
	}

	@Test
	void soakWaitsUntilEveryReleaseCanReadTheState() {
		Story story = replace(Story.bootstrapped(3).writes(3), 1, 2, 0);
		for (StateCheck check : List.of(StateCheck.REFUSED, StateCheck.PENDING, StateCheck.UNREADABLE)) {
			story.happens((cluster) -> cluster.replica(2).replica().announce(check))
				.later(6)
				.now("a rollback is still possible", (cluster) -> !isAgreed(cluster));
		}
		story.happens((cluster) -> cluster.replica(2).replica().announce(StateCheck.PASSED))
			.eventually("the group upgrades", UpgradeTests::isAgreed)
			.converges();
	}

	@Test
	@Tag("mutation")
	void soakingWithoutReadingIsCaught() {
		NaiveRule.replace("boolean allRead = notPassed(support) == null;", "boolean allRead = true;")
			.isCaughtBy(getClass(), "soakWaitsUntilEveryReleaseCanReadTheState", "STORY");
	}

	@Test
	void upgradeWaitsForStandby() {
		replace(Story.bootstrapped(3).join(3).writes(3), 1, 2, 0).later(5)
			.now("a standby can read everything", (cluster) -> !isAgreed(cluster))
			.happens((cluster) -> cluster.releases().set(3, NEWER))
			.crash(3)
			.restart(3)
			.eventually("the group upgrades", UpgradeTests::isAgreed)
			.converges();
	}

	@Test
	@Tag("mutation")
	void upgradingWithoutStandbyIsCaught() {
		NaiveRule.replace("failureDetector.silentNanos(standby.memberId()) <= resignNanos", "false")
			.isCaughtBy(getClass(), "upgradeWaitsForStandby", "ALL-CAN");
	}

	@Test
	void commandDoesNotSeeUncommittedLevel() {
		replace(Story.bootstrapped(3).writes(3), 1, 2, 0).eventuallyPrimary(1)
			.drop(1, -1, Prepare.class)
			.eventually("the primary has it in its log", (cluster) -> NEWER.equals(cluster.releases().raised()))
			.write()
			.later(0.2)
			.pending()
			.crash(1)
			.pass()
			.restart(1)
			.succeeds()
			.eventually("the group upgrades", UpgradeTests::isAgreed)
			.converges();
	}

	@Test
	@Tag("mutation")
	void usingUncommittedLevelIsCaught() {
		NaiveRule.replace("isRunning() || awaitsUpgrade() ||", "isRunning() ||")
			.and("this.applier.appliedMembership().versions(), this.state.reported().stateQuotaBytes()",
					"this.applier.lastMembership().versions(), this.state.reported().stateQuotaBytes()")
			.isCaughtBy(getClass(), "commandDoesNotSeeUncommittedLevel", "LEVEL-AGREED");
	}

	@Test
	void oldReleaseStartedAfterUpgradeDoesNotDisruptGroup() {
		replace(Story.bootstrapped(3).writes(3), 1, 2, 0).eventually("the group upgrades", UpgradeTests::isAgreed)
			.happens((cluster) -> cluster.releases().set(2, Versions.FIRST))
			.crash(2)
			.restart(2)
			.writes(3)
			.later(5)
			.now("it does not take part", (cluster) -> !cluster.replica(2).isNormal())
			.happens((cluster) -> cluster.releases().set(2, NEWER))
			.crash(2)
			.restart(2)
			.recovers(2)
			.converges();
	}

	private static Story replace(Story story, int... members) {
		story.happens((cluster) -> cluster.releases().setSoak(2 * TIMEOUT_NANOS));
		for (int member : members) {
			story.happens((cluster) -> cluster.releases().set(member, NEWER))
				.crash(member)
				.restart(member)
				.recovers(member);
		}
		return story;
	}

	private static boolean isAgreed(Cluster cluster) {
		return cluster.replicas()
			.stream()
			.allMatch((replica) -> !replica.isNormal() || replica.report().membership().versions().equals(NEWER));
	}

}
