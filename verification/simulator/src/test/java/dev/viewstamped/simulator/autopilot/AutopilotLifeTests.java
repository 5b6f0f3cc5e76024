package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * How instances form a group, continue it, and give up their state.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class AutopilotLifeTests extends FleetStories {

	@Test
	void instancesThatDnsListsAloneFormNoSmallGroup() {
		this.fleet.template().useDefaults();
		this.fleet.run(3, (fleet) -> {
			fleet.instances().forEach(fleet.dns()::hide);
			Instance[] added = { fleet.start(), fleet.start() };
			fleet.isolate(added);
			fleet.later(120);
			expectCondition(added[0], "needs 3 instances", "VR_DISCOVERY_MININSTANCES=2");
			fleet.dns().repair();
			fleet.heal();
			fleet.settle();
			expect(fleet.groups().size() == 1, "they have joined the group");
		});
	}

	@Test
	void groupContinuesOnceTwoRestartedBackupsConsent() {
		this.fleet.template().onStateLoss = OnStateLoss.CONTINUE;
		this.fleet.run(4, (fleet) -> {
			fleet.load(50);
			fleet.later(2);
			List<Instance> backups = List.of(fleet.member(1), fleet.member(2));
			backups.forEach(Instance::crash);
			fleet.later(5);
			fleet.startAt(backups.get(0).host());
			fleet.later(15);
			expect(!fleet.seen().contains("CONTINUED"), "it waits for the silent one");
			fleet.startAt(backups.get(1).host());
			fleet.settle();
			expect(fleet.seen().contains("CONTINUED") && !fleet.seen().contains("WRITES_LOST"), "nothing is lost");
		});
	}

	@Test
	void proxyThatRefusesStallsARollout() {
		this.fleet.run(3, (fleet) -> {
			fleet.template().behindProxy = true;
			List<Instance> later = List.of(fleet.start(), fleet.start(), fleet.start());
			fleet.later(30);
			expect(fleet.groups().size() == 1, "no second group forms");
			expect(later.get(0).condition() instanceof Condition.Discovering it && !it.noGroup(), "it is not ready");
			expectCondition(later.get(0), "HTTP status 403", "vr.bootstrap-date=" + Fleet.TODAY,
					"replaced by an empty one");
		});
	}

	@Test
	void installationsStayApartWhenAnAddressIsReused() {
		this.fleet.run(3, (fleet) -> {
			fleet.template().minInstances = 1;

			Instance crashed = fleet.member(2);
			crashed.kill();
			Instance neighbor = fleet.startNeighborAt(crashed.host());
			fleet.isolate(fleet.member(1));
			fleet.later(20);
			fleet.heal();
			expect(neighbor.isReady(), "it forms its own group");
			fleet.dns().setDown(true);
			fleet.isolate(fleet.member(1));
			fleet.later(20);
			fleet.heal();
			fleet.dns().setDown(false);
			fleet.start();
			fleet.settle();
			expect(neighbor.isReady() && fleet.groups().size() == 2, "both groups go on");
		});
	}

	@Test
	void probesThatTakeLongerThanTheirFirstTimeoutOnlyDelay() {
		this.fleet.slowProbes(3 * SECOND, 7 * SECOND);
		this.fleet.run(5, Fleet::settle);
	}

	/**
	 * The coordinator gets both consents late, while the probes of the others time out.
	 */
	@Test
	void foundersThatHaveConsentedOutwaitSilence() {
		this.fleet.run(0, (fleet) -> {
			List<Instance> founders = List.of(fleet.start(), fleet.start(), fleet.start());
			fleet.packets()
				.setFilter((packet) -> (packet.from() == 0 && packet.message() instanceof PeerMessage it
						&& !it.header().groupId().equals(Header.NO_GROUP) && !(it instanceof Propose)
						&& !(it instanceof HelloResponse)) ? Verdict.DROP : Verdict.PASS);
			fleet.until("the founders are chosen", () -> founders.stream().allMatch((it) -> it.memberId() >= 0));
			fleet.slowProbes(100 * SECOND, 101 * SECOND);
			founders.forEach((it) -> it.prober().pause(SECOND));
			fleet.later(40);
			expect(founders.stream().allMatch((it) -> it.memberId() >= 0), "no founder starts over");
			fleet.packets().setFilter(null);
			fleet.slowProbes(0, SECOND / 100);
			fleet.settle();
			expect(fleet.groups().size() == 1, "the first group stays");
		});
	}

	@Test
	void foundersStartOverWithoutOneThatIsGone() {
		this.fleet.run(0, (fleet) -> {
			fleet.packets().setFilter((packet) -> Verdict.DROP);
			List<Instance> all = List.of(fleet.start(), fleet.start(), fleet.start(), fleet.start());
			fleet.until("the founders are chosen", () -> all.stream().filter((it) -> it.memberId() >= 0).count() == 3);
			all.get(0).kill();
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	@Test
	void instancesThatAllStopWaitForAStartingOne() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			UUID groupId = fleet.checker().id();
			List<Instance> old = fleet.instances();
			fleet.template().readyAfterNanos = 10 * SECOND;
			Instance starting = fleet.start();
			fleet.isolate(starting);
			old.forEach(Instance::stop);
			fleet.later(8);
			fleet.heal();
			fleet.until("the old instances have exited", () -> fleet.instances().size() == 1);
			fleet.settle();
			expect(fleet.checker().id().equals(groupId), "the group goes on");
		});
	}

	@Test
	void stoppingStandbyGetsNoVoteEvenIfAllStop() {
		this.fleet.run(4, (fleet) -> {
			fleet.later(2);
			fleet.member(3).replica().input((replica) -> replica.announce(Lifecycle.STOPPING));
			fleet.isolate(fleet.start());
			IntStream.range(0, 3).mapToObj(fleet::member).forEach(Instance::stop);
			fleet.later(12);
			expectVoters(0, 1, 2);
		});
	}

	@Test
	void stoppingSurvivorWaitsForThoseThatHaveConsented() {
		this.fleet.template().onStateLoss = OnStateLoss.CONTINUE;
		this.fleet.run(3, (fleet) -> {
			fleet.later(3);
			List<Instance> backups = List.of(fleet.member(1), fleet.member(2));
			backups.forEach(Instance::crash);
			fleet.member(0).stop();
			fleet.later(2);
			backups.forEach((it) -> fleet.startAt(it.host()));
			fleet.until("the survivor has exited", () -> fleet.instances().size() == 2);
			fleet.settle();
			expect(!membership().ancestry().predecessors().isEmpty(), "its state goes on");
		});
	}

	@Test
	void failedLookupDoesNotEndTheWaitForAStartingInstance() {
		this.fleet.run(1, (fleet) -> {
			fleet.template().minInstances = 1;
			fleet.dns().setDown(true);
			fleet.start();
			Instance stopping = fleet.member(0);
			stopping.stop();
			fleet.later(3);
			fleet.dns().setDown(false);
			fleet.until("it has exited", () -> !stopping.isUp());
			fleet.settle();
			expect(fleet.groups().size() == 1, "the group goes on");
		});
	}

	@Test
	void damagedJournalsOfAllMembersPreventANewGroup() {
		new Fleet(DURABLE, false).run(4, (fleet) -> {
			Instance stopping = fleet.member(0);
			stopping.stop();
			fleet.until("a later epoch has begun", () -> !stopping.isUp());
			fleet.load(50);
			fleet.later(3);
			List<Instance> all = fleet.instances();
			all.forEach(Instance::damageJournal);
			all.forEach((it) -> fleet.resumeAt(it.host()));
			fleet.later(10);
			// The second start finds a disk that is already marked as lost
			fleet.any().kill();
			all.stream().filter((it) -> fleet.isFree(it.host())).forEach((it) -> fleet.resumeAt(it.host()));
			fleet.later(30);
			expectCondition(fleet.any(), "a new group is refused", "vr.restore.from");
		});
	}

	@Test
	void instanceThatMustNotFormAGroupPointsToAnIncompleteLookup() {
		new Fleet(DURABLE, false).run(3, (fleet) -> {
			List<Instance> members = fleet.instances();
			fleet.template().bootstrap = Bootstrap.NEVER;
			Instance added = fleet.start();
			fleet.isolate(added);
			fleet.later(10);
			expectCondition(added, "No group forms until every discovered address has said that it has none");

			members.forEach(fleet.dns()::hide);
			fleet.later(25);
			expectCondition(added, "No discovered instance has the state",
					"First check that all volumes are mounted, and that discovery (normally vr.discovery.dns) lists all instances");

			fleet.dns().repair();
			fleet.heal();
			fleet.settle();
			expect(added.isReady() && fleet.groups().size() == 1, "it has joined the group");
		});
	}

	@Test
	void diskOfAStandbyPreventsANewGroup() {
		new Fleet(DURABLE, false).run(4, (fleet) -> {
			int standby = fleet.member(3).host();
			fleet.later(1);
			fleet.instances().forEach(Instance::kill);
			Instance survivor = fleet.resumeAt(standby);
			fleet.start();
			fleet.start();
			fleet.later(20);
			expectCondition(survivor, "Waiting for 2 more of 3 members");
			expect(fleet.groups().size() == 1, "no other group forms");
		});
	}

	@Test
	void replacedMemberKeepsItsStateUntilTheNewEpochWorks() {
		new Fleet(DURABLE, false).run(4, (fleet) -> {
			Instance unheard = fleet.member(2);
			fleet.packets()
				.setFilter((packet) -> (packet.from() == unheard.host()
						|| (packet.message() instanceof PrepareOk ok && ok.header().epoch() > 0)) ? Verdict.DROP
								: Verdict.PASS);
			fleet.until("it is replaced", () -> !fleet.checker().voters().contains(2));
			fleet.later(15);
			fleet.packets().setFilter(null);
			fleet.settle();

		});
	}

	/**
	 * Only its probes get through, and show an epoch without it.
	 */
	@Test
	void cutOffMemberKeepsItsStateUntilTheNewEpochWorks() {
		this.fleet.run(4, (fleet) -> {
			int host = fleet.member(2).host();
			fleet.packets()
				.setFilter((packet) -> (packet.from() == host || packet.to() == host
						|| (packet.message() instanceof PeerMessage it && it.header().epoch() > 0
								&& !(it instanceof Ping))) ? Verdict.DROP : Verdict.PASS);
			fleet.until("it is replaced", () -> !fleet.checker().voters().contains(2));
			fleet.later(15);
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	@Test
	void repairDiscardsOnlyAReplicaThatHasStopped() {
		new Fleet(DURABLE, false).run(3, (fleet) -> {
			fleet.instances().forEach((it) -> it.process().command(Node::repair));
			// The others go on in a later view, so the successor does not have their logs
			Instance survivor = fleet.member(0);
			fleet.isolate(survivor);
			fleet.later(3);
			survivor.recover(Set.of(1, 2));
			fleet.later(5);
			fleet.heal();
			fleet.until("the others have stopped",
					() -> fleet.instances()
						.stream()
						.allMatch((it) -> it == survivor || it.state() instanceof NodeState.Repairable));
			fleet.instances().forEach((it) -> it.process().command(Node::repair));
			fleet.settle();
		});
	}

}
