package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.HashMap;
import java.util.Map;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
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
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.transfer.LogTarget;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;
import org.jspecify.annotations.Nullable;

/**
 * Moves a replica to the new epoch once a reconfiguration is committed (§7): it catches
 * up and adopts the new configuration, or retires if it was removed. A reconfiguration
 * takes effect when it is executed, which is when it is known to be committed and all
 * before it is executed. A replica that hears of an epoch before it has that entry
 * fetches the log up to it aside, and takes log, epoch and view 0 in one step; until then
 * it forgets nothing of its own epoch, and takes no part in either.
 * <p>
 * The paper lets any process of a new member begin the epoch. Here it is only the life
 * that the reconfiguration names: another one, which may have forgotten that it was in
 * view 0 before, recovers from the others. It keeps what it has until they have as much.
 */
public final class Epochs {

	private final ReplicaState state;

	private final FailureDetector liveness;

	private final StateTransfer stateTransfer;

	private final NormalCase normalCase;

	private final Transitions transitions;

	private final EpochAnnouncements announcements;

	/** A later epoch that this replica fetches the log for. */
	private @Nullable StartEpoch next;

	/** The lives of members that have said that the epoch in force has started there. */
	private final Map<Integer, Long> started = new HashMap<>();

	private @Nullable GroupLocation relocation;

	private long askedNanos;

	public Epochs(ReplicaState state, Transitions transitions, FailureDetector liveness, StateTransfer stateTransfer,
			NormalCase normalCase) {
		this.state = state;
		this.liveness = liveness;
		this.stateTransfer = stateTransfer;
		this.normalCase = normalCase;
		this.transitions = transitions;
		this.announcements = new EpochAnnouncements(state);
	}

	/**
	 * Send STARTEPOCH to a replica that is still in an earlier epoch.
	 */
	public void announceTo(int memberId) {
		this.announcements.tell(memberId);
	}

	/**
	 * Where the group is, if this life cannot go on there and another one could.
	 */
	public @Nullable GroupLocation relocation() {
		return this.relocation;
	}

	/**
	 * The later epoch that this replica fetches the log for; -1 if it does not.
	 */
	public long nextEpoch() {
		StartEpoch current = this.next;
		return (current != null) ? current.membership().epoch() : -1;
	}

	/**
	 * How many members are known to have begun the epoch in force, to a replica that
	 * waits for them.
	 */
	public int startedMembers() {
		this.started.entrySet().removeIf((entry) -> entry.getValue() < this.state.crashVector().get(entry.getKey()));
		return this.started.size();
	}

	/**
	 * An entry was executed, or a checkpoint taken over.
	 */
	public void executed(Operation operation) {
		Membership executed = this.state.participants().executedMembership();
		if (executed.epoch() > this.state.epoch()) {
			goTo(executed, this.state.log().history().upTo(executed.epochStart().opNumber()).latest(LogBase.MAX_RUNS));
		}
		else if (operation == Operation.CHECK_EPOCH && takesPart()) {
			this.announcements.sayStartedToReplaced(this.state.participants().isChecked());
		}
	}

	/**
	 * The replica has become normal in a view.
	 */
	public void enteredView() {
		StartEpoch current = this.next;
		if (current != null && current.membership().epoch() <= this.state.epoch()) {
			this.next = null;
			this.announcements.entered(current.history());
			announce();
		}
		if (this.state.isPrimary() && !this.state.participants().endsEpoch() && this.state.epoch() > 0
				&& this.state.participants().membership().checkedEpoch() < this.state.epoch()) {
			this.normalCase.propose(Operation.CHECK_EPOCH, new byte[0]);
		}
	}

	/**
	 * A later epoch has begun, or the sender wants to know whether this replica has begun
	 * it.
	 */
	public void on(StartEpoch message) {
		Membership membership = message.membership();
		int from = message.header().from();
		if (membership.epoch() != message.header().epoch()) {
			this.state.network().ignored(message, "its membership does not match the epoch in its header");
			return;
		}
		if (membership.epoch() == this.state.epoch()) {
			if (takesPart()) {
				this.state.send(from, new EpochStarted(this.state.header(), this.state.participants().isChecked()));
			}
		}
		else if (this.state.status() == Status.RECOVERING) {
			this.state.formation().groupFound();
			this.relocation = new GroupLocation(message.header().groupId(), membership, message.header().view());
		}
		else if (membership.epoch() > nextEpoch()) {
			learn(message);
		}
		else if (membership.epoch() == nextEpoch() && tellsMore(message.history())) {
			this.next = message;
			this.stateTransfer.cancel();
			this.stateTransfer.begin(target(message, 0, message.history(), message.history().opNumber(), from));
		}
	}

	/**
	 * Whether the history of the log that is being fetched begins later than what this
	 * replica lacks, and another one does not: a member that has restarted may know no
	 * more of it than where the epoch began, and then no entry could be told to be right.
	 */
	private boolean tellsMore(History history) {
		LogTarget target = this.stateTransfer.target();
		return target != null && !this.stateTransfer.checkpoint().isActive()
				&& this.stateTransfer.reachedOpNumber() < target.history().begin().opNumber()
				&& history.begin().opNumber() < target.history().begin().opNumber();
	}

	private void learn(StartEpoch message) {
		Membership membership = message.membership();
		Viewstamp start = membership.epochStart();
		long listed = membership.incarnation(this.state.self());
		boolean later = listed > this.state.incarnation();
		if (later && !this.state.isStandby()) {
			this.state.stop(new Condition.Superseded(this.state.self()));
			return;
		}
		if (later || (listed < 0 && !isReplacedIn(membership) && membership.nextMemberId() > this.state.self())) {
			this.state.participants().losePlace();
			return;
		}
		if (this.state.log().history().contains(start)) {
			// What is executed then leads there
			this.state.commit(start.opNumber());
		}
		else if (isReplacedIn(membership)
				|| (membership.configuration().contains(this.state.self()) && listed != this.state.incarnation())) {
			goTo(membership, message.history());
		}
		else {
			this.next = message;
			this.transitions.leaveEpoch(membership);
			this.stateTransfer.begin(target(message, 0, message.history(), start.opNumber(), message.header().from()));
			if (message.header().view() > 0 && nextEpoch() == membership.epoch()) {
				this.stateTransfer.askForView(message.header().view());
			}
		}
	}

	/**
	 * The log of a later view of the epoch that this replica fetches the log for.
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
			.begin(target(current, view, message.history(), message.commitNumber(), message.header().from()));
	}

	/**
	 * The epoch that this replica fetches the log for is in a view: what of the log is
	 * still kept there may begin after the epoch did.
	 */
	public void heardOfView(long view) {
		LogTarget target = this.stateTransfer.target();
		if (target != null && view > target.view()) {
			this.stateTransfer.askForView(view);
		}
	}

	/**
	 * Whoever had the log of the later view may be gone, and the view with it: the
	 * epoch's begin is enough to take part in the change to the next one.
	 */
	private void fallBack() {
		StartEpoch current = this.next;
		LogTarget target = this.stateTransfer.target();
		if (current != null && target != null && target.view() > 0 && this.state.nowNanos()
				- this.stateTransfer.lastProgressNanos() > this.state.timing().viewChangeTimeoutNanos()) {
			this.stateTransfer.cancel();
			this.stateTransfer.begin(target(current, 0, current.history(), current.membership().epochStart().opNumber(),
					current.header().from()));
		}
	}

	private LogTarget target(StartEpoch epoch, long view, History history, long commitNumber, int source) {
		return new LogTarget(view, history, commitNumber, source, () -> this.next == epoch, null, epoch.membership());
	}

	/**
	 * A replica has made a link that this one does not expect. It hears this one, which
	 * does not hear it. If it was replaced long ago, it is told so. But a replica without
	 * state, or one that misses a quorum of the members that it knows, may be the one
	 * that knows too little: it wants to hear the other one, too.
	 */
	public void onStranger(Member stranger) {
		int memberId = stranger.memberId();
		boolean recovers = this.state.status() == Status.RECOVERING;
		if (recovers || this.liveness.reachable() < this.state.quorums().needed()) {
			this.state.network().listenTo(stranger);
		}
		if (recovers) {
			return;
		}
		this.announcements.tell(memberId);
		if (takesPart() && this.state.epoch() > 0) {
			this.state.send(memberId, new EpochStarted(this.state.header(), this.state.participants().isChecked()));
		}
	}

	public void on(EpochStarted message) {
		this.started.put(message.header().from(), message.header().incarnation());
		if (message.checked()) {
			this.state.participants().heardChecked();
		}
		considerRest();
	}

	/**
	 * A message of a later epoch, other than those that tell of it.
	 */
	public void heardOfLaterEpoch(int from, long epoch) {
		boolean due = this.state.nowNanos() - this.askedNanos >= this.state.timing().heartbeatIntervalNanos() / 4;
		if (epoch > nextEpoch() && due) {
			this.askedNanos = this.state.nowNanos();
			this.state.send(from, new GetEpoch(this.state.header()));
		}
	}

	public void tick() {
		boolean waits = this.state.isOut();
		if (waits) {
			considerRest();
		}
		fallBack();
		if (this.state.epoch() > 0 && (waits || this.state.isPrimary())) {
			this.announcements.repeat(waits, this.started.keySet(), this.state.participants().isChecked());
		}
	}

	/**
	 * Go to an epoch whose log up to its begin is this replica's, or take leave in it.
	 */
	private void goTo(Membership membership, History begin) {
		boolean replaced = isReplacedIn(membership);
		boolean listed = !membership.configuration().contains(this.state.self())
				|| membership.incarnation(this.state.self()) == this.state.incarnation();
		boolean whole = this.state.participants().executedMembership().epoch() >= membership.epoch();
		this.next = null;
		this.started.clear();
		this.transitions.enterEpoch(membership);
		Runnable persistAndAnnounce = () -> {
			// An incarnation that has to recover must restart from its previous state
			if (listed && whole) {
				this.state.durability().promise();
			}
			this.state.participants().updatePeers();
			this.announcements.entered(begin);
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
		if (takesPart()) {
			this.announcements.sayStartedToReplaced(this.state.participants().isChecked());
		}
	}

	/** Enough of the new members have the state for this replica to give up its copy. */
	private void considerRest() {
		if (this.state.status() != Status.TRANSITIONING || !this.state.isOut()) {
			return;
		}
		boolean member = this.state.isMember();
		int needed = member ? this.state.quorums().neededOthersToRecover() : this.state.quorums().needed();
		if (startedMembers() < needed) {
			return;
		}
		if (member) {
			this.relocation = new GroupLocation(this.state.groupId(), this.state.participants().membership(),
					this.state.view());
		}
		else if (this.state.participants().isChecked()) {
			this.transitions.retire();
		}
	}

	private boolean takesPart() {
		return this.state.isMember() && this.state.status().hasLog();
	}

	/** A replica that is out stays out: its id is not used again. */
	private boolean isReplacedIn(Membership membership) {
		return !membership.configuration().contains(this.state.self()) && (this.state.isMember() || this.state.isOut());
	}

}
