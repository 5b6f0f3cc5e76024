package dev.viewstamped.internal.protocol.replica.normal;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.internal.protocol.message.Synced;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Decides which commit-number the primary announces to its backups, and when (§4.1 steps
 * 5 and 7), and derives the read index from it.
 * <p>
 * The {@link CommitRule} determines whether the announcement may run ahead of the
 * acknowledgements.
 */
public final class CommitAnnouncements {

	private static final CrashVector NO_CRASH_VECTOR = CrashVector.of();

	private final ReplicaState state;

	private final LogApplier applier;

	private final StandbyFeed standbys;

	private CommitRule rule = CommitRule.ACKNOWLEDGED;

	private long inheritedNumber;

	/** The op-number up to which entries have been sent in this view. */
	private long preparedNumber;

	/** The highest commit-number announced in this view. */
	private long announcedNumber;

	/** The highest op-number whose commit a backup is waiting for. */
	private long awaitedNumber;

	/** The highest op-number in a Synced message of this view. */
	private long syncedNumber;

	/** The highest op-number whose Synced message a backup is waiting for. */
	private long awaitedSyncNumber;

	/** The op-number that each backup last waited for, by member ID. */
	private final Map<Integer, Long> lastAwaited = new HashMap<>();

	CommitAnnouncements(ReplicaState state, LogApplier applier) {
		this.state = state;
		this.applier = applier;
		this.standbys = new StandbyFeed(state, this);
	}

	StandbyFeed standbys() {
		return this.standbys;
	}

	void enteredView() {
		this.inheritedNumber = this.state.log().opNumber();
		this.preparedNumber = this.state.log().opNumber();
		this.announcedNumber = 0;
		this.awaitedNumber = 0;
		this.syncedNumber = 0;
		this.awaitedSyncNumber = 0;
		this.lastAwaited.clear();
		this.rule = CommitRule.of(this.state);
		this.standbys.clear();
	}

	long preparedNumber() {
		return this.preparedNumber;
	}

	/**
	 * Record that the given number of further entries is being sent to the backups.
	 */
	void prepared(int entries) {
		this.preparedNumber += entries;
	}

	/**
	 * Return the read index: the highest op-number whose result a client may already have
	 * received. Besides the committed entries, it covers those from earlier views, to
	 * which an earlier primary may have replied. It also covers those announced ahead of
	 * the acknowledgements, to which a backup may have replied.
	 */
	public long readIndex() {
		long announced = Math.max(this.announcedNumber, this.syncedNumber);
		return Math.max(minReadIndex(), announced);
	}

	/** Return the read index that holds if no backup has committed an entry early. */
	public long minReadIndex() {
		return Math.max(this.state.commitNumber(), this.inheritedNumber);
	}

	/**
	 * Record that a backup or standby is waiting to learn that an op is committed.
	 */
	void recordWaiting(int memberId, long opNumber) {
		if (!this.state.isMember(memberId)) {
			this.standbys.recordWaiting(memberId, opNumber);
			return;
		}
		if (this.rule == CommitRule.SYNCED) {
			this.awaitedSyncNumber = Math.max(this.awaitedSyncNumber, opNumber);
			long previous = Objects.requireNonNullElse(this.lastAwaited.put(memberId, opNumber), 0L);
			// If the backup's last wait ended without its acknowledgement, its disk is
			// slow, and the other disks will again form the quorum first
			boolean slowDisk = previous <= this.announcedNumber && this.state.peer(memberId).acknowledged() < previous;
			if (!slowDisk) {
				return;
			}
		}
		this.awaitedNumber = Math.max(this.awaitedNumber, opNumber);
	}

	/**
	 * If a backup is waiting, announce which entries the backups may commit once they
	 * have stored them. All are told, because a caller at another backup may be waiting
	 * for the effect, such as the release of a lock.
	 */
	void announceSynced() {
		long known = Math.max(this.syncedNumber, this.announcedNumber);
		if (this.awaitedSyncNumber <= known) {
			return;
		}
		long stored = Math.min(this.preparedNumber, this.state.durability().durableOpNumber());
		long number = limited(Math.max(this.state.commitNumber(), stored));
		if (number > known) {
			this.syncedNumber = number;
			this.state.knownMembership().broadcast(new Synced(this.state.header(), this.state.crashVector(), number));
		}
	}

	/**
	 * Return whether a backup that replies to new entries can do so promptly without any
	 * other backup.
	 */
	boolean needsOnlyReplier() {
		return isEarly() || (this.rule == CommitRule.SYNCED && this.awaitedNumber <= this.announcedNumber
				&& this.state.durability().durableOpNumber() >= this.state.commitNumber());
	}

	boolean hasPending() {
		return announceableNumber() > this.announcedNumber;
	}

	/**
	 * Return whether there is a new commit-number to announce and a backup is waiting for
	 * one.
	 */
	boolean isAwaited() {
		return this.awaitedNumber > this.announcedNumber && hasPending();
	}

	/**
	 * Record an announcement to all backups.
	 * @return the commit-number for the outgoing message
	 */
	long announce() {
		long number = announceableNumber();
		this.announcedNumber = Math.max(this.announcedNumber, number);
		return number;
	}

	/**
	 * Return whether a backup may treat an entry as committed as soon as it has it.
	 */
	boolean isEarly() {
		return this.rule == CommitRule.EARLY;
	}

	/**
	 * Return the latest known incarnation of each member, to send with a commit-number.
	 * It is empty unless backups count themselves towards the quorum
	 * ({@link CommitRule#EARLY}), which a backup that a newer incarnation has replaced
	 * must not do.
	 */
	CrashVector crashVector() {
		return isEarly() ? this.state.crashVector() : NO_CRASH_VECTOR;
	}

	/**
	 * Return the commit-number for one backup that is waiting for an op. If the op is not
	 * committed yet, it is announced to all backups as soon as possible.
	 * @return the commit-number for the message to that backup
	 */
	public long announceToOne(int memberId, long opNumber) {
		long number = acknowledgedNumber();
		// A standby receives entries in batches, so it may lack even a committed entry
		if (opNumber > number
				|| (!this.state.isMember(memberId) && opNumber > this.state.peer(memberId).acknowledged())) {
			recordWaiting(memberId, opNumber);
		}
		return number;
	}

	/**
	 * Return the commit-number to announce, limited to the entries that a quorum has
	 * actually acknowledged to this primary.
	 */
	long acknowledgedNumber() {
		return Math.min(this.state.commitNumber(), announceableNumber());
	}

	private long announceableNumber() {
		return limited(isEarly() ? this.preparedNumber : this.state.commitNumber());
	}

	/**
	 * Return the part of a commit-number that may be announced. It is at most one batch
	 * ahead of what this primary has applied. Backups reply to clients as soon as they
	 * apply an entry, so without this limit clients could send new commands faster than
	 * the primary applies them.
	 */
	private long limited(long commitNumber) {
		long done = Math.max(this.applier.appliedNumber(), this.inheritedNumber);
		long committed = commitNumber;
		if (committed > this.state.commitNumber() && committed == this.state.log().opNumber()
				&& this.state.knownMembership().endsEpoch()) {
			// Hold back the commit of a reconfiguration, so that backups do not start the
			// next epoch before this primary and the standbys
			committed--;
		}
		return Math.min(committed, done + this.state.limits().maxBatch());
	}

	/**
	 * When a backup may treat an entry as committed. The primary chooses the rule once
	 * for each view.
	 */
	private enum CommitRule {

		/**
		 * After the primary has received acknowledgements from a quorum, as in the paper.
		 */
		ACKNOWLEDGED,

		/**
		 * A backup treats an entry as committed as soon as it has the entry, because the
		 * backup and the primary form a quorum. A backup that forwarded a command can
		 * then reply after one round trip.
		 */
		EARLY,

		/**
		 * The early commit of durable mode. The primary sends an entry before it has
		 * stored it, so it follows up with {@link Synced} if a backup waits for the
		 * entry.
		 */
		SYNCED;

		/**
		 * Choose the commit rule for a view. An early commit requires that the primary
		 * and one backup form a quorum. It is not used with read leases, because a lease
		 * read would then have to wait until all entries already sent are acknowledged.
		 */
		static CommitRule of(ReplicaState state) {
			boolean early = state.quorums().replication() <= 2 && state.timing().leaseNanos() == 0;
			if (!early) {
				return ACKNOWLEDGED;
			}
			return state.durability().isDurable() ? SYNCED : EARLY;
		}

	}

}
