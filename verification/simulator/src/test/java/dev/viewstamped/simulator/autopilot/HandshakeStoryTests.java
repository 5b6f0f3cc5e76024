package dev.viewstamped.simulator.autopilot;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.ListedGroup;
import dev.viewstamped.simulator.autopilot.fleet.ListedSettings;
import dev.viewstamped.simulator.autopilot.fleet.Volume;
import dev.viewstamped.simulator.network.PacketSimulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Stories of processes that are not the members that their settings or disks say. */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class HandshakeStoryTests extends FleetStories {

	private final Fleet durable = new Fleet(DURABLE, false);

	@Test
	void reorderedListIsRolledOut() {
		for (Fleet each : List.of(this.fleet, this.durable)) {
			each.run(0, (fleet) -> {
				ListedGroup group = new ListedGroup(fleet, 3);
				Collections.reverse(group.members());
				group.rollOut();
				fleet.settle();
				expect(fleet.instances().stream().allMatch((it) -> it.memberId() == it.host()), "all keep their IDs");
			});
		}
	}

	@Test
	void listOfTheNewMembersIsRolledOut() {
		this.fleet.run(0, (fleet) -> {
			ListedGroup group = new ListedGroup(fleet, 3);
			group.replace(fleet.member(1));
			group.rollOut();
			fleet.settle();
			expectVoters(0, 2, 3);
		});
	}

	@Test
	void memberThatHasGuessedAnotherIdIsNotSuperseded() {
		this.fleet.run(0, (fleet) -> {
			ListedGroup group = new ListedGroup(fleet, 3);
			Instance second = fleet.member(1);
			Collections.swap(group.members(), 1, 2);
			fleet.isolate(second);
			// The others do not notice this for a while, and so do not correct the guess
			fleet.member(2).kill();
			Instance guessing = group.start(2);
			fleet.until("it is accepted as member 1", () -> fleet.member(0).transport().sendsTo(guessing));
			fleet.heal();
			second.transport().reset();
			fleet.packets().partition(List.of(1), List.of(2), PacketSimulator.Direction.BOTH);
			fleet.later(2);
			fleet.heal();
			fleet.settle();
		});
	}

	@Test
	void membersWithDifferentListsFormNoGroup() {
		this.fleet.run(0, (fleet) -> {
			fleet.resumeWith(0, listing(0, 0, 1, 2));
			fleet.resumeWith(1, listing(1, 0, 1, 2));
			expectNoMessagesFor(fleet.resumeWith(2, listing(2, 0, 1, 2, 3, 4)), fleet);
			expect(fleet.groups().isEmpty(), "no group forms");
		});
	}

	@Test
	void applicationWithAnotherNameGetsNoState() {
		this.fleet.run(0, (fleet) -> {
			ListedGroup group = new ListedGroup(fleet, 3);
			fleet.template().name = "bank";
			Instance other = group.restart(fleet.member(2));
			fleet.later(10);
			expect(!other.hasState(), "it has no state");
		});
	}

	@Test
	void otherInstallationAtTheAddressOfAMemberIsNoPeer() {
		this.fleet.run(3, (fleet) -> {
			fleet.member(0).crash();
			fleet.template().minInstances = 1;
			Instance neighbor = fleet.startNeighborAt(0);
			fleet.until("it has an ID", () -> neighbor.memberId() == 0);
			fleet.later(2);
			expect(!neighbor.transport().sendsTo(fleet.member(1)), "they stay apart");
		});
	}

	@Test
	void duplicateDoesNotDisplaceItsOriginal() {
		this.fleet.run(0, (fleet) -> {
			ListedGroup group = new ListedGroup(fleet, 3);
			Instance original = fleet.member(2);
			Instance duplicate = group.startDuplicateOf(original);
			expectNoMessagesFor(duplicate, fleet);
			original.kill();
			fleet.later(5);
			expect(!duplicate.hasState(), "the duplicate gets no state");
			group.start(original.host());
			fleet.settle();
		});
	}

	@Test
	void processThatClaimsTheIdOfItsTargetIsRefused() {
		this.fleet.run(0, (fleet) -> {
			Instance duplicate = new ListedGroup(fleet, 3).startDuplicateOf(fleet.member(0));
			// As when a member with a wrongly guessed ID has connected to it
			duplicate.transport().listenTo(new Member(0, fleet.address(0)));
			expectNoMessagesFor(duplicate, fleet);
		});
	}

	@Test
	void directoriesThatHaveSwappedAddressesResume() {
		this.durable.run(3, (fleet) -> {
			List<Instance> swapped = List.of(fleet.member(1), fleet.member(2));
			swapped.forEach(Instance::crash);
			fleet.resumeAt(2, swapped.get(0).volume());
			fleet.resumeAt(1);
			fleet.settle();
		});
	}

	@Test
	void copyAtAnotherAddressGetsNoMessagesWhileItsOriginalIsDown() {
		this.durable.run(3, (fleet) -> {
			Instance original = fleet.member(1);
			original.crash();
			Instance copy = fleet.startStray(fleet.volumes().copyOf(original),
					(address) -> new ListedSettings(List.of(fleet.address(0), address, fleet.address(2)), 1));
			expectNoMessagesFor(copy, fleet);
			fleet.resumeAt(original.host());
			fleet.settle();
		});
	}

	@Test
	void copyOfAGrownGroupDoesNotStartAsASingleInstance() {
		this.durable.run(0, (fleet) -> {
			fleet.startSingle();
			fleet.start();
			fleet.start();
			fleet.settle();
			for (Instance original : fleet.instances()) {
				expectRefusal(() -> fleet.startStray(fleet.volumes().copyOf(original), ListedSettings::single));
			}
			Volume torn = fleet.volumes().copyOf(fleet.member(0));
			torn.machine().corrupt("superblock");
			expectRefusal(() -> fleet.startStray(torn, ListedSettings::single));
		});
	}

	@Test
	void copyOfAnOnlyVoterDoesNotTakeItsPlace() {
		new Fleet(DURABLE.withMembers(1), false).run(0, (fleet) -> {
			Instance original = fleet.startSingle();
			fleet.start();
			fleet.settle();
			fleet.later(1);
			Instance copy = fleet.startStray(fleet.volumes().copyOf(original), ListedSettings::single);
			original.crash();
			expectNoMessagesFor(copy, fleet);
			fleet.resumeAt(original.host());
			fleet.settle();
		});
	}

	@Test
	void groupThatHasGrownByReconfigurationNeedsItsNewList() {
		this.durable.run(0, (fleet) -> {
			ListedGroup group = new ListedGroup(fleet, 1);
			group.members().addAll(List.of(group.join().address(), group.join().address()));
			group.reconfigure();
			fleet.settle();
			fleet.member(0).crash();
			expectRefusal(() -> fleet.resumeWith(0, ListedSettings.single(fleet.address(0))));
			group.start(0);
			fleet.settle();
		});
	}

	@Test
	void groupThatHasShrunkToOneRunsWithoutDiscovery() {
		this.durable.run(3, (fleet) -> {
			fleet.template().members = 1;
			for (Instance instance : fleet.instances()) {
				instance.crash();
				fleet.until("it is back", fleet.resumeAt(instance.host())::isReady);
			}
			fleet.settle();
			Instance last = fleet.instances().get(2);
			for (Instance instance : fleet.instances()) {
				instance.stop();
				fleet.until("it has exited", () -> !instance.isUp());
			}
			fleet.until("it serves", fleet.resumeWith(last.host(), ListedSettings.single(last.address()))::isReady);
		});
	}

	private ListedSettings listing(int position, int... hosts) {
		return new ListedSettings(IntStream.of(hosts).mapToObj(this.fleet::address).toList(), position);
	}

	private static void expectNoMessagesFor(Instance stray, Fleet fleet) {
		for (int i = 0; i < 500; i++) {
			fleet.later(0.01);
			expect(fleet.instances().stream().noneMatch((it) -> it.transport().sendsTo(stray)), "no member accepts it");
		}
	}

	private static void expectRefusal(Runnable start) {
		try {
			start.run();
			expect(false, "the directory does not start");
		}
		catch (StorageException ex) {
			expect(ex.toString().contains("3 voters") && ex.getRemedy().contains("vr.restore.from"),
					"the refusal explains: " + ex);
		}
	}

}
