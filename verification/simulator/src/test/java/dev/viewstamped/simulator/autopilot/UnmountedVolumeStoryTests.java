package dev.viewstamped.simulator.autopilot;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.node.RepairResult;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.simulator.autopilot.fleet.FleetOperator;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.Volume;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.process.ProcessClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Stories of instances that start without their volumes, and of the operator who follows
 * their messages. Each ends with the check that no acknowledged write is gone.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class UnmountedVolumeStoryTests extends FleetStories {

	private List<Volume> real = List.of();

	private List<Instance> unmounted = List.of();

	UnmountedVolumeStoryTests() {
		super(DURABLE);
		this.fleet.template().minInstances = null;
	}

	@Test
	void instancesWithoutAVolumeNeitherFormNorJoinAGroup() {
		this.fleet.run(0, (fleet) -> {
			fleet.template().missingVolume = "The directory is on overlay";
			List<Instance> without = List.of(fleet.start(), fleet.start(), fleet.start());
			fleet.later(30);
			expect(without.stream().noneMatch(Instance::hasState), "no group forms");
			expectCondition(without.getFirst(), "is on overlay", "VR_STORAGE_MODE=memory");
			without.forEach(Instance::kill);
			fleet.template().missingVolume = null;
			List.of(fleet.start(), fleet.start(), fleet.start()).forEach((it) -> fleet.until("it serves", it::isReady));
			fleet.template().missingVolume = "The directory is on overlay";
			Instance late = fleet.start();
			fleet.later(30);
			expect(!late.hasState(), "it does not join");
			late.kill();
			fleet.template().missingVolume = null;
		});
	}

	@Test
	void volumesThatAreMountedInTurnResume() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			Instance first = mount(0);
			fleet.later(30);
			expectCondition(first, "The other group is younger", "has never had a write", "had its last write at",
					"mount the next instance's volume");
			expect(!first.isFenced() && this.unmounted.get(1).isReady(), "the running group keeps serving");
			expect(stop(this.unmounted.get(1)) < 5, "the waiting directory delays no stop");
			Instance second = mount(1);
			fleet.until("the real group serves", () -> first.isReady() && second.isReady());
			fleet.until("the younger directory is fenced", this.unmounted.get(2)::isFenced);
			mount(2);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "all writes are served");
		});
	}

	@Test
	void majorityWaitsWhileTheYoungerGroupHasAQuorum() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			fleet.settle();
			List<Instance> waiting = this.real.stream().map(fleet::resume).toList();
			fleet.later(30);
			expectCondition(waiting.get(0), "first take a backup");
			fleet.isolate(waiting.toArray(Instance[]::new));
			fleet.later(90);
			expect(waiting.stream().noneMatch(Instance::hasState), "silence is no loss of the quorum");
			fleet.heal();
			this.unmounted.get(0).crash();
			fleet.later(20);
			expect(waiting.stream().noneMatch(Instance::hasState), "nor is a failover");
			Instance empty = fleet.startReady();
			expect(empty.group() == this.unmounted.get(1).group(), "a new instance joins the running group");
			List.of(empty, this.unmounted.get(1)).forEach(Instance::crash);
			fleet.until("the older group serves", () -> waiting.stream().allMatch(Instance::isReady));
		});
	}

	@Test
	void directoryThatWasAlreadyRunningWaitsToo() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			List<Volume> younger = this.unmounted.stream().map(this::takeVolume).toList();
			Instance first = fleet.resume(this.real.get(0));
			fleet.until("it runs", first::hasState);
			List<Instance> others = List.of(fleet.resume(younger.get(1)), fleet.resume(younger.get(2)));
			fleet.until("one stale disk does not stop production", others.get(0)::isReady);
			fleet.later(20);
			expectCondition(first, "mount the next instance's volume");
			fleet.remount(others.get(0), this.real.get(1));
			fleet.until("the real group serves", first::isReady);
		});
	}

	@Test
	void youngerGroupTakesNoSecondTurn() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			List<Volume> younger = this.unmounted.stream().map(this::takeVolume).toList();
			List<Instance> older = this.real.stream().map(fleet::resume).toList();
			// The group's time catches up once its members have compared their clocks
			fleet.later(5);
			fleet.settle();
			older.get(0).kill();
			older.get(1).kill();
			fleet.later(3);
			List<Instance> back = List.of(fleet.resume(younger.get(0)), fleet.resume(younger.get(1)));
			fleet.later(30);
			expectCondition(back.get(0), "does not resume", "The other group is older");
			fleet.resume(this.real.get(0));
			fleet.until("they are fenced", () -> back.stream().allMatch(Instance::isFenced));
		});
	}

	@Test
	@Tag("thorough")
	void waitingDirectoryIsFencedAfterAnHour() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			Instance first = mount(0);
			fleet.later(3590);
			expect(!first.isFenced(), "it still waits");
			fleet.later(20);
			expectCondition(first, "waited for an hour", "The other group is younger", "delete the file 'fenced'");
			Instance lifted = new FleetOperator(fleet).liftFence(first);
			fleet.resume(this.real.get(1));
			fleet.until("the real group serves", lifted::isReady);
		});
	}

	@Test
	void recoveredGroupFencesAnOlderDirectory() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			this.unmounted.stream().limit(2).forEach(Instance::kill);
			fleet.later(5);
			this.unmounted.get(2).recover(Set.of(0, 1, 2));
			fleet.startReady();
			fleet.startReady();
			fleet.settle();
			fleet.until("it is fenced", fleet.resume(this.real.get(0))::isFenced);
		});
	}

	@Test
	void repairOfEachInstanceInTurnKeepsTheData() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			for (int index = 0; index < 3; index++) {
				Instance instance = mount(index);
				fleet.later(3);
				RepairResult result = instance.repair();
				expect(result.started() && result.message().contains("set-aside-"), "the answer names the path");
				fleet.settle();
			}
			expect(fleet.continuity().hasLostWrites(), "the empty group serves");
		});
	}

	@Test
	void repairIsRefusedWithoutAQuorum() {
		this.fleet.run(3, (fleet) -> {
			Instance copy = fleet.resume(fleet.volumes().copyOf(fleet.member(1)));
			fleet.until("it is fenced", copy::isFenced);
			fleet.member(0).kill();
			fleet.member(1).kill();
			fleet.later(1.5);
			RepairResult result = copy.repair();
			expect(!result.started() && copy.isFenced(), "nothing changes");
			expect(result.message().contains("'fenced'") && result.message().contains("vr.restore.from"),
					"the refusal names the ways out");
		});
	}

	@Test
	void repairIsRefusedWithoutRoomForBothStates() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			Instance first = mount(0);
			fleet.later(3);
			first.volume().machine().fill();
			RepairResult result = first.repair();
			expect(!result.started() && result.message().contains("to another volume"), "the refusal says how to copy");
			expect(first.volume().restorable().isPresent(), "nothing changes");
		});
	}

	@Test
	void damagedDirectoryOfAnotherGroupCanBeRepaired() {
		this.fleet.run(0, (fleet) -> {
			startWithoutVolumes();
			this.real.get(0).machine().corrupt("superblock");
			Instance damaged = fleet.resume(this.real.get(0));
			fleet.later(5);
			expect(damaged.repair().started(), "the repair starts");
			fleet.settle();
		});
	}

	@Test
	void removedMemberSetsItsDirectoryAsideForASuccessorThatLacksItsWrites() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Volume behind = takeVolume(fleet.member(2));
			fleet.startReady();
			fleet.settle();
			Volume replaced = takeVolume(fleet.member(1));
			fleet.startReady();
			fleet.settle();
			Instance rejoining = fleet.resume(replaced);
			fleet.packets().setFilter((packet) -> (packet.message() instanceof Join) ? Verdict.DROP : Verdict.PASS);
			fleet.until("it asks for a new ID", () -> rejoining.state() instanceof NodeState.Joining);
			for (Instance other : fleet.instances().stream().filter((it) -> it != rejoining).toList()) {
				takeVolume(other).machine().loseDisk();
			}
			Instance survivor = fleet.resume(behind);
			fleet.later(10);
			survivor.recover(Set.copyOf(fleet.usedIds()));
			fleet.until("the successor serves", survivor::isReady);
			fleet.packets().setFilter(null);
			fleet.settle();
		});
	}

	@Test
	void printedRecoveryNamesAStandbyWhoseAdmissionIsOnlyLogged() {
		this.fleet.run(3, (fleet) -> {
			Instance primary = fleet.member(0);
			long opNumber = primary.report().opNumber();
			fleet.packets()
				.setFilter((packet) -> (packet.message() instanceof PrepareOk) ? Verdict.DROP : Verdict.PASS);
			fleet.start();
			fleet.until("its admission is logged", () -> primary.report().opNumber() > opNumber);
			fleet.instances().stream().skip(1).forEach(Instance::kill);
			fleet.later(40);
			new FleetOperator(fleet).recoverAsPrinted(primary,
					(Condition.NoQuorum) Objects.requireNonNull(primary.condition()));
			expect(primary.askedAbout().isEmpty(), "the command works as printed");
			fleet.settle();
		});
	}

	private void startWithoutVolumes() {
		this.real = volumesOfThree();
		this.unmounted = List.of(this.fleet.start(), this.fleet.start(), this.fleet.start());
		this.fleet.until("an empty group serves", this.fleet::isSettled);
	}

	private Instance mount(int index) {
		return this.fleet.remount(this.unmounted.get(index), this.real.get(index));
	}

	@Test
	void newestSnapshotKeepsItsWritesAlthoughTheGroupHasReplacedIt() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			List<Volume> older = Stream.of(0, 1, 3).map(fleet::member).map(fleet.volumes()::copyOf).toList();
			fleet.settle();
			fleet.settle();
			fleet.later(2);
			Volume newest = fleet.volumes().copyOf(fleet.member(2));
			fleet.instances().forEach(this::takeVolume);
			List<Instance> rolledBack = older.stream().map(fleet::resume).toList();
			fleet.until("the older snapshots serve", rolledBack.get(0)::isReady);
			writeUnchecked(rolledBack.get(0), 30);
			fleet.until("the standby votes", rolledBack.get(2).replica().replica()::isMember);
			Instance late = fleet.resume(newest);
			fleet.until("it stops or asks for a new ID", () -> late.state() instanceof NodeState.AwaitingRepair
					|| late.state() instanceof NodeState.Joining);
			expect(late.condition() instanceof Condition.LogMismatch, "it keeps its data");
		});
	}

	@Test
	void newestVolumeKeepsItsWritesAlthoughOldSnapshotsHaveReachedItsView() {
		returnToOldSnapshotsInTheSameView(80);
	}

	@Test
	void newestVolumeAppendsNoEntriesOfOldSnapshotsInItsView() {
		returnToOldSnapshotsInTheSameView(2);
	}

	@Test
	void newestVolumeStopsAlthoughOldSnapshotsInItsViewAreBehindIt() {
		returnToOldSnapshotsInTheSameView(-5);
	}

	/**
	 * Let two old snapshots reach the view of the third volume, and then start that.
	 * @param lead the number of entries by which the snapshots' log is longer by then
	 */
	private void returnToOldSnapshotsInTheSameView(int lead) {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			List<Instance> real = Stream.of(0, 1, 2).map(fleet::member).toList();
			List<Volume> older = real.stream().limit(2).map(fleet.volumes()::copyOf).toList();
			fleet.settle();
			real.get(0).crash();
			fleet.until("the others have changed the view", () -> real.get(2).report().view() == 1);
			IntStream.range(0, 8).forEach((index) -> fleet.callers().write(real.get(2)));
			fleet.later(2);
			long opNumber = real.get(2).report().opNumber();
			Volume newest = fleet.volumes().copyOf(real.get(2));
			fleet.volumes().detach(real.get(0).host());
			fleet.instances().forEach(this::takeVolume);
			Instance first = fleet.resumeAt(real.get(0).host(), older.get(0));
			fleet.resumeAt(real.get(1).host(), older.get(1));
			fleet.until("the older snapshots serve", first::isReady);
			while (first.report().opNumber() < opNumber + lead) {
				writeUnchecked(first, 1);
				fleet.later(0.05);
			}
			expect(first.report().view() == 1 && first.report().configuration().epoch() == 0, "the view is the same");
			Instance late = fleet.resumeAt(real.get(2).host(), newest);
			fleet.later(5);
			expect(late.condition() instanceof Condition.LogMismatch, "it keeps its data: " + late.condition());
		});
	}

	/** These writes reuse the op-numbers of lost ones, so no checker may see them. */
	private static void writeUnchecked(Instance instance, int count) {
		for (int i = 0; i < count; i++) {
			instance.replica()
				.client()
				.submit(("put key again" + i).getBytes(StandardCharsets.UTF_8), FleetOptions.SECOND,
						new ProcessClient.Outcome<>());
		}
	}

}
