package dev.viewstamped.simulator.autopilot;

import java.util.Collections;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import dev.viewstamped.simulator.autopilot.fleet.ListedGroup;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A random run of a group with {@code vr.members}. Under load, partitions and lost
 * packets, the list is reordered, members are replaced, and members restart with
 * whichever list is current. Second processes start with the settings of a member. In the
 * end, all members must serve without an operator.
 */
final class ListedRun {

	private final Fleet fleet;

	private final SplittableRandom random;

	ListedRun(long seed, boolean printing) {
		FleetOptions options = FleetOptions.fromSeed(seed);
		this.random = new SplittableRandom(seed * 31);
		this.fleet = new Fleet(
				this.random.nextBoolean() ? options.onDisk().withMembers(options.members()) : options.inMemory(),
				printing);
	}

	/**
	 * Perform the run.
	 * @return the situations that it has reached
	 */
	Set<String> run() {
		this.fleet.run("Listed", 0, (empty) -> {
			ListedGroup group = new ListedGroup(this.fleet, this.fleet.options().members());
			this.fleet.load(this.random.nextDouble(1, 8));
			if (this.random.nextBoolean()) {
				this.fleet.packets()
					.setOptions(
							new PacketOptions(100_000, 10_000_000, 0.005, FleetOptions.SECOND, 0.05, 0.05, 0.5, 200));
			}
			for (int steps = this.random.nextInt(8, 24); steps > 0; steps--) {
				step(group, this.fleet.any());
				this.fleet.later(this.random.nextDouble(this.random.nextBoolean() ? 0.4 : 2.5));
			}
			this.fleet.heal();
			this.fleet.packets().setOptions(PacketOptions.reliable());
			this.fleet.later(2);
			this.fleet.settle();
			group.rollOut();
			this.fleet.settle();
			check(this.fleet.groups().size() == 1, "S12-ONE-GROUP", "a second group has formed");
		});
		return this.fleet.seen();
	}

	private void step(ListedGroup group, Instance instance) {
		switch (this.random.nextInt(12)) {
			case 0, 1 -> {
				this.fleet.note("LIST_REORDERED");
				Collections.shuffle(group.members(), new Random(this.random.nextLong()));
			}
			case 2, 3 -> this.fleet.isolate(PacketSimulator.Direction.values()[this.random.nextInt(3)], instance);
			case 4, 5 -> this.fleet.heal();
			case 6 -> replace(group, instance);
			case 7 -> startDuplicate(group, instance);
			default -> restart(group, instance);
		}
	}

	private void replace(ListedGroup group, Instance old) {
		this.fleet.note("MEMBER_REPLACED");
		this.fleet.heal();
		this.fleet.until("all serve", this.fleet::isSettled);
		if (this.random.nextBoolean()) {
			old.kill();
		}
		group.replace(old);
		this.fleet.until("all serve", this.fleet::isSettled);
	}

	private void startDuplicate(ListedGroup group, Instance original) {
		this.fleet.everyone().stream().filter(Instance::isStray).forEach(Instance::kill);
		this.fleet.note("DUPLICATE_STARTED");
		group.startDuplicateOf(original);
	}

	private void restart(ListedGroup group, Instance instance) {
		if (!this.fleet.checker().isWithinTolerance(instance)) {
			this.fleet.note("SKIPPED_RESTART");
			return;
		}
		if (this.random.nextBoolean()) {
			instance.kill();
		}
		else {
			instance.crash();
		}
		if (this.fleet.options().durable() && this.random.nextInt(3) == 0) {
			this.fleet.note("DIRECTORY_LOST");
			this.fleet.volumes().erase(instance.host());
		}
		this.fleet.later(this.random.nextDouble(3));
		group.start(instance.host());
	}

}
