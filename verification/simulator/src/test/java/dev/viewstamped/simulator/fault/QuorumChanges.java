package dev.viewstamped.simulator.fault;

import java.util.SplittableRandom;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.simulator.check.ExpectedQuorums;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.process.Cluster;

/**
 * A simulated operator who limits the replication quorum as early as possible, and now
 * and then changes or removes the limit. Also measures for how much of a run the quorum
 * is smaller than a majority.
 */
public final class QuorumChanges {

	private static final int LOOKS_PER_TIMEOUT = 4;

	/** The mean number of looks at a group with a small quorum between two changes. */
	private static final int LOOKS_PER_CHANGE = 24;

	private final Cluster cluster;

	private final Operator operator;

	private final SplittableRandom random;

	private boolean active;

	private int looks;

	private int looksAtSmallQuorum;

	public QuorumChanges(Cluster cluster, Operator operator) {
		this.cluster = cluster;
		this.operator = operator;
		this.random = new SplittableRandom(cluster.options().seed() * 79);
	}

	/**
	 * Start if this run changes the quorums.
	 */
	public void start() {
		this.active = this.cluster.options().changesQuorums();
		look();
	}

	/**
	 * Stop, and count the run if its quorum was small for at least a third of the time.
	 */
	public void stop() {
		this.cluster.progress()
			.count(Progress.Kind.RUN_WITH_SMALL_QUORUM,
					(this.active && 3 * this.looksAtSmallQuorum >= this.looks) ? 1 : 0);
		this.active = false;
	}

	private void look() {
		if (!this.active) {
			return;
		}
		ExpectedQuorums quorums = this.cluster.quorums();
		boolean small = quorums.replication() < quorums.majority();
		this.looks++;
		this.looksAtSmallQuorum += small ? 1 : 0;
		if (this.cluster.primary() != null && !this.operator.isWaiting()) {
			if (!small && quorums.limit() != 2) {
				this.operator.requestLimit((quorums.size() > 5) ? this.random.nextInt(2, 4) : 2, null);
			}
			else if (this.random.nextInt(LOOKS_PER_CHANGE) == 0) {
				this.operator.requestLimit(anyLimit(this.random), null);
			}
		}
		this.cluster.events().after(this.cluster.options().viewChangeTimeoutNanos() / LOOKS_PER_TIMEOUT, this::look);
	}

	static int anyLimit(SplittableRandom random) {
		return (random.nextInt(3) == 0) ? Configuration.MAJORITIES : random.nextInt(2, 5);
	}

}
