package dev.viewstamped.internal.protocol.replica.normal;

import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the primary runs a request now, queues it, or refuses it as busy, and
 * holds the requests that wait. Not in the paper, whose primary accepts any number of
 * requests.
 * <p>
 * A request is refused if the log or the uncommitted entries are at their limit. Close to
 * a limit, large commands and the most frequent command are refused first, which leaves
 * capacity for logins and lock renewals. A request is queued while no command can execute
 * or other requests wait. The {@link CommandQueue} then orders and sheds the requests.
 */
public final class Backpressure {

	private static final long NANOS_PER_MILLI = 1_000_000;

	/**
	 * The maximum backlog of committed but unapplied entries at which a command may
	 * execute.
	 */
	private static final int MAX_APPLY_LAG = 10_000;

	/** The minimum size of a large command. */
	private static final int LARGE_COMMAND_BYTES = 64 * 1024;

	/** The fraction of each byte limit that large commands may use. */
	private static final double LARGE_COMMANDS_FRACTION = 0.8;

	/** The period of the {@link CatchUpThrottle}, in view-change timeouts. */
	private static final int THROTTLE_TIMEOUTS = 10;

	/**
	 * A command that is still waiting, for example for a lock, is woken at most this long
	 * before its caller times out, so that its failure reaches the caller.
	 */
	private static final long MAX_GIVING_UP_NANOS = 500 * NANOS_PER_MILLI;

	private final ReplicaState state;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final Checkpoints checkpoints;

	private final FailureDetector failureDetector;

	private final BooleanSupplier sequencerBlocked;

	private final CatchUpThrottle throttle;

	private final CatchUpPacing pacing;

	private final CommandQueue queue;

	private final ParkedRequests parked;

	/** Whether the request that is being processed has come from the queue. */
	private boolean resuming;

	/** Whether a command has been executed in the loop's current batch of input. */
	private boolean executing;

	/** When the first command in the event loop's current batch of input arrived. */
	private long executingSinceNanos;

	/** The name of the command that sends most bytes while the log is nearly full. */
	private String floodCommand = "";

	/** By how many bytes {@link #floodCommand} leads all other commands together. */
	private long floodBytes;

	/**
	 * Create an instance with an empty queue.
	 * @param sequencerBlocked whether the {@link CommandSequencer} cannot execute a
	 * command now
	 */
	public Backpressure(ReplicaState state, LogApplier applier, NormalCase normalCase, Checkpoints checkpoints,
			FailureDetector failureDetector, BooleanSupplier sequencerBlocked) {
		this.state = state;
		this.applier = applier;
		this.normalCase = normalCase;
		this.checkpoints = checkpoints;
		this.failureDetector = failureDetector;
		this.sequencerBlocked = sequencerBlocked;
		this.parked = new ParkedRequests(state.limits().maxRequestsInFlight(), state.options().maxUncommittedBytes());
		this.queue = new CommandQueue(state.limits().maxRequestsInFlight(), state.options().maxUncommittedBytes(),
				this.parked::count, state.nowNanos());
		this.pacing = new CatchUpPacing(state);
		this.throttle = new CatchUpThrottle(state.options().maxUncommittedBytes(),
				THROTTLE_TIMEOUTS * state.timing().viewChangeTimeoutNanos());
	}

	/**
	 * Decide what happens to a client's request that is not yet in the log.
	 */
	Verdict decide(Arrival arrival) {
		int bytes = heapBytes(arrival.request());
		if (isFull() || refusesLarge(arrival, bytes) || refusesFlood(arrival.request(), bytes)) {
			return Verdict.REFUSE;
		}
		return mustQueueClients() ? Verdict.QUEUE : Verdict.RUN;
	}

	public void on(SlowDown request) {
		this.pacing.on(request);
	}

	void onAppended(Entry entry) {
		this.pacing.onAppended(entry);
	}

	private boolean isFull() {
		long maxUncommittedBytes = Math.min(this.state.options().maxUncommittedBytes(),
				this.state.witnesses().maxUncommittedBytes());
		return !this.normalCase.hasCapacity() || this.checkpoints.isLogFull()
				|| this.applier.inFlight().payloadBytes() > maxUncommittedBytes;
	}

	private boolean isNearlyFull() {
		return this.checkpoints.isLogFull(LARGE_COMMANDS_FRACTION)
				|| this.applier.inFlight().payloadBytes() > maxLargeBytes();
	}

	private double maxLargeBytes() {
		return LARGE_COMMANDS_FRACTION * this.state.options().maxUncommittedBytes();
	}

	/**
	 * Return whether to refuse a command because it is large. Large commands are refused
	 * when the log or the queue is nearly full, and are rate-limited while a member needs
	 * a checkpoint to catch up.
	 */
	private boolean refusesLarge(Arrival arrival, int bytes) {
		if (bytes < LARGE_COMMAND_BYTES || this.queue.contains(arrival.key())) {
			return false;
		}
		if (isNearlyFull()) {
			return true;
		}
		return mustQueue() ? this.queue.bytes() + bytes > maxLargeBytes()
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
	 * Return whether commands with this request's name have added most of the bytes since
	 * the log came near a limit. The remaining capacity is reserved for other commands.
	 */
	private boolean refusesFlood(Request request, int bytes) {
		if (!isNearlyFull() || request.operation() != Operation.COMMAND) {
			this.floodBytes = 0;
			return false;
		}
		// Find the dominant command with the Boyer-Moore majority vote, weighted by bytes
		String name = commandName(request);
		this.floodBytes += name.equals(this.floodCommand) ? bytes : -bytes;
		if (this.floodBytes < 0) {
			this.floodCommand = name;
			this.floodBytes = 0;
		}
		return this.floodBytes > bytes && name.equals(this.floodCommand) && !this.applier.calls().isEssential(name);
	}

	/**
	 * Return whether a request that arrives now must be queued: no command can execute,
	 * other requests are already queued, or commands have used up the event loop's time
	 * slice. The last case lets the loop send messages during a flood of fast commands.
	 */
	public boolean mustQueue() {
		return isBlocked() || (!this.resuming && (hasQueued()
				|| (this.executing && this.state.nowNanos() - this.executingSinceNanos > LogApplier.MAX_NANOS)));
	}

	/**
	 * Return whether a client's request must be queued. In addition to the cases of
	 * {@link #mustQueue()}, it is queued while other commands are parked, for example on
	 * a lock that this request may need too.
	 */
	public boolean mustQueueClients() {
		return mustQueue() || (!this.resuming && !this.parked.isEmpty());
	}

	private boolean hasQueued() {
		return !this.queue.isEmpty() || this.parked.hasSignalled();
	}

	/**
	 * Return whether no command can execute now, because the sequencer is blocked,
	 * commands are being paced, or too many committed entries have yet to be applied.
	 */
	private boolean isBlocked() {
		return this.sequencerBlocked.getAsBoolean() || this.pacing.isPausing()
				|| this.state.commitNumber() - this.applier.appliedNumber() > MAX_APPLY_LAG;
	}

	/**
	 * Queue an internal request until entries can be appended. It is dropped if the queue
	 * is full.
	 * @param key identifies the request, so that a retransmission is not queued twice
	 * @param retry processes the request again when its turn comes
	 */
	public void enqueue(Object key, Runnable retry) {
		this.queue.add(new QueuedRequest(key, 0, "", 0, 0, retry, (reason) -> {
		}), this.state.nowNanos());
	}

	/**
	 * Queue a client's request until it can be processed.
	 * @param retry processes the request again when its turn comes
	 * @param refuse tells the client that the request has been shed or superseded
	 * @return the reason for refusing the request at once, or {@code null}
	 */
	@Nullable Reason enqueue(Arrival arrival, Consumer<Arrival> retry, BiConsumer<Arrival, Reason> refuse) {
		return this.queue.add(queued(arrival, retry, refuse), this.state.nowNanos());
	}

	/**
	 * Keep a command that the service cannot execute yet, until the signal fires.
	 * @return the reason for refusing the command if too many are parked, or {@code null}
	 */
	@Nullable Reason park(Arrival arrival, ChangeSignal signal, Consumer<Arrival> retry, BiConsumer<Arrival, Reason> refuse) {
		return this.parked.add(queued(arrival.parked(), retry, refuse), signal, this.state.nowNanos(),
				nanosUntilLate(arrival)) ? null : Reason.BUSY;
	}

	private QueuedRequest queued(Arrival arrival, Consumer<Arrival> retry, BiConsumer<Arrival, Reason> refuse) {
		Request request = arrival.request();
		String name = commandName(request);
		long timeoutNanos = (name.isEmpty() || this.applier.calls().isEssential(name)) ? 0 : timeoutNanos(request);
		return new QueuedRequest(arrival.key(), request.attempt(), name, heapBytes(request), timeoutNanos,
				() -> retry.accept(arrival), (reason) -> refuse.accept(arrival, reason));
	}

	/**
	 * Return whether this request is a retry of a command that is waiting, for example
	 * for a lock.
	 */
	boolean isParked(Arrival arrival) {
		return !this.parked.isEmpty() && this.parked.contains(arrival.key());
	}

	/**
	 * Return whether a request has been parked until its caller is about to time out.
	 */
	boolean isLate(Arrival arrival) {
		return arrival.wasParked() && nanosUntilLate(arrival) <= 0;
	}

	private long nanosUntilLate(Arrival arrival) {
		long timeoutNanos = timeoutNanos(arrival.request());
		if (timeoutNanos == 0) {
			return Long.MAX_VALUE;
		}
		return timeoutNanos - (this.state.nowNanos() - arrival.arrivedNanos())
				- Math.min(timeoutNanos / 4, MAX_GIVING_UP_NANOS);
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

	public boolean canResume() {
		return hasQueued() && !isBlocked();
	}

	/**
	 * Record that a command is about to execute.
	 * @return the start time, from which the command's cost is measured
	 */
	long onExecuting() {
		if (!this.executing) {
			this.executing = true;
			this.executingSinceNanos = this.state.nowNanos();
		}
		// A command that runs on the event loop is timed only if it was queued, so the
		// cached time is good enough for the others
		return this.resuming ? this.state.time().monotonicNanos() : this.state.nowNanos();
	}

	void onExecutedInline(Request command, long startNanos, int payloadBytes) {
		if (this.resuming) {
			charge(command, startNanos, payloadBytes);
		}
	}

	void onRunning(Request command, long startNanos) {
		this.queue.started(commandName(command), startNanos);
	}

	/**
	 * Count a command's execution time against its fair share of the primary's time. The
	 * pause after a paced command counts too, so that lock renewals overtake such
	 * commands.
	 * @param payloadBytes the size of the command's changes and reply
	 */
	void charge(Request command, long startNanos, int payloadBytes) {
		long now = this.state.time().monotonicNanos();
		this.queue.executed(commandName(command), now - startNanos + this.pacing.pauseNanos(payloadBytes), now);
	}

	void enteredView() {
		this.parked.signalAll();
	}

	public void tick() {
		this.queue.tick(this.state.nowNanos());
		this.parked.tick(this.state.nowNanos());
	}

	QueueReport report(long refusals) {
		return new QueueReport(this.queue.size(), this.queue.delayNanos(this.state.nowNanos()), refusals);
	}

	/**
	 * Return the name of a command, or an empty string for any other request.
	 */
	String commandName(Request request) {
		return (request.operation() == Operation.COMMAND) ? this.applier.calls().nameOf(request.payload()) : "";
	}

	private static int heapBytes(Request request) {
		return Math.toIntExact(HeapSize.ofArray(request.payload().length));
	}

	private static long timeoutNanos(Request request) {
		return NANOS_PER_MILLI * Math.min(request.timeoutMillis(), Integer.MAX_VALUE);
	}

	/**
	 * What the primary does with a new request.
	 */
	enum Verdict {

		RUN, QUEUE, REFUSE

	}

}
