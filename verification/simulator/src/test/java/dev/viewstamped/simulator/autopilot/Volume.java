package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * The disk at one address, which outlives the processes there.
 */
final class Volume implements SimulatedMachine.Listener {

	private final SimulatedMachine machine;

	private @Nullable HostedReplica writer;

	private @Nullable GroupChecker group;

	Volume(Fleet fleet, int host) {
		this.machine = new SimulatedMachine("host " + host, DiskOptions.quiet(), fleet.events(), fleet.log(),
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

	/**
	 * Return the commands that the log has had after the applied ones.
	 */
	List<Entry> unappliedCommands() {
		return Objects.requireNonNull(this.writer).inside().unappliedCommands();
	}

	@Override
	public void onLost(DiskContents contents) {
		if (this.group != null && this.writer != null) {
			this.group.safety().diskLost(this.writer.memberId(), contents);
		}
	}

	boolean hasOutdatedState() {
		return this.machine.files().stream().anyMatch((name) -> name.startsWith(StorageIdentity.OUTDATED));
	}

}
