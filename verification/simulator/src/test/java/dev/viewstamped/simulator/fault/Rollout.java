package dev.viewstamped.simulator.fault;

import java.util.List;
import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.Releases;
import dev.viewstamped.simulator.process.SimulatedReplica;

/**
 * A simulated operator who performs rolling upgrades and rollbacks, replacing one process
 * at a time. A process whose release is too old for the group is eventually replaced with
 * the newest release.
 */
public final class Rollout {

	private final Cluster cluster;

	private final FaultInjector faults;

	private final SplittableRandom random;

	private Versions target = Releases.NEWEST;

	private boolean rolling = true;

	public Rollout(Cluster cluster, FaultInjector faults) {
		this.cluster = cluster;
		this.faults = faults;
		this.random = new SplittableRandom(cluster.options().seed() * 59);
	}

	/**
	 * Start the rollout if this run mixes releases.
	 */
	public void start() {
		if (this.cluster.options().mixesReleases()) {
			this.cluster.events().after(this.random.nextLong(this.cluster.options().viewChangeTimeoutNanos()), () -> {
				act();
				start();
			});
		}
	}

	/**
	 * Stop the rollout. From now on, only outdated processes are replaced.
	 */
	public void stop() {
		this.rolling = false;
	}

	private void act() {
		List<SimulatedReplica> up = this.faults.up().stream().filter((replica) -> !replica.isPaused()).toList();
		List<SimulatedReplica> outdated = up.stream()
			.filter((replica) -> !this.cluster.releases().isCompatible(replica.memberId()))
			.toList();
		if (!outdated.isEmpty() && (!this.rolling || this.random.nextInt(4) == 0)) {
			replace(outdated.get(0), Releases.NEWEST);
		}
		else if (this.rolling && !up.isEmpty()) {
			if (this.random.nextInt(5) == 0) {
				this.target = Releases.ALL.get(this.random.nextInt(Releases.ALL.size()));
			}
			SimulatedReplica one = this.faults.pick(up);
			Versions present = this.cluster.releases().of(one.memberId());
			if (!present.equals(this.target) && !one.isWitness() && this.faults.mayCrash(one)) {
				this.faults.count((this.target.cover(present)) ? FaultInjector.Kind.NEWER_RELEASE
						: FaultInjector.Kind.OLDER_RELEASE);
				replace(one, this.target);
			}
		}
	}

	private void replace(SimulatedReplica replica, Versions release) {
		this.cluster.log().note("member " + replica.memberId() + " is replaced by a process of " + release);
		this.cluster.releases().set(replica.memberId(), release);
		this.faults.kill(replica);
		this.cluster.events().after(this.random.nextLong(this.cluster.options().viewChangeTimeoutNanos() / 2), () -> {
			if (!replica.isUp()) {
				this.faults.restart(replica);
			}
		});
	}

}
