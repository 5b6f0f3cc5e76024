package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;

import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.storage.FenceFile;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOperator;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.GroupChecker;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.ListedSettings;
import dev.viewstamped.simulator.autopilot.fleet.Template;
import dev.viewstamped.simulator.autopilot.fleet.Volume;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * What happens to the directories in a random run: they move, are copied, are lost, and
 * are not mounted.
 */
record VolumeEvents(Fleet fleet, SplittableRandom random) {

	void happen() {
		switch (this.random.nextInt(11)) {
			case 0, 1 -> stopAndMove(this.fleet.instances());
			case 2 -> stopAndMove(List.of(this.fleet.any()));
			case 3 -> startCopyInCalm();
			case 4, 8 -> startWithoutVolumes();
			case 5 -> followAdvice();
			case 6, 7 -> startCopyAtOnce();
			default -> bringBackOldDirectory();
		}
	}

	/**
	 * End instances one by one or together, and start most of them at shuffled or new
	 * addresses.
	 */
	private void stopAndMove(List<Instance> instances) {
		this.fleet.note((instances.size() > 1) ? "FULL_STOP" : "SINGLE_MOVE");
		int manner = this.random.nextInt(3);
		for (Instance instance : shuffled(instances)) {
			if (instance.isUp() && manner == 0) {
				instance.kill();
			}
			else if (instance.isUp() && !instance.isStopping()) {
				instance.stop();
			}
			if (manner == 1) {
				this.fleet.until("it has exited", () -> !instance.isUp());
			}
		}
		this.fleet.until("all have exited", () -> instances.stream().noneMatch(Instance::isUp));
		List<Volume> volumes = shuffled(instances.stream().map(Instance::volume).toList());
		if (volumes.size() > 2 && this.random.nextInt(3) == 0) {
			this.fleet.note("DIRECTORY_LOST");
			volumes.get(this.random.nextInt(volumes.size())).machine().loseDisk();
		}
		boolean sameAddresses = this.random.nextBoolean();
		for (int i = 0; i < volumes.size(); i++) {
			this.fleet.later(this.random.nextDouble(this.random.nextBoolean() ? 0.02 : 4));
			this.fleet.resumeAt(sameAddresses ? instances.get(i).host() : this.fleet.nextHost(), volumes.get(i));
		}
	}

	/**
	 * Start a copy where it can reach its original. Then repair it, or leave it for a
	 * later start.
	 */
	private void startCopyInCalm() {
		Instance original = this.fleet.any();
		if (!original.isReady() || original.isStopping()) {
			this.fleet.note("SKIPPED_DIRECTORY_COPIED");
			return;
		}
		int memberId = original.memberId();
		Volume volume = this.fleet.volumes().copyOf(original);
		this.fleet.heal();
		this.fleet.dns().repair();
		this.fleet.dns().staleAnswers(0);
		this.fleet.slowProbes(0, FleetOptions.SECOND / 100);
		this.fleet.later(12);
		if (original.memberId() != memberId || !original.isReady() || !this.fleet.isSettled()
				|| this.fleet.groups().size() > 1 || volume.machine().storedMember() != memberId) {
			this.fleet.note("SKIPPED_DIRECTORY_COPIED");
			return;
		}
		this.fleet.note("DIRECTORY_COPIED");
		Instance copy = this.fleet.resume(volume);
		this.fleet.until("the copy has probed", () -> !(copy.state() instanceof NodeState.Resuming));
		check(copy.state() instanceof NodeState.Fenced && !original.isFenced(), "S38-COPY-FENCED", "%s is a copy of %s",
				copy, original);
		if (this.random.nextBoolean()) {
			copy.repair();
		}
		else {
			copy.kill();
		}
	}

	/**
	 * Start a copy during whatever faults there are, with or without discovery. Its
	 * original may restart meanwhile.
	 */
	private void startCopyAtOnce() {
		Instance original = this.fleet.any();
		if (!original.hasState() || original.runsCopy()
				|| original.volume().machine().storedMember() != original.memberId()) {
			this.fleet.note("SKIPPED_COPY_AT_ONCE");
			return;
		}
		this.fleet.note("COPY_AT_ONCE");
		boolean discovers = this.random.nextBoolean();
		Volume volume = discovers ? this.fleet.copies().copy(original) : this.fleet.volumes().copyOf(original);
		List<String> voters = original.report().configuration().members().stream().map(Member::address).toList();
		this.fleet.later(this.random.nextDouble(2));
		boolean restarts = original.isUp() && this.random.nextInt(3) == 0;
		Instance copy = discovers ? this.fleet.resume(volume) : startStray(volume, voters, original.address());
		if (restarts) {
			original.crash();
			this.fleet.later(this.random.nextDouble(4));
			this.fleet.resumeAt(original.host());
		}
		this.fleet.later(this.random.nextDouble(8));
		if (copy != null && copy.isUp() && copy.runsCopy()) {
			copy.kill();
			this.fleet.volumes().detach(copy.host());
		}
	}

	/**
	 * Start a copy as a single instance, or with a list that has its address in place of
	 * the original's.
	 * @return the instance, or {@code null} if it has refused to start
	 */
	private @Nullable Instance startStray(Volume copy, List<String> voters, String original) {
		try {
			Instance stray = this.fleet.startStray(copy,
					(own) -> (this.random.nextBoolean() || !voters.contains(original)) ? ListedSettings.single(own)
							: ListedSettings
								.member(voters.stream().map((it) -> it.equals(original) ? own : it).toList(), own));
			this.fleet.note("STRAY_RUNS");
			return stray;
		}
		catch (StorageException ex) {
			this.fleet.note("STRAY_REFUSED");
			return null;
		}
	}

	/**
	 * Restart all instances without their volumes, and mount some or all of those again,
	 * one at a time. The operator may follow the advice of each before going on, and in
	 * the end chooses a group that has been fenced, if there is one.
	 */
	private void startWithoutVolumes() {
		this.fleet.note("STARTED_WITHOUT_VOLUMES");
		List<Instance> before = this.fleet.instances();
		before.forEach(Instance::kill);
		List<Volume> volumes = before.stream().map(Instance::volume).toList();
		List<Instance> unmounted = before.stream().map((it) -> this.fleet.remount(it, null)).toList();
		this.fleet.later(this.random.nextDouble(4, 20));
		int mounted = (this.random.nextInt(4) == 0) ? this.random.nextInt(volumes.size()) + 1
				: Math.max(1, volumes.size() - this.random.nextInt(2));
		boolean follows = this.random.nextBoolean();
		for (int i = 0; i < mounted; i++) {
			Instance old = unmounted.get(i);
			if (old.isUp() && this.random.nextBoolean()) {
				old.kill();
			}
			Instance instance = this.fleet.remount(old, volumes.get(i));
			this.fleet.later(this.random.nextDouble(this.random.nextBoolean() ? 2 : 16));
			if (instance.message().contains("mount the next instance's volume")) {
				this.fleet.note("WAITS_BESIDE_YOUNGER_GROUP");
			}
			if (follows && instance.isUp()) {
				new FleetOperator(this.fleet).followAdvice(instance, this.random);
			}
		}
		this.fleet.later(15);
		this.fleet.instances()
			.stream()
			.filter(FleetOperator::mayLiftFence)
			.findFirst()
			.ifPresent(new FleetOperator(this.fleet)::liftFence);
	}

	/** Run a step that each condition offers, on one instance after another. */
	private void followAdvice() {
		this.fleet.later(this.random.nextDouble(12));
		for (Instance instance : shuffled(this.fleet.instances())) {
			if (instance.isUp()) {
				new FleetOperator(this.fleet).followAdvice(instance, this.random);
			}
		}
	}

	/**
	 * Start the directories of the missing voters, as the condition of a group without a
	 * quorum asks.
	 */
	void bringBackVoters() {
		for (Volume volume : shuffled(usableVolumes())) {
			GroupChecker group = this.fleet.checker();
			if (!group.hasMajorityOfDirectories() && group.id().equals(volume.machine().storedGroup())
					&& group.isNeeded(volume.machine().storedMember())) {
				this.fleet.resume(volume);
			}
		}
	}

	private void bringBackOldDirectory() {
		List<Volume> volumes = shuffled(usableVolumes());
		if (volumes.isEmpty() || this.fleet.instances().size() >= this.fleet.template().members + 3) {
			this.fleet.note("SKIPPED_OLD_DIRECTORY_RETURNS");
			return;
		}
		this.fleet.note("OLD_DIRECTORY_RETURNS");
		this.fleet.resume(volumes.get(0));
	}

	private List<Volume> usableVolumes() {
		return this.fleet.volumes()
			.unused()
			.stream()
			.filter((it) -> (it.machine().files().contains(FenceFile.NAME) && it.machine().isCopy())
					|| isOwn(it.machine().storedGroup()))
			.toList();
	}

	private boolean isOwn(@Nullable UUID groupId) {
		return groupId != null && this.fleet.group(groupId).isOf(Template.INSTALLATION);
	}

	private <T> List<T> shuffled(List<T> items) {
		List<T> shuffled = new ArrayList<>(items);
		Collections.shuffle(shuffled, new Random(this.random.nextLong()));
		return shuffled;
	}

}
