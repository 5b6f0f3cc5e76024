package dev.viewstamped.internal.protocol.replica.view;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.CommandSequencer;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;

import org.jspecify.annotations.Nullable;

/**
 * Leadership transfer: the primary hands its role to an up-to-date backup by a planned
 * view change, so that nobody waits for a time-out. The primary takes no further request,
 * waits until the command that runs has ended and a backup has its whole log, and enters
 * the first later view whose primary that backup is. Any member may enter any view at any
 * time: votes only keep one member from disturbing the others, and this one ends nothing
 * but its own work. Not in the paper.
 */
public final class LeadershipTransfer {

	static final int NOBODY = -1;

	private final ReplicaState state;

	private final FailureDetector liveness;

	private final Releases releases;

	private final NormalCase normalCase;

	private final CommandSequencer admission;

	private final ViewChange viewChange;

	private boolean underWay;

	/** The view that is given up. */
	private long view;

	private long deadlineNanos;

	/** Who has got the role. */
	private int successor = NOBODY;

	public LeadershipTransfer(ReplicaState state, FailureDetector liveness, Releases releases, NormalCase normalCase,
			CommandSequencer admission, ViewChange viewChange) {
		this.state = state;
		this.liveness = liveness;
		this.releases = releases;
		this.normalCase = normalCase;
		this.admission = admission;
		this.viewChange = viewChange;
	}

	/**
	 * Whether this primary takes no request since it is about to give its role away.
	 */
	public boolean isUnderWay() {
		return this.underWay;
	}

	/**
	 * The member that got the role, when it is not being given away any more; -1 if none
	 * did.
	 */
	public int successor() {
		return this.successor;
	}

	/**
	 * Begin to give the role away, if it is not being given away already.
	 * @return why it cannot be done; {@code null} if it is begun
	 */
	public @Nullable String begin() {
		if (!this.state.isPrimary()) {
			return "Member " + this.state.self() + " is not the primary.";
		}
		if (this.state.participants().endsEpoch()) {
			return "A reconfiguration is in progress and may change the primary. Wait until it completes.";
		}
		if (candidate() == NOBODY) {
			return "No backup is in contact with the primary, member " + this.state.self()
					+ ", so none can take over. Check that another member is running and reachable.";
		}
		if (!this.underWay) {
			this.underWay = true;
			this.successor = NOBODY;
			this.view = this.state.view();
			this.deadlineNanos = this.state.nowNanos() + this.state.timing().viewChangeTimeoutNanos();
		}
		return null;
	}

	/**
	 * Begin for an operator, who would see the role come back from an older release.
	 * @return why it cannot be done, or is of no use; {@code null} if it is begun
	 */
	public @Nullable String beginForOperator() {
		int backup = candidate();
		boolean comesBack = this.state.isPrimary() && backup != NOBODY
				&& this.releases.compare(backup, this.state.self()) < 0;
		return !comesBack ? begin()
				: "The other members run an older release than member " + this.state.self()
						+ " and would transfer the leadership back to it. To roll that member back, stop it. "
						+ "Another member will then become the primary and remain so.";
	}

	/**
	 * Go on: nothing is waited for but the acknowledgement of a backup.
	 */
	public void proceed() {
		if (!this.underWay) {
			return;
		}
		int backup = candidate();
		boolean primary = this.state.isPrimary() && this.state.view() == this.view
				&& !this.state.participants().endsEpoch();
		if (!primary || (this.state.nowNanos() > this.deadlineNanos && !this.admission.isRunning())) {
			this.underWay = false;
		}
		else if (backup != NOBODY && this.normalCase.lag(backup) == 0 && !this.admission.isRunning()) {
			this.underWay = false;
			this.successor = backup;
			this.viewChange.handOverTo(backup);
		}
	}

	/**
	 * The backup that should get the role: one that stays and keeps up, of the newest
	 * release, and of these the one that has acknowledged most. Nobody if none is in
	 * contact.
	 */
	int candidate() {
		int best = NOBODY;
		for (Member member : this.state.configuration().members()) {
			int other = member.memberId();
			if (other != this.state.self() && this.liveness.isInContact(other) && !this.liveness.isStopping(other)
					&& (best == NOBODY || isBetter(other, best))) {
				best = other;
			}
		}
		return best;
	}

	private boolean isBetter(int backup, int other) {
		if (keepsUp(backup) != keepsUp(other)) {
			return keepsUp(backup);
		}
		// First that: of some members nothing is known, and they compare with none
		if (isNewer(backup) != isNewer(other)) {
			return isNewer(backup);
		}
		int newer = this.releases.compare(backup, other);
		return newer > 0 || (newer == 0 && this.normalCase.lag(backup) < this.normalCase.lag(other));
	}

	private boolean isNewer(int backup) {
		return this.releases.compare(backup, this.state.self()) > 0;
	}

	/**
	 * Whether a backup lacks no more than may be under way.
	 */
	boolean keepsUp(int backup) {
		return this.normalCase.lag(backup) <= this.state.limits().maxRequestsInFlight();
	}

}
