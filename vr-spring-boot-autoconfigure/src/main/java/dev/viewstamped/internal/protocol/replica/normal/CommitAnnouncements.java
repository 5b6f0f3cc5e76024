package dev.viewstamped.internal.protocol.replica.normal;

import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;

/**
 * Decides which commit-number the primary announces to its backups, and when (§4.1 steps
 * 5 and 7), and derives the read index from it.
 * <p>
 * Where two members are a quorum, the primary and a backup are one as soon as the backup
 * has an entry. So there a Prepare says of its own entries that they are committed, for
 * whoever has them: the backup through which a command came answers it one round trip
 * after it was asked, and nobody has to tell it more.
 */
public final class CommitAnnouncements {

	private static final CrashVector NOT_TOLD = CrashVector.of();

	/** Of a primary that has heard of no later lives, which is not to tell nothing. */
	private static final CrashVector FIRST_LIVES = CrashVector.of(0);

	private final ReplicaState state;

	private final LogApplier execution;

	private long inheritedNumber;

	/** Op-number up to which entries were sent in this view. */
	private long preparedNumber;

	/** The most that was told in this view. */
	private long toldNumber;

	/** The last op that a backup waits for. */
	private long awaitedNumber;

	CommitAnnouncements(ReplicaState state, LogApplier execution) {
		this.state = state;
		this.execution = execution;
	}

	/**
	 * The replica has become normal in a view.
	 */
	void enteredView() {
		this.inheritedNumber = this.state.log().opNumber();
		this.preparedNumber = this.state.log().opNumber();
		this.toldNumber = 0;
		this.awaitedNumber = 0;
	}

	/**
	 * The last op that the view began with.
	 */
	public long inheritedNumber() {
		return this.inheritedNumber;
	}

	long preparedNumber() {
		return this.preparedNumber;
	}

	/**
	 * More entries are sent.
	 */
	void prepared(int entries) {
		this.preparedNumber += entries;
	}

	/**
	 * Op-number that a query must see which came until now: what is committed, what the
	 * view began with, which an earlier primary may have acknowledged, and what backups
	 * may have acknowledged before this primary knows.
	 */
	public long readIndex() {
		return Math.max(Math.max(this.state.commitNumber(), this.inheritedNumber), this.toldNumber);
	}

	/**
	 * A backup waits to hear that an op is committed.
	 */
	void await(long opNumber) {
		this.awaitedNumber = Math.max(this.awaitedNumber, opNumber);
	}

	/**
	 * Whether there is something to tell.
	 */
	boolean areThere() {
		return mayTell() > this.toldNumber;
	}

	/**
	 * Whether there is something to tell for which a backup waits.
	 */
	boolean areAwaited() {
		return this.awaitedNumber > this.toldNumber && areThere();
	}

	/**
	 * Tell all of them.
	 * @return the commit-number for the message that goes out now
	 */
	long tell() {
		long number = mayTell();
		this.toldNumber = Math.max(this.toldNumber, number);
		return number;
	}

	/**
	 * What the primary knows of lives, if a backup has to count itself: it could be one
	 * that is over.
	 * @return the lives; a vector without any if the backup has not to
	 */
	CrashVector crashVector() {
		if (!isQuorumWithAnyBackup()) {
			return NOT_TOLD;
		}
		CrashVector known = this.state.crashVector();
		return (known.length() > 0) ? known : FIRST_LIVES;
	}

	/**
	 * Tell a backup that waits for an op. If the op is not committed, all hear of it as
	 * soon as they may.
	 * @return the commit-number for the message to that backup
	 */
	public long tellOne(long opNumber) {
		long number = Math.min(this.state.commitNumber(), mayTell());
		if (opNumber > number) {
			await(opNumber);
		}
		return number;
	}

	/**
	 * Little more than this primary has executed: the others answer what they execute, so
	 * their clients would go on without it, and it would fall behind for good.
	 */
	private long mayTell() {
		long done = Math.max(this.execution.executedNumber(), this.inheritedNumber);
		long committed = isQuorumWithAnyBackup() ? this.preparedNumber : this.state.commitNumber();
		return Math.min(committed, done + this.state.limits().maxBatch());
	}

	/**
	 * Whether an entry is committed as soon as anybody has it who is told. Not if
	 * standbys are, who are in no quorum; nor if this primary may lose with its memory
	 * what is not on its disk yet; nor with leases, since reads on a lease would have to
	 * wait for what others may have acknowledged.
	 */
	private boolean isQuorumWithAnyBackup() {
		return this.state.quorums().needed() <= 2 && !this.state.durability().isDurable()
				&& this.state.timing().leaseNanos() == 0 && this.state.participants().membership().standbys().isEmpty();
	}

}
