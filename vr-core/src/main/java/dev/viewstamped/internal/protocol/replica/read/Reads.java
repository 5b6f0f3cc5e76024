package dev.viewstamped.internal.protocol.replica.read;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import org.jspecify.annotations.Nullable;

/**
 * Enforces read consistency at any replica (§6.3). Queues each read until the replica has
 * applied the log up to the read's index. Stale and causal reads carry their own read
 * index (§6.3.2). For other reads, the replica requests the index from the primary, which
 * may be this replica itself. A request covers all reads that are waiting, and
 * {@link RoundPacing} decides when the next may follow. An index is valid only for reads
 * that arrived before its request was sent, and for those it never expires.
 * <p>
 * Queries judge expiry by the timestamp of the last applied log entry. If a map entry has
 * expired since then, a linearizable read would still see it. Such a read first has the
 * primary append a no-op entry that advances the replicated time.
 */
public final class Reads {

	private static final int MAX_WAIT_HEARTBEATS = 2;

	private static final long MAX_FIRST_ROUND = 1L << 48;

	private static final long UNKNOWN = Long.MAX_VALUE;

	private static final long ANY_TIME = Long.MIN_VALUE;

	private final ReplicaState state;

	private final LogApplier applier;

	private final ReadLease lease;

	private final LeaseGrant grant;

	private final ReadIndexes indexes;

	private final List<Waiting> waiting = new ArrayList<>();

	private final ParkedQueries parked;

	/**
	 * The number of the latest read-index request. It starts at a random value, because
	 * responses to an earlier process may still arrive.
	 */
	private long round;

	/** The number of the latest read-index request that was answered or abandoned. */
	private long answeredRound;

	private final RoundPacing pacing = new RoundPacing();

	/** When the latest read-index request was first sent. */
	private long startedNanos;

	/** Whether a read is waiting for the next read-index request. */
	private boolean isNextWanted;

	private boolean onLease;

	private boolean advanceTime;

	private long requestedNanos;

	public Reads(ReplicaState state, LogApplier applier, NormalCase normalCase, ReadLease lease, LeaseGrant grant) {
		this.state = state;
		this.applier = applier;
		this.lease = lease;
		this.grant = grant;

		this.parked = new ParkedQueries(state);
		this.indexes = new ReadIndexes(state, normalCase, lease, this::learn);
		this.round = state.random().nextLong(MAX_FIRST_ROUND);
		this.answeredRound = this.round;
	}

	void on(PendingRead read) {
		long readIndex = switch (read.consistency()) {
			// After a restart, also wait until the recovered log is applied, so that a
			// read does not see an older state than this replica served before
			case STALE, CAUSAL -> Math.max(read.afterOpNumber(), this.applier.firstCommitNumber());
			case LEASE -> this.lease.isHeld() ? this.indexes.current() : UNKNOWN;
			case LINEARIZABLE -> UNKNOWN;
		};
		long timeNanos = requiredTimeNanos(read);
		if (isApplied(readIndex) && !missesExpiryAt(timeNanos)) {
			read.answer();
		}
		else if (!mayWaitFor(readIndex)) {
			read.forwardToPrimary();
		}
		else if (this.waiting.size() >= this.state.limits().maxRequestsInFlight()) {
			read.refuse(Reason.BUSY);
		}
		else {
			this.waiting.add(new Waiting(read, this.state.nowNanos(), this.round + 1, readIndex, timeNanos));
			this.isNextWanted |= readIndex == UNKNOWN;
		}
	}

	/**
	 * Park a read until the data that it waits for changes.
	 * @param signal signals the change
	 * @param untilNanos when to serve the read even without a change
	 */
	void park(PendingRead read, ChangeSignal signal, long untilNanos) {
		this.parked.add(read, signal, untilNanos);
	}

	/**
	 * Return the time for a read that begins now: the read must not see map entries that
	 * have expired by then. If the group's time is unknown, return a time in the far
	 * future, because any of them may have expired.
	 */
	private long requiredTimeNanos(PendingRead read) {
		if (read.consistency() == Consistency.STALE || read.consistency() == Consistency.CAUSAL) {
			return ANY_TIME;
		}
		long nowNanos = this.state.clocks().wallClockNanos();
		return (nowNanos != 0) ? nowNanos : Long.MAX_VALUE - 1;
	}

	private boolean missesExpiryAt(long timeNanos) {
		return timeNanos != ANY_TIME && this.applier.missesExpiryAt(timeNanos);
	}

	/**
	 * Return whether a read needs a no-op log entry that advances the replicated time, so
	 * that it does not see expired data.
	 */
	public boolean awaitsTime() {
		return this.indexes.awaitsTime();
	}

	/**
	 * Append an entry that advances the replicated time. Call only on a ready primary.
	 */
	public void advanceTime() {
		this.indexes.advanceTime();
	}

	/** Return whether the state has reached an index, and is in the heap. */
	private boolean isApplied(long readIndex) {
		return Math.max(readIndex, this.indexes.minimum()) <= this.applier.appliedNumber()
				&& !this.applier.oldPages().isLoading();
	}

	/**
	 * Return whether this replica will soon reach the given read index, or can obtain the
	 * index if it is unknown.
	 */
	private boolean mayWaitFor(long readIndex) {
		if (this.state.isPrimary()) {
			return this.indexes.isAvailable();
		}
		if (readIndex == UNKNOWN && this.state.memory().sweepWaits().isSlow(this.state.nowNanos())) {
			// Even a few entries can take this backup seconds
			return false;
		}
		boolean soon = readIndex - this.applier.appliedNumber() <= this.state.limits().maxBatch();
		return this.state.isBackup() && (soon || readIndex == UNKNOWN)
				&& this.state.memory().obstacle() == Obstacle.NONE;
	}

	/**
	 * Confirm the view to its primary, and grant it a lease if it asks for one.
	 */
	public void on(ConfirmView message) {
		this.state.check(this.state.isBackup(), "only a normal backup confirms a view");
		boolean granted = this.grant.grant(message);
		this.state.send(message.header().from(), new ConfirmViewOk(this.state.header(), message.round(), granted,
				this.state.durability().maxCommitNumber()));
	}

	public void on(ConfirmViewOk message) {
		this.indexes.on(message);
	}

	public void on(GetReadIndex message) {
		this.indexes.on(message);
	}

	public void learn(ReadIndex response) {
		if (response.round() <= this.answeredRound || response.round() > this.round) {
			this.state.network().ignored(response, "it responds to an earlier request");
			return;
		}
		this.answeredRound = response.round();
		if (response.round() == this.round) {
			this.pacing.completed(this.state.nowNanos() - this.startedNanos);
		}
		this.state.commit(response.commitNumber());
		for (Waiting each : this.waiting) {
			if (each.readIndex == UNKNOWN && each.round <= response.round()) {
				each.readIndex = response.opNumber();
			}
		}
		take((each) -> !mayWaitFor(each.readIndex)).forEach(PendingRead::forwardToPrimary);
	}

	/**
	 * Return how long the primary has been waiting for a quorum to confirm its view.
	 */
	public long stalledNanos() {
		return this.indexes.stalledNanos();
	}

	public boolean hasLease() {
		return this.lease.isHeld();
	}

	/**
	 * Release the lease, because the primary may have been paused or is stepping down.
	 */
	public void dropLease() {
		this.lease.drop();
	}

	/**
	 * Called when the replica becomes normal in a view. In a new group, reads wait for
	 * the first log entry, which sets the protocol and application versions. A backup
	 * waits only in view 0, because a later primary may never append that entry.
	 * @param initialVersions the versions for that entry, or {@code null} if this process
	 * expects no such entry
	 */
	public void enteredView(@Nullable Versions initialVersions) {
		boolean primaryKnowsThem = this.state.isPrimary() || this.state.view() == 0;
		this.indexes.setMinimum((primaryKnowsThem && initialVersions != null) ? 1 : 0);
	}

	/**
	 * Refuse all waiting reads, because the replica is no longer normal in its view, is
	 * ending its epoch, or has stopped.
	 */
	public void leftView() {
		this.indexes.leftView();
		this.answeredRound = this.round;
		this.pacing.leftView();
		this.isNextWanted = false;
		take((_) -> true).forEach((read) -> read.refuse(Reason.NO_PRIMARY));
		this.parked.take((_) -> true).forEach((read) -> read.refuse(Reason.NO_PRIMARY));
	}

	void forget(long origin) {
		take((each) -> each.read.isFrom(origin));
		this.parked.take((read) -> read.isFrom(origin));
	}

	/**
	 * Remove the matching reads and return them as a separate list, because completing a
	 * read may queue another.
	 */
	private List<PendingRead> take(Predicate<Waiting> filter) {
		List<PendingRead> taken = new ArrayList<>();
		this.waiting.removeIf((each) -> filter.test(each) && taken.add(each.read));
		return taken;
	}

	public void tick() {
		this.indexes.tick();
		this.parked.tick();
		long heartbeatNanos = this.state.timing().heartbeatIntervalNanos();
		if (this.answeredRound < this.round && this.state.nowNanos() - this.requestedNanos >= heartbeatNanos) {
			requestReadIndex();
		}
		long beforeNanos = this.state.nowNanos() - MAX_WAIT_HEARTBEATS * heartbeatNanos;
		take((each) -> !each.read.waitsIndefinitely() && each.sinceNanos < beforeNanos)
			.forEach(PendingRead::forwardToPrimary);
	}

	long idleNanos() {
		return (this.waiting.isEmpty() && !this.indexes.awaitsConfirmation()) ? this.parked.idleNanos() : 0;
	}

	/**
	 * Request a read index for new reads, and serve the reads whose index has been
	 * applied.
	 */
	public void flush() {
		requestIfWanted();
		this.indexes.flush();
		if (!this.waiting.isEmpty()) {
			this.waiting.forEach(this::checkExpiry);
			requestIfWanted();
			take((each) -> isApplied(each.readIndex) && !missesExpiryAt(each.timeNanos)).forEach(PendingRead::answer);
		}
		this.parked.flush();
	}

	/**
	 * If a read would see an expired map entry, make it wait for a new log entry that
	 * advances the replicated time. Each read waits only once: if the primary's clock is
	 * behind this replica's, even the new timestamp may be too early.
	 */
	private void checkExpiry(Waiting read) {
		if (isApplied(read.readIndex) && missesExpiryAt(read.timeNanos)) {
			read.timeNanos = ANY_TIME;
			read.awaitsTime = true;
			read.readIndex = UNKNOWN;
			read.round = this.round + 1;
			this.isNextWanted = true;
		}
	}

	private void requestIfWanted() {
		long inFlight = this.round - this.answeredRound;
		// Send no further read-index request while one is in flight that makes the
		// primary append a no-op log entry to advance the replicated time
		if (this.isNextWanted && (inFlight == 0 || !this.advanceTime)
				&& this.pacing.mayStart(inFlight, this.state.nowNanos() - this.startedNanos)) {
			this.round++;
			this.startedNanos = this.state.nowNanos();
			this.isNextWanted = false;
			this.onLease = this.waiting.stream()
				.allMatch((each) -> each.readIndex != UNKNOWN || each.read.consistency() == Consistency.LEASE);
			this.advanceTime = this.waiting.stream().anyMatch((each) -> each.readIndex == UNKNOWN && each.awaitsTime);
			requestReadIndex();
		}
	}

	private void requestReadIndex() {
		this.requestedNanos = this.state.nowNanos();
		GetReadIndex message = new GetReadIndex(this.state.header(), this.round, this.onLease, this.advanceTime);
		if (this.state.isPrimary()) {
			this.indexes.on(message);
		}
		else {
			this.state.send(this.state.primary(), message);
		}
	}

	/**
	 * A read that waits for its read index to be known and applied.
	 */
	private static final class Waiting {

		private final PendingRead read;

		private final long sinceNanos;

		/** The number of the first read-index request sent after the read arrived. */
		private long round;

		private long readIndex;

		/** The read must not see map entries that have expired by this time. */
		private long timeNanos;

		private boolean awaitsTime;

		Waiting(PendingRead read, long sinceNanos, long round, long readIndex, long timeNanos) {
			this.timeNanos = timeNanos;
			this.read = read;
			this.sinceNanos = sinceNanos;
			this.round = round;
			this.readIndex = readIndex;
		}

	}

}
