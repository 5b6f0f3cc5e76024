package dev.viewstamped.internal.protocol.replica.normal;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Synced;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.InFlightRequests;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;

/**
 * The normal-case protocol (§4.1). The primary sends batches of entries in Prepare
 * messages (§6.2), and commits the entries that a quorum has acknowledged. Backups
 * recover from lost messages themselves: the next Prepare or Commit shows them that
 * entries are missing.
 */
public final class NormalCase {

	private static final long MAX_DELAY_NANOS = 5_000_000;

	private final ReplicaState state;

	private final StateTransfer stateTransfer;

	private final CommitAnnouncements announcements;

	private final InFlightRequests inFlight;

	private final Checkpoints checkpoints;

	private long lastSentNanos;

	private long lastProgressNanos;

	private long lastPrimaryContactNanos;

	/** The highest op-number that this backup knows its primary to have. */
	private long primaryOpNumber;

	/**
	 * The op-number up to which entries are committed once this backup has them on disk.
	 */
	private long committedOnceStored;

	private boolean acknowledgementDue;

	/**
	 * Whether this backup acknowledges entries at its next tick, unless it does so
	 * earlier.
	 */
	private boolean acknowledgementDeferred;

	/**
	 * The backup that forwarded all commands that this primary has not sent yet, and that
	 * replies to their clients, or else {@link Prepare#NO_REPLIER}.
	 */
	private int replier = Prepare.NO_REPLIER;

	/** When this replica last acknowledged entries in its view. */
	private long acknowledgedNanos;

	private long acknowledgedNumber;

	private boolean silent;

	public NormalCase(ReplicaState state, StateTransfer stateTransfer, LogApplier applier, Checkpoints checkpoints) {
		this.state = state;
		this.checkpoints = checkpoints;
		this.stateTransfer = stateTransfer;
		this.inFlight = applier.inFlight();
		this.announcements = new CommitAnnouncements(state, applier);
	}

	public void enteredView() {
		long now = this.state.nowNanos();
		this.state.peers().forEach(Peer::forgetAcknowledged);
		this.announcements.enteredView();

		this.lastSentNanos = now;
		this.lastProgressNanos = now;
		this.lastPrimaryContactNanos = now;
		this.silent = false;
		this.primaryOpNumber = 0;
		this.committedOnceStored = 0;
		this.acknowledgedNumber = 0;

		this.acknowledgementDeferred = false;
		this.acknowledgementDue = this.state.isBackup();
		advanceCommit();
	}

	public CommitAnnouncements announcements() {
		return this.announcements;
	}

	public long lastPrimaryContactNanos() {
		return this.lastPrimaryContactNanos;
	}

	/**
	 * Return whether this backup has had no message from its primary for too long. Unlike
	 * in Raft, the timeout is not randomized, because the view number determines the next
	 * primary and votes cannot split.
	 */
	public boolean isPrimarySilent() {
		return this.state.nowNanos() - this.lastPrimaryContactNanos > this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Restart the timeouts as if a message from the primary had just arrived.
	 */
	public void resetTimeouts() {
		this.lastPrimaryContactNanos = this.state.nowNanos();
		this.lastProgressNanos = this.state.nowNanos();
	}

	/**
	 * Return when a quorum last acknowledged an entry, or when the primary started
	 * waiting for one.
	 */
	public long lastProgressNanos() {
		return this.lastProgressNanos;
	}

	/**
	 * Return how long the primary has been waiting for a quorum to acknowledge an entry.
	 */
	public long stalledNanos() {
		return (this.state.log().opNumber() > this.state.commitNumber())
				? this.state.nowNanos() - this.lastProgressNanos : 0;
	}

	/**
	 * Stop sending messages as the primary of this view, so that the backups suspect it.
	 */
	public void suspendHeartbeats() {
		this.silent = true;
	}

	public boolean isSilent() {
		return this.silent;
	}

	public void resumeHeartbeats() {
		this.silent = false;
		this.lastProgressNanos = this.state.nowNanos();
		sendCommit();
	}

	/**
	 * Return the number of ops that this backup is known to lack.
	 */
	public long ownLag() {
		return Math.max(0, this.primaryOpNumber - this.state.log().opNumber());
	}

	/**
	 * Return the number of ops that a member has not acknowledged to the primary.
	 */
	public long lag(int memberId) {
		return this.state.log().opNumber() - acknowledged(memberId);
	}

	/**
	 * Return a member's lag for display to operators. A group that is restored from a
	 * backup starts at a very high op-number, so a member without state would seem to lag
	 * by that many entries. Here, the restored state counts as one entry.
	 */
	public long reportedLag(int memberId) {
		return Math.min(lag(memberId), this.state.log().opNumber() - this.state.log().originOpNumber() + 1);
	}

	/**
	 * Announce the commit-number if a member is waiting for it and no Prepare has carried
	 * it.
	 */
	public void announceCommit() {
		if (this.state.isPrimary() && !this.silent) {
			if (this.announcements.isAwaited()) {
				sendCommit();
			}
			this.announcements.announceSynced();
		}
		feedStandbys();
	}

	private void feedStandbys() {
		if (this.state.isPrimary() && !this.silent) {
			this.announcements.standbys().flush();
		}
	}

	public boolean hasCapacity() {
		return this.state.log().opNumber() - this.state.commitNumber() < this.state.limits().maxRequestsInFlight();
	}

	/**
	 * Append an operation that concerns the group itself. Only the primary calls this
	 * method.
	 */
	public void propose(Operation operation, byte[] payload) {
		propose(operation, MembershipPayload.PRIMARY, 0, 0, payload);
	}

	void propose(Operation operation, UUID client, long session, long acknowledged, byte[] payload) {
		Entry entry = new Entry(this.state.epoch(), this.state.view(), this.state.log().opNumber() + 1,
				nextTimestampNanos(), operation, client, session, 0, acknowledged, payload);
		this.state.durability().append(entry);
		this.inFlight.add(entry);
		appended(Prepare.NO_REPLIER);
	}

	/**
	 * Return the timestamp for the next log entry (§4.4), which is later than that of the
	 * previous entry. It comes from a wall clock that is corrected against a majority of
	 * the members, so that one wrong clock cannot shift the replicated time.
	 */
	long nextTimestampNanos() {
		return Math.max(this.state.log().lastTimestampNanos() + 1, this.state.clocks().wallClockNanos());
	}

	/**
	 * Called after this primary has appended an entry.
	 * @param memberId the backup or standby that replies to it, or
	 * {@link Prepare#NO_REPLIER}
	 */
	void appended(int memberId) {
		boolean alone = this.state.log().opNumber() == this.announcements.preparedNumber() + 1
				|| memberId == this.replier;
		this.replier = (alone && this.announcements.needsOnlyReplier() && memberId != Prepare.NO_REPLIER
				&& this.state.isMember(memberId)) ? memberId : Prepare.NO_REPLIER;
		this.state.check(this.state.isPrimary(), "only the primary appends new entries");
		if (this.state.log().opNumber() == this.state.commitNumber() + 1) {
			this.lastProgressNanos = this.state.nowNanos();
		}
		if (this.state.log().opNumber() - this.announcements.preparedNumber() >= this.state.limits().maxBatch()) {
			sendPrepares();
		}
	}

	public void on(Prepare prepare) {
		this.state.check(this.state.isBackup() && prepare.header().view() == this.state.view(),
				"only a backup of its view handles a PREPARE");
		if (stopsForOtherHistory(prepare.viewStart())) {
			return;
		}
		this.lastPrimaryContactNanos = this.state.nowNanos();
		append(prepare.parent(), prepare.entries());
		learnCommit(prepare.earlyCommit(), prepare.commitNumber());
		if (prepare.replier() == Prepare.NO_REPLIER || prepare.replier() == this.state.self()) {
			this.acknowledgementDue = true;
		}
		else {
			this.acknowledgementDeferred = true;
		}
	}

	public void on(Commit commit) {
		this.state.check(this.state.isBackup() && commit.header().view() == this.state.view(),
				"only a backup of its view handles a COMMIT");
		if (stopsForOtherHistory(commit.viewStart())) {
			return;
		}
		this.lastPrimaryContactNanos = this.state.nowNanos();
		this.primaryOpNumber = Math.max(this.primaryOpNumber, commit.opNumber());
		learnCommit(commit.earlyCommit(), commit.commitNumber());
		if (commit.opNumber() > this.state.log().opNumber()) {
			this.stateTransfer.fillGap();
		}
		this.acknowledgementDue = true;
	}

	/**
	 * Stop this backup if its view began at another op-number than its primary's. The
	 * other members have then resumed from old copies and used the same view number
	 * again, so equal viewstamps no longer mean equal entries.
	 * @return whether the replica has stopped
	 */
	private boolean stopsForOtherHistory(long primaryViewStart) {
		long viewStart = this.state.viewStart();
		if (viewStart == primaryViewStart) {
			return false;
		}
		this.state.stop(new Condition.LogMismatch(this.state.view(), Math.min(viewStart, primaryViewStart) + 1));
		return true;
	}

	public void on(Synced synced) {
		this.state.check(this.state.isBackup() && synced.header().view() == this.state.view(),
				"only a backup of its view handles a SYNCED");
		learnCommit(true, synced.opNumber());
	}

	/**
	 * Advance the commit-number to the one that the primary announced.
	 * <p>
	 * If {@code early} is set, the number assumes that this backup and the primary form
	 * the quorum. A durable backup may count itself only once the entries are on disk, so
	 * it defers the commit until then.
	 */
	private void learnCommit(boolean early, long commitNumber) {
		if (early && this.state.durability().isDurable()) {
			this.committedOnceStored = Math.max(this.committedOnceStored, commitNumber);
			advanceCommit();
		}
		else {
			this.state.commit(commitNumber);
		}
	}

	public void on(PrepareOk prepareOk) {
		this.state.check(this.state.isPrimary() && prepareOk.header().view() == this.state.view(),
				"only the primary of its view counts a PREPAREOK");
		Peer backup = this.state.peer(prepareOk.header().from());
		if (prepareOk.opNumber() == backup.acknowledged()) {
			// Only a Commit makes a backup repeat its acknowledgement
			backup.setCommitUnanswered(false);
		}
		if (prepareOk.opNumber() > backup.acknowledged() && prepareOk.opNumber() <= this.state.log().opNumber()) {
			backup.acknowledge(prepareOk.opNumber());
			advanceCommit();
		}
	}

	/**
	 * Append the entries that this backup requested from its primary to fill a gap.
	 */
	public void on(NewState newState) {
		if (append(newState.parent(), newState.entries())) {
			this.state.commit(newState.commitNumber());
			this.acknowledgementDue = true;
			if (newState.commitNumber() > this.state.log().opNumber()) {
				this.stateTransfer.continueGap();
			}
		}
	}

	/**
	 * Append the given entries that extend this backup's log. They come from the backup's
	 * own view, so they cannot conflict with entries that it has.
	 * @return whether any entry was appended
	 */
	private boolean append(Viewstamp parent, List<Entry> entries) {
		Log log = this.state.log();
		if (parent.opNumber() > log.opNumber()) {
			this.stateTransfer.fillGap();
			return false;
		}
		// Compare the preceding entry only if it has not been truncated here. Truncated
		// entries are committed, so they match anyway
		boolean known = parent.opNumber() >= log.base().opNumber();
		if (known && !log.viewstamp(parent.opNumber()).equals(parent)) {
			this.state.stop(new Condition.LogMismatch(this.state.view(), parent.opNumber()));
			return false;
		}
		long opNumberBefore = log.opNumber();
		for (Entry entry : entries) {
			boolean possible = entry.epoch() < this.state.epoch() || entry.view() <= this.state.view();
			if (log.isFollowedBy(entry) && possible && !this.checkpoints.isBackupLogFull()) {
				this.state.durability().append(entry);
			}
		}
		return log.opNumber() > opNumberBefore;
	}

	public void tick() {
		this.acknowledgementDue |= this.acknowledgementDeferred;
		if (this.state.isPrimary() && !this.silent) {
			if (nanosUntilHeartbeat() <= 0 || this.announcements.hasPending()) {
				sendCommit();
			}
		}
		feedStandbys();
	}

	/**
	 * Return the time until the next timer: the heartbeat at a primary, or the
	 * view-change timeout at a backup.
	 */
	public long idleNanos() {
		if (this.acknowledgementDeferred && this.state.isBackup()) {
			return 0;
		}
		if (!this.state.isPrimary()) {
			return this.lastPrimaryContactNanos + this.state.timing().viewChangeTimeoutNanos() - this.state.nowNanos();
		}
		long delayNanos = this.state.durability().isDelaying() ? remainingDelayNanos() : Long.MAX_VALUE;
		return this.announcements.hasPending() ? 0
				: Math.min(delayNanos, Math.min(this.announcements.standbys().idleNanos(), nanosUntilHeartbeat()));
	}

	/**
	 * Return how much longer delayed entries may wait for the next entry. The time counts
	 * from the commit of the earlier entries, whose callers may send that entry.
	 */
	private long remainingDelayNanos() {
		long uncommitted = this.announcements.preparedNumber() - this.state.commitNumber();
		// A backup may have fetched the entries, and they are sent before they are
		// applied
		if (uncommitted < 0 || !hasCapacity()) {
			return 0;
		}
		return MAX_DELAY_NANOS - ((uncommitted > 0) ? 0 : stalledNanos());
	}

	/**
	 * A heartbeat also repairs the loss of a message, so it keeps the normal interval
	 * until every backup has answered.
	 */
	private long nanosUntilHeartbeat() {
		boolean unanswered = false;
		for (Member member : this.state.configuration().members()) {
			unanswered |= member.memberId() != this.state.self()
					&& this.state.peer(member.memberId()).mayLack(this.state.log().opNumber());
		}
		return this.state.heartbeats().nanosUntilDue(this.lastSentNanos, unanswered);
	}

	public void flush() {
		if (this.state.isPrimary()) {
			if (!this.silent && (!this.state.durability().isDelaying() || remainingDelayNanos() <= 0)) {
				sendPrepares();
			}
		}
		else if (this.acknowledgementDue && this.state.isBackup() && !mayDeferAcknowledgement()) {
			this.acknowledgementDue = false;
			this.acknowledgementDeferred = false;
			this.acknowledgedNanos = this.state.nowNanos();
			this.acknowledgedNumber = this.state.log().opNumber();
			this.state.send(this.state.primary(), new PrepareOk(this.state.header(), this.state.log().opNumber()));
			this.state.durability().acknowledgeStored();
		}
	}

	/**
	 * Commit the entries that a quorum has. In durable mode, this replica counts itself
	 * towards the quorum only for the entries that are on its disk.
	 */
	public void advanceCommit() {
		if (this.state.isBackup()) {
			this.state.commit(Math.min(this.committedOnceStored, this.state.durability().durableOpNumber()));
		}
		if (!this.state.isPrimary()) {
			return;
		}
		List<Member> members = this.state.configuration().members();
		long[] reached = new long[members.size()];
		for (int i = 0; i < reached.length; i++) {
			reached[i] = storedBy(members.get(i).memberId());
		}
		long committed = this.state.quorums().reachedByReplicationQuorum(reached);
		this.state.check(committed <= this.state.log().opNumber(), "a quorum acknowledges only entries of this log");
		if (committed > this.state.commitNumber()) {
			this.state.commit(committed);
			this.lastProgressNanos = this.state.nowNanos();
		}
	}

	/**
	 * Return whether this standby may delay its acknowledgement. No commit waits for it,
	 * so sending fewer acknowledgements saves the primary work.
	 */
	private boolean mayDeferAcknowledgement() {
		return this.state.hasAutopilot() && !this.state.isMember() && this.acknowledgedNumber > 0
				&& this.state.nowNanos() - this.acknowledgedNanos < this.state.timing().heartbeatIntervalNanos()
				&& this.state.log().opNumber() - this.acknowledgedNumber < this.state.limits().maxRequestsInFlight()
						/ 4;
	}

	/** Return the op-number up to which a member counts towards this primary's quorum. */
	long storedBy(int memberId) {
		return (memberId == this.state.self()) ? this.state.durability().durableOpNumber() : acknowledged(memberId);
	}

	private long acknowledged(int memberId) {
		return this.state.peer(memberId).acknowledged();
	}

	private void sendPrepares() {
		this.state.durability().endDelay();
		Log log = this.state.log();
		while (this.announcements.preparedNumber() < log.opNumber()) {
			Viewstamp parent = log.viewstamp(this.announcements.preparedNumber());
			List<Entry> entries = log.slice(this.announcements.preparedNumber() + 1, this.state.limits().maxBatch(),
					this.state.limits().maxBatchBytes());
			this.announcements.standbys().add(parent, entries);
			this.announcements.prepared(entries.size());

			this.state.knownMembership()
				.broadcast(new Prepare(this.state.header(), this.state.viewStart(), this.announcements.isEarly(),
						this.announcements.crashVector(), parent, this.announcements.announce(), entries,
						this.replier));
			this.lastSentNanos = this.state.nowNanos();
		}
	}

	private void sendCommit() {
		if (this.announcements.hasPending()) {
			this.state.peers().forEach((peer) -> peer.setCommitUnanswered(true));
		}
		this.lastSentNanos = this.state.nowNanos();
		this.state.knownMembership()
			.broadcast(new Commit(this.state.header(), this.state.viewStart(), this.announcements.isEarly(),
					this.announcements.crashVector(), this.announcements.preparedNumber(),
					this.announcements.announce()));
	}

}
