package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;

/**
 * Triggers a leadership transfer during a rolling upgrade. The primary transfers
 * leadership to a backup that runs a newer application release, once that backup has kept
 * up for one view-change timeout. A rolling deployment therefore moves leadership only
 * once, and the new release's commands can execute as soon as its first member is
 * running. If the backup does not remain primary, this member waits twice as long before
 * it tries again. Not in the paper.
 */
public final class OutdatedPrimary {

	private static final int MAX_DOUBLINGS = 10;

	private final ReplicaState state;

	private final Releases releases;

	private final LeadershipTransfer leadershipTransfer;

	/** The last time at which there was no suitable target. */
	private long noTargetNanos;

	private int attempts;

	/** The epoch of the last attempt. */
	private long triedEpoch;

	/** The application release of the backup last chosen to take over leadership. */
	private String triedRelease = "";

	public OutdatedPrimary(ReplicaState state, Releases releases, LeadershipTransfer leadershipTransfer) {
		this.state = state;
		this.releases = releases;
		this.leadershipTransfer = leadershipTransfer;
		this.noTargetNanos = state.nowNanos();
	}

	/**
	 * Start a transfer if one is due.
	 * @param allowed whether leadership may be transferred now
	 */
	public void tick(boolean allowed) {
		int target = (allowed && this.state.isPrimary() && this.releases.isNewerElsewhere())
				? this.leadershipTransfer.candidate() : LeadershipTransfer.NONE;
		if (target == LeadershipTransfer.NONE || !this.leadershipTransfer.keepsUp(target)
				|| this.releases.compare(target, this.state.self()) <= 0) {
			this.noTargetNanos = this.state.nowNanos();
			return;
		}
		String release = this.releases.of(target);
		if (!release.equals(this.triedRelease)) {
			this.triedRelease = release;
			this.attempts = 0;
		}
		long delayNanos = this.state.timing().viewChangeTimeoutNanos() << Math.min(this.attempts, MAX_DOUBLINGS);
		// Transfer at once after a reconfiguration, because it makes the oldest member
		// the primary even if another member runs a newer release
		boolean isNewEpoch = this.state.hasAutopilot() && this.state.epoch() > this.triedEpoch && this.state.view() == 0
				&& this.state.knownMembership().isChecked();
		if (isNewEpoch || this.state.nowNanos() - this.noTargetNanos > delayNanos) {
			this.triedEpoch = this.state.epoch();
			this.noTargetNanos = this.state.nowNanos();
			this.attempts += (this.leadershipTransfer.start(Reason.UPGRADE) == null) ? 1 : 0;
		}
	}

}
