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
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.state.ChangeSignal;

/**
 * Enforces read consistency at any replica (§6.3): queues each read until the state is
 * fresh enough, asking the primary for a read index where needed. Each has a read index:
 * the op up to which the replica must have executed to answer it. Stale and causal reads
 * bring theirs along (§6.3.2). For the others the replica asks the primary, with one
 * question at a time for all that have come since the last one; the primary asks itself.
 * An index holds for reads that came before the question, and for these it holds for
 * good.
 */
public final class Reads {

	private static final int PATIENCE_HEARTBEATS = 2;

	private static final long MAX_FIRST_QUESTION = 1L << 48;

	private static final long UNKNOWN = Long.MAX_VALUE;

	private final ReplicaState state;

	private final LogApplier execution;

	private final ReadLease lease;

	private final LeaseGrant grant;

	private final ReadIndexes indexes;

	private final List<Waiting> waiting = new ArrayList<>();

	private final ParkedQueries held;

	/**
	 * Number of the last question. The first is any, since answers to an earlier process
	 * may yet come.
	 */
	private long question;

	private boolean isAnswered = true;

	/** Whether somebody waits for the next question. */
	private boolean isNextWanted;

	private boolean onLease;

	private long askedNanos;

	public Reads(ReplicaState state, LogApplier execution, NormalCase normalCase, ReadLease lease, LeaseGrant grant) {
		this.state = state;
		this.execution = execution;
		this.lease = lease;
		this.grant = grant;

		this.held = new ParkedQueries(state);
		this.indexes = new ReadIndexes(state, normalCase, lease, this::learn);
		this.question = state.random().nextLong(MAX_FIRST_QUESTION);
	}

	void on(PendingRead read) {
		long readIndex = switch (read.consistency()) {
			// A new life begins with a state that the member had left behind before
			case STALE, CAUSAL -> Math.max(read.afterOpNumber(), this.execution.firstCommitNumber());
			case LEASE -> this.lease.isHeld() ? this.indexes.current() : UNKNOWN;
			case LINEARIZABLE -> UNKNOWN;
		};
		if (isExecuted(readIndex)) {
			read.answer();
		}
		else if (!mayWaitFor(readIndex)) {
			read.leaveToPrimary();
		}
		else if (this.waiting.size() >= this.state.limits().maxRequestsInFlight()) {
			read.refuse(Reason.BUSY);
		}
		else {
			this.waiting.add(new Waiting(read, this.state.nowNanos(), this.question + 1, readIndex));
			this.isNextWanted |= readIndex == UNKNOWN;
		}
	}

	/**
	 * Answer a read later, when there is something to tell.
	 * @param news of that
	 * @param untilNanos when to answer it in any case
	 */
	void hold(PendingRead read, ChangeSignal news, long untilNanos) {
		this.held.add(read, news, untilNanos);
	}

	private boolean isExecuted(long readIndex) {
		return readIndex <= this.execution.executedNumber();
	}

	/** Whether this replica soon executes so much, or learns how much it has to. */
	private boolean mayWaitFor(long readIndex) {
		if (this.state.isPrimary()) {
			return this.indexes.areKnown();
		}
		boolean soon = readIndex - this.execution.executedNumber() <= this.state.limits().maxBatch();
		return this.state.isBackup() && (soon || (readIndex == UNKNOWN && this.state.isMember()));
	}

	/**
	 * Confirm the view to its primary, and grant it a lease if it asks for one.
	 */
	public void on(ConfirmView message) {
		this.state.check(this.state.isBackup(), "only a normal backup confirms a view");
		boolean granted = this.grant.give(message);
		this.state.send(message.header().from(), new ConfirmViewOk(this.state.header(), message.round(), granted));
	}

	public void on(ConfirmViewOk message) {
		this.indexes.on(message);
	}

	public void on(GetReadIndex message) {
		this.indexes.on(message);
	}

	public void learn(ReadIndex answer) {
		if (this.isAnswered || answer.round() != this.question) {
			this.state.network().ignored(answer, "it responds to an earlier request");
			return;
		}
		this.isAnswered = true;
		this.state.commit(answer.commitNumber());
		for (Waiting each : this.waiting) {
			if (each.readIndex == UNKNOWN && each.question <= this.question) {
				each.readIndex = answer.opNumber();
			}
		}
		take((each) -> !mayWaitFor(each.readIndex)).forEach(PendingRead::leaveToPrimary);
	}

	/**
	 * How long the primary has waited for a quorum to confirm its view.
	 */
	public long stalledNanos() {
		return this.indexes.stalledNanos();
	}

	/**
	 * Whether this replica reads on a lease now.
	 */
	public boolean hasLease() {
		return this.lease.isHeld();
	}

	/**
	 * The primary may not have run for a while, or gives its view up.
	 */
	public void dropLease() {
		this.lease.drop();
	}

	/**
	 * The replica is not normal in its view any more, ends its epoch, or has stopped.
	 */
	public void leftView() {
		this.indexes.leftView();
		this.isAnswered = true;
		this.isNextWanted = false;
		take((each) -> true).forEach((read) -> read.refuse(Reason.NO_PRIMARY));
		this.held.take((read) -> true).forEach((read) -> read.refuse(Reason.NO_PRIMARY));
	}

	/**
	 * The link of a client was closed.
	 */
	void forget(long origin) {
		take((each) -> each.read.isFrom(origin));
		this.held.take((read) -> read.isFrom(origin));
	}

	/** They may ask again while they are told. */
	private List<PendingRead> take(Predicate<Waiting> which) {
		List<PendingRead> taken = new ArrayList<>();
		this.waiting.removeIf((each) -> which.test(each) && taken.add(each.read));
		return taken;
	}

	public void tick() {
		this.indexes.tick();
		this.held.tick();
		long heartbeatNanos = this.state.timing().heartbeatIntervalNanos();
		if (!this.isAnswered && this.state.nowNanos() - this.askedNanos >= heartbeatNanos) {
			ask();
		}
		long beforeNanos = this.state.nowNanos() - PATIENCE_HEARTBEATS * heartbeatNanos;
		take((each) -> !each.read.isPatient() && each.sinceNanos < beforeNanos).forEach(PendingRead::leaveToPrimary);
	}

	/**
	 * Ask for those who have come, and answer those whose index is executed.
	 */
	public void flush() {
		if (this.isNextWanted && this.isAnswered) {
			this.question++;
			this.isAnswered = false;
			this.isNextWanted = false;
			this.onLease = this.waiting.stream()
				.allMatch((each) -> each.readIndex != UNKNOWN || each.read.consistency() == Consistency.LEASE);
			ask();
		}
		this.indexes.flush();
		if (!this.waiting.isEmpty()) {
			take((each) -> isExecuted(each.readIndex)).forEach(PendingRead::answer);
		}
		this.held.flush();
	}

	private void ask() {
		this.askedNanos = this.state.nowNanos();
		GetReadIndex message = new GetReadIndex(this.state.header(), this.question, this.onLease);
		if (this.state.isPrimary()) {
			this.indexes.on(message);
		}
		else {
			this.state.send(this.state.primary(), message);
		}
	}

	/**
	 * A read in the queue.
	 */
	private static final class Waiting {

		private final PendingRead read;

		private final long sinceNanos;

		/** The first question that was asked after it came. */
		private final long question;

		private long readIndex;

		Waiting(PendingRead read, long sinceNanos, long question, long readIndex) {
			this.read = read;
			this.sinceNanos = sinceNanos;
			this.question = question;
			this.readIndex = readIndex;
		}

	}

}
