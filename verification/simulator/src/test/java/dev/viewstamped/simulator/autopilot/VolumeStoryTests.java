package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.replica.WholeLog;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.Volume;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Stories of a durable group with discovery, in which a member is its directory. */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
class VolumeStoryTests extends FleetStories {

	VolumeStoryTests() {
		super(DURABLE);
		this.fleet.template().minInstances = null;
	}

	@Test
	void anyTwoDirectoriesResumeAfterStopsInTurn() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			List<Instance> all = fleet.instances();
			all.forEach((it) -> expect(stop(it) < 5, "the stop waits for no timeout"));
			fleet.resume(all.get(0).volume());
			fleet.resume(all.get(1).volume());
			fleet.settle();
			expectVoters(0, 1, 2);
		});
	}

	@Test
	void primaryThatKeepsItsVoteTransfersTheLeadership() {
		this.fleet.run(3, (fleet) -> {
			fleet.load(50);
			fleet.later(2);
			for (Instance instance : fleet.instances()) {
				stop(instance);
				fleet.endpoints().silence(instance.host());
				expect(fleet.instances().stream().noneMatch((it) -> it.report().primary() == instance.host()),
						"another member leads");
				fleet.until("it is back", fleet.resume(instance.volume())::isReady);
			}
			fleet.checkSeamless();
			expectVoters(0, 1, 2);
		});
	}

	@Test
	void epochWhoseFirstPrimaryHasStoppedWaitsForNoTimeout() {
		new Fleet(DURABLE.withMembers(5), false).run(5, (fleet) -> {
			fleet.load(50);
			for (Instance stopping : List.of(fleet.member(0), fleet.member(1))) {
				stopping.stop();
				fleet.until("it has exited", () -> !stopping.isUp());
			}
			fleet.start();
			fleet.later(5);
			fleet.checkSeamless();
		});
	}

	/** A rollout would otherwise stop a second voter, and then depend on the standby. */
	@Test
	void standbyIsUnreadyUntilItHasRelievedAStoppingVoter() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			int host = fleet.createPod();
			fleet.member(0).stop();
			fleet.later(2);
			fleet.until("it is ready", fleet.startAt(host)::isReady);
			expectVoters(1, 2, 3);
		});
	}

	@Test
	void releasedStandbyThatHasRestartedStaysUnready() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			Instance released = fleet.member(3);
			stop(released);
			// The standby has stored its release, but not that it is committed
			fleet.packets()
				.setFilter((packet) -> (packet.to() == released.host() && packet.message() instanceof Commit)
						? Verdict.DROP : Verdict.PASS);
			Instance restarted = fleet.resumeAt(released.host());
			fleet.until("it has resumed", () -> restarted.hasState() && restarted.report().available());
			fleet.later(0.2);
			restarted.stop();
			fleet.later(0.1);
			expect(restarted.isUp() && !restarted.isReady(), "it gets no requests");
		});
	}

	@Test
	void olderSingleDirectoryYieldsToAGroupThatHasGrownFromOne() {
		this.fleet.run(0, (fleet) -> {
			Volume forgotten = volumeOfSingleInstance();
			fleet.template().minInstances = 1;
			fleet.startReady();
			fleet.start();
			fleet.start();
			fleet.settle();
			fleet.until("the older directory is fenced", fleet.resume(forgotten)::isFenced);
		});
	}

	@Test
	void onlyVoterEndsItsDrainAlthoughAnInstanceNeverStarts() {
		this.fleet.run(0, (fleet) -> {
			Instance single = fleet.startSingle();
			fleet.createPod();
			expect(stop(single) < 16, "the drain does not time out");
		});
	}

	@Test
	void singleInstanceMovesGrowsAndShrinksAgain() {
		this.fleet.run(0, (fleet) -> {
			fleet.resume(volumeOfSingleInstance());
			fleet.settle();
			IntStream.range(0, 4).forEach((index) -> fleet.start());
			fleet.settle();
			fleet.template().members = 1;
			for (Instance instance : fleet.instances()) {
				stop(instance);
				fleet.until("it is back", fleet.resume(instance.volume())::isReady);
			}
			fleet.settle();
			fleet.instances().stream().limit(4).forEach(this::stop);
			fleet.settle();
			expect(fleet.groups().size() == 1, "it is still the first group");
		});
	}

	@Test
	void rolloutOfFewerVotersChangesTheSizeOnce() {
		IntStream.range(0, 3).forEach((first) -> rollOutVoters(3, 1, first));
	}

	@Test
	void rolloutOfMoreVotersChangesTheSizeOnce() {
		IntStream.range(0, 5).forEach((first) -> rollOutVoters(3, 5, first));
	}

	@Test
	void groupDoesNotShrinkBeforeItKnowsTheSettingOfALateInstance() {
		this.fleet.run(0, (fleet) -> {
			List<Volume> volumes = volumesOfThree();
			fleet.template().members = 1;
			fleet.resume(volumes.get(0));
			fleet.resume(volumes.get(1));
			fleet.template().members = 3;
			Instance late = fleet.resume(volumes.get(2));
			fleet.packets()
				.setFilter((packet) -> (packet.from() == late.host() && packet.message() instanceof Ping) ? Verdict.DROP
						: Verdict.PASS);
			fleet.later(10);
			expectVoters(0, 1, 2);
		});
	}

	@Test
	void groupDoesNotShrinkWhileTheLastLargerSettingIsBrieflySilent() {
		this.fleet.run(3, (fleet) -> {
			Instance last = fleet.member(2);
			fleet.template().members = 1;
			for (Instance instance : List.of(fleet.member(0), fleet.member(1))) {
				stop(instance);
				fleet.until("it is back", fleet.resume(instance.volume())::isReady);
			}
			fleet.later(2);
			fleet.isolate(last);
			fleet.later(8);
			expectVoters(0, 1, 2);
			fleet.until("the group shrinks without it", () -> fleet.checker().voters().size() < 3);
		});
	}

	/**
	 * Restart the instances in turn with another number of voters, but the same release.
	 */
	private static void rollOutVoters(int from, int to, int first) {
		int count = Math.max(from, to);
		new Fleet(DURABLE.withMembers(from), false).run(count, (fleet) -> {
			fleet.template().members = to;
			List<Instance> all = fleet.instances();
			for (int index = 0; index < count; index++) {
				expect(fleet.checker().voters().size() >= from, "the group keeps its voters during the rollout");
				Instance instance = all.get((first + index) % count);
				instance.stop();
				fleet.until("it has exited", () -> !instance.isUp());
				fleet.until("it is back", fleet.resume(instance.volume())::isReady);
				fleet.later(3);
				int decisions = fleet.checker().decisions().size();
				fleet.later(2);
				expect(fleet.checker().decisions().size() == decisions, "the members stay");
			}
			fleet.settle();
		});
	}

	@Test
	void emptyDirectoryAtTheAddressOfAMemberGetsANewId() {
		this.fleet.run(3, (fleet) -> {
			Instance third = fleet.member(2);
			Volume volume = takeVolume(third);
			Instance empty = fleet.startAt(third.host());
			fleet.until("it has an ID", () -> empty.memberId() >= 0);
			expect(empty.memberId() == 3, "the ID is new");
			fleet.member(0).kill();
			fleet.resume(volume);
			fleet.settle();
		});
	}

	@Test
	void standbyThatHasMissedItsPromotionCompletesTheQuorum() {
		this.fleet.run(4, (fleet) -> {
			fleet.later(2);
			Instance standby = fleet.member(3);
			fleet.packets()
				.setFilter((packet) -> (packet.to() == standby.host() && !(packet.message() instanceof Pong))
						? Verdict.DROP : Verdict.PASS);
			stop(fleet.member(0));
			expectVoters(1, 2, 3);
			fleet.member(2).kill();
			List<Volume> volumes = List.of(takeVolume(fleet.member(1)), takeVolume(standby));
			fleet.packets().setFilter(null);
			volumes.forEach(fleet::resume);
			fleet.settle();
		});
	}

	@Test
	void newInstanceIsReadyOnlyOnceItHasReplacedASilentVoter() {
		new Fleet(new FleetOptions(1, 3, 30 * FleetOptions.SECOND, true, false, 10), false).run(3, (fleet) -> {
			fleet.member(2).kill();
			expect(fleet.startReady().replica().replica().isMember(), "it votes");
		});
	}

	@Test
	void directoryAtTheAddressOfASilentReplicaIsFound() {
		this.fleet.run(3, (fleet) -> {
			Volume lost = takeVolume(fleet.member(2));
			List.of(takeVolume(fleet.member(0)), takeVolume(fleet.member(1))).forEach(fleet::resume);
			fleet.settle();
			// Its lookup and its stored addresses both miss the others
			fleet.instances().forEach(fleet.dns()::hide);
			Volume copy = fleet.volumes().copyOf(fleet.member(1));
			Instance stray = fleet.resumeAt(2, copy);
			fleet.until("the group has probed it", stray::isFenced);
			stray.kill();
			fleet.resume(lost);
			fleet.settle();
		});
	}

	@Test
	void memberOfAnotherGroupIsNoPeer() {
		this.fleet.run(3, (fleet) -> {
			Volume foreign = takeVolume(fleet.member(1));
			fleet.instances().forEach(this::takeVolume);
			IntStream.range(0, 3).forEach(fleet::startAt);
			fleet.until("another group serves", () -> fleet.instances().stream().allMatch(Instance::isReady));
			Volume real = takeVolume(fleet.member(1));
			fleet.member(2).kill();
			fleet.later(3);
			Instance stale = fleet.resumeAt(1, foreign);
			fleet.later(20);
			expect(stale.memberId() == 1 && !fleet.member(0).transport().sendsTo(stale), "it gets no messages");
			fleet.until("the younger group serves again", fleet.resume(real)::isReady);
			fleet.until("the stale directory waits", () -> stale.state() instanceof NodeState.Suspended);
		});
	}

	@Test
	void copyStaysFencedAfterItsOriginalHasStopped() {
		this.fleet.run(3, (fleet) -> {
			Instance original = fleet.member(1);
			Instance copy = fleet.resume(fleet.volumes().copyOf(original));
			fleet.later(3);
			expectCondition(copy, "is a copy", "vr.restore.from");
			expect(original.isReady(), "the original serves");
			original.kill();
			Instance again = fleet.resume(takeVolume(copy));
			fleet.later(10);
			expect(again.state() instanceof NodeState.Fenced, "the copy is still fenced");
			expect(again.repair().started(), "the repair starts");
			fleet.settle();
			expect(!again.isFenced(), "the fence is gone");
		});
	}

	@Test
	void copyThatStartsWithItsOriginalIsFencedForItsOlderLog() {
		this.fleet.run(3, (fleet) -> {
			Volume old = fleet.volumes().copyOf(fleet.member(1));
			fleet.settle();
			List<Volume> volumes = fleet.instances().stream().map(this::takeVolume).toList();
			Instance copy = fleet.resume(old);
			List<Instance> originals = volumes.stream().map(fleet::resume).toList();
			fleet.until("the originals serve", () -> copy.isFenced() && originals.stream().allMatch(Instance::isReady));
		});
	}

	@Test
	void copyThatRunsWithoutAQuorumGivesWayToItsOriginal() {
		this.fleet.run(3, (fleet) -> {
			Volume old = fleet.volumes().copyOf(fleet.member(1));
			fleet.settle();
			List<Volume> volumes = fleet.instances().stream().map(this::takeVolume).toList();
			Instance copy = fleet.resume(old);
			fleet.until("the copy runs", () -> copy.memberId() == 1);
			Instance original = fleet.resume(volumes.get(1));
			fleet.until("the original runs", () -> original.memberId() == 1);
			expect(copy.isFenced(), "the copy was fenced first");
		});
	}

	@Test
	void copyFromBeforeTheGrowthDoesNotFenceItsOriginal() {
		this.fleet.run(0, (fleet) -> {
			Volume old = fleet.volumes().copyOf(fleet.startSingle());
			fleet.start();
			fleet.start();
			fleet.settle();
			List<Volume> volumes = fleet.instances().stream().map(this::takeVolume).toList();
			Instance copy = fleet.resume(old);
			fleet.until("the copy serves", copy::isReady);
			Instance original = fleet.resume(volumes.get(0));
			fleet.later(10);
			fleet.resume(volumes.get(1));
			fleet.until("the original serves", () -> original.isReady() && copy.isFenced());
		});
	}

	@Test
	void unrelatedGroupOverwritesNoRejoiningOrDamagedDirectory() {
		this.fleet.run(0, (fleet) -> {
			Volume stray = volumeOfSingleInstance();
			IntStream.range(0, 4).forEach((index) -> fleet.start());
			fleet.settle();
			Volume replaced = takeVolume(fleet.member(2));
			fleet.settle();
			Instance rejoining = fleet.resume(replaced);
			fleet.packets().setFilter((packet) -> (packet.message() instanceof Join) ? Verdict.DROP : Verdict.PASS);
			fleet.until("it asks for a new ID", () -> rejoining.state() instanceof NodeState.Joining);
			Instance first = fleet.member(0);
			Instance second = fleet.member(1);
			second.damageJournal();
			List.of(first, fleet.member(3)).forEach(Instance::kill);
			fleet.packets().setFilter(null);
			Instance damaged = fleet.resumeAt(second.host());
			fleet.resumeAt(first.host(), stray);
			fleet.later(40);
			List.of(rejoining, damaged).forEach((it) -> expectCondition(it, "the data of another group"));
		});
	}

	@Test
	void unrelatedGroupOverwritesNoDirectoryWithAnUnreadableSuperblock() {
		this.fleet.run(0, (fleet) -> {
			Volume stray = volumeOfSingleInstance();
			Volume damaged = volumeOfSingleInstance();
			damaged.machine().corrupt("superblock");
			fleet.resume(stray);
			Instance first = fleet.resume(damaged);
			fleet.later(20);
			expectCondition(first, "the data of another group");
			first.kill();
			Instance second = fleet.resume(damaged);
			fleet.later(20);
			expectCondition(second, "the data of another group");
		});
	}

	@Test
	void ofTwoRunningDuplicatesTheOneWithAQuorumContinues() {
		this.fleet.run(3, (fleet) -> {
			Instance original = fleet.resume(takeVolume(fleet.member(1)));
			fleet.settle();
			Instance copy = fleet.resumeAt(1, fleet.volumes().copyOf(original));
			fleet.isolate(copy);
			fleet.until("the copy runs", () -> copy.memberId() == 1);
			fleet.heal();
			fleet.later(30);
			expect(copy.isFenced() && original.isReady(), "only the copy is fenced");
		});
	}

	@Test
	void copyOfASingleInstanceIsFencedOnceTheGroupHasGrown() {
		this.fleet.run(0, (fleet) -> {
			Instance first = fleet.resume(volumeOfSingleInstance());
			fleet.settle();
			Volume old = fleet.volumes().copyOf(first);
			fleet.start();
			fleet.start();
			fleet.settle();
			first.kill();
			Instance copy = fleet.resume(old);
			fleet.later(4);
			expectCondition(copy, "outdated copy");
		});
	}

	@Test
	void firstSingleInstanceToServeContinues() {
		this.fleet.run(0, (fleet) -> {
			Volume older = volumeOfSingleInstance();
			Instance production = fleet.resume(volumeOfSingleInstance());
			fleet.until("it serves", production::isReady);
			Instance stray = fleet.resume(older);
			fleet.later(20);
			expect(production.isReady() && stray.isFenced(), "the later one is fenced");
		});
	}

	@Test
	void oldestOfSingleInstancesThatStartTogetherContinues() {
		this.fleet.run(0, (fleet) -> {
			List<Volume> volumes = List.of(volumeOfSingleInstance(), volumeOfSingleInstance(),
					volumeOfSingleInstance());
			List<Instance> all = volumes.stream().map(fleet::resume).toList();
			fleet.later(20);
			expect(all.get(0).isReady() && all.get(1).isFenced() && all.get(2).isFenced(), "only the oldest serves");
		});
	}

	@Test
	void strayInstanceDoesNotWinWhileProductionHasNoQuorum() {
		this.fleet.run(0, (fleet) -> {
			Volume old = volumeOfSingleInstance();
			List<Volume> production = volumesOfThree();
			fleet.resume(production.get(0));
			fleet.later(5);
			Instance stray = fleet.resume(old);
			fleet.later(30);
			expectCondition(stray, "does not resume");
			fleet.until("production serves", fleet.resume(production.get(1))::isReady);
			fleet.until("the stray is fenced", stray::isFenced);
		});
	}

	@Test
	void strayInstanceThatStartedFirstYieldsToAMajorityButNotToOneDisk() {
		this.fleet.run(0, (fleet) -> {
			Volume old = volumeOfSingleInstance();
			List<Volume> production = volumesOfThree();
			Instance stray = fleet.resume(old);
			fleet.until("it serves", stray::isReady);
			Instance first = fleet.resume(production.get(0));
			fleet.later(30);
			expect(stray.isReady(), "one disk stops nothing");
			expectCondition(first, "does not resume");
			fleet.resume(production.get(1));
			fleet.until("production serves alone", () -> first.isReady() && stray.isFenced());
		});
	}

	@Test
	void groupThatHasGrownFromOneIgnoresAStaleDisk() {
		this.fleet.run(0, (fleet) -> {
			Volume old = volumesOfThree().get(0);
			fleet.template().minInstances = 1;
			List<Instance> production = List.of(fleet.startReady(), fleet.startReady(), fleet.startReady());
			Instance stale = fleet.resume(old);
			fleet.later(20);
			expect(!stale.isReady() && production.stream().allMatch(Instance::isReady), "production serves");
		});
	}

	@Test
	void twoEmptyInstancesWaitForTheDirectory() {
		this.fleet.run(0, (fleet) -> {
			Volume late = volumeOfSingleInstance();
			fleet.start();
			fleet.start();
			fleet.later(60);
			expectCondition(fleet.any(), "vr.discovery.min-instances");
			fleet.resume(late);
			fleet.settle();
		});
	}

	@Test
	void onlyAGroupOfSeveralResumesWhileDnsIsDown() {
		this.fleet.run(3, (fleet) -> {
			List<Instance> all = fleet.instances();
			all.forEach(Instance::kill);
			Volume single = volumeOfSingleInstance();
			fleet.dns().setDown(true);
			Instance alone = fleet.resume(single);
			all.forEach((it) -> fleet.resumeAt(it.host()));
			fleet.later(10);
			expectCondition(alone, "Cannot look up");
			alone.kill();
			fleet.settle();
		});
	}

	@Test
	void rejoiningReplicaKeepsItsDirectoryAndHasNoVoteUntilItsNewStateIsStored() {
		this.fleet.run(4, (fleet) -> {
			fleet.settle();
			Volume volume = takeVolume(fleet.member(2));
			fleet.settle();
			Instance removed = fleet.resume(volume);
			fleet.packets()
				.setFilter((packet) -> (packet.to() == removed.host() && removed.memberId() == 4) ? Verdict.DROP
						: Verdict.PASS);
			fleet.until("it has a new ID", () -> removed.memberId() == 4);
			volume.machine().hang();
			fleet.packets().setFilter(null);
			fleet.later(0.5);
			expect(removed.hasState() && !removed.isReady(), "it has the state only in memory");
			fleet.member(1).stop();
			fleet.later(15);
			expect(volume.holds(fleet.checker(), 2), "the directory has the old state");
			fleet.resume(takeVolume(removed));
			fleet.settle();
		});
	}

	/** The successor has admitted nobody yet, and is down when the other two return. */
	@Test
	void voterThatHasLeftForASuccessorDoesNotResumeItsGroup() {
		this.fleet.run(3, (fleet) -> {
			fleet.settle();
			Instance survivor = fleet.member(0);
			Volume leaving = takeVolume(fleet.member(1));
			Volume unaware = takeVolume(fleet.member(2));
			fleet.later(5);
			survivor.recover(Set.of(1, 2));
			fleet.until("the successor serves", survivor::isReady);
			fleet.callers().write(survivor);
			fleet.awaitCalls();
			fleet.packets().setFilter((packet) -> (packet.message() instanceof Join) ? Verdict.DROP : Verdict.PASS);
			Instance voter = fleet.resume(leaving);
			fleet.until("the voter has left", () -> voter.state() instanceof NodeState.Joining);
			takeVolume(voter);
			Volume successor = takeVolume(survivor);
			fleet.packets().setFilter(null);
			List<Instance> old = List.of(fleet.resume(leaving), fleet.resume(unaware));
			fleet.later(30);
			expect(old.stream().noneMatch(Instance::isReady), "the old group does not serve again");
			fleet.resume(successor);
			fleet.settle();
			expect(!fleet.continuity().hasLostWrites(), "no write is lost");
		});
	}

	@Test
	void directoryThatASuccessorHasInheritedJoinsIt() {
		this.fleet.run(3, (fleet) -> {
			Volume behind = takeVolume(fleet.member(0));
			fleet.settle();
			fleet.member(1).kill();
			Instance survivor = fleet.resume(takeVolume(fleet.member(2)));
			fleet.later(5);
			survivor.recover(Set.of(0, 1));
			fleet.until("the successor serves", survivor::isReady);
			fleet.resume(behind);
			fleet.settle();
		});
	}

	/**
	 * Each of two voters has every write of their group, and neither can know that the
	 * other has continued.
	 */
	@Test
	void secondForcedRecoveryWarnsOfTheFirst() {
		this.fleet.template().minInstances = 2;
		this.fleet.run(2, (fleet) -> {
			Volume second = takeVolume(fleet.member(1));
			Instance first = fleet.member(0);
			continueAlone(first, 1);
			takeVolume(first);
			continueAlone(fleet.resume(second), 0);
			expect(fleet.continuity().hasLostWrites(), "the first successor's write is missing");
		});
	}

	private void continueAlone(Instance survivor, int goneMemberId) {
		this.fleet.later(15);
		survivor.recover(Set.of(goneMemberId));
		this.fleet.until("the successor serves", survivor::isReady);
		this.fleet.callers().write(survivor);
		this.fleet.awaitCalls();
	}

	@Test
	void wholeLogOfADirectoryHasTheWriteFromJustBeforeAPowerFailure() {
		this.fleet.run(0, (fleet) -> {
			Instance single = fleet.startSingle();
			fleet.settle();
			fleet.callers().write(single);
			fleet.awaitCalls();
			long acknowledged = single.report().commitNumber();
			StoredState stored = takeVolume(single).machine()
				.open(new StorageIdentity("group", 0), false, Runnable::run, (sequence) -> {
				}, Assertions::fail)
				.load();
			expect(WholeLog.of(Objects.requireNonNull(stored)).orElseThrow().lastOpNumber() >= acknowledged,
					"a restore would have the write");
		});
	}

}
