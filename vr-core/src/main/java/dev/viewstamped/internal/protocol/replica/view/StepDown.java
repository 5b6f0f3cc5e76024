package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.read.Reads;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;

/**
 * Decides when a primary steps down on its own, which means that it stops sending
 * heartbeats and votes for a view change. It does so if it cannot commit, cannot get its
 * view confirmed, or hears from no quorum. Otherwise, the heartbeats of a primary that
 * can send but not receive would keep the backups from replacing it. It also steps down
 * if its disk hangs while the disks of other members work. It keeps its view, and so
 * keeps serving reads, while too many members wait for any other primary to commit.
 * <p>
 * The primary resumes if it regains a lost quorum, or learns of such a shared wait,
 * before the view has changed. It also resumes if it reaches enough members to commit but
 * too few for a view change, and none has followed. Not in the paper, where only backups
 * end a view.
 */
final class StepDown {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final NormalCase normalCase;

	private final Reads reads;

	private final Votes votes;

	private boolean silentWithoutQuorum;

	private long silentSinceNanos;

	/** When the disk was last seen writing a checkpoint that this primary has fetched. */
	private long installingNanos;

	/** When a quorum was last in contact. */
	private long quorumInContactNanos;

	/**
	 * When the group last made progress before this primary stepped down, for reports.
	 */
	private long lastProgressNanos;

	StepDown(ReplicaState state, FailureDetector failureDetector, NormalCase normalCase, Reads reads, Votes votes) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.normalCase = normalCase;
		this.reads = reads;
		this.votes = votes;
		this.installingNanos = state.nowNanos();
	}

	/**
	 * Restart the timeout as if a quorum had just been in contact.
	 */
	void restart() {
		this.quorumInContactNanos = this.state.nowNanos();
	}

	/**
	 * Check the primary's health, and suspend or resume its heartbeats accordingly.
	 * @return whether the primary votes to leave its view
	 */
	boolean isDue() {
		long timeoutNanos = this.state.timing().viewChangeTimeoutNanos();
		boolean quorumInContact = this.failureDetector.reachable() >= this.state.quorums().replication();
		if (quorumInContact) {
			this.quorumInContactNanos = this.state.nowNanos();
		}
		if (this.state.durability().isInstallingState()) {
			this.installingNanos = this.state.nowNanos();
		}
		boolean excused = this.failureDetector.nanosSinceSharedWait() < timeoutNanos
				&& this.reads.stalledNanos() < timeoutNanos;
		// A member counts as in contact until one timeout after its last message
		boolean isolated = this.state.nowNanos() - this.quorumInContactNanos > timeoutNanos;
		if (this.normalCase.isSilent() && (this.silentWithoutQuorum || excused || waitsInVain()) && quorumInContact) {
			this.votes.clear();
			this.normalCase.resumeHeartbeats();
			return false;
		}
		if (!this.normalCase.isSilent() && (isolated || stalledNanos() > 2 * timeoutNanos)) {
			this.silentWithoutQuorum = !quorumInContact;
			this.silentSinceNanos = this.state.nowNanos();
			this.lastProgressNanos = isolated ? this.quorumInContactNanos - timeoutNanos
					: this.state.nowNanos() - stalledNanos();
			this.reads.dropLease();
			this.normalCase.suspendHeartbeats();
		}
		return this.normalCase.isSilent();
	}

	/**
	 * Return whether the view change that this primary has stepped down for is unlikely
	 * to happen, because too few members are reachable. This is assumed only after two
	 * timeouts, since the backups may reach members that the primary cannot.
	 */
	private boolean waitsInVain() {
		return !this.failureDetector.quorum().canChangeView()
				&& this.state.nowNanos() - this.silentSinceNanos > 2 * this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Return why this primary has suspended its heartbeats.
	 */
	Reason reason() {
		return this.silentWithoutQuorum ? Reason.QUORUM_LOST : Reason.STALLED;
	}

	long lastProgressNanos() {
		return this.lastProgressNanos;
	}

	/**
	 * Return how long commits, view confirmations or the disk have been stalled. This is
	 * 0 in a group of one, where no other member could take over. Time spent writing a
	 * fetched checkpoint to disk does not count, because that can take arbitrarily long.
	 * A shared wait excuses all but the confirmations, which need neither disk nor
	 * memory.
	 */
	private long stalledNanos() {
		if (this.state.quorums().size() == 1) {
			return 0;
		}
		long writesNanos = Math.max(this.normalCase.stalledNanos(), this.state.durability().stalledNanos());
		if (this.state.knownMembership().endsEpoch()) {
			// No leadership transfer can relieve a primary whose sweep hangs now
			writesNanos = Math.max(writesNanos, this.state.memory().blockedNanos(Obstacle.SWEEP));
		}
		long unexcusedNanos = Math.min(writesNanos, this.failureDetector.nanosSinceSharedWait());
		long stalledNanos = Math.max(unexcusedNanos, this.reads.stalledNanos());
		return Math.min(stalledNanos, this.state.nowNanos() - this.installingNanos);
	}

}
