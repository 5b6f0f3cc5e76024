package dev.viewstamped.internal.protocol.replica.normal;

import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.log.Log;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.transfer.StateTransfer;

/**
 * The normal-case protocol (§4.1): the primary sends batches of entries in Prepare
 * messages (§6.2), and commits those that a quorum has acknowledged. Lost messages are
 * made good by the backups, which learn from the next Prepare or Commit that they lack
 * something.
 */
public final class NormalCase {

	private final ReplicaState state;

	private final StateTransfer stateTransfer;

	private final CommitAnnouncements announcements;

	private final LogApplier execution;

	private long lastSentNanos;

	private long lastProgressNanos;

	private long lastHeardPrimaryNanos;

	/** What this backup knows its primary to have. */
	private long primaryOpNumber;

	/** What is committed as soon as this backup has it on its disk. */
	private long committedOnceStored;

	private boolean acknowledgementDue;

	private boolean silent;

	public NormalCase(ReplicaState state, StateTransfer stateTransfer, LogApplier execution) {
		this.state = state;
		this.stateTransfer = stateTransfer;
		this.announcements = new CommitAnnouncements(state, execution);
		this.execution = execution;
	}

	/**
	 * The replica has become normal in a view.
	 */
	public void enteredView() {
		long now = this.state.nowNanos();
		this.state.peers().forEach(Peer::forgetAcknowledged);
		this.announcements.enteredView();

		this.lastSentNanos = now;
		this.lastProgressNanos = now;
		this.lastHeardPrimaryNanos = now;
		this.silent = false;
		this.primaryOpNumber = 0;
		this.committedOnceStored = 0;

		this.acknowledgementDue = this.state.isBackup();
		advanceCommit();
	}

	/**
	 * What the others hear of commits while this replica is the primary.
	 */
	public CommitAnnouncements announcements() {
		return this.announcements;
	}

	public long lastHeardPrimaryNanos() {
		return this.lastHeardPrimaryNanos;
	}

	/**
	 * Whether this backup has not heard its primary for too long. All backups find that
	 * at the same time: their votes agree, and a quorum would wait for the most patient
	 * one.
	 */
	public boolean isPrimarySilent() {
		return this.state.nowNanos() - this.lastHeardPrimaryNanos > this.state.timing().viewChangeTimeoutNanos();
	}

	/**
	 * Count the time from now on as if the primary had just been heard.
	 */
	public void restartSilence() {
		this.lastHeardPrimaryNanos = this.state.nowNanos();
		this.lastProgressNanos = this.state.nowNanos();
	}

	/**
	 * When a quorum acknowledged something last, or began to be waited for.
	 */
	public long lastProgressNanos() {
		return this.lastProgressNanos;
	}

	/**
	 * How long the primary has waited for a quorum to acknowledge something.
	 */
	public long stalledNanos() {
		return (this.state.log().opNumber() > this.state.commitNumber())
				? this.state.nowNanos() - this.lastProgressNanos : 0;
	}

	/**
	 * Say nothing more as the primary of this view, so that backups come to suspect it.
	 */
	public void fallSilent() {
		this.silent = true;
	}

	public boolean isSilent() {
		return this.silent;
	}

	/**
	 * Speak again as the primary of this view.
	 */
	public void speakAgain() {
		this.silent = false;
		this.lastProgressNanos = this.state.nowNanos();
		sendCommit();
	}

	/**
	 * Ops that this backup lacks, as far as it knows.
	 */
	public long ownLag() {
		return Math.max(0, this.primaryOpNumber - this.state.log().opNumber());
	}

	/**
	 * Ops that a member has not acknowledged, as far as the primary knows.
	 */
	public long lag(int memberId) {
		return this.state.log().opNumber() - acknowledged(memberId);
	}

	/**
	 * Tell the members what is committed, if one of them waits for it and no Prepare has
	 * told.
	 */
	public void announceCommit() {
		if (this.state.isPrimary() && !this.silent && this.announcements.areAwaited()) {
			sendCommit();
		}
	}

	public boolean hasRoom() {
		return this.state.log().opNumber() - this.state.commitNumber() < this.state.limits().maxRequestsInFlight();
	}

	/**
	 * Append an operation on the group itself, as its primary.
	 */
	public void propose(Operation operation, byte[] payload) {
		this.state.durability()
			.append(new Entry(this.state.epoch(), this.state.view(), this.state.log().opNumber() + 1,
					nextTimestampNanos(), operation, MembershipPayload.PRIMARY, 0, 0, 0, payload));
		appended();
	}

	/**
	 * The time that the primary predicts for the next entry (§4.4). A clock that a quorum
	 * contradicts would take the group's time along, and it never goes back.
	 */
	long nextTimestampNanos() {
		return Math.max(this.state.log().lastTimestampNanos() + 1, this.state.clocks().wallClockNanos());
	}

	/**
	 * An entry was appended by this primary.
	 */
	void appended() {
		this.state.check(this.state.isPrimary(), "only the primary appends new entries");
		if (this.state.log().opNumber() == this.state.commitNumber() + 1) {
			this.lastProgressNanos = this.state.nowNanos();
		}
		if (this.state.log().opNumber() - this.announcements.preparedNumber() >= this.state.limits().maxBatch()) {
			sendPrepares();
		}
	}

	/**
	 * The primary of this backup's view asks for entries to be appended.
	 */
	public void on(Prepare prepare) {
		this.state.check(this.state.isBackup() && prepare.header().view() == this.state.view(),
				"only a backup of its view handles a PREPARE");
		this.lastHeardPrimaryNanos = this.state.nowNanos();
		append(prepare.parent(), prepare.entries());
		learnCommit(prepare.earlyCommit(), prepare.commitNumber());
		if (prepare.legacyReplier() == this.state.self()) {
			replyForLegacyPrimary(prepare.entries());
		}
		this.acknowledgementDue = true;
	}

	/**
	 * Reply to these commands when they are applied. During a rolling upgrade, a primary
	 * of protocol 11 or older can delegate a reply, and then sends none itself. If this
	 * backup has no connection to the client, the reply travels through the primary.
	 */
	private void replyForLegacyPrimary(List<Entry> entries) {
		for (Entry entry : entries) {
			if (entry.opNumber() > this.execution.executedNumber()) {
				this.execution.inFlight().leaveToBackup(entry.session(), entry.requestNumber(), entry.acknowledged());
			}
		}
	}

	/**
	 * The primary of this backup's view tells what is committed.
	 */
	public void on(Commit commit) {
		this.state.check(this.state.isBackup() && commit.header().view() == this.state.view(),
				"only a backup of its view handles a COMMIT");
		this.lastHeardPrimaryNanos = this.state.nowNanos();
		this.primaryOpNumber = Math.max(this.primaryOpNumber, commit.opNumber());
		learnCommit(commit.earlyCommit(), commit.commitNumber());
		if (commit.opNumber() > this.state.log().opNumber()) {
			this.stateTransfer.fillGap();
		}
		this.acknowledgementDue = true;
	}

	/**
	 * Advance the commit-number to the one that the primary announced.
	 * <p>
	 * An early commit counts this backup towards the quorum. A durable backup may count
	 * itself only once the entries are on disk, so it defers the commit until then. This
	 * case arises during a rolling change of the storage mode, when the primary is still
	 * in memory mode.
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

	/**
	 * A backup has acknowledged entries of this primary's view.
	 */
	public void on(PrepareOk prepareOk) {
		this.state.check(this.state.isPrimary() && prepareOk.header().view() == this.state.view(),
				"only the primary of its view counts a PREPAREOK");
		Peer backup = this.state.peer(prepareOk.header().from());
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
	 * Append what follows this backup's log in its own view, where both logs are the same
	 * as far as they go.
	 * @return whether there was something to append
	 */
	private boolean append(Viewstamp parent, List<Entry> entries) {
		Log log = this.state.log();
		if (parent.opNumber() > log.opNumber()) {
			this.stateTransfer.fillGap();
			return false;
		}
		// What is before the base is committed, and so it is in the log of every later
		// view
		boolean known = parent.opNumber() >= log.base().opNumber();
		if (known && !log.viewstamp(parent.opNumber()).equals(parent)) {
			this.state.stop(new Condition.LogMismatch(this.state.view(), parent.opNumber()));
			return false;
		}
		long opNumberBefore = log.opNumber();
		for (Entry entry : entries) {
			boolean possible = entry.epoch() < this.state.epoch() || entry.view() <= this.state.view();
			if (log.isFollowedBy(entry) && possible) {
				this.state.durability().append(entry);
			}
		}
		return log.opNumber() > opNumberBefore;
	}

	public void tick() {
		if (this.state.isPrimary() && !this.silent) {
			boolean due = this.state.nowNanos() - this.lastSentNanos >= this.state.timing().heartbeatIntervalNanos();
			if (due || this.announcements.areThere()) {
				sendCommit();
			}
		}
	}

	public void flush() {
		if (this.state.isPrimary()) {
			if (!this.silent) {
				sendPrepares();
			}
		}
		else if (this.acknowledgementDue && this.state.isBackup()) {
			this.acknowledgementDue = false;
			this.state.send(this.state.primary(), new PrepareOk(this.state.header(), this.state.log().opNumber()));
		}
	}

	/**
	 * Commit what a quorum has. What others have acknowledged is durable there, and this
	 * primary counts itself only as far as its own log is; so does a backup that is told
	 * to count itself.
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
			int memberId = members.get(i).memberId();
			reached[i] = (memberId == this.state.self()) ? this.state.durability().durableOpNumber()
					: acknowledged(memberId);
		}
		long committed = this.state.quorums().reachedByQuorum(reached);
		this.state.check(committed <= this.state.log().opNumber(), "a quorum acknowledges only entries of this log");
		if (committed > this.state.commitNumber()) {
			this.state.commit(committed);
			this.lastProgressNanos = this.state.nowNanos();
		}
	}

	private long acknowledged(int memberId) {
		return this.state.peer(memberId).acknowledged();
	}

	private void sendPrepares() {
		Log log = this.state.log();
		while (this.announcements.preparedNumber() < log.opNumber()) {
			Viewstamp parent = log.viewstamp(this.announcements.preparedNumber());
			List<Entry> entries = log.slice(this.announcements.preparedNumber() + 1, this.state.limits().maxBatch(),
					this.state.limits().maxBatchBytes());
			this.announcements.prepared(entries.size());

			this.state.participants()
				.broadcastToFollowers(new Prepare(this.state.header(), this.announcements.isEarly(),
						this.announcements.crashVector(), parent, this.announcements.tell(), entries));
			this.lastSentNanos = this.state.nowNanos();
		}
	}

	private void sendCommit() {
		this.lastSentNanos = this.state.nowNanos();
		this.state.participants()
			.broadcastToFollowers(new Commit(this.state.header(), this.announcements.isEarly(),
					this.announcements.crashVector(), this.announcements.preparedNumber(), this.announcements.tell()));
	}

}
