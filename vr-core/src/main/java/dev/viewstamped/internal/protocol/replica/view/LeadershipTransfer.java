package dev.viewstamped.internal.protocol.replica.view;

import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.CommandSequencer;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ViewChangeReport.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership to an up-to-date backup through a planned view change, which
 * avoids waiting for a timeout. The primary stops accepting requests, and waits until the
 * running command has completed and a backup has its whole log. It then enters the next
 * view in which that backup is primary. This is safe because any member may enter any
 * later view at any time. Votes only prevent one member from disrupting the others, and
 * here the primary ends only its own view. It does so only while a view-change quorum is
 * in contact, because the new view could not start otherwise. Not in the paper.
 */
public final class LeadershipTransfer {

	static final int NONE = -1;

	/** The obstacles with which a member could not serve as the primary. */
	private static final Set<Obstacle> BLOCKING = Set.of(Obstacle.DISK, Obstacle.CHECKPOINT, Obstacle.SWEEP);

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final Releases releases;

	private final NormalCase normalCase;

	private final CommandSequencer sequencer;

	private final ViewChange viewChange;

	private boolean inProgress;

	/** The view that this primary is leaving. */
	private long view;

	private long startedNanos;

	private Reason reason = Reason.LEADERSHIP_TRANSFER;

	/** The member that leadership was transferred to. */
	private int target = NONE;

	/** The only member that may take over, if an operator has chosen one. */
	private int chosen = NONE;

	public LeadershipTransfer(ReplicaState state, FailureDetector failureDetector, Releases releases,
			NormalCase normalCase, CommandSequencer sequencer, ViewChange viewChange) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.releases = releases;
		this.normalCase = normalCase;
		this.sequencer = sequencer;
		this.viewChange = viewChange;
	}

	/**
	 * Return whether a transfer is in progress, during which this primary accepts no
	 * requests.
	 */
	public boolean isInProgress() {
		return this.inProgress;
	}

	/**
	 * Return the member that the last finished transfer chose as the new primary, or -1
	 * if there was none.
	 */
	public int target() {
		return this.target;
	}

	/**
	 * Start a transfer unless one is already in progress.
	 * @param reason the reason to report
	 * @return why a transfer is impossible, or {@code null} if it has started
	 */
	public @Nullable String start(Reason reason) {
		if (!this.state.isPrimary()) {
			return "Member " + this.state.self() + " is not the primary.";
		}
		if (this.state.knownMembership().endsEpoch()) {
			return "A reconfiguration is in progress and may change the primary. Wait until it completes.";
		}
		if (candidateOrFallback() == NONE) {
			return "No backup is in contact with the primary, member " + this.state.self()
					+ ", so none can take over. Check that another full member is running and reachable, that it reports no obstacle, and that its application has been ready.";
		}
		QuorumReport quorum = this.failureDetector.quorum();
		if (!quorum.canChangeView()) {
			return "Only " + quorum.reachable() + " of the " + this.state.configuration().size()
					+ " members are reachable, but a new primary needs " + quorum.viewChange()
					+ ". Bring back the missing members, or remove them from the group.";
		}
		long slowDisks = this.state.configuration()
			.members()
			.stream()
			.filter((member) -> this.failureDetector.obstacleOf(member.memberId()) == Obstacle.DISK)
			.count();
		if (quorum.reachable() - slowDisks < quorum.viewChange() && reason != Reason.PRIMARY_STOPPING) {
			return slowDisks + " of the " + quorum.reachable()
					+ " reachable members wait for their disks, but a new primary needs " + quorum.viewChange()
					+ " working ones. Check their volumes.";
		}
		if (!this.inProgress) {
			this.inProgress = true;
			this.target = NONE;
			this.view = this.state.view();
			this.startedNanos = this.state.nowNanos();
			this.reason = reason;
			this.chosen = NONE;
		}
		else if (reason == Reason.PRIMARY_STOPPING) {
			// A stop must not wait for one particular member
			this.chosen = NONE;
		}
		return null;
	}

	/**
	 * Start a transfer that an operator requested. It is refused if the target runs an
	 * older release, because that member would transfer leadership back.
	 * @param choice the ID of the member that is to take over, or none for the best one
	 * @return why a transfer is impossible or pointless, or {@code null} if it has
	 * started
	 */
	public @Nullable String startForOperator(List<String> choice) {
		if (!choice.isEmpty()) {
			return startFor(choice.getFirst());
		}
		return !wouldTransferBack(candidate()) ? start(Reason.LEADERSHIP_TRANSFER)
				: "The other members run an older release than member " + this.state.self()
						+ " and would transfer the leadership back to it. To roll that member back, stop it. "
						+ "Another member will then become the primary and remain so.";
	}

	private @Nullable String startFor(String memberId) {
		int backup = this.state.configuration()
			.members()
			.stream()
			.mapToInt(Member::memberId)
			.filter((id) -> String.valueOf(id).equals(memberId))
			.findFirst()
			.orElse(NONE);
		if (backup == NONE) {
			return "The group has no member " + memberId + ". Choose one that votes.";
		}
		if (backup == this.state.self()) {
			return "Member " + backup + " is already the primary.";
		}
		if (!canTakeOver(backup, Lifecycle.ELIGIBLE)) {
			return "Member " + backup + " cannot take over. Check that it is a full member and reachable, "
					+ "that it reports no obstacle, and that its application has been ready.";
		}
		if (wouldTransferBack(backup)) {
			return "Member " + backup
					+ " runs an older release than the primary, and would transfer the leadership back.";
		}
		if (readsMore(this.state.self(), backup)) {
			return "Member " + backup + " finds unreadable entries, and would transfer the leadership back.";
		}
		if (this.inProgress) {
			return "Another transfer is in progress. Wait until it completes.";
		}
		String refusal = start(Reason.LEADERSHIP_TRANSFER);
		this.chosen = backup;
		return refusal;
	}

	private boolean wouldTransferBack(int backup) {
		return this.state.isPrimary() && backup != NONE && this.failureDetector.isEligible(this.state.self())
				&& this.releases.compare(backup, this.state.self()) < 0;
	}

	/**
	 * Advance the transfer, which is waiting for a backup's acknowledgement.
	 */
	public void proceed() {
		if (!this.inProgress) {
			return;
		}
		int backup = successor();
		boolean primary = this.state.isPrimary() && this.state.view() == this.view
				&& !this.state.knownMembership().endsEpoch();
		boolean overdue = this.state.nowNanos() - this.startedNanos > this.state.timing().viewChangeTimeoutNanos();
		boolean pointless = this.reason == Reason.SLOW_PROCESS && !hasFasterCandidate();
		if (!primary || pointless || (overdue && !this.sequencer.isRunning())) {
			this.inProgress = false;
		}
		else if (backup != NONE && this.normalCase.lag(backup) == 0 && !this.sequencer.isRunning()
				&& this.failureDetector.quorum().canChangeView()) {
			this.inProgress = false;
			this.target = backup;
			this.viewChange.transferLeadershipTo(backup, this.reason, this.startedNanos);
		}
	}

	/**
	 * Return the best target among the full members that are in contact, are eligible and
	 * wait for neither disk nor memory, or {@link #NONE} if there is none. Backups that
	 * keep up rank first, then those with the preferred release, then those that read all
	 * entries, then those whose process does not stall, then those that have acknowledged
	 * the most entries.
	 */
	int candidate() {
		return best(Lifecycle.ELIGIBLE);
	}

	/**
	 * Return whether a slow primary has a suitable target. That backup must keep up with
	 * the log and must not be slow itself. It must not run an older release either, or it
	 * would transfer leadership back.
	 */
	boolean hasFasterCandidate() {
		int target = candidate();
		return target != NONE && keepsUp(target) && !this.failureDetector.isStalling(target)
				&& this.releases.compare(target, this.state.self()) >= 0;
	}

	/**
	 * Return whether this replica finds unreadable entries, and its target finds none.
	 */
	boolean hasCandidateThatReadsMore() {
		return findsUnreadable(this.state.self()) && readsMore(candidate(), this.state.self());
	}

	private boolean readsMore(int member, int other) {
		return member != NONE && this.failureDetector.stateCheck(member) == StateCheck.PASSED && findsUnreadable(other);
	}

	/**
	 * Return the best eligible target. If there is none and this primary is stopping,
	 * fall back on a member that is still starting, as a view change would.
	 */
	private int candidateOrFallback() {
		int eligible = candidate();
		return (eligible == NONE && this.failureDetector.isStopping(this.state.self())) ? best(Lifecycle.STARTING)
				: eligible;
	}

	private int successor() {
		if (this.chosen == NONE) {
			return candidateOrFallback();
		}
		return canTakeOver(this.chosen, Lifecycle.ELIGIBLE) ? this.chosen : NONE;
	}

	private int best(Lifecycle lifecycle) {
		int best = NONE;
		for (Member member : this.state.configuration().members()) {
			int other = member.memberId();
			if (canTakeOver(other, lifecycle) && (best == NONE || isBetter(other, best))) {
				best = other;
			}
		}
		return best;
	}

	private boolean canTakeOver(int member, Lifecycle lifecycle) {
		return member != this.state.self() && this.failureDetector.isInContact(member)
				&& this.failureDetector.lifecycle(member) == lifecycle
				&& !this.state.witnesses().kindOf(member).isWitness()
				&& !BLOCKING.contains(this.failureDetector.obstacleOf(member));
	}

	private boolean isBetter(int backup, int other) {
		if (keepsUp(backup) != keepsUp(other)) {
			return keepsUp(backup);
		}
		// Prefer a backup whose release is newer than this primary's. Comparing only the
		// two backups would yield a tie if the release of either is unknown
		if (isNewer(backup) != isNewer(other)) {
			return isNewer(backup);
		}
		int newer = this.releases.compare(backup, other);
		if (newer != 0) {
			return newer > 0;
		}
		if (findsUnreadable(backup) != findsUnreadable(other)) {
			return findsUnreadable(other);
		}
		if (this.failureDetector.isStalling(backup) != this.failureDetector.isStalling(other)) {
			return this.failureDetector.isStalling(other);
		}
		return this.normalCase.lag(backup) < this.normalCase.lag(other);
	}

	private boolean findsUnreadable(int backup) {
		return this.failureDetector.stateCheck(backup) == StateCheck.UNREADABLE;
	}

	private boolean isNewer(int backup) {
		return this.releases.compare(backup, this.state.self()) > 0;
	}

	/**
	 * Return whether a backup lags by no more than the number of entries that may be in
	 * flight.
	 */
	boolean keepsUp(int backup) {
		return this.normalCase.lag(backup) <= this.state.limits().maxRequestsInFlight();
	}

}
