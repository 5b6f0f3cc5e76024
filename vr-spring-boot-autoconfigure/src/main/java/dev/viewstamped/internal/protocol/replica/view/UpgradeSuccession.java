package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Triggers leadership transfer in a rolling upgrade: the primary hands over to a backup
 * that runs a newer application release, once that has kept up for a view-change timeout.
 * So a rolling deployment moves the role once, and the new release has its commands
 * executed from its first member on. If such a backup does not keep the role, this member
 * waits twice as long before it tries again. Not in the paper.
 */
public final class UpgradeSuccession {

	private static final int MAX_DOUBLINGS = 10;

	private final ReplicaState state;

	private final Releases releases;

	private final LeadershipTransfer handOver;

	/** When nobody was known to whom the role should go. */
	private long nobodyNanos;

	private int attempts;

	/** What the member ran to which the last attempt was to give the role. */
	private String triedRelease = "";

	public UpgradeSuccession(ReplicaState state, Releases releases, LeadershipTransfer handOver) {
		this.state = state;
		this.releases = releases;
		this.handOver = handOver;
		this.nobodyNanos = state.nowNanos();
	}

	/**
	 * Look whether it is time.
	 * @param allowed whether the role may move now
	 */
	public void tick(boolean allowed) {
		int successor = (allowed && this.state.isPrimary()) ? this.handOver.candidate() : LeadershipTransfer.NOBODY;
		if (successor == LeadershipTransfer.NOBODY || !this.handOver.keepsUp(successor)
				|| this.releases.compare(successor, this.state.self()) <= 0) {
			this.nobodyNanos = this.state.nowNanos();
			return;
		}
		String release = this.releases.of(successor);
		if (!release.equals(this.triedRelease)) {
			this.triedRelease = release;
			this.attempts = 0;
		}
		long patienceNanos = this.state.timing().viewChangeTimeoutNanos() << Math.min(this.attempts, MAX_DOUBLINGS);
		if (this.state.nowNanos() - this.nobodyNanos > patienceNanos) {
			this.nobodyNanos = this.state.nowNanos();
			this.attempts += (this.handOver.begin() == null) ? 1 : 0;
		}
	}

}
