package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.Template;
import dev.viewstamped.simulator.autopilot.fleet.Zones;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Who votes and leads when instances share a bad release or a failure domain.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class AutopilotVoterTests extends FleetStories {

	@Test
	void releaseThatIsNeverReadyGetsNoVoteAndIsUndone() {
		this.fleet.run(3, (fleet) -> {
			fleet.load(50);
			fleet.template().quotaBytes = 1 << 20;
			List<Instance> broken = List.of(startBroken(), startBroken());
			fleet.later(20);
			expect(membership().epoch() == 0 && fleet.member(0).report().role() == Role.PRIMARY, "nothing changes");
			expect(fleet.member(0).report().statistics().quota().quotaBytes() > 1 << 20, "their quota does not count");
			broken.get(0).crash();
			stop(broken.get(1));
			fleet.settle();
			fleet.checkSeamless();
		});
	}

	@Test
	void onlyInstanceOutlivesABrokenRollout() {
		this.fleet.template().minInstances = null;
		this.fleet.run(1, (fleet) -> {
			fleet.load(50);
			Instance broken = startBroken();
			fleet.later(10);
			broken.kill();
			fleet.settle();
			fleet.checkSeamless();
		});
	}

	@Test
	void brokenStandbyReplacesNeitherACrashedNorAStoppingMember() {
		this.fleet.run(3, (fleet) -> {
			startBroken();
			fleet.member(2).crash();
			fleet.later(15);
			expectVoters(0, 1, 2);
			stop(fleet.member(1));
			expectVoters(0);
		});
	}

	@Test
	void lastEligibleInstanceHandsOverToAStartingOne() {
		this.fleet.template().minInstances = null;
		this.fleet.run(1, (fleet) -> {
			startBroken();
			fleet.later(5);
			stop(fleet.member(0));
			expectVoters(1);
		});
	}

	@Test
	void lastEligibleInstanceWaitsForItsReplacementBesideABrokenOne() {
		this.fleet.template().minInstances = null;
		this.fleet.run(1, (fleet) -> {
			startBroken();
			fleet.later(5);
			Instance last = fleet.member(0);
			last.stop();
			fleet.later(5);
			fleet.start();
			fleet.until("it has exited", () -> !last.isUp());
			expectVoters(2);
		});
	}

	@Test
	void crashedMemberDoesNotKeepTheLastInstancesFromHandingOver() {
		this.fleet.run(3, (fleet) -> {
			fleet.member(2).kill();
			Instance starting = startBroken();
			startBroken();
			fleet.later(5);
			stop(fleet.member(0), fleet.member(1));
			fleet.later(3);
			expect(starting.report().available(), "the group goes on");
		});
	}

	/**
	 * The survivors retry in turns, so the time of the restart decides which one proposes
	 * first.
	 */
	@Test
	void eligibleSurvivorContinuesTheGroup() {
		for (int seconds = 2; seconds < 8; seconds++) {
			continueBesideBrokenInstance(new Fleet(FleetOptions.DEFAULTS, false), seconds);
		}
	}

	private static void continueBesideBrokenInstance(Fleet fleet, double restartSeconds) {
		fleet.template().onStateLoss = OnStateLoss.CONTINUE;
		fleet.run(3, (running) -> {
			fleet.template().readyAfterNanos = Template.NEVER;
			Instance broken = fleet.start();
			fleet.template().readyAfterNanos = 0;
			fleet.later(5);
			fleet.isolate(broken);
			fleet.later(1.5);
			List<Instance> crashed = List.of(fleet.member(0), fleet.member(1));
			crashed.forEach(Instance::kill);
			fleet.heal();
			fleet.later(restartSeconds);
			crashed.forEach((member) -> fleet.startAt(member.host()));
			fleet.until("the group continues", () -> fleet.seen().contains("CONTINUED"));
			fleet.later(0.1);
			expect(fleet.checker().voters().contains(2), "the eligible instance is the survivor");
		});
	}

	@Test
	void founderThatIsNeverReadyLosesTheLeadershipAndThenItsVote() {
		this.fleet.run(0, (fleet) -> {
			Instance broken = startBroken();
			fleet.start();
			Instance last = fleet.start();
			fleet.until("the group is formed", last::isReady);
			expect(fleet.until("another one leads", () -> broken.report().role() == Role.BACKUP) < 4, "that is soon");
			fleet.start();
			fleet.until("it has no vote", () -> !fleet.checker().voters().contains(0));
		});
	}

	@Test
	void newerReleaseLeadsOnlyWhileItCanUseTheState() {
		this.fleet.run(3, (fleet) -> {
			fleet.template().release++;
			Instance newer = fleet.start();
			fleet.until("it has the state", newer::hasState);
			newer.process().command((node) -> node.onStateChecked(StateCheck.REFUSED));
			fleet.later(5);
			expectVoters(0, 1, 2);
			newer.process().command((node) -> node.onStateChecked(StateCheck.PASSED));
			fleet.until("it leads", () -> newer.report().role() == Role.PRIMARY);
			newer.process().command((node) -> node.onStateChecked(StateCheck.REFUSED));
			fleet.until("it has handed over", () -> newer.report().role() == Role.BACKUP);
		});
	}

	@Test
	void newerReleaseLeadsOnlyIfItReadsTheEntriesAsWellAsThePrimary() {
		this.fleet.run(3, (fleet) -> {
			List<Instance> older = List.copyOf(fleet.instances());
			fleet.template().release++;
			Instance newer = fleet.start();
			newer.process().command((node) -> node.onStateChecked(StateCheck.PENDING));
			fleet.until("it has the state", newer::hasState);
			fleet.later(8);
			expect(newer.report().role() != Role.PRIMARY, "it waits for its first check");
			newer.process().command((node) -> node.onStateChecked(StateCheck.UNREADABLE));
			fleet.later(8);
			expect(newer.report().role() != Role.PRIMARY, "it alone finds unreadable entries");
			older.forEach((it) -> it.process().command((node) -> node.onStateChecked(StateCheck.UNREADABLE)));
			fleet.until("it leads", () -> newer.report().role() == Role.PRIMARY);
		});
	}

	@Test
	void memberThatAloneFindsUnreadableEntriesExecutesNoCommandAfterAFailover() {
		this.fleet.run(3, (fleet) -> {
			Instance held = fleet.member(1);
			held.process().command((node) -> node.onStateChecked(StateCheck.UNREADABLE));
			fleet.later(1);
			fleet.load(200);
			fleet.member(0).crash();
			fleet.later(3);
			expect(held.report().role() == Role.BACKUP, "it has handed over");
			expect(executedNothingInView1(fleet), "it has executed nothing");
		});
	}

	@Test
	void memberThatIsNeverReadyExecutesNoCommandAfterAFailover() {
		this.fleet.run(0, (fleet) -> {
			fleet.template().members = 5;
			fleet.start();
			Instance broken = startBroken();
			List<Instance> others = List.of(fleet.start(), fleet.start(), fleet.start());
			fleet.until("the group is formed", () -> others.stream().allMatch(Instance::isReady));
			fleet.later(3);
			expect(fleet.member(0).report().role() == Role.PRIMARY, "the newer release does not take over");
			fleet.load(200);
			fleet.member(0).crash();
			fleet.later(3);
			expect(broken.report().role() == Role.BACKUP, "it has handed over");
			expect(executedNothingInView1(fleet), "it has executed nothing");
		});
	}

	private static boolean executedNothingInView1(Fleet fleet) {
		UUID groupId = fleet.checker().id();
		return fleet.checker()
			.safety()
			.canon(groupId)
			.upTo(Long.MAX_VALUE)
			.stream()
			.noneMatch((applied) -> applied.viewstamp().view() == 1);
	}

	@Test
	void foundersAreInDifferentNamedZones() {
		outliveAZone(Zones.NAMED);
	}

	@Test
	void foundersAreInDifferentSubnets() {
		outliveAZone(Zones.SUBNETS);
	}

	private void outliveAZone(Zones zones) {
		this.fleet.spreadOver(zones).run(6, (fleet) -> {
			expectZones(0, 1, 2);
			fleet.instances().stream().filter((it) -> Zones.of(it.host()) == 0).forEach(Instance::kill);
			fleet.settle();
		});
	}

	@Test
	void voteStaysInTheZoneOfTheMemberThatStops() {
		this.fleet.spreadOver(Zones.NAMED).run(6, (fleet) -> {
			fleet.startAt(8);
			fleet.settle();
			fleet.later(2);
			stop(fleet.member(0));
			expectZones(0, 1, 2);
		});
	}

	@Test
	void votesSpreadOnceTheInstancesHaveStayedTheSame() {
		this.fleet.spreadOver(Zones.NAMED).run(3, (fleet) -> {
			fleet.load(5);
			expect("zone0".equals(domainOfMajority()), "the zone with two votes is reported");
			fleet.startAt(4);
			fleet.later(55);
			expectZones(0, 0, 1);
			fleet.later(10);
			expectZones(0, 1, 2);
			expect(domainOfMajority() == null, "no zone is reported");
			fleet.later(70);
			expect(membership().epoch() == 1, "one vote has moved once");
			fleet.checkSeamless();
		});
	}

	@Test
	void onlyVoteOfTheNewestReleaseDoesNotMoveForTheSpread() {
		this.fleet.spreadOver(Zones.NAMED).run(0, (fleet) -> {
			Stream.of(0, 2, 4).forEach(fleet::startAt);
			fleet.settle();
			fleet.template().release++;
			Instance newer = fleet.startAt(1);
			fleet.settle();
			fleet.until("it has a vote", () -> fleet.checker().voters().contains(newer.memberId()));
			expectZones(0, 1, 2);
			fleet.later(70);
			expect(membership().epoch() == 1, "the vote stays");
		});
	}

	@Test
	void twoVotersCrashSevenSecondsApart() {
		this.fleet.run(4, (fleet) -> {
			fleet.later(2);
			fleet.member(0).crash();
			expect(fleet.until("it is replaced", () -> membership().checkedEpoch() == 1) < 3, "that takes under 3 s");
			fleet.later(4);
			fleet.member(1).crash();
			fleet.settle();
		});
	}

	@Test
	void memberThatFallsSilentWhileItStopsIsReplacedSoon() {
		this.fleet.run(4, (fleet) -> {
			startBroken();
			fleet.later(3);
			Instance stopping = fleet.member(2);
			stopping.stop();
			fleet.later(0.2);
			stopping.kill();
			expect(fleet.until("it is replaced", () -> membership().checkedEpoch() == 1) < 3, "that takes under 3 s");
		});
	}

	@Test
	void durableMemberGetsItsTimeToRestart() {
		new Fleet(DURABLE, false).run(4, (fleet) -> {
			Instance crashed = fleet.member(2);
			crashed.crash();
			fleet.later(7);
			expect(fleet.checker().voters().equals(List.of(0, 1, 2)), "it keeps its vote");
			fleet.resumeAt(crashed.host());
			fleet.settle();
		});
	}

	private Instance startBroken() {
		Template template = this.fleet.template();
		template.release++;
		template.readyAfterNanos = Template.NEVER;
		Instance broken = this.fleet.start();
		template.release--;
		template.readyAfterNanos = 0;
		return broken;
	}

	private @Nullable String domainOfMajority() {
		this.fleet.later(0.5);
		return Objects.requireNonNull(this.fleet.any().report().membership().autopilot()).domainOfMajority();
	}

	private void expectZones(Integer... zones) {
		List<Integer> actual = this.fleet.checker()
			.voters()
			.stream()
			.map((memberId) -> Zones.of(this.fleet.member(memberId).host()))
			.sorted()
			.toList();
		expect(actual.equals(List.of(zones)), "the voters are in the zones " + List.of(zones) + ", not " + actual);
	}

}
