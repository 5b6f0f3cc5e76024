package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.ServiceRule;
import dev.viewstamped.simulator.autopilot.fleet.Template;
import dev.viewstamped.simulator.autopilot.fleet.Volume;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;

/**
 * Stories with other settings than the defaults, with the Kubernetes API, and with slow
 * lookups.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class AutopilotSettingsTests extends DefaultSettingsStories {

	@Test
	void answerFromBeforeAStopDoesNotEndTheWaitForAStartingInstance() {
		this.fleet.run(1, (fleet) -> {
			Instance stopping = fleet.member(0);
			fleet.dns().slowLookups(2 * SECOND, 2 * SECOND);
			stopping.prober().hurry();
			fleet.later(0.5);
			int host = fleet.createPod();
			stopping.stop();
			fleet.later(5);
			expect(stopping.isUp(), "it waits for the new pod");
			fleet.startAt(host);
			fleet.settle();
			expect(fleet.groups().size() == 1, "the group goes on");
		});
	}

	@Test
	void instancesThatMayNotBootstrapJoinAGroupButFormNone() {
		this.fleet.run(1, (fleet) -> {
			fleet.template().bootstrap = Bootstrap.NEVER;
			fleet.template().onStateLoss = OnStateLoss.WAIT;
			fleet.startReady();
			fleet.startReady();
			fleet.instances().forEach(this::crashAndRestart);
			fleet.later(60);
			expectCondition(fleet.any(), "vr.bootstrap");
		});
	}

	@Test
	void instancesWhoseVolumesAreMissingWaitOnceTheDateHasPassed() {
		Fleet durable = new Fleet(DURABLE, false);
		durable.template().bootstrap = Bootstrap.ON_DATE;
		durable.template().bootstrapDate = Fleet.TODAY;
		durable.run(3, (fleet) -> {
			fleet.settle();
			fleet.template().bootstrapDate = Fleet.TODAY.minusDays(2);
			fleet.startReady();
			List<Volume> volumes = fleet.instances().stream().map(Instance::volume).toList();
			fleet.instances().forEach(Instance::kill);
			List<Instance> empty = List.of(fleet.start(), fleet.start(), fleet.start());
			fleet.later(60);
			expectCondition(empty.getFirst(), "volumes are mounted", "VR_BOOTSTRAPDATE=" + Fleet.TODAY);
			empty.forEach(Instance::kill);
			volumes.forEach(fleet::resume);
			fleet.settle();
			expect(fleet.groups().size() == 1, "the group has resumed");
		});
	}

	@Test
	void oneOfTwoRequiredInstancesFormsNoGroup() {
		this.fleet.template().minInstances = 2;
		this.fleet.run(0, (fleet) -> {
			Instance first = fleet.start();
			fleet.later(60);
			expectCondition(first, "vr.discovery.min-instances");
			fleet.start();
			expect(fleet.until("they serve", fleet::isSettled) < 8, "two do not wait for a third");
		});
	}

	@Test
	void platformListsAGroupThatDnsHides() {
		this.fleet.template().peers = Peers.PLATFORM;
		this.fleet.run(1, (fleet) -> {
			fleet.template().minInstances = 1;
			fleet.dns().hide(fleet.member(0));
			fleet.isolate(fleet.member(0));
			fleet.start();
			fleet.later(30);
			fleet.apiServer(Template.INSTALLATION).setDown(true);
			fleet.later(30);
			fleet.apiServer(Template.INSTALLATION).setDown(false);
			fleet.heal();
			fleet.settle();
		});
	}

	@Test
	void markerKeepsAFirstRolloutFromReplacingAGroupBehindAProxy() {
		this.fleet.template().peers = Peers.PLATFORM;
		this.fleet.template().bootstrapDate = Fleet.TODAY;
		this.fleet.endpoints().startWithoutLibrary();
		this.fleet.run(3, (fleet) -> {
			fleet.endpoints().stopThoseWithoutLibrary();
			fleet.template().behindProxy = true;
			List<Instance> later = List.of(fleet.start(), fleet.start(), fleet.start());
			fleet.later(30);
			expectCondition(later.get(0), "the group that the marker records");
		});
	}

	@Test
	void podThatHasNeverResolvedItsNameJoinsNoOtherInstallation() {
		this.fleet.template().peers = Peers.PLATFORM;
		this.fleet.run(3, (fleet) -> {
			Instance crashed = fleet.member(2);
			crashed.kill();
			fleet.dns().setDown(true);
			Instance neighbor = fleet.startNeighborAt(crashed.host());
			fleet.later(2);
			// Without a quorum, the members probe the address that the neighbor now has
			fleet.isolate(fleet.member(1));
			fleet.later(10);
			fleet.heal();
			fleet.later(10);
			expect(neighbor.memberId() < 0, "it waits for DNS");
		});
	}

	@Test
	void survivorContinuesOnceTheApiProvesThatTheOthersAreGone() {
		useProof();
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			List<Instance> others = List.of(fleet.member(1), fleet.member(2));
			fleet.isolate(fleet.member(0));
			fleet.later(40);
			expect(!hasContinued(), "it waits while their pods exist");
			fleet.apiServer(Template.INSTALLATION).setDown(true);
			others.forEach(Instance::kill);
			fleet.heal();
			fleet.start();
			fleet.later(40);
			expect(!hasContinued(), "it waits while the API is down");
			fleet.apiServer(Template.INSTALLATION).setDown(false);
			fleet.settle();
		});
	}

	@Test
	void standbysThatHaveMissedTheirRemovalConsent() {
		useProof();
		this.fleet.run(5, (fleet) -> {
			fleet.settle();
			cutOffUntilRemoved(fleet.member(3), fleet.member(4));
			List.of(fleet.member(0), fleet.member(2)).forEach(this::crashAndRestart);
			fleet.later(40);
			expect(!hasContinued(), "the survivor waits while the standbys are cut off");
			healAndExpectRecovery();
		});
	}

	@Test
	void removedStandbyThatIsOnlyProbedIsWaitedFor() {
		useProof();
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			Instance removed = fleet.member(3);
			cutOffUntilRemoved(removed);
			List.of(fleet.member(0), fleet.member(2)).forEach(Instance::kill);
			drop((packet) -> packet.from() == removed.host());
			fleet.heal();
			fleet.later(40);
			expect(!hasContinued(), "an answer to a probe is no consent");
			fleet.packets().setFilter(null);
			healAndExpectRecovery();
		});
	}

	@Test
	void memberThatWasReplacedLongAgoConsentsToASurvivorThatItDoesNotKnow() {
		useProof();
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			fleet.isolate(fleet.member(2));
			Instance survivor = fleet.startReady();
			fleet.until("the vote has moved", () -> membership().configuration().contains(survivor.memberId()));
			Instance latest = fleet.startReady();
			stop(fleet.member(1));
			fleet.later(20);
			List.of(fleet.member(0), latest).forEach(Instance::kill);
			healAndExpectRecovery();
		});
	}

	@Test
	void removedStandbyWithoutStateGivesUpAnIdThatOnlyAnOutdatedReplicaLists() {
		useProof();
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance outdated = fleet.startReady();
			Instance survivor = fleet.startReady();
			Instance empty = fleet.start();
			drop((packet) -> packet.to() == empty.host() && packet.message() instanceof PeerMessage);
			fleet.until("it is admitted", () -> empty.memberId() >= 0);
			fleet.later(1);
			cutOffUntilRemoved(outdated, empty);
			List.of(fleet.member(0), fleet.member(1), fleet.member(2)).forEach(Instance::kill);
			expect(outdated.address().compareTo(survivor.address()) < 0, "the outdated answer comes first");
			fleet.packets().setFilter(null);
			healAndExpectRecovery();
		});
	}

	@Test
	void processGivesUpTheIdThatAnOutdatedMemberHasGivenIt() {
		useProof();
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance outdated = fleet.member(0);
			Instance former = fleet.member(1);
			fleet.isolate(outdated);
			Instance survivor = fleet.startReady();
			fleet.until("the vote has moved", () -> membership().configuration().contains(survivor.memberId()));
			List<Instance> later = List.of(fleet.startReady(), fleet.startReady());
			stop(former);
			stop(fleet.member(2));
			fleet.later(20);
			later.forEach(Instance::kill);
			fleet.heal();
			fleet.isolate(survivor);
			Instance restarted = fleet.startAt(former.host());
			fleet.until("it has the former member's ID", () -> restarted.memberId() == 1);
			healAndExpectRecovery();
		});
	}

	@Test
	void stoppedReplicaOfAReplacedGroupDoesNotBlockTheNextRecovery() {
		useProof();
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance survivor = fleet.member(0);
			Instance replaced = fleet.member(2);
			fleet.isolate(replaced);
			fleet.member(1).kill();
			fleet.later(5);
			survivor.recover(Set.of(1, 2));
			List<Instance> later = List.of(fleet.startReady(), fleet.startReady());
			fleet.later(10);
			later.forEach(Instance::kill);
			fleet.later(5);
			fleet.heal();
			fleet.until("the survivor serves again", () -> fleet.groups().size() == 3 && survivor.isReady());
			new ServiceRule(fleet).awaitService();
		});
	}

	private void cutOffUntilRemoved(Instance... standbys) {
		this.fleet.isolate(standbys);
		this.fleet.until("the standbys are removed",
				() -> Stream.of(standbys).allMatch((it) -> membership().standby(it.memberId()) == null));
		this.fleet.later(1);
	}

	private void healAndExpectRecovery() {
		this.fleet.later(5);
		this.fleet.heal();
		new ServiceRule(this.fleet).awaitService();
		this.fleet.settle();
		expect(hasContinued() && !this.fleet.seen().contains("OPERATOR_NEEDED"), "the group continues by itself");
		expect(!this.fleet.continuity().hasLostWrites(), "no write is lost");
	}

	@Test
	void copyContinuesOnceTheApiProvesThatTheSurvivorIsGone() {
		useProof();
		this.fleet.run(5, (fleet) -> {
			continueAndDiscard().kill();
			fleet.packets().setFilter(null);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	@Test
	void founderRecordsItsGroupIfALaterInstanceLeads() {
		this.fleet.template().peers = Peers.PLATFORM;
		this.fleet.run(3, (fleet) -> {
			fleet.instances().forEach(this::crashAndRestart);
			await(() -> fleet.instances().stream().allMatch((it) -> it.memberId() >= 0));
			fleet.apiServer(Template.INSTALLATION).setDown(true);
			fleet.later(5);
			fleet.template().release++;
			fleet.start();
			fleet.later(20);
			fleet.apiServer(Template.INSTALLATION).setDown(false);
			fleet.settle();
		});
	}

	@Test
	void instanceThatMayNotBootstrapLetsAnotherContinueFromItsCopy() {
		this.fleet.run(5, (fleet) -> {
			Instance survivor = continueAndDiscard();
			fleet.template().bootstrap = Bootstrap.NEVER;
			fleet.template().onStateLoss = OnStateLoss.WAIT;
			crashAndRestart(survivor);
			fleet.packets().setFilter(null);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	@Test
	void durableMemberThatHasNeverResolvedItsNameAdmitsNoOtherInstallation() {
		new Fleet(DURABLE, false).run(3, (fleet) -> {
			Instance neighbor = restartBesideNeighborWithoutDns(fleet);
			expect(neighbor.state() instanceof NodeState.Discovering, "the neighbor finds no group");
		});
	}

	@Test
	void durableMemberThatHasNeverResolvedItsNameYieldsToNoOtherInstallation() {
		new Fleet(DURABLE, false).run(3, (fleet) -> {
			fleet.startNeighborAt(8);
			fleet.startNeighborAt(9);
			expect(restartBesideNeighborWithoutDns(fleet).isReady(), "the neighbor has a group of its own");
			expect(fleet.member(0).state() instanceof NodeState.Running, "the member waits for its quorum");
		});
	}

	private static Instance restartBesideNeighborWithoutDns(Fleet fleet) {
		fleet.settle();
		fleet.instances().forEach(Instance::kill);
		Instance neighbor = fleet.startNeighborAt(2);
		fleet.later(20);
		fleet.dns().setDown(true);
		fleet.resumeAt(0);
		fleet.later(30);
		return neighbor;
	}

	private void useProof() {
		this.fleet.template().peers = Peers.PLATFORM;
		this.fleet.template().onStateLoss = OnStateLoss.CONTINUE_WITH_PROOF;
	}

}
