package dev.viewstamped.internal.protocol.replica.normal;

import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.Refused.Reason;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.HeapSize;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the primary runs a request now or queues it, and holds the requests
 * that wait. Not in the paper, whose primary accepts any number of requests.
 * <p>
 * A request is queued while no command can execute, other requests wait, or the
 * {@link WriteGate} limits commands. The {@link CommandQueue} orders the requests, and it
 * alone refuses them.
 */
public final class Backpressure {

	private static final long NANOS_PER_MILLI = 1_000_000;

	/**
	 * The kind of the requests to join the group. The gate never holds them, because it
	 * may be waiting for their senders.
	 */
	private static final String JOIN = "(join)";

	/**
	 * A command that is still waiting, for example for a lock, is woken at most this long
	 * before its caller times out, so that its failure reaches the caller.
	 */
	private static final long MAX_GIVING_UP_NANOS = 500 * NANOS_PER_MILLI;

	private final ReplicaState state;

	private final LogApplier applier;

	private final BooleanSupplier sequencerBlocked;

	private final WriteGate gate;

	private final CommandQueue queue;

	private final ParkedRequests parked;

	/** Whether the request that is being processed has come from the queue. */
	private boolean resuming;

	/** Whether a command has been executed in the loop's current batch of input. */
	private boolean executing;

	/** When the first command in the event loop's current batch of input arrived. */
	private long executingSinceNanos;

	/**
	 * Create an instance with an empty queue.
	 * @param sequencerBlocked whether the {@link CommandSequencer} cannot execute a
	 * command now
	 */
	public Backpressure(ReplicaState state, LogApplier applier, WriteGate gate, BooleanSupplier sequencerBlocked) {
		this.state = state;
		this.applier = applier;
		this.gate = gate;
		this.sequencerBlocked = sequencerBlocked;
		this.parked = new ParkedRequests(state.limits().maxRequestsInFlight(), state.options().maxUncommittedBytes());
		long maxQueuedBytes = Math.max(state.options().maxUncommittedBytes(),
				HeapSize.ofArray(state.limits().maxCommandBytes()));
		this.queue = new CommandQueue(state.limits().maxRequestsInFlight(), maxQueuedBytes,
				state.limits().commandTimeoutNanos(), this.parked::count, this::isHeld, state.nowNanos());
	}

	/**
	 * Return whether a client's request that is not yet in the log runs now. One that
	 * comes from the queue has just passed the gate.
	 */
	boolean mayRun() {
		if (this.resuming) {
			return !mustQueue();
		}
		this.gate.update();
		return !mustQueueClients();
	}

	private boolean isHeld(String commandName, boolean mayHoldLocks) {
		return this.gate.isLimiting() && !commandName.equals(JOIN)
				&& this.gate.holds(commandName, mayHoldLocks || isEssential(commandName));
	}

	private boolean isEssential(String commandName) {
		return commandName.isEmpty() || this.applier.calls().isEssential(commandName);
	}

	void onAppended(Request request, Entry entry) {
		if (this.gate.isLimiting()) {
			this.gate.charge(commandName(request), entry);
		}
	}

	/**
	 * Return whether a request that arrives now must be queued: no command can execute,
	 * other requests are already queued, or commands have used up the event loop's time
	 * slice. The last case lets the loop send messages during a flood of fast commands.
	 */
	public boolean mustQueue() {
		return this.sequencerBlocked.getAsBoolean() || (!this.resuming && (hasQueued()
				|| (this.executing && this.state.nowNanos() - this.executingSinceNanos > LogApplier.MAX_NANOS)));
	}

	/**
	 * Return whether a client's request must be queued. In addition to the cases of
	 * {@link #mustQueue()}, it is queued while the gate limits commands, and while other
	 * commands are parked, for example on a lock that this request may need too.
	 */
	public boolean mustQueueClients() {
		return mustQueue() || this.gate.isLimiting() || !this.parked.isEmpty();
	}

	private boolean hasQueued() {
		return !this.queue.isEmpty() || this.parked.hasSignalled();
	}

	/**
	 * Queue an internal request until entries can be appended. It is dropped if the queue
	 * is full.
	 * @param key identifies the request, so that a retransmission is not queued twice
	 * @param retry processes the request again when its turn comes
	 */
	public void enqueue(Object key, Runnable retry) {
		this.queue.add(new QueuedRequest(key, 0, JOIN, 0, 0, retry, (_) -> {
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
		long timeoutNanos = isEssential(name) ? 0 : timeoutNanos(request);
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
		if (!hasQueued() || this.sequencerBlocked.getAsBoolean()) {
			return false;
		}
		this.gate.update();
		return this.queue.hasNext() || this.parked.hasSignalled();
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

	void onExecutedInline(Request command, long startNanos) {
		if (this.resuming) {
			charge(command, startNanos);
		}
	}

	void onRunning(Request command, long startNanos) {
		this.queue.started(commandName(command), startNanos);
	}

	/**
	 * Count a command's execution time against its fair share of the primary's time.
	 */
	void charge(Request command, long startNanos) {
		long now = this.state.time().monotonicNanos();
		String name = commandName(command);
		this.queue.executed(name, now - startNanos, this.applier.calls().weightOf(name), now);
	}

	void enteredView() {
		this.parked.signalAll();
	}

	public void tick() {
		this.gate.tick();
		this.queue.tick(this.state.nowNanos());
		this.parked.tick(this.state.nowNanos());
	}

	QueueReport report(long refusals) {
		return new QueueReport(this.queue.size(), this.queue.delayNanos(this.state.nowNanos()), refusals,
				this.gate.recentLimit(), this.gate.heldNanos());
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

}
