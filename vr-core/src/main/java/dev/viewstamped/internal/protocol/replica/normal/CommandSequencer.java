package dev.viewstamped.internal.protocol.replica.normal;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.Condition.Failed.Activity;
import dev.viewstamped.internal.protocol.replica.port.QueueReport;
import dev.viewstamped.internal.protocol.replica.session.SessionLimits;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Executes client commands speculatively at the primary, one at a time, and appends their
 * effects to the log along with other client requests (§4.1 step 2). A command executes
 * before it is appended (§4.4), against the state that the whole log produces, and its
 * entry directly follows that log. Executing, appending and ordering are therefore one
 * step.
 * <p>
 * A command that may be slow runs on another thread. Until it completes, nothing is
 * appended and requests wait in the {@link CommandQueue}, while all other work continues.
 * Its outcome counts only if the view and the end of the log are unchanged. A command
 * that takes too long is aborted, and its entry records that. Pauses of the whole process
 * barely count towards the time limit.
 */
public final class CommandSequencer {

	/**
	 * For how many view-change timeouts after a view change a retried command is
	 * suspected of having crashed the previous primary.
	 */
	private static final int SUSPICIOUS_TIMEOUTS = 10;

	/**
	 * The maximum backlog of committed but unapplied entries at which a command may
	 * execute.
	 */
	private static final int MAX_APPLY_LAG = 10_000;

	/**
	 * The interval between two ticks counts as at most this fraction of a command's time
	 * limit, or as one heartbeat interval if that is longer. A longer interval means that
	 * the process was paused, and the command with it.
	 */
	private static final int MIN_TICKS_PER_TIMEOUT = 20;

	/** The minimum size of a large command. */
	static final int LARGE_COMMAND_BYTES = 64 * 1024;

	/** The fraction of each byte limit that large commands may use. */
	static final double LARGE_COMMANDS_FRACTION = 0.8;

	/** The period of the {@link CatchUpThrottle}, in view-change timeouts. */
	private static final int THROTTLE_TIMEOUTS = 10;

	private static final long NANOS_PER_MILLI = 1_000_000;

	/** The most time reserved before a parked request's timeout to report its failure. */
	private static final long MAX_GIVING_UP_NANOS = 500 * NANOS_PER_MILLI;

	private final ReplicaState state;

	private final StateMachine stateMachine;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final Releases releases;

	private final FailureDetector failureDetector;

	private final BackgroundExecutor background;

	private final CatchUpThrottle throttle;

	private final CommandQueue queue;

	private final ParkedRequests parked;

	private boolean resuming;

	/** Whether a command has been executed in the loop's current batch of input. */
	private boolean executing;

	/** When the first command in the event loop's current batch of input arrived. */
	private long executingSinceNanos;

	/** The kind of command that has added the most bytes since the log neared a limit. */
	private String floodKind = "";

	/** By how many bytes {@link #floodKind} leads all other kinds of command together. */
	private long floodBytes;

	private long enteredNanos;

	private @Nullable Running running;

	/** How long the running command has executed, excluding pauses of the process. */
	private long runningNanos;

	/** When {@link #runningNanos} was last updated. */
	private long measuredNanos;

	/** The op-number of an upgrade entry. Nothing is appended until it is applied. */
	private long awaitedNumber;

	public CommandSequencer(ReplicaState state, StateMachine stateMachine, LogApplier applier, NormalCase normalCase,
			Releases releases, FailureDetector failureDetector, BackgroundExecutor background) {
		this.state = state;
		this.stateMachine = stateMachine;
		this.applier = applier;
		this.normalCase = normalCase;
		this.releases = releases;
		this.failureDetector = failureDetector;
		this.background = background;
		this.parked = new ParkedRequests(state.limits().maxRequestsInFlight(), state.options().maxUncommittedBytes());
		this.queue = new CommandQueue(state.limits().maxRequestsInFlight(), state.options().maxUncommittedBytes(),
				this.parked::count, state.nowNanos());
		this.throttle = new CatchUpThrottle(state.options().maxUncommittedBytes(),
				THROTTLE_TIMEOUTS * state.timing().viewChangeTimeoutNanos());
	}

	/**
	 * Return whether a command is running on another thread, in which case nothing may be
	 * appended.
	 */
	public boolean isRunning() {
		return this.running != null;
	}

	/**
	 * Return whether a request that arrives now must be queued. A flood of fast commands
	 * is queued too, so that the event loop gets to send messages, and so that fair
	 * queueing and load shedding apply to those commands.
	 */
	public boolean mustWait() {
		return isBlocked() || (!this.resuming && (hasQueued()
				|| (this.executing && this.state.nowNanos() - this.executingSinceNanos > LogApplier.MAX_NANOS)));
	}

	/**
	 * Variant of {@link #mustWait()} for a client's request. Such a request is also
	 * queued while others are parked, because it may have to wait for them.
	 */
	public boolean mustQueue() {
		return mustWait() || (!this.resuming && !this.parked.isEmpty());
	}

	private boolean hasQueued() {
		return !this.queue.isEmpty() || this.parked.hasSignalled();
	}

	/**
	 * Return whether no command can execute now. This is the case while another command
	 * is running, while an upgrade is pending, while a new group does not know the time,
	 * or while the applied state is far behind the log, which can happen at the start of
	 * a view.
	 */
	private boolean isBlocked() {
		return isRunning() || awaitsUpgrade() || awaitsClocks()
				|| this.state.commitNumber() - this.applier.appliedNumber() > MAX_APPLY_LAG;
	}

	/**
	 * Return whether the first entry must wait until enough members' clocks are known.
	 * Its timestamp is the lower bound of all later timestamps and fencing tokens.
	 */
	public boolean awaitsClocks() {
		return this.state.log().opNumber() == 0 && this.state.clocks().wallClockNanos() == 0;
	}

	/**
	 * Append nothing until the given upgrade entry is applied. A view change could still
	 * discard that entry. A command that saw the new application level would then be
	 * followed by commands that see the old one.
	 */
	public void awaitUpgrade(long opNumber) {
		this.awaitedNumber = opNumber;
	}

	/**
	 * Return whether an upgrade entry is in the log but not yet applied.
	 */
	public boolean awaitsUpgrade() {
		return this.applier.appliedNumber() < this.awaitedNumber;
	}

	/**
	 * Return whether a request is the currently running command.
	 */
	boolean isRunning(Arrival arrival) {
		Running current = this.running;
		return current != null && current.arrival.key().equals(arrival.key());
	}

	/**
	 * Return whether an earlier transmission of a request is queued.
	 */
	boolean isWaiting(Arrival arrival) {
		return this.queue.contains(arrival.key());
	}

	/**
	 * Return whether an earlier transmission of a request is parked.
	 */
	boolean isParked(Arrival arrival) {
		return !this.parked.isEmpty() && this.parked.contains(arrival.key());
	}

	/**
	 * Park a request for which {@link #append(Arrival)} has returned a signal.
	 * @return {@code false} if too many requests are parked
	 */
	boolean park(Arrival arrival, QueuedRequest request, ChangeSignal signal) {
		return this.parked.add(request, signal, this.state.nowNanos(), nanosUntilLate(arrival));
	}

	/**
	 * Return for how much longer a request may stay parked.
	 */
	private long nanosUntilLate(Arrival arrival) {
		long timeoutNanos = timeoutNanos(arrival.request());
		if (timeoutNanos == 0) {
			return Long.MAX_VALUE;
		}
		return timeoutNanos - (this.state.nowNanos() - arrival.arrivedNanos())
				- Math.min(timeoutNanos / 4, MAX_GIVING_UP_NANOS);
	}

	private static long timeoutNanos(Request request) {
		return NANOS_PER_MILLI * Math.min(request.timeoutMillis(), Integer.MAX_VALUE);
	}

	/**
	 * Queue an internal request until entries can be appended. It is dropped if the queue
	 * is full.
	 * @param key identifies the request, so that a retransmission is not queued twice
	 * @param retry processes the request again when its turn comes
	 */
	public void await(Object key, Runnable retry) {
		await(new QueuedRequest(key, 0, "", 0, 0, retry, (reason) -> {
		}));
	}

	/**
	 * Queue a request until it can be processed.
	 * @return the reason for refusing it, or {@code null}
	 */
	@Nullable Reason await(QueuedRequest request) {
		return this.queue.add(request, this.state.nowNanos());
	}

	/**
	 * Create the queue entry for a client's request.
	 */
	QueuedRequest describe(Arrival arrival, int bytes, Runnable retry, Consumer<Reason> refuse) {
		Request request = arrival.request();
		String kind = kindOf(request);
		long timeoutNanos = (kind.isEmpty() || this.stateMachine.isEssential(kind)) ? 0 : timeoutNanos(request);
		return new QueuedRequest(arrival.key(), request.attempt(), kind, bytes, timeoutNanos, retry, refuse);
	}

	private String kindOf(Request request) {
		return (request.operation() == Operation.COMMAND) ? this.stateMachine.kindOf(request.payload()) : "";
	}

	/**
	 * Report on the queue.
	 * @param refusals how often the primary has refused a request as busy
	 */
	QueueReport report(long refusals) {
		return new QueueReport(this.queue.size(), this.queue.delayNanos(this.state.nowNanos()), refusals);
	}

	/**
	 * Process queued requests until one of them runs on another thread or the event loop
	 * needs to do other work. Called at the end of each batch of input.
	 */
	public void resume() {
		this.executing = false;
		if (!canResume()) {
			return;
		}
		long startNanos = this.state.time().monotonicNanos();
		this.resuming = true;
		for (long now = startNanos; canResume()
				&& now - startNanos < LogApplier.MAX_NANOS; now = this.state.time().monotonicNanos()) {
			this.parked.resumeSignalled(this.queue, now);
			this.queue.processNext(now);
		}
		this.resuming = false;
		this.executing = false;
	}

	/**
	 * Return whether a queued request can be processed now.
	 */
	public boolean canResume() {
		return hasQueued() && !isBlocked();
	}

	/**
	 * Return whether a small command must be refused as busy, because commands of its
	 * kind have added most of the bytes since the log came near a limit. The remaining
	 * capacity is reserved for other kinds.
	 * @param logFull whether the log exceeds {@link #LARGE_COMMANDS_FRACTION} of its
	 * limit
	 */
	boolean refusesFlood(Request request, int bytes, boolean logFull) {
		if (!isNearlyFull(logFull) || request.operation() != Operation.COMMAND) {
			this.floodBytes = 0;
			return false;
		}
		// Find the dominant kind with the Boyer-Moore majority vote, weighted by bytes
		String kind = kindOf(request);
		this.floodBytes += kind.equals(this.floodKind) ? bytes : -bytes;
		if (this.floodBytes < 0) {
			this.floodKind = kind;
			this.floodBytes = 0;
		}
		return this.floodBytes > bytes && kind.equals(this.floodKind) && !this.stateMachine.isEssential(kind);
	}

	private boolean isNearlyFull(boolean logFull) {
		return logFull || this.applier.inFlight().payloadBytes() > LARGE_COMMANDS_FRACTION
				* this.state.options().maxUncommittedBytes();
	}

	/**
	 * Return whether a large command must be refused as busy. Large commands may use only
	 * a fraction of each byte limit, so that a flood of them leaves capacity for logins
	 * and lock renewals.
	 * @param logFull whether the log exceeds that fraction of its limit
	 */
	boolean refusesLarge(int bytes, boolean logFull) {
		double maxBytes = LARGE_COMMANDS_FRACTION * this.state.options().maxUncommittedBytes();
		if (isNearlyFull(logFull)) {
			return true;
		}
		return mustWait() ? this.queue.bytes() + bytes > maxBytes
				: !this.throttle.admits(bytes, isMemberCatchingUp(), this.state.nowNanos());
	}

	private boolean isMemberCatchingUp() {
		long loggedEntries = this.state.log().opNumber() - this.state.log().base().opNumber();
		for (Member member : this.state.configuration().members()) {
			int id = member.memberId();
			if (id != this.state.self() && this.normalCase.lag(id) > loggedEntries
					&& (this.failureDetector.isInContact(id) || this.failureDetector.isRecovering(id))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Append a request to the log, executing it first if it is a command. Must not be
	 * called while a command is running.
	 * @return the signal to wait for if the service cannot execute the command yet
	 */
	@Nullable ChangeSignal append(Arrival arrival) {
		Request request = arrival.request();
		long timestampNanos = this.normalCase.nextTimestampNanos();
		if (request.operation() == Operation.REGISTER) {
			append(arrival, timestampNanos, SessionLimits.of(this.state.options()).encode());
		}
		else if (request.operation() == Operation.COMMAND) {
			return execute(arrival, timestampNanos);
		}
		else {
			append(arrival, timestampNanos, request.payload());
		}
		return null;
	}

	private @Nullable ChangeSignal execute(Arrival arrival, long timestampNanos) {
		Request request = arrival.request();
		Invocation invocation = new Invocation(this.state.log().opNumber() + 1, timestampNanos, request.client(),
				request.session(), request.requestNumber(), request.attempt() > 1 && hasJustTakenOver(),
				this.applier.appliedMembership().versions().level(),
				this.applier.appliedMembership().versions().protocol(), this.failureDetector.stateQuotaBytes(),
				this.releases.isNewerElsewhere(), arrival.wasParked() && nanosUntilLate(arrival) <= 0);
		if (!this.executing) {
			this.executing = true;
			this.executingSinceNanos = this.state.nowNanos();
		}
		// Read the clock only for queued commands, as other inline ones are not timed
		long startNanos = this.resuming ? this.state.time().monotonicNanos() : this.state.nowNanos();
		HandlerResult handlerResult;
		try {
			handlerResult = this.stateMachine.execute(invocation, request.payload());
		}
		catch (Throwable ex) {
			failed(ex);
			return null;
		}
		byte[] payload = handlerResult.result();
		Supplier<byte[]> work = handlerResult.work();
		if (payload != null) {
			append(arrival, timestampNanos, payload);
			if (this.resuming) {
				charge(request, startNanos);
			}
		}
		else if (work != null) {
			Running started = new Running(arrival, timestampNanos, this.state.epoch(), this.state.view(),
					this.state.log().lastViewstamp(), startNanos);
			this.running = started;
			this.queue.started(kindOf(request), startNanos);
			this.runningNanos = 0;
			this.measuredNanos = this.state.nowNanos();
			this.background.run(work, (result) -> completed(started, result), (failure) -> {
				if (this.running == started) {
					failed(failure);
				}
			});
		}
		return handlerResult.signal();
	}

	/**
	 * Return whether this primary took over recently, in which case a retried command may
	 * be what crashed the previous primary.
	 */
	private boolean hasJustTakenOver() {
		return this.state.view() > 0 && this.state.nowNanos() - this.enteredNanos < SUSPICIOUS_TIMEOUTS
				* this.state.timing().viewChangeTimeoutNanos();
	}

	private void completed(Running completed, byte[] payload) {
		if (this.running == completed) {
			this.running = null;
			charge(completed.arrival.request(), completed.startNanos);
			if (isCurrent(completed)) {
				append(completed.arrival, completed.timestampNanos, payload);
			}
		}
	}

	private void charge(Request command, long startNanos) {
		long now = this.state.time().monotonicNanos();
		this.queue.executed(kindOf(command), now - startNanos, now);
	}

	private boolean isCurrent(Running command) {
		return this.state.isPrimary() && this.state.epoch() == command.epoch && this.state.view() == command.view
				&& this.state.log().lastViewstamp().equals(command.after);
	}

	private void append(Arrival arrival, long timestampNanos, byte[] payload) {
		Request request = arrival.request();
		Entry entry = new Entry(this.state.epoch(), this.state.view(), this.state.log().opNumber() + 1, timestampNanos,
				request.operation(), request.client(), request.session(), request.requestNumber(),
				request.acknowledged(), payload);
		if (entry.operation() == Operation.COMMAND) {
			// Update the speculative state before the log, so that an entry that this
			// replica cannot process never reaches the backups
			this.stateMachine.appended(entry.opNumber(), payload);
		}
		this.state.durability().append(entry);
		this.applier.inFlight().add(entry);
		if (arrival.backupReplies()) {
			this.applier.inFlight().delegateReply(entry.session(), entry.requestNumber(), entry.acknowledged());
			this.normalCase.announcements().await(ReplyRoutes.member(arrival.origin()), entry.opNumber());
		}
		List<Standby> standbys = this.state.participants().membership().standbys();
		if (!standbys.isEmpty() && this.stateMachine.isUrgent(kindOf(request))) {
			standbys.forEach((standby) -> this.normalCase.announcements().await(standby.memberId(), entry.opNumber()));
		}
		this.normalCase.appended(arrival.backupReplies() ? ReplyRoutes.member(arrival.origin()) : Prepare.NO_REPLIER);
	}

	/**
	 * Rebuild the speculative state when the replica becomes normal in a view, so that
	 * commands see exactly the state that the view's log produces.
	 */
	public void enteredView() {
		abort();
		this.enteredNanos = this.state.nowNanos();
		this.stateMachine.forgetAppended();
		this.parked.signalAll();
		this.awaitedNumber = 0;
		if (this.state.isPrimary()) {
			for (long op = this.applier.appliedNumber() + 1; op <= this.state.log().opNumber(); op++) {
				Entry entry = this.state.log().get(op);
				if (entry.operation() == Operation.COMMAND) {
					this.stateMachine.appended(op, entry.payload());
				}
				else if (entry.operation() == Operation.UPGRADE) {
					awaitUpgrade(op);
				}
			}
		}
	}

	public void tick() {
		this.queue.tick(this.state.nowNanos());
		this.parked.tick(this.state.nowNanos());
		Running current = this.running;
		if (current == null) {
			return;
		}
		long timeoutNanos = this.state.limits().commandTimeoutNanos();
		long longestTickNanos = Math.max(timeoutNanos / MIN_TICKS_PER_TIMEOUT,
				this.state.timing().heartbeatIntervalNanos());
		this.runningNanos += Math.min(this.state.nowNanos() - this.measuredNanos, longestTickNanos);
		this.measuredNanos = this.state.nowNanos();
		if (!isCurrent(current)) {
			abort();
		}
		else if (this.runningNanos > timeoutNanos) {
			this.running = null;
			charge(current.arrival.request(), current.startNanos);
			append(current.arrival, current.timestampNanos, this.stateMachine.abort());
		}
	}

	/**
	 * Abort the running command, if any, and discard its outcome.
	 */
	public void abort() {
		if (this.running != null) {
			this.running = null;
			this.stateMachine.abort();
		}
	}

	private void failed(Throwable ex) {
		this.running = null;
		this.state.stop(new Condition.Failed(Activity.EXECUTE_COMMAND, 0, ex));
	}

	/**
	 * A command that is running on another thread, and the end of the log when it
	 * started.
	 */
	private record Running(Arrival arrival, long timestampNanos, long epoch, long view, Viewstamp after,
			long startNanos) {

	}

	/**
	 * A request that has arrived at the primary.
	 *
	 * @param origin the origin of the request
	 * @param request the request
	 * @param backupReplies whether the forwarding member replies when it applies the
	 * entry
	 * @param arrivedNanos when it arrived
	 * @param wasParked whether it has been parked before, for example to wait for a lock
	 */
	record Arrival(long origin, Request request, boolean backupReplies, long arrivedNanos, boolean wasParked) {

		Arrival parked() {
			return new Arrival(this.origin, this.request, this.backupReplies, this.arrivedNanos, true);
		}

		/**
		 * Return a key that is the same for every transmission of the request.
		 */
		Object key() {
			return new Key(this.request.client(), this.request.session(), this.request.requestNumber(),
					this.request.operation());
		}

		private record Key(UUID client, long session, long requestNumber, Operation operation) {

		}

	}

}
