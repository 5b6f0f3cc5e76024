package dev.viewstamped.internal.protocol.replica.normal;

import java.util.List;
import java.util.function.Supplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.core.ReplyRoutes;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Failed.Activity;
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
 * appended and requests wait under {@link Backpressure}, while all other work continues.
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
	 * Keeps a pause of the process from timing out a running command. One tick adds at
	 * most the command timeout divided by this number to the command's running time, or
	 * one heartbeat interval if that is longer.
	 */
	private static final int MIN_TICKS_PER_TIMEOUT = 20;

	private final ReplicaState state;

	private final StateMachine stateMachine;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final Releases releases;

	private final FailureDetector failureDetector;

	private final Backpressure backpressure;

	private final BackgroundExecutor background;

	private long enteredNanos;

	private @Nullable Running running;

	/** How long the running command has executed, excluding pauses of the process. */
	private long runningNanos;

	/** When {@link #runningNanos} was last updated. */
	private long measuredNanos;

	/** The op-number of an upgrade entry. Nothing is appended until it is applied. */
	private long awaitedNumber;

	public CommandSequencer(ReplicaState state, StateMachine stateMachine, LogApplier applier, NormalCase normalCase,
			Releases releases, FailureDetector failureDetector, Backpressure backpressure,
			BackgroundExecutor background) {
		this.state = state;
		this.stateMachine = stateMachine;
		this.applier = applier;
		this.normalCase = normalCase;
		this.releases = releases;
		this.failureDetector = failureDetector;
		this.background = background;
		this.backpressure = backpressure;
	}

	/**
	 * Return whether a command is running on another thread, in which case nothing may be
	 * appended.
	 */
	public boolean isRunning() {
		return this.running != null;
	}

	/**
	 * Return whether no command can execute now, because another one is running, an
	 * upgrade is pending, or a new group does not know the time yet.
	 */
	public boolean isBlocked() {
		return isRunning() || awaitsUpgrade() || awaitsClocks();
	}

	/**
	 * Return whether a new group's first log entry must wait until enough members have
	 * reported their wall clocks. A timestamp from one wrong clock could not be
	 * corrected, because the replicated time never goes backwards.
	 */
	public boolean awaitsClocks() {
		return this.state.log().opNumber() == 0 && this.state.clocks().wallClockNanos() == 0;
	}

	/**
	 * Append nothing until the given upgrade entry is applied. Commands must not see the
	 * new application version earlier, because a view change could still discard the
	 * entry and take the group back to the old version.
	 */
	public void blockUntilApplied(long opNumber) {
		this.awaitedNumber = opNumber;
	}

	/**
	 * Return whether an upgrade entry is in the log but not yet applied.
	 */
	public boolean awaitsUpgrade() {
		return this.applier.appliedNumber() < this.awaitedNumber;
	}

	boolean isRunning(Arrival arrival) {
		Running current = this.running;
		return current != null && current.arrival.key().equals(arrival.key());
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
		Invocation invocation = new Invocation(this.state.log().opNumber() + 1, timestampNanos,
				new Invocation.Request(request.client(), request.session(), request.requestNumber(),
						request.attempt() > 1 && hasJustTakenOver(), this.backpressure.isLate(arrival)),
				this.applier.appliedMembership().versions(), this.state.reported().stateQuotaBytes(),
				this.state.reported().quotaSource(), this.releases.isNewerElsewhere(), mayBlockLoop());
		long startNanos = this.backpressure.onExecuting();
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
			this.backpressure.onExecutedInline(request, startNanos);
		}
		else if (work != null) {
			Running started = new Running(arrival, timestampNanos, this.state.epoch(), this.state.view(),
					this.state.log().lastViewstamp(), startNanos);
			this.running = started;
			this.backpressure.onRunning(request, startNanos);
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
	 * Return whether a handler may run on the event loop. What blocks a handler here may
	 * block it at each successor too, so the last possible primary keeps its loop free. A
	 * group of fewer than three has no member to spare in any case.
	 */
	private boolean mayBlockLoop() {
		return this.state.quorums().size() < 3 || this.failureDetector.canFailOver();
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
			this.backpressure.charge(completed.arrival.request(), completed.startNanos);
			if (isCurrent(completed)) {
				append(completed.arrival, completed.timestampNanos, payload);
			}
		}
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
		boolean delayed = entry.operation() == Operation.COMMAND && this.state.durability().isDurable()
				&& !this.stateMachine.isAwaited();
		if (entry.operation() == Operation.COMMAND) {
			// Update the speculative state before the log, so that an entry that this
			// replica cannot process never reaches the backups
			this.stateMachine.appended(entry.opNumber(), payload);
		}
		if (delayed) {
			this.state.durability().appendDelayed(entry);
		}
		else {
			this.state.durability().append(entry);
		}
		this.applier.inFlight().add(entry);
		this.backpressure.onAppended(request, entry);
		if (arrival.backupReplies()) {
			this.applier.inFlight().delegateReply(entry.session(), entry.requestNumber(), entry.acknowledged());
			// A backup learns of the commit within a tick anyway, but a standby does not
			if (!delayed || !this.state.isMember(ReplyRoutes.member(arrival.origin()))) {
				this.normalCase.announcements().recordWaiting(ReplyRoutes.member(arrival.origin()), entry.opNumber());
			}
		}
		List<Standby> standbys = this.state.knownMembership().membership().standbys();
		if (!standbys.isEmpty() && this.applier.calls().isUrgent(this.backpressure.commandName(request))) {
			standbys.forEach(
					(standby) -> this.normalCase.announcements().recordWaiting(standby.memberId(), entry.opNumber()));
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
		this.backpressure.enteredView();
		this.awaitedNumber = 0;
		if (this.state.isPrimary()) {
			for (long op = this.applier.appliedNumber() + 1; op <= this.state.log().opNumber(); op++) {
				Entry entry = this.state.log().get(op);
				if (entry.operation() == Operation.COMMAND) {
					this.stateMachine.appended(op, entry.payload());
				}
				else if (entry.operation() == Operation.UPGRADE) {
					blockUntilApplied(op);
				}
			}
		}
	}

	public void tick() {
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
			this.backpressure.charge(current.arrival.request(), current.startNanos);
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

}
