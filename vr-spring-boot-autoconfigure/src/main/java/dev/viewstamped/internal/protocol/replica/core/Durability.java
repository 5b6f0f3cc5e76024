package dev.viewstamped.internal.protocol.replica.core;

import java.util.List;

import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.Status;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.state.Checkpoint;

import org.jspecify.annotations.Nullable;

/**
 * Write-ahead logging in durable mode: passes a replica's log entries and view state to
 * storage, and holds back outgoing messages until the state they depend on is on disk. In
 * the paper (§4) promises live in the memory of a quorum; here a replica comes back with
 * them. All that changes the log or the promises is told to the storage in the order in
 * which it happens, and a crash keeps a prefix of that. So a message that waits until all
 * that was told before it is durable is, to the others, a message that was slow.
 * <p>
 * There are two kinds of waiting. What a quorum counts on waits for all that was told
 * before it: PREPAREOK, DOVIEWCHANGE, STARTVIEW, EPOCHSTARTED, the word that a view was
 * entered, and RECOVERYRESPONSE, whose promise is the crash vector. What tells a view's
 * log waits only until the disk holds that this replica became normal in the view:
 * PREPARE, COMMIT and NEWSTATE. Otherwise a primary that restarts could start the same
 * view again, with another log, and give a viewstamp away twice. Entries need not be
 * durable before they are sent: a primary that restarts never serves its view again.
 * <p>
 * All else goes at once. Questions, votes to leave a view and commit-numbers promise
 * nothing. Incarnations that are told to a member that restarts without state need not be
 * durable: those of lives that were ever normal are, at a quorum, and a life that was
 * never normal has promised nothing. The confirmation of a view to its primary (§6.3)
 * says what the replica has not done: it has sent no DOVIEWCHANGE for a later view. Had
 * it sent one and crashed, that later view would have been durable before it was sent,
 * and the replica would be in it again; so the confirmation is true without waiting.
 * <p>
 * In memory mode nothing waits.
 */
public final class Durability {

	private static final long NOT_FLUSHED = Long.MAX_VALUE;

	private final ReplicaState state;

	private final Network network;

	private final Storage storage;

	private final boolean durable;

	private final PendingFlushes pending;

	private @Nullable PersistentState written;

	/** Whether something was handed over since the last flush. */
	private boolean unflushed;

	private long storedSequence;

	/** The flush that makes durable which view the replica is and was normal in. */
	private long viewSequence;

	private long durableOpNumber;

	private long toldCommitNumber;

	/** The version of the protocol that the log has come to. It stays if entries go. */
	private int protocol = Versions.OLDEST_PROTOCOL;

	Durability(ReplicaState state, Network network, Storage storage) {
		this.state = state;
		this.network = network;
		this.storage = storage;
		this.durable = storage.isDurable();
		this.pending = new PendingFlushes(state, network);
	}

	/**
	 * How long the disk has had something to do and has done nothing.
	 */
	public long stalledNanos() {
		return this.pending.stalledNanos();
	}

	/**
	 * The replica did not run for a while.
	 */
	public void onGap() {
		this.pending.restart();
	}

	public void tick() {
		this.pending.tick();
	}

	/**
	 * Op-number up to which the log would be there after a crash, in the view in which
	 * the replica is normal. In memory mode the whole log counts.
	 */
	public long durableOpNumber() {
		return (this.durable) ? this.durableOpNumber : this.state.log().opNumber();
	}

	/**
	 * What was found in place of the state that this member has had, if it has lost it.
	 */
	public @Nullable String whyStateLost() {
		return this.storage.whyStateLost();
	}

	/**
	 * Whether an entry counts only once it is on disk.
	 */
	public boolean isDurable() {
		return this.durable;
	}

	/**
	 * Append an entry to the log.
	 */
	public void append(Entry entry) {
		this.state.log().append(entry);
		if (this.durable) {
			if (entry.operation() == Operation.UPGRADE) {
				// First, or an earlier release could find an entry that it takes for
				// damage
				reach(List.of(entry));
				promise();
			}
			this.storage.append(entry);
			this.pending.appended(entry);
			this.unflushed = true;
		}
	}

	/**
	 * The end of the log was replaced, and with it maybe the view.
	 * @param keep the last op-number that stayed
	 * @param suffix the entries after it
	 */
	public void replace(long keep, List<Entry> suffix) {
		if (this.durable) {
			reach(suffix);
			this.storage.replace(keep, suffix, record());
			newLog(false);
		}
	}

	/**
	 * Log and state were replaced, and with them maybe the view.
	 * @param checkpoint the state
	 * @param suffix the log after it
	 */
	public void install(Checkpoint checkpoint, List<Entry> suffix) {
		if (this.durable) {
			reach(suffix);
			this.storage.install(checkpoint, suffix, record());
			newLog(true);
		}
	}

	/**
	 * A checkpoint of the present state was taken.
	 */
	public void checkpoint(Checkpoint checkpoint) {
		this.storage.checkpoint(checkpoint);
	}

	/**
	 * The replica has taken up what its disk holds.
	 */
	public void resumed(PersistentState promises) {
		this.written = promises;
		this.protocol = promises.protocol();
		this.durableOpNumber = this.state.log().opNumber();
		this.toldCommitNumber = this.state.commitNumber();
	}

	/**
	 * Have the promises written if they have changed.
	 */
	public void promise() {
		if (this.durable && haveChanged()) {
			this.storage.promise(record());
			this.unflushed = true;
		}
	}

	/**
	 * Send a message as soon as what it promises is durable.
	 */
	void send(int memberId, PeerMessage message) {
		Awaited awaited = (this.durable && this.state.status() != Status.RECOVERING) ? awaited(message)
				: Awaited.NOTHING;
		if (awaited == Awaited.ALL) {
			promise();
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
	 * Have made durable what was handed over since the last flush.
	 * @return whether it is durable already: the storage took it with what it wrote for
	 * the flush before, and does not tell again
	 */
	public boolean flush() {
		if (!this.durable || this.state.status() == Status.STOPPED) {
			return false;
		}
		// Not earlier: the number is one of the log that the storage has been told
		if (this.state.commitNumber() > this.toldCommitNumber) {
			this.toldCommitNumber = this.state.commitNumber();
			this.storage.commit(this.toldCommitNumber);
		}
		if (!this.unflushed) {
			return false;
		}
		this.unflushed = false;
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
	 * All that was handed over until a flush is durable.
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
	}

	/**
	 * Note what the log comes to with entries that follow what was executed.
	 */
	private void reach(List<Entry> entries) {
		this.protocol = Math.max(this.protocol, this.state.participants().executedMembership().versions().protocol());
		for (Entry entry : entries) {
			if (entry.operation() == Operation.UPGRADE) {
				this.protocol = Math.max(this.protocol,
						MembershipPayload.NewVersions.decode(entry.payload()).versions().protocol());
			}
		}
	}

	private boolean haveChanged() {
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
		PersistentState promises = new PersistentState(this.state.groupId(), this.state.configuration(),
				this.state.view(), this.state.lastNormalView(), this.state.incarnation(), this.state.crashVector(),
				this.state.commitNumber(), this.protocol);
		this.written = promises;
		return promises;
	}

	private static Awaited awaited(PeerMessage message) {
		return switch (message.kind()) {
			case PROMISE -> Awaited.ALL;
			case LOG -> Awaited.VIEW;
			case OUTSIDE_GROUP, OTHER -> Awaited.NOTHING;
		};
	}

	/**
	 * What the disk must have before a message may leave.
	 */
	private enum Awaited {

		NOTHING, VIEW, ALL

	}

}
