package dev.viewstamped.internal.protocol.replica.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.DiskStatus;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Implements write-ahead logging in durable mode. Passes a replica's log entries and view
 * state to storage, and holds back outgoing messages until the state that they depend on
 * is on disk. In the paper (§4), this state survives only in the memory of a quorum.
 * Here, a replica restores it after a restart. All changes to the log and the persistent
 * state reach the storage in order, and a crash preserves a prefix of them. To other
 * replicas, a message that waits for all earlier writes is therefore just a slow message.
 * <p>
 * Messages wait in one of two ways. Messages that a quorum relies on wait until all
 * earlier writes are durable. These are PREPAREOK, DOVIEWCHANGE, STARTVIEW, EPOCHSTARTED,
 * the notification that a view was entered, and RECOVERYRESPONSE, which vouches for the
 * crash vector. Messages that carry a view's log wait only until the disk records that
 * this replica became normal in that view. These are PREPARE, COMMIT and NEWSTATE.
 * Otherwise a restarted primary could start the same view again with a different log, and
 * assign a viewstamp twice. Entries need not be durable before they are sent, because a
 * restarted primary never resumes its view.
 * <p>
 * All other messages are sent immediately. Requests, votes to leave a view and
 * commit-numbers do not bind the sender. The incarnation numbers reported to a member
 * that restarts without state need not be durable either. Every incarnation that was ever
 * normal is already durable at a quorum, and no replica relies on an incarnation that was
 * never normal. A view confirmation to the primary (§6.3) only states that the replica
 * has sent no DOVIEWCHANGE for a later view. If the replica had sent one and then
 * crashed, the later view would have been durable first, and the replica would have
 * restarted in that view. The confirmation is therefore true without waiting.
 * <p>
 * A disk may hang for any time, and the replica continues in memory meanwhile. If the
 * storage has dropped the writes that were waiting, or has lost its files, the replica
 * gives it the whole state again. To other replicas, that too is just a slow write.
 * <p>
 * In memory mode, no message waits.
 */
public final class Durability {

	private static final long NOT_FLUSHED = Long.MAX_VALUE;

	private static final long NO_PURGE = Long.MAX_VALUE;

	private final ReplicaState state;

	private final Network network;

	private final Storage storage;

	private final boolean durable;

	private final PendingFlushes pending;

	private final DiskWatch watch;

	private @Nullable PersistentState written;

	/** The latest checkpoint, or {@code null} once the log is truncated beyond it. */
	private @Nullable Checkpoint base;

	/** Whether the log may have been truncated beyond the latest checkpoint. */
	private boolean baseReleased;

	/** Whether the storage has lost data and is waiting to be given the whole state. */
	private boolean needsRewrite;

	/** The op-number that the checkpoint of the next purge must reach. */
	private long purgeOpNumber = NO_PURGE;

	private @Nullable String loss;

	/** Whether any write was submitted since the last flush. */
	private boolean unflushed;

	/** Whether entries were appended that have not asked for a flush yet. */
	private boolean delayed;

	private long storedSequence;

	private boolean resumed;

	/** Sequence number of the flush that persists the view and the last normal view. */
	private long viewSequence;

	private long durableOpNumber;

	/**
	 * The {@link #maxCommitNumber()} before the log in memory was handed to the disk
	 * again.
	 */
	private long unstoredMaxCommitNumber = Long.MAX_VALUE;

	private long writtenCommitNumber;

	private boolean hasMeasuredState;

	private long measuredStateBytes;

	/**
	 * The highest protocol version that the log has reached. It does not decrease when
	 * entries are discarded.
	 */
	private int protocol = Versions.OLDEST_PROTOCOL;

	Durability(ReplicaState state, Network network, Storage storage) {
		this.state = state;
		this.network = network;
		this.storage = storage;
		this.durable = storage.isDurable();

		this.pending = new PendingFlushes(state, network);
		this.watch = new DiskWatch(state.timing().viewChangeTimeoutNanos(), state.nowNanos());
	}

	/**
	 * Return how long the disk has had pending work without making progress.
	 */
	public long stalledNanos() {
		return this.pending.stalledNanos();
	}

	public long waitingBytes() {
		return this.pending.waitingBytes();
	}

	/**
	 * Return whether the disk is writing a complete state, which may take any time.
	 */
	public boolean isInstallingState() {
		return this.pending.hasWholeState();
	}

	/** Return whether a restart would not find this replica on the disk yet. */
	public boolean awaitsFirstWrite() {
		return this.durable && !this.resumed && this.storedSequence == 0;
	}

	/**
	 * Reset the stall timer after the replica was paused.
	 */
	public void onPause() {
		this.pending.restart();
		this.watch.onPause(this.state.nowNanos());
	}

	public void tick() {
		if (!this.durable || this.state.status() == Status.STOPPED) {
			return;
		}
		DiskStatus disk = this.storage.poll(this.state.nowNanos());
		this.loss = disk.loss();
		this.watch.observe(Math.max(disk.unansweredNanos(), this.pending.waitedNanos()), isInstallingState(),
				this.state.nowNanos());
		this.needsRewrite |= disk.needsRewrite();
		if (disk.needsRewrite() && this.state.kind().keepsState()) {
			// Wait for a new checkpoint, because the log since the last one may be longer
			// than the disk has room for
			onLogTruncated(this.state.commitNumber());
		}
		if (this.needsRewrite && !this.baseReleased) {
			rewrite(Objects.requireNonNull(this.written));
		}
		purgeIfPossible();
	}

	/**
	 * Purge the files as soon as a checkpoint has reached the given op-number.
	 */
	public void requestPurge(long opNumber) {
		this.purgeOpNumber = opNumber;
	}

	/**
	 * Return whether a purge has been requested, and the storage is ready for it.
	 */
	public boolean awaitsPurge() {
		return this.purgeOpNumber != NO_PURGE && !this.needsRewrite && this.storage.acceptsPurge();
	}

	private void purgeIfPossible() {
		if (this.base != null && this.base.opNumber() >= this.purgeOpNumber && awaitsPurge()) {
			this.purgeOpNumber = NO_PURGE;
			this.storage.purge(this.base);
		}
	}

	/**
	 * Return whether a new checkpoint must be taken, because the storage has to rewrite
	 * its files and the previous checkpoint is no longer in memory.
	 */
	public boolean awaitsCheckpoint() {
		return this.needsRewrite && this.baseReleased;
	}

	/**
	 * Lower a quota to what the volume can hold, or to the state that the replica had at
	 * its start if that is more. A new replica lowers nothing until it has stored the
	 * state, for which its volume may be too small.
	 */
	public long limitQuota(long quotaBytes) {
		return awaitsFirstWrite() ? quotaBytes
				: Math.min(quotaBytes, Math.max(this.storage.volumeQuotaBytes(), this.measuredStateBytes));
	}

	/**
	 * Record the size of the state, once the replica has caught up after its start.
	 */
	public void onCaughtUp(LongSupplier stateBytes) {
		if (!this.hasMeasuredState && !awaitsFirstWrite()) {
			this.hasMeasuredState = true;
			this.measuredStateBytes = stateBytes.getAsLong();
		}
	}

	/**
	 * Return whether the journal is so long that the storage would write a checkpoint.
	 */
	public boolean hasLongJournal() {
		return this.storage.wantsCheckpoint();
	}

	private void rewrite(PersistentState last) {
		List<Entry> suffix = new ArrayList<>();
		for (long op = baseOpNumber() + 1; op <= this.state.log().opNumber(); op++) {
			suffix.add(this.state.log().get(op));
		}
		this.storage.rewrite(this.base, suffix, last.withCommitNumber(this.state.commitNumber()));
		this.needsRewrite = false;
		long before = maxCommitNumber();
		newLog(false);
		this.unstoredMaxCommitNumber = before;
	}

	/**
	 * Return what is wrong with the disk of a running replica, if anything.
	 */
	public @Nullable Condition condition() {
		return (this.loss != null) ? new Condition.FilesLost(this.loss) : this.watch.condition();
	}

	/**
	 * Return the op-number up to which the log of the current normal view would survive a
	 * crash. In memory mode, this is the end of the log.
	 */
	public long durableOpNumber() {
		return (this.durable) ? this.durableOpNumber : this.state.log().opNumber();
	}

	/**
	 * Return the highest op-number that this backup, or an earlier process of its member,
	 * may have committed without the primary's knowledge. While a new log is being
	 * stored, the disk says nothing about what the member had before.
	 */
	public long maxCommitNumber() {
		long stored = (durableOpNumber() > 0) ? durableOpNumber()
				: Math.min(this.unstoredMaxCommitNumber, this.state.log().opNumber());
		return Math.max(stored, this.state.commitNumber());
	}

	/**
	 * While the disk stalls, acknowledge the entries that it has stored. Their own
	 * acknowledgement may have been lost or deferred, and later ones wait for the disk.
	 */
	public void acknowledgeStored() {
		if (stalledNanos() > this.state.timing().heartbeatIntervalNanos() && this.durableOpNumber > 0
				&& this.viewSequence <= this.storedSequence) {
			this.network.send(this.state.primary(), new PrepareOk(this.state.header(), this.durableOpNumber));
		}
	}

	/**
	 * Return why this member's stored state was unusable, or {@code null} if no state was
	 * lost.
	 */
	public @Nullable String whyStateLost() {
		return this.storage.whyStateLost();
	}

	/**
	 * Read whatever is still intact in this replica's damaged files. This blocks, and may
	 * be called on any thread.
	 */
	public @Nullable StoredState salvage() {
		return this.storage.salvage();
	}

	/**
	 * Return whether an entry counts towards a quorum only once it is on disk.
	 */
	public boolean isDurable() {
		return this.durable;
	}

	public void append(Entry entry) {
		this.state.log().append(entry);
		if (this.durable) {
			if (entry.operation() == Operation.UPGRADE) {
				// Persist the version first, or an older release could mistake the entry
				// for corruption
				raiseProtocol(List.of(entry));
				persist();
			}
			this.storage.append(entry);
			this.pending.appended(entry);
			this.unflushed = true;
		}
	}

	/**
	 * Append an entry that is flushed with the next write, or after {@link #endDelay()}.
	 */
	public void appendDelayed(Entry entry) {
		boolean due = this.unflushed;
		append(entry);
		this.unflushed = due;
		this.delayed = this.durable;
	}

	/** Return whether all writes since the last flush are delayed entries. */
	public boolean isDelaying() {
		return this.delayed && !this.unflushed;
	}

	public void endDelay() {
		this.unflushed |= this.delayed;
		this.delayed = false;
	}

	/**
	 * Persist a replacement of the log's tail, together with any change of view.
	 * @param keep the last op-number that was retained
	 * @param suffix the entries after that op-number
	 */
	public void replace(long keep, List<Entry> suffix) {
		if (this.durable) {
			raiseProtocol(suffix);
			this.storage.replace(keep, suffix, record());
			newLog(false);
		}
	}

	/**
	 * Persist a replacement of the log and the state, together with any change of view.
	 * @param checkpoint the new state
	 * @param suffix the entries after the checkpoint
	 */
	public void install(Checkpoint checkpoint, List<Entry> suffix) {
		if (this.durable) {
			raiseProtocol(suffix);
			this.storage.install(checkpoint, suffix, record());
			newLog(true);
		}
	}

	/**
	 * Pass a new checkpoint of the current state to the storage.
	 */
	public void checkpoint(Checkpoint checkpoint) {
		rebase(checkpoint);
		if (this.needsRewrite) {
			rewrite(Objects.requireNonNull(this.written));
		}
		else if (checkpoint.opNumber() >= this.purgeOpNumber) {
			purgeIfPossible();
		}
		else {
			this.storage.checkpoint(checkpoint);
		}
	}

	/**
	 * Remember the latest checkpoint, in case the whole state must be written again.
	 */
	public void rebase(Checkpoint checkpoint) {
		this.base = checkpoint;
		this.baseReleased = false;
	}

	/**
	 * Drop the reference to the latest checkpoint if the in-memory log is truncated
	 * beyond it, since the two no longer add up to the whole state. Files are unaffected.
	 */
	public void onLogTruncated(long throughOpNumber) {
		if (throughOpNumber > baseOpNumber()) {
			this.base = null;
			this.baseReleased = true;
		}
	}

	private long baseOpNumber() {
		return (this.base != null) ? this.base.opNumber() : 0;
	}

	/**
	 * Record that the replica has resumed from the state on its disk.
	 */
	public void resumed(PersistentState persistentState) {
		this.resumed = true;
		this.written = persistentState;
		this.protocol = Math.max(this.protocol, persistentState.protocol());
		this.durableOpNumber = this.state.log().opNumber();
		this.writtenCommitNumber = this.state.commitNumber();
	}

	public void persist() {
		if (this.durable && hasPersistentStateChanged()) {
			this.storage.persist(record());
			this.unflushed = true;
		}
	}

	/**
	 * Send a message as soon as the state that it depends on is durable.
	 */
	void send(int memberId, PeerMessage message) {
		Awaited awaited = (this.durable && this.state.status() != Status.RECOVERING) ? awaited(message)
				: Awaited.NOTHING;
		if (awaited == Awaited.ALL) {
			endDelay();
			persist();
			this.pending.hold(memberId, message, this.unflushed);
		}
		else if (awaited == Awaited.VIEW && this.viewSequence > this.storedSequence) {
			this.pending.untilViewStored(memberId, message);
		}
		else {
			this.network.send(memberId, message);
		}
	}

	/**
	 * Request a flush of all writes submitted since the last flush.
	 * @return whether the writes are already durable because the storage included them in
	 * the previous flush, in which case it sends no further notification
	 */
	public boolean flush() {
		if (!this.durable || this.state.status() == Status.STOPPED) {
			return false;
		}
		// Write the commit-number only now, because it must refer to entries that the
		// storage has already received
		if (this.state.commitNumber() > this.writtenCommitNumber) {
			this.writtenCommitNumber = this.state.commitNumber();
			this.storage.commit(this.writtenCommitNumber);
		}
		if (!this.unflushed) {
			return false;
		}
		this.unflushed = false;
		this.delayed = false;
		long sequence = this.storage.flush();
		this.pending.flushed(sequence, this.state.log().opNumber());
		if (this.viewSequence == NOT_FLUSHED) {
			this.viewSequence = sequence;
		}
		boolean alreadyStored = sequence <= this.storedSequence;
		if (alreadyStored) {
			stored(this.storedSequence);
		}
		return alreadyStored;
	}

	/**
	 * Record that all writes up to the given flush are durable.
	 */
	public void stored(long sequence) {
		this.storedSequence = Math.max(this.storedSequence, sequence);
		this.durableOpNumber = Math.max(this.durableOpNumber, this.pending.stored(this.storedSequence));
		if (this.viewSequence <= this.storedSequence) {
			this.pending.viewStored();
		}
	}

	private void newLog(boolean wholeState) {
		this.unflushed = true;
		this.pending.replaced(wholeState);
		this.durableOpNumber = 0;
		this.unstoredMaxCommitNumber = Long.MAX_VALUE;
	}

	/**
	 * Raise the protocol version to record on disk, so that it covers the applied state
	 * and any upgrade among the given log entries.
	 */
	private void raiseProtocol(List<Entry> entries) {
		this.protocol = Math.max(this.protocol, this.state.knownMembership().appliedMembership().versions().protocol());
		for (Entry entry : entries) {
			if (entry.operation() == Operation.UPGRADE) {
				this.protocol = Math.max(this.protocol,
						MembershipPayload.NewVersions.decode(entry.payload()).versions().protocol());
			}
		}
	}

	private boolean hasPersistentStateChanged() {
		PersistentState last = this.written;
		return last == null || last.protocol() != this.protocol || haveViewsChanged(last)
				|| !last.groupId().equals(this.state.groupId()) || last.incarnation() != this.state.incarnation()
				|| !last.crashVector().equals(this.state.crashVector())
				|| !last.configuration().equals(this.state.configuration());
	}

	private boolean haveViewsChanged(PersistentState last) {
		return last.configuration().epoch() != this.state.epoch() || last.view() != this.state.view()
				|| last.lastNormalView() != this.state.lastNormalView();
	}

	private PersistentState record() {
		PersistentState last = this.written;
		if (last == null || haveViewsChanged(last)) {
			this.viewSequence = NOT_FLUSHED;
		}
		PersistentState persistentState = new PersistentState(this.state.groupId(), this.state.configuration(),
				this.state.view(), this.state.lastNormalView(), this.state.incarnation(), this.state.crashVector(),
				this.state.commitNumber(), this.protocol);
		this.written = persistentState;
		return persistentState;
	}

	private static Awaited awaited(PeerMessage message) {
		return switch (message.kind()) {
			case BINDING -> Awaited.ALL;
			case LOG -> Awaited.VIEW;
			case OUTSIDE_GROUP, OTHER -> Awaited.NOTHING;
		};
	}

	/**
	 * The writes that must be on disk before a message may be sent.
	 */
	private enum Awaited {

		NOTHING, VIEW, ALL

	}

}
