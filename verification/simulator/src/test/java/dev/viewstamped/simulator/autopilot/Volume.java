package dev.viewstamped.simulator.autopilot;

import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * A disk, which outlives its processes and can move between addresses.
 */
final class Volume implements SimulatedMachine.Listener {

	private final SimulatedMachine machine;

	private @Nullable HostedReplica writer;

	private @Nullable GroupChecker group;

	Volume(Fleet fleet, int host) {
		this.machine = new SimulatedMachine("volume " + host, DiskOptions.quiet(), fleet.events(), fleet.log(),
				fleet.random().split(), this);
	}

	SimulatedMachine machine() {
		return this.machine;
	}

	void onWrittenBy(HostedReplica replica, GroupChecker owner) {
		this.writer = replica;
		this.group = owner;
		owner.safety().disks().watch(replica.memberId(), this.machine.model());
	}

	@Override
	public void onLost(DiskContents contents) {
		if (this.group != null && this.writer != null) {
			this.group.safety().diskLost(this.writer.memberId(), contents);
		}
	}

	boolean holds(GroupChecker owner, int memberId) {
		return owner.id().equals(this.machine.storedGroup()) && this.machine.storedMember() == memberId;
	}

}
