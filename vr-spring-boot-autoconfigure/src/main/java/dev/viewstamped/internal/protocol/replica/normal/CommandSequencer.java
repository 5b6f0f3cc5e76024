package dev.viewstamped.internal.protocol.replica.normal;

import dev.viewstamped.internal.protocol.replica.port.Condition.Failed.Activity;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.InFlightRequests;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.Releases;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.session.SessionLimits;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Executes client commands speculatively at the primary, one at a time, and appends their
 * effects, like other client requests, to the log (§4.1 step 2). A command is executed
 * before it is appended (§4.4), on the state to which the whole log leads, and its entry
 * comes right after that log: executing, appending and ordering are one step.
 * <p>
 * A command that may take long runs on another thread. Until it has ended nothing is
 * appended, and requests wait here; all else goes on. What comes of it counts only if the
 * log still ends where it did, in the same view. A command that takes too long is given
 * up, and its entry says so. Time during which the whole process is paused hardly counts
 * towards that limit.
 */
public final class CommandSequencer {

	/**
	 * For as many view-change time-outs clients ask again for what an earlier view left.
	 */
	private static final int SUSPICIOUS_TIMEOUTS = 10;

	/** Entries that may have to be applied before a command can see what they lead to. */
	private static final int MOST_BEHIND = 10_000;

	/**
	 * The interval between two ticks counts as at most this fraction of a command's time
	 * limit, or as one heartbeat interval if that is longer. A longer interval means that
	 * the process was paused, and the command with it.
	 */
	private static final int MIN_TICKS_PER_TIMEOUT = 20;

	/** From this size on, a command is large. */
	static final int LARGE_COMMAND_BYTES = 64 * 1024;

	/** The part of the bounds in bytes that large commands may use. */
	static final double LARGE_COMMANDS_PART = 0.8;

	/** The period of the {@link CatchUpThrottle}, in view-change timeouts. */
	private static final int THROTTLE_TIMEOUTS = 10;

	private final ReplicaState state;

	private final StateMachine stateMachine;

	private final LogApplier execution;

	private final NormalCase normalCase;

	private final Releases releases;

	private final FailureDetector liveness;

	private final BackgroundExecutor background;

	private final CatchUpThrottle throttle;

	/** What comes after the command that runs, in order. */
	private final Map<Object, Waiting> waiting = new LinkedHashMap<>();

	private long waitingBytes;

	private boolean resuming;

	private long enteredNanos;

	private @Nullable Running running;

	/** How long the running command has executed, excluding pauses of the process. */
	private long runningNanos;

	/** When {@link #runningNanos} was last updated. */
	private long measuredNanos;

	/** Nothing gets a place before this entry is executed. */
	private long awaitedNumber;

	public CommandSequencer(ReplicaState state, StateMachine stateMachine, LogApplier execution, NormalCase normalCase,
			Releases releases, FailureDetector liveness, BackgroundExecutor background) {
		this.state = state;
		this.stateMachine = stateMachine;
		this.execution = execution;
		this.normalCase = normalCase;
		this.releases = releases;
		this.liveness = liveness;
		this.background = background;
		this.throttle = new CatchUpThrottle(state.options().maxUncommittedBytes(),
				THROTTLE_TIMEOUTS * state.timing().viewChangeTimeoutNanos());
	}

	/**
	 * Whether a command runs on another thread, so that nothing may be appended.
	 */
	public boolean isRunning() {
		return this.running != null;
	}

	/**
	 * Whether something that comes now has to wait for its turn.
	 */
	public boolean mustWait() {
		return isHeldUp() || (!this.resuming && !this.waiting.isEmpty());
	}

	/**
	 * Whether no command can be executed now: one runs, or the group is about to go on to
	 * newer versions, or the state is far behind the log, as it may be where a view
	 * begins.
	 */
	private boolean isHeldUp() {
		return isRunning() || awaitsUpgrade()
				|| this.state.commitNumber() - this.execution.executedNumber() > MOST_BEHIND;
	}

	/**
	 * Give nothing a place in the log until an entry is executed that raises the versions
	 * of the group. It may yet be dropped by a view change: a command that had seen the
	 * new level would then be followed by others that see the old one.
	 */
	public void awaitUpgrade(long opNumber) {
		this.awaitedNumber = opNumber;
	}

	/**
	 * Whether an entry that raises the versions of the group is in the log and not yet
	 * executed.
	 */
	public boolean awaitsUpgrade() {
		return this.execution.executedNumber() < this.awaitedNumber;
	}

	/**
	 * Whether a request is the command that runs.
	 */
	boolean isRunning(Arrival arrival) {
		Running current = this.running;
		return current != null && current.arrival.key().equals(arrival.key());
	}

	/**
	 * Whether an earlier transmission of a request waits for its turn.
	 */
	boolean isWaiting(Arrival arrival) {
		return this.waiting.containsKey(arrival.key());
	}

	/**
	 * Wait for a turn.
	 * @param key what it is: sent again, it does not wait twice
	 * @param bytes the memory that it takes
	 * @param retry begins anew when it is its turn
	 * @return {@code false} if too much waits already
	 */
	public boolean await(Object key, int bytes, Runnable retry) {
		if (this.waiting.containsKey(key)) {
			return true;
		}
		if (this.waiting.size() >= this.state.limits().maxRequestsInFlight()
				|| this.waitingBytes + bytes > this.state.options().maxUncommittedBytes()) {
			return false;
		}
		this.waiting.put(key, new Waiting(bytes, retry));
		this.waitingBytes += bytes;
		return true;
	}

	/**
	 * Let those that wait have their turn, up to the next one that runs on another
	 * thread, or until the loop has to see to its other work.
	 */
	public void resume() {
		long beginNanos = this.state.time().monotonicNanos();
		this.resuming = true;
		while (!isHeldUp() && !this.waiting.isEmpty()
				&& this.state.time().monotonicNanos() - beginNanos < LogApplier.MAX_NANOS) {
			Iterator<Waiting> first = this.waiting.values().iterator();
			Waiting next = first.next();
			first.remove();
			this.waitingBytes -= next.bytes;
			next.retry.run();
		}
		this.resuming = false;
	}

	/**
	 * Whether somebody waits whose turn it is.
	 */
	public boolean canResume() {
		return !this.waiting.isEmpty() && !isHeldUp();
	}

	/**
	 * Whether a large command must be refused as busy. It gets only a part of each bound
	 * in bytes, so that a flood of large commands leaves room for logins and lock
	 * renewals.
	 * @param logFull whether the log exceeds that part of its bound
	 */
	boolean refusesLarge(int bytes, boolean logFull) {
		double maxBytes = LARGE_COMMANDS_PART * this.state.options().maxUncommittedBytes();
		if (logFull || this.execution.inFlight().payloadBytes() > maxBytes) {
			return true;
		}
		return mustWait() ? this.waitingBytes + bytes > maxBytes
				: !this.throttle.admits(bytes, isMemberCatchingUp(), this.state.nowNanos());
	}

	private boolean isMemberCatchingUp() {
		long loggedEntries = this.state.log().opNumber() - this.state.log().base().opNumber();
		for (Member member : this.state.configuration().members()) {
			int id = member.memberId();
			if (id != this.state.self() && this.normalCase.lag(id) > loggedEntries
					&& (this.liveness.isInContact(id) || this.liveness.isRecovering(id))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Give a request a place in the log. Must not be called while a command runs.
	 */
	void append(Arrival arrival) {
		Request request = arrival.request();
		long timestampNanos = this.normalCase.nextTimestampNanos();
		if (request.operation() == Operation.REGISTER) {
			append(arrival, timestampNanos, SessionLimits.of(this.state.options()).encode());
		}
		else if (request.operation() == Operation.COMMAND) {
			execute(arrival, timestampNanos);
		}
		else {
			append(arrival, timestampNanos, request.payload());
		}
	}

	private void execute(Arrival arrival, long timestampNanos) {
		Request request = arrival.request();
		Invocation invocation = new Invocation(this.state.log().opNumber() + 1, timestampNanos, request.client(),
				request.session(), request.requestNumber(), request.attempt() > 1 && hasJustTakenOver(),
				this.execution.executedMembership().versions().level(),
				this.execution.executedMembership().versions().protocol(), this.liveness.stateQuotaBytes(),
				this.releases.isNewerElsewhere());
		HandlerResult answer;
		try {
			answer = this.stateMachine.execute(invocation, request.payload());
		}
		catch (Throwable ex) {
			failed(ex);
			return;
		}
		byte[] payload = answer.result();
		Supplier<byte[]> work = answer.work();
		if (payload != null) {
			append(arrival, timestampNanos, payload);
		}
		else if (work != null) {
			Running started = new Running(arrival, timestampNanos, this.state.epoch(), this.state.view(),
					this.state.log().lastViewstamp());
			this.running = started;
			this.runningNanos = 0;
			this.measuredNanos = this.state.nowNanos();
			this.background.run(work, (result) -> ended(started, result), (failure) -> {
				if (this.running == started) {
					failed(failure);
				}
			});
		}
	}

	/**
	 * Whether an earlier primary may be gone because of what clients send again now.
	 */
	private boolean hasJustTakenOver() {
		return this.state.view() > 0 && this.state.nowNanos() - this.enteredNanos < SUSPICIOUS_TIMEOUTS
				* this.state.timing().viewChangeTimeoutNanos();
	}

	private void ended(Running ended, byte[] payload) {
		if (this.running == ended) {
			this.running = null;
			if (isCurrent(ended)) {
				append(ended.arrival, ended.timestampNanos, payload);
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
		if (entry.operation() == Operation.COMMAND) {
			// First: what this replica cannot take must not reach the others
			this.stateMachine.appended(entry.opNumber(), payload);
		}
		this.state.durability().append(entry);
		this.execution.inFlight().add(entry);
		arrival.settleReply(entry, this.execution.inFlight(), this.normalCase);
		this.normalCase.appended();
	}

	/**
	 * The replica has become normal in a view: commands see what its log leads to, and
	 * nothing else.
	 */
	public void enteredView() {
		giveUp();
		this.enteredNanos = this.state.nowNanos();
		this.stateMachine.forgetAppended();
		this.awaitedNumber = 0;
		if (this.state.isPrimary()) {
			for (long op = this.execution.executedNumber() + 1; op <= this.state.log().opNumber(); op++) {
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
			giveUp();
		}
		else if (this.runningNanos > timeoutNanos) {
			this.running = null;
			append(current.arrival, current.timestampNanos, this.stateMachine.giveUp());
		}
	}

	/**
	 * Give up the command that runs, if there is one: nothing comes of it any more.
	 */
	public void giveUp() {
		if (this.running != null) {
			this.running = null;
			this.stateMachine.giveUp();
		}
	}

	private void failed(Throwable ex) {
		this.running = null;
		this.state.stop(new Condition.Failed(Activity.EXECUTE_COMMAND, 0, ex));
	}

	/**
	 * A command that runs on another thread, and where the log ended when it began.
	 */
	private record Running(Arrival arrival, long timestampNanos, long epoch, long view, Viewstamp after) {

	}

	/**
	 * A request or question that has to wait for its turn.
	 */
	private record Waiting(int bytes, Runnable retry) {

	}

	/**
	 * A request that has come to the primary.
	 *
	 * @param origin where it came from
	 * @param request the request
	 * @param answered whether the member that has handed it on replies when it applies it
	 */
	record Arrival(long origin, Request request, boolean answered) {

		/**
		 * What the request is, whoever sends it again.
		 */
		Object key() {
			return new Key(this.request.client(), this.request.session(), this.request.requestNumber(),
					this.request.operation());
		}

		/**
		 * The request has its place in the log: settle who replies to it.
		 */
		private void settleReply(Entry entry, InFlightRequests inFlight, NormalCase normalCase) {

			if (this.answered) {
				inFlight.leaveToBackup(entry.session(), entry.requestNumber(), entry.acknowledged());
				normalCase.announcements().await(entry.opNumber());
			}
		}

		private record Key(UUID client, long session, long requestNumber, Operation operation) {

		}

	}

}
