package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.Transitions;
import dev.viewstamped.internal.protocol.replica.log.LogBase;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.transfer.LogTarget;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import org.jspecify.annotations.Nullable;

/**
 * Moves a replica to the new epoch once a reconfiguration is committed (§7). The replica
 * catches up and adopts the new configuration, or retires if it was removed. A
 * reconfiguration takes effect when it is applied, that is, once it is known to be
 * committed and all earlier entries are applied. A replica that learns of an epoch before
 * it has that entry fetches the log up to the entry into a buffer. It then adopts the
 * log, the epoch and view 0 in one step. Until then it retains all state from its own
 * epoch, and participates in neither epoch.
 * <p>
 * The paper lets any process of a new member start the epoch. Here, only the incarnation
 * that the reconfiguration names may do so. Any other incarnation may have forgotten that
 * it was already in view 0, so it must recover from the other members. It discards its
 * own state only once enough of them have started the epoch.
 */
public final class Epochs {

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final StateTransfer stateTransfer;

	private final NormalCase normalCase;

	private final Transitions transitions;

	private final EpochAnnouncements announcements;

	private final ReplacedMembers replacedMembers;

	/** The announcement of a later epoch whose log this replica is fetching. */
	private @Nullable StartEpoch next;

	/** The incarnation of each member that reported having started the current epoch. */
	private final Map<Integer, Long> started = new HashMap<>();

	private @Nullable GroupLocation relocation;

	private long askedNanos;

	public Epochs(ReplicaState state, Transitions transitions, FailureDetector failureDetector,
			StateTransfer stateTransfer, NormalCase normalCase) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.stateTransfer = stateTransfer;
		this.normalCase = normalCase;
		this.transitions = transitions;
		this.announcements = new EpochAnnouncements(state);
		this.replacedMembers = new ReplacedMembers(state, failureDetector);
	}

	/**
	 * Send STARTEPOCH to a replica that is still in an earlier epoch.
	 */
	public void announceTo(int memberId) {
		this.announcements.announceTo(memberId);
	}

	/**
	 * Return the group's location if this replica must restart as a new incarnation and
	 * recover from the group, otherwise {@code null}.
	 */
	public @Nullable GroupLocation relocation() {
		return this.relocation;
	}

	/**
	 * Return the later epoch whose log this replica is fetching, or -1 if there is none.
	 */
	public long nextEpoch() {
		StartEpoch current = this.next;
		return (current != null) ? current.membership().epoch() : -1;
	}

	/**
	 * Return the members of the later epoch whose log this replica is fetching, if any.
	 */
	public @Nullable Configuration nextConfiguration() {
		return (this.next != null) ? this.next.membership().configuration() : null;
	}

	/**
	 * Return how many members are known to have started the current epoch. Meaningful
	 * only on a replica that is waiting for them.
	 */
	public int startedMembers() {
		this.started.entrySet().removeIf((entry) -> entry.getValue() < this.state.crashVector().get(entry.getKey()));
		return this.started.size();
	}

	/**
	 * Handle an applied entry or an installed checkpoint.
	 */
	public void applied(Operation operation) {
		Membership applied = this.state.knownMembership().appliedMembership();
		if (applied.epoch() > this.state.epoch()) {
			enterEpoch(applied,
					this.state.log().history().upTo(applied.epochStart().opNumber()).latest(LogBase.MAX_RUNS));
		}
		else if (operation == Operation.CHECK_EPOCH && isParticipating()) {
			this.announcements.notifyReplaced(this.state.knownMembership().isChecked());
		}
	}

	public void enteredView() {
		StartEpoch current = this.next;
		if (current != null && current.membership().epoch() <= this.state.epoch()) {
			this.next = null;
			this.announcements.entered(current.history());
			announce();
		}
		if (this.state.isPrimary() && !this.state.knownMembership().endsEpoch() && this.state.epoch() > 0
				&& this.state.knownMembership().membership().checkedEpoch() < this.state.epoch()) {
			this.normalCase.propose(Operation.CHECK_EPOCH, new byte[0]);
		}
	}

	/**
	 * Handle the announcement of a later epoch, or a request to confirm that this replica
	 * has started the current one.
	 */
	public void on(StartEpoch message) {
		Membership membership = message.membership();
		int from = message.header().from();
		if (membership.epoch() != message.header().epoch()) {
			this.state.network().ignored(message, "its membership does not match the epoch in its header");
			return;
		}
		if (membership.epoch() == this.state.epoch()) {
			if (isParticipating()) {
				this.announcements.confirmTo(from, this.state.knownMembership().isChecked());
			}
		}
		else if (this.state.status() == Status.RECOVERING) {
			this.state.bootstrapConsent().groupFound();
			this.relocation = new GroupLocation(message.header().groupId(), membership, message.header().view());
		}
		else if (membership.epoch() > nextEpoch()) {
			learn(message);
		}
		else if (membership.epoch() == nextEpoch() && reachesBackFurther(message.history())) {
			this.next = message;
			this.stateTransfer.cancel();
			this.stateTransfer.startFetch(target(message, 0, message.history(), message.history().opNumber(), from));
		}
	}

	/**
	 * Return whether the ongoing log transfer should switch to the given history. Fetched
	 * entries are verified against a history, so the transfer is stuck if its history
	 * starts after the next entry to fetch. One that starts earlier may unblock it.
	 */
	private boolean reachesBackFurther(History history) {
		LogTarget target = this.stateTransfer.target();
		return target != null && !this.stateTransfer.checkpoint().isActive()
				&& this.stateTransfer.reachedOpNumber() < target.history().begin().opNumber()
				&& history.begin().opNumber() < target.history().begin().opNumber();
	}

	/**
	 * Return whether a later epoch's log lacks an entry that is committed here. The
	 * others must then have resumed from old copies, and this replica may have the only
	 * one.
	 */
	private boolean lacksCommittedEntry(StartEpoch message) {
		long commitNumber = this.state.commitNumber();
		if (commitNumber == 0 || commitNumber < message.history().begin().opNumber()) {
			return false;
		}
		Viewstamp committed = this.state.log().viewstamp(commitNumber);
		return committed.epoch() < message.membership().epoch() && !message.history().contains(committed);
	}

	private void learn(StartEpoch message) {
		if (lacksCommittedEntry(message)) {
			this.state.stop(new Condition.LogMismatch(message.header().view(), this.state.commitNumber()));
			return;
		}
		Membership membership = message.membership();
		Viewstamp start = membership.epochStart();
		long listed = membership.incarnation(this.state.self());
		boolean later = listed > this.state.incarnation();
		if (later && !this.state.isStandby()) {
			this.state.stop(new Condition.Superseded(this.state.self()));
			return;
		}
		if (later || (listed < 0 && !isReplacedIn(membership) && membership.nextMemberId() > this.state.self())) {
			this.state.knownMembership().markDropped();
			return;
		}
		if (this.state.log().history().contains(start)) {
			// Applying the committed entries moves this replica to the new epoch
			this.state.commit(start.opNumber());
		}
		else if (isReplacedIn(membership)
				|| (membership.configuration().contains(this.state.self()) && listed != this.state.incarnation())) {
			enterEpoch(membership, message.history());
		}
		else {
			this.next = message;
			this.transitions.leaveEpoch(membership);
			this.stateTransfer
				.startFetch(target(message, 0, message.history(), start.opNumber(), message.header().from()));
			if (message.header().view() > 0 && nextEpoch() == membership.epoch()) {
				this.stateTransfer.requestView(message.header().view());
			}
		}
	}

	/**
	 * Handle STARTVIEW from the epoch that this replica is catching up to, by fetching
	 * that view's log instead of an earlier view's.
	 */
	public void on(StartView message) {
		StartEpoch current = this.next;
		long view = message.header().view();
		LogTarget target = this.stateTransfer.target();
		if (current == null || message.header().epoch() != current.membership().epoch()
				|| message.header().from() != current.membership().configuration().primary(view)
				|| (target != null && target.view() >= view)) {
			this.state.network()
				.ignored(message, "it does not start a later view of the epoch whose log is being fetched");
			return;
		}
		this.stateTransfer.cancel();
		this.stateTransfer
			.startFetch(target(current, view, message.history(), message.commitNumber(), message.header().from()));
	}

	/**
	 * Ask for the log of a later view in the epoch that this replica is catching up to.
	 * The members may already have truncated the entries that it was going to fetch.
	 */
	public void onViewSeen(long view) {
		LogTarget target = this.stateTransfer.target();
		if (target != null && view > target.view()) {
			this.stateTransfer.requestView(view);
		}
	}

	/**
	 * If fetching the log of a later view stalls, fetch only the log up to the start of
	 * the epoch. The replicas that had that view's log may be gone, and the shorter log
	 * is enough to take part in the next view change.
	 */
	private void fallBack() {
		StartEpoch current = this.next;
		LogTarget target = this.stateTransfer.target();
		if (current != null && target != null && target.view() > 0 && this.state.nowNanos()
				- this.stateTransfer.lastProgressNanos() > this.state.timing().viewChangeTimeoutNanos()) {
			this.stateTransfer.cancel();
			this.stateTransfer.startFetch(target(current, 0, current.history(),
					current.membership().epochStart().opNumber(), current.header().from()));
		}
	}

	private LogTarget target(StartEpoch epoch, long view, History history, long commitNumber, int source) {
		return new LogTarget(view, history, commitNumber, source, () -> this.next == epoch, null, epoch.membership());
	}

	/**
	 * Handle a connection from a replica that is not in the known membership, and whose
	 * messages are therefore not received. It was probably removed long ago, so it is
	 * told the current epoch. If this replica has no state or no quorum, its own
	 * membership may be the outdated one, so it also starts listening to that replica.
	 */
	public void onUnknownPeer(Member unknownPeer) {
		int memberId = unknownPeer.memberId();
		this.replacedMembers.onConnection(memberId);
		boolean recovering = this.state.status() == Status.RECOVERING;
		if (recovering || this.failureDetector.reachable() < this.state.quorums().viewChange()) {
			this.state.network().listenTo(unknownPeer);
		}
		if (recovering) {
			return;
		}
		this.announcements.announceTo(memberId);
		if (isParticipating() && this.state.epoch() > 0) {
			this.announcements.confirmTo(memberId, this.state.knownMembership().isChecked());
		}
	}

	public void on(EpochStarted message) {
		this.started.put(message.header().from(), message.header().incarnation());
		if (message.checked()) {
			this.state.knownMembership().reportedChecked();
		}
		maybeRetire();
	}

	/**
	 * Handle a message from a later epoch, other than an announcement, by asking the
	 * sender for that epoch.
	 */
	public void onLaterEpochSeen(int from, long epoch) {
		boolean due = this.state.nowNanos() - this.askedNanos >= this.state.timing().heartbeatIntervalNanos() / 4;
		if (epoch > nextEpoch() && due) {
			this.askedNanos = this.state.nowNanos();
			this.state.send(from, new GetEpoch(this.state.header()));
		}
	}

	public void tick() {
		boolean waits = this.state.isOutsideEpoch();
		if (waits) {
			maybeRetire();
		}
		fallBack();
		this.replacedMembers.tick();
		if (this.state.epoch() > 0 && (waits || this.state.isPrimary())) {
			this.announcements.repeat(waits, this.started.keySet(), this.state.knownMembership().isChecked());
		}
	}

	/**
	 * Enter an epoch, either as a participant whose log is complete up to the start of
	 * the epoch, or as a replica that is leaving.
	 */
	private void enterEpoch(Membership membership, History startHistory) {
		boolean replaced = isReplacedIn(membership);
		boolean listed = !membership.configuration().contains(this.state.self())
				|| membership.incarnation(this.state.self()) == this.state.incarnation();
		boolean fullyApplied = this.state.knownMembership().appliedMembership().epoch() >= membership.epoch();
		this.next = null;
		this.started.clear();
		this.transitions.enterEpoch(membership);
		Runnable persistAndAnnounce = () -> {
			// Persist the new epoch only if this incarnation may enter it and has applied
			// all entries before it. Otherwise a restart must resume in the previous
			// epoch
			if (listed && fullyApplied) {
				this.state.durability().persist();
			}
			this.state.knownMembership().updatePeers();
			this.announcements.entered(startHistory);
			announce();
		};
		if (replaced || !listed) {
			persistAndAnnounce.run();
		}
		else {
			this.transitions.becomeNormal(0, persistAndAnnounce);
		}
	}

	private void announce() {
		this.announcements.announce();
		if (isParticipating()) {
			this.announcements.notifyReplaced(this.state.knownMembership().isChecked());
		}
	}

	/**
	 * Let a replica that takes no part in the new epoch give up its state, once enough
	 * members have started that epoch. A removed replica retires, and a member recovers.
	 */
	private void maybeRetire() {
		if (this.state.status() != Status.TRANSITIONING || !this.state.isOutsideEpoch()) {
			return;
		}
		boolean member = this.state.isMember();
		int needed = member ? this.state.quorums().neededOthersToRecover() : this.state.quorums().viewChange();
		if (startedMembers() < needed) {
			return;
		}
		if (member) {
			this.relocation = new GroupLocation(this.state.groupId(), this.state.knownMembership().membership(),
					this.state.view());
		}
		else if (this.state.knownMembership().isChecked()) {
			this.transitions.retire();
		}
	}

	private boolean isParticipating() {
		return this.state.isMember() && this.state.status().hasLog();
	}

	/**
	 * Return whether this replica was replaced, and does not stay as a standby. A
	 * replaced replica never returns, because IDs are not reused.
	 */
	private boolean isReplacedIn(Membership membership) {
		boolean demoted = membership.incarnation(this.state.self()) == this.state.incarnation();
		// A standby may have missed the epoch in which it was a member
		boolean hadVote = this.state.isMember() || this.state.isOutsideEpoch()
				|| membership.replaced().contains(this.state.self());
		return !demoted && !membership.configuration().contains(this.state.self()) && hadVote;
	}

}
