package dev.viewstamped.simulator.autopilot.fleet;

import java.util.List;
import java.util.Optional;

import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.storage.RestorableDirectories;
import dev.viewstamped.simulator.disk.DiskContents;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.disk.SimulatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * A disk, which outlives its processes and can move between addresses.
 */
public final class Volume implements SimulatedMachine.Listener {

	private final Fleet fleet;

	private final SimulatedMachine machine;

	private @Nullable HostedReplica writer;

	private @Nullable GroupChecker group;

	private long mountedNanos;

	Volume(Fleet fleet, int host) {
		this.fleet = fleet;
		this.machine = new SimulatedMachine("volume " + host, DiskOptions.quiet(), fleet.events(), fleet.log(),
				fleet.random().split(), this);
	}

	public SimulatedMachine machine() {
		return this.machine;
	}

	void onMounted() {
		this.mountedNanos = this.fleet.nowNanos();
	}

	/** Return when the volume last moved to a host, or 0 if it has never moved. */
	long mountedNanos() {
		return this.mountedNanos;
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

	@Override
	public void destroy(Runnable fault) {
		this.fleet.keptWrites().destroy(this, fault);
	}

	/** Return the state of the directory itself, if a restore accepts it. */
	public Optional<StoredState> restorable() {
		return RestorableDirectories.read(this.machine.directory());
	}

	/** Return the states that have been set aside and that a restore accepts. */
	List<StoredState> setAside() {
		return this.machine.files()
			.stream()
			.filter((name) -> name.endsWith("/superblock"))
			.flatMap((name) -> RestorableDirectories.read(this.machine.directory().subdirectory(name.split("/")[0]))
				.stream())
			.toList();
	}

	public boolean holds(GroupChecker owner, int memberId) {
		return owner.id().equals(this.machine.storedGroup()) && this.machine.storedMember() == memberId;
	}

}
