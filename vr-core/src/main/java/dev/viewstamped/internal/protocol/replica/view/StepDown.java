package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.port.ViewChangeReport.Reason;
import dev.viewstamped.internal.protocol.replica.read.Reads;

/**
 * Decides when a primary steps down on its own. A primary stops sending heartbeats and
 * votes against itself if it cannot commit, cannot get its view confirmed, or loses
 * contact with a quorum. It may be able to send but not receive, in which case no request
 * can reach it. A primary also steps down if its disk hangs while the others' disks work,
 * because it could not resume after a restart. If it regains contact with a lost quorum
 * before the others have acted, it continues. It also continues if no view change follows
 * and it reaches too few members for one, because its view is then the only one that can
 * work. Not in the paper, where only backups end a view.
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
		// A member counts as in contact until one timeout after its last message
		boolean isolated = this.state.nowNanos() - this.quorumInContactNanos > timeoutNanos;
		if (this.normalCase.isSilent() && (this.silentWithoutQuorum || waitsInVain()) && quorumInContact) {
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
	 * Return whether this primary has stepped down, but no view change is likely to
	 * follow. It first waits two timeouts, as the backups may reach more members than it
	 * does.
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
	 * Return how long commits, view confirmations or the disk have been stalled. The only
	 * member of a group waits indefinitely, because no other member could take over. Time
	 * spent writing a state that was fetched from a witness does not count, because the
	 * others can replace this primary without its vote if they have another candidate.
	 */
	private long stalledNanos() {
		if (this.state.quorums().size() == 1) {
			return 0;
		}
		long responsesNanos = Math.max(this.normalCase.stalledNanos(), this.reads.stalledNanos());
		long stalledNanos = Math.max(responsesNanos, this.state.durability().stalledNanos());
		return Math.min(stalledNanos, this.state.nowNanos() - this.installingNanos);
	}

}
