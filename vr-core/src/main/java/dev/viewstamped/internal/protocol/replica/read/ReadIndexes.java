package dev.viewstamped.internal.protocol.replica.read;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.CommitAnnouncements;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import org.jspecify.annotations.Nullable;

/**
 * The primary's side of the read-index protocol (§6.3). Confirms the view with a quorum,
 * then sends replicas the op-number that they must apply before a linearizable read. The
 * primary knows that op-number as long as its view is current, which a quorum must
 * confirm after the request arrived. A round of ConfirmView serves the requests that
 * arrived before it started, and also requests a lease (§6.3.1).
 * <p>
 * The index covers entries that a backup may have committed early. If their commit
 * stalls, as when the backups' disks hang, reads would stall too. A round then waits for
 * all members, whose replies show which of those entries any of them has committed.
 */
final class ReadIndexes {

	/**
	 * A round that went only to the fastest members goes to all if it is not confirmed
	 * within the heartbeat interval divided by this number.
	 */
	private static final int SHORT_WAITS_PER_HEARTBEAT = 20;

	private final ReplicaState state;

	private final NormalCase normalCase;

	private final CommitAnnouncements announcements;

	private final ReadLease lease;

	private final Consumer<ReadIndex> toSelf;

	/** The latest request from each member that arrived after the last round started. */
	private final Map<Integer, GetReadIndex> arrived = new TreeMap<>();

	/** The rounds that no quorum has confirmed yet, oldest first. */
	private final Deque<Round> inFlight = new ArrayDeque<>();

	/**
	 * Each member's latest request for a no-op entry that advances the replicated time.
	 */
	private final Map<Integer, GetReadIndex> awaitingTime = new TreeMap<>();

	private final RoundPacing pacing = new RoundPacing();

	/** The op-number that must be applied before any read is served. */
	private long minimum;

	private long round;

	/**
	 * The latest ConfirmView round, kept so that late replies can still grant a lease.
	 */
	private @Nullable Round latest;

	private long sentNanos;

	/** The members whose replies completed the latest quorum. */
	private Set<Integer> fastest = Set.of();

	/** When a round was last sent to all members. */
	private long broadcastNanos;

	/**
	 * Create an instance.
	 * @param toSelf receives the responses to this replica's own requests
	 */
	ReadIndexes(ReplicaState state, NormalCase normalCase, ReadLease lease, Consumer<ReadIndex> toSelf) {
		this.state = state;
		this.normalCase = normalCase;
		this.announcements = normalCase.announcements();
		this.lease = lease;
		this.toSelf = toSelf;
	}

	/**
	 * Return whether this replica may hand out read indexes. Only the primary may, and
	 * not once its log ends with a reconfiguration: the new members could then already be
	 * committing entries, while the old ones still confirm this view.
	 */
	boolean isAvailable() {
		return this.state.isPrimary() && !this.state.knownMembership().endsEpoch();
	}

	/**
	 * Return the read index, which is valid if no later view has started.
	 */
	long current() {
		return Math.max(this.announcements.readIndex(), this.minimum);
	}

	long minimum() {
		return this.minimum;
	}

	void setMinimum(long opNumber) {
		this.minimum = opNumber;
	}

	/**
	 * Handle a member's request for the read index. A backup was in this view when it
	 * sent the request, so the request counts as its confirmation of the view. A standby
	 * has no vote, so its request confirms nothing.
	 */
	void on(GetReadIndex request) {
		int from = request.header().from();
		boolean isQuorum = this.state.isMember(from) && from != this.state.self()
				&& this.state.quorums().replication() <= 2;
		if (!isAvailable()) {
			this.state.network().ignored(request, "this primary's epoch is ending");
		}
		else if (request.advanceTime()) {
			this.awaitingTime.put(from, request);
		}
		else if ((isQuorum && !isStalled(current())) || (request.onLease() && this.lease.isHeld())) {
			respond(request, current());
		}
		else if (this.inFlight.stream().noneMatch((each) -> request.equals(each.requests().get(from)))) {
			this.arrived.put(from, request);
		}
	}

	boolean awaitsTime() {
		return !this.awaitingTime.isEmpty();
	}

	/**
	 * Append an entry that advances the replicated time, and give its op-number to the
	 * waiting requests as their read index. Committing it also confirms the view.
	 */
	void advanceTime() {
		this.normalCase.propose(Operation.ADVANCE_TIME, new byte[0]);
		this.awaitingTime.values().forEach((request) -> respond(request, this.state.log().opNumber()));
		this.awaitingTime.clear();
	}

	private void respond(GetReadIndex request, long opNumber) {
		int from = request.header().from();
		if (from == this.state.self()) {
			this.toSelf
				.accept(new ReadIndex(this.state.header(), request.round(), opNumber, this.state.commitNumber()));
		}
		else {
			this.state.send(from, new ReadIndex(this.state.header(), request.round(), opNumber,
					this.announcements.announceToOne(from, opNumber)));
		}
	}

	void on(ConfirmViewOk message) {
		int from = message.header().from();
		Round answered = find(message.round());
		if (answered == null || !this.state.isMember(from)) {
			this.state.network()
				.ignored(message, "it confirms the view for an earlier round, or its sender has no vote");
			return;
		}
		if (message.granted()) {
			this.lease.granted(answered.lease(), from);
		}
		for (Round each : this.inFlight) {
			// A confirmation also counts for earlier rounds, which started before it
			if (each.number() <= answered.number()) {
				each.confirmedBy().putIfAbsent(from, message.maxCommitNumber());
			}
		}
		checkQuorum();
	}

	private @Nullable Round find(long number) {
		return (number == this.round) ? this.latest
				: this.inFlight.stream().filter((each) -> each.number() == number).findFirst().orElse(null);
	}

	boolean awaitsConfirmation() {
		return !this.inFlight.isEmpty();
	}

	long stalledNanos() {
		Round oldest = this.inFlight.stream()
			.filter((each) -> !isQuorum(each.confirmedBy().keySet()))
			.findFirst()
			.orElse(null);
		return (oldest != null)
				? this.state.nowNanos() - Math.max(oldest.startedNanos(), this.normalCase.lastProgressNanos()) : 0;
	}

	void leftView() {
		this.lease.drop();
		this.pacing.leftView();
		this.fastest = Set.of();
		this.inFlight.clear();
		this.arrived.clear();
		this.awaitingTime.clear();
	}

	/**
	 * Retransmit an unanswered round, and renew the lease before it expires.
	 */
	void tick() {
		if (!this.state.isPrimary()) {
			return;
		}
		this.lease.tick();
		checkQuorum();
		if (!this.inFlight.isEmpty()) {
			// The members that were skipped are asked at once if the others are late
			boolean skipped = this.sentNanos != this.broadcastNanos;
			long sinceNanos = skipped ? this.inFlight.getFirst().startedNanos() : this.sentNanos;
			if (this.state.nowNanos() - sinceNanos >= this.state.timing().heartbeatIntervalNanos()
					/ (skipped ? SHORT_WAITS_PER_HEARTBEAT : 1)) {
				this.fastest = Set.of();
				send();
			}
		}
		else if (this.lease.isRenewalDue() && !this.normalCase.isSilent() && isAvailable()) {
			startRound();
		}
	}

	void flush() {
		if (!this.arrived.isEmpty()
				&& this.pacing.mayStart(this.inFlight.size(), this.state.nowNanos() - this.sentNanos)) {
			startRound();
		}
	}

	private void startRound() {
		this.latest = new Round(++this.round, current(), this.state.nowNanos(), new TreeMap<>(this.arrived),
				new TreeMap<>(), this.lease.request());
		this.inFlight.add(this.latest);
		this.arrived.clear();
		send();
		checkQuorum();
	}

	/**
	 * Send the latest round. A quorum is enough, so most rounds go only to the fastest
	 * members. One round per heartbeat interval goes to all, to find out which those are.
	 * With leases, every round does, so that a lease does not depend on one member.
	 */
	private void send() {
		this.sentNanos = this.state.nowNanos();
		long leaseNanos = this.normalCase.isSilent() ? 0 : this.state.timing().leaseNanos();
		ConfirmView message = new ConfirmView(this.state.header(), this.round, leaseNanos);
		if (this.fastest.isEmpty() || leaseNanos > 0
				|| this.sentNanos - this.broadcastNanos >= this.state.timing().heartbeatIntervalNanos()) {
			this.broadcastNanos = this.sentNanos;
			this.state.knownMembership().broadcast(message);
		}
		else {
			this.fastest.forEach((memberId) -> this.state.send(memberId, message));
		}
	}

	private void checkQuorum() {
		while (!this.inFlight.isEmpty() && isComplete(this.inFlight.getFirst())) {
			Round confirmed = this.inFlight.removeFirst();
			this.fastest = confirmed.confirmedBy().keySet();
			this.pacing.completed(this.state.nowNanos() - confirmed.startedNanos());
			long readIndex = readIndexOf(confirmed);
			confirmed.requests().values().forEach((request) -> respond(request, readIndex));
		}
	}

	private boolean isComplete(Round round) {
		return isStalled(round.readIndex()) ? isUnanimous(round) : isQuorum(round.confirmedBy().keySet());
	}

	private long readIndexOf(Round round) {
		if (!isUnanimous(round)) {
			return round.readIndex();
		}
		return Math.min(round.readIndex(), round.confirmedBy().values().stream().reduce(lowest(), Math::max));
	}

	/** Return whether an index waits for entries that no backup acknowledges. */
	private boolean isStalled(long readIndex) {
		return readIndex > lowest() && this.normalCase.stalledNanos() > this.state.timing().heartbeatIntervalNanos();
	}

	private long lowest() {
		return Math.max(this.announcements.minReadIndex(), this.minimum);
	}

	private boolean isUnanimous(Round round) {
		return round.confirmedBy().size() + 1 == this.state.quorums().size();
	}

	private boolean isQuorum(Set<Integer> confirmedBy) {
		return confirmedBy.size() + 1 >= this.state.quorums().replication();
	}

	/**
	 * One round of ConfirmView.
	 *
	 * @param readIndex the read index when the round started
	 * @param requests the request from each member that the round serves
	 * @param confirmedBy the backups that have replied, with the highest op-number that
	 * each may have committed
	 */
	private record Round(long number, long readIndex, long startedNanos, Map<Integer, GetReadIndex> requests,
			Map<Integer, Long> confirmedBy, ReadLease.Request lease) {
	}

}
