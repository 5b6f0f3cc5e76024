package dev.viewstamped.simulator.disk;

import java.util.List;
import java.util.SplittableRandom;

import dev.viewstamped.simulator.fault.FaultInjector;
import dev.viewstamped.simulator.fault.FaultInjector.Kind;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * Injects machine and disk faults in durable mode. The data on the group's disks must
 * survive all of them. The group never loses more disks at a time than the number of
 * crashes it would tolerate in memory mode.
 */
public final class DiskFaults {

	private final FaultInjector faults;

	private final Cluster cluster;

	private final SplittableRandom random;

	public DiskFaults(FaultInjector faults, Cluster cluster, SplittableRandom random) {
		this.faults = faults;
		this.cluster = cluster;
		this.random = random;
	}

	/**
	 * Stop all machines at the same moment.
	 */
	public void losePower() {
		List<SimulatedReplica> up = this.faults.up();
		if (up.isEmpty() || !this.cluster.present().stream().allMatch((replica) -> replica.memberState().isOnDisk())) {
			return;
		}
		this.faults.count(Kind.POWER_LOSS);
		this.cluster.log().note("all machines stop");
		for (SimulatedReplica replica : up) {
			this.faults.crash(replica);
			this.faults.restartLater(replica);
		}
	}

	/**
	 * Restart a machine with an empty disk.
	 */
	public void loseDisk() {
		SimulatedReplica victim = this.faults.pick(this.cluster.present());
		if (mayLose(victim)) {
			this.faults.count(Kind.LOST_DISK);
			crashIfUp(victim);
			victim.machine().loseDisk();
			this.faults.restartLater(victim);
		}
	}

	/**
	 * Restart a process with a corrupt sector on its disk.
	 */
	public void corrupt() {
		SimulatedReplica victim = this.faults.pick(this.cluster.present());
		if (mayLose(victim) && victim.isUp()) {
			this.faults.count(Kind.CORRUPT_SECTOR);
			this.faults.kill(victim);
			victim.machine().corrupt();
			this.faults.restartLater(victim);
		}
	}

	/**
	 * Make a disk fail to sync or run out of space. Its replica stops, and an operator
	 * repairs it later.
	 */
	public void fail() {
		List<SimulatedReplica> up = this.faults.up();
		if (up.isEmpty()) {
			return;
		}
		SimulatedReplica victim = this.faults.pick(up);
		if (!victim.memberState().isOnDisk()) {
			return;
		}
		if (this.random.nextBoolean()) {
			this.faults.count(Kind.SYNC_ERROR);
			victim.machine().failNextSync();
		}
		else {
			this.faults.count(Kind.FULL_DISK);
			victim.machine().fill();
		}
		int incarnation = victim.incarnation();
		this.faults.after(() -> {
			if (victim.isUp() && victim.incarnation() == incarnation) {
				repair(victim);
			}
		});
	}

	/**
	 * Restart a process, whose first start then fails on a read error.
	 */
	public void failRead() {
		SimulatedReplica victim = this.faults.pick(this.cluster.present());
		if (victim.isUp() && victim.memberState().isOnDisk()) {
			this.faults.count(Kind.READ_ERROR);
			this.faults.kill(victim);
			victim.machine().failReadAtStart(this.random.nextInt(1, 40));
			this.faults.restartLater(victim);
		}
	}

	/**
	 * Make one disk or all disks hang for a while.
	 */
	public void hang() {
		List<SimulatedReplica> up = this.faults.up()
			.stream()
			.filter((replica) -> replica.memberState().isOnDisk())
			.toList();
		if (up.isEmpty()) {
			return;
		}
		for (SimulatedReplica victim : (this.random.nextInt(4) == 0) ? up : List.of(this.faults.pick(up))) {
			this.faults.count(Kind.HANGING_DISK);
			victim.machine().hang();
			this.faults.after(() -> this.faults.after(() -> resume(victim)));
		}
	}

	/**
	 * Let the disk of a member continue if it hangs.
	 */
	public void resume(SimulatedReplica replica) {
		if (this.cluster.options().isDurable(replica.memberId()) && replica.machine().isHanging()) {
			replica.machine().resume();
		}
	}

	/**
	 * Delete some or all files under a running process.
	 */
	public void deleteFiles() {
		SimulatedReplica victim = this.faults.pick(this.cluster.present());
		if (victim.isUp() && mayLose(victim) && !victim.machine().isWritingWholeState()) {
			this.faults.count(Kind.DELETED_FILES);
			victim.machine().deleteFiles(this.random.nextBoolean() ? "" : "journal");
		}
	}

	/**
	 * Repair and restart the machine of a member, as an operator would.
	 */
	public void repair(SimulatedReplica replica) {
		this.faults.crash(replica);
		this.faults.restart(replica);
	}

	private void crashIfUp(SimulatedReplica victim) {
		if (victim.isUp()) {
			this.faults.crash(victim);
		}
	}

	/**
	 * Return whether the group tolerates the loss of a member's disk.
	 */
	private boolean mayLose(SimulatedReplica victim) {
		return victim.memberState().isOnDisk() && this.cluster.groups().mayLose(victim);
	}

}
