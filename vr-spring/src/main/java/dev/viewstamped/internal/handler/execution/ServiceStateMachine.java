package dev.viewstamped.internal.handler.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.CallRouting;
import dev.viewstamped.internal.handler.Footprint;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerFailures;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateShares;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.HandlerRefusal;
import org.jspecify.annotations.Nullable;

/**
 * {@link StateMachine} that calls the application's handlers. A command's handler
 * executes once, on the primary, before the command is replicated (VR Revisited §4.4).
 * The log entry carries the handler's changes and result, and every replica applies
 * those. Handlers therefore need not be deterministic.
 */
public final class ServiceStateMachine implements StateMachine {

	/**
	 * The number of times that {@link #watch()} must be called per command time limit.
	 */
	public static final int CHECKS_PER_TIME_LIMIT = 20;

	/**
	 * The maximum number of aborted commands that may still be running. Each one holds a
	 * thread and the data that it has read.
	 */
	private static final int MAX_ABORTED = 4;

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	private final ReplicatedMaps maps;

	private final EventPublisher events;

	private final HandlerFailures failures;

	private final int maxReplyBytes;

	private final StateShares shares;

	private final boolean inlineHandlers;

	private final LongSupplier nanoTime;

	private final ContextPropagation propagation = new ContextPropagation();

	private final StateMaps applied = new StateMaps();

	private final ChangeFeed changes = new ChangeFeed(this.applied);

	private final SpeculativeState speculative = new SpeculativeState(this.applied, this.changes);

	private final TimerQueue timers;

	private final IdempotencyStore idempotency;

	private final LocalSnapshots snapshots;

	private final QueryDispatcher queries;

	private volatile IntSupplier memberId = () -> 0;

	private volatile Transactions transactions = Transactions.NONE;

	/**
	 * The protocol version that the group has agreed on, according to the applied state.
	 */
	private volatile int protocol = Versions.OLDEST_PROTOCOL;

	/** The command that is running on another thread. */
	private @Nullable CommandExecution running;

	/** The command whose entry is appended next. */
	private @Nullable CommandExecution latest;

	/** The timer whose entry is appended next. */
	private @Nullable DueTimer latestTimer;

	/** The transaction whose entry is appended next. */
	private @Nullable Transaction latestTransaction;

	private final AtomicLong refusals = new AtomicLong();

	/** Commands that were aborted but are still running. */
	private final List<CommandExecution> aborted = new ArrayList<>();

	/** The command that is running on the loop. */
	private volatile @Nullable CommandExecution onLoop;

	/** The command that the previous call to {@link #watch()} found on the loop. */
	private @Nullable CommandExecution watched;

	/** The number of subsequent checks that found the same command. */
	private int checks;

	/**
	 * Cached snapshot of the applied state, or {@code null} if none has been requested
	 * since the last change.
	 */
	private @Nullable Snapshot cachedSnapshot;

	/**
	 * Create a service.
	 * @param registry the handlers
	 * @param mapper encodes and decodes commands, queries and results
	 * @param maps the replicated maps of the handlers
	 * @param maxReplyBytes the maximum size of a command's result
	 * @param shares the parts of the state quota that features may use
	 * @param maxParkedTimers the maximum number of parked timers
	 * @param idempotency the settings for idempotency keys
	 * @param inlineHandlers whether fast handlers may run on the event loop
	 * @param nanoTime the clock that measures how long handlers take
	 * @param onFatalError called on any thread when the process should be restarted,
	 * because a handler ran out of memory or because timed-out handlers ignore interrupts
	 */
	public ServiceStateMachine(HandlerRegistry registry, PayloadMapper mapper, ReplicatedMaps maps, int maxReplyBytes,
			StateShares shares, int maxParkedTimers, IdempotencySettings idempotency, boolean inlineHandlers,
			LongSupplier nanoTime, Runnable onFatalError) {
		this.shares = shares;
		this.inlineHandlers = inlineHandlers;
		this.maxReplyBytes = maxReplyBytes;
		this.registry = registry;
		this.mapper = mapper;
		this.maps = maps;
		this.events = new EventPublisher(maps, mapper);
		this.nanoTime = nanoTime;
		this.failures = new HandlerFailures(mapper.failures(), () -> this.memberId.getAsInt(), onFatalError);
		this.timers = new TimerQueue(maps, registry, mapper, maxReplyBytes, maxParkedTimers);
		this.idempotency = new IdempotencyStore(maps, mapper, idempotency);
		this.idempotency.measure(this.changes, this.applied);
		this.snapshots = new LocalSnapshots(this::view, maps.handlers());
		this.queries = new QueryDispatcher(registry, mapper, maps, this.changes, this.snapshots, this::view,
				(envelope, view) -> new ServiceReader(mapper, this.failures, maps.handlers(), view, nanoTime,
						this.propagation, envelope),
				this::mayRunInline);
		Runnable listed = () -> maps.onPartitionedMaps(this.applied.entries(PartitionedMaps.TREE));
		this.changes.watch(PartitionedMaps.TREE, (key) -> listed.run());
		this.changes.onReplaced(listed);
	}

	/**
	 * Enforce the time limit of a command that runs on the loop, where it cannot be
	 * aborted. The command is interrupted when it exceeds the limit, and the process is
	 * reported as broken when it exceeds twice the limit.
	 * <p>
	 * Call this method from a single thread other than the loop,
	 * {@value #CHECKS_PER_TIME_LIMIT} times per time limit with a fixed delay. Time is
	 * measured in calls, so that a process pause of any length counts as a single
	 * interval.
	 */
	public void watch() {
		CommandExecution current = this.onLoop;
		if (current == null || current != this.watched) {
			this.watched = current;
			this.checks = 0;
		}
		else if (++this.checks % CHECKS_PER_TIME_LIMIT == 0) {
			current.interrupt();
			if (this.checks > CHECKS_PER_TIME_LIMIT) {
				this.failures.reportFatalError();
			}
		}
	}

	/**
	 * Return the part of the timer queue that deals with failures.
	 * @return the failed timers
	 */
	public FailedTimers failedTimers() {
		return this.timers.failed();
	}

	/**
	 * Check that this release can execute a stored timer. May be called on any thread.
	 * @param stored a value of any map; others than timers are ignored
	 * @throws IllegalArgumentException if it cannot
	 */
	public void checkReadable(Object stored) {
		this.timers.checkReadable(stored);
	}

	/**
	 * Return the store of idempotency keys.
	 * @return the store
	 */
	public IdempotencyStore idempotency() {
		return this.idempotency;
	}

	/**
	 * Create the handlers with which operators manage timers.
	 * @return the handlers
	 */
	public TimerOperations timerOperations() {
		return this.timers.operations();
	}

	/**
	 * Return the number of commands that the state quota refused while this replica was
	 * the primary. May be called from any thread.
	 * @return the number of refusals
	 */
	public long quotaRefusals() {
		return this.refusals.get();
	}

	@Override
	public StateQuota quota(long quotaBytes) {
		return new StateQuota(quotaBytes, this.shares, this.applied.size());
	}

	/**
	 * Return the feed of committed changes to this replica's state.
	 * @return the change feed
	 */
	public ChangeFeed changes() {
		return this.changes;
	}

	/**
	 * Register a listener that learns when to send {@link TimerQueue#runCommand()}. Must
	 * be called before the replica starts.
	 * @param listener called on the replica's loop whenever the timers change. It
	 * receives the due time of the next timer in nanoseconds since the Unix epoch, or
	 * {@link Long#MAX_VALUE} if there is none
	 */
	public void onTimersChanged(LongConsumer listener) {
		this.timers.listen(this.changes, this.applied, listener);
	}

	/**
	 * Set the member ID that callers are told when a handler fails.
	 * @param memberId supplies the ID, which a joining replica learns only later
	 */
	public void setMemberId(IntSupplier memberId) {
		this.memberId = memberId;
	}

	/**
	 * Let this replica work with other groups. Must be called before it starts.
	 * @param transactions decides when calls can use their partitions
	 */
	public void setTransactions(Transactions transactions) {
		this.transactions = transactions;
		this.changes.setGroup(transactions.groupNumber());
	}

	public ReplicatedMaps maps() {
		return this.maps;
	}

	/**
	 * Return the application level of the applied state. Must be called on the loop.
	 * @return the level that the group has agreed on
	 */
	public int level() {
		return this.changes.versions().level();
	}

	public int maxCommandBytes() {
		return this.maxReplyBytes;
	}

	/**
	 * Return the current entries of the applied state. Must be called on the loop.
	 * @param name the name of a tree
	 * @return the entries, which are valid until the next entry is applied
	 */
	public Tree appliedTree(String name) {
		return this.applied.entries(name);
	}

	/**
	 * Return the keys under which a timer of a partition may be stored. May be called on
	 * any thread.
	 * @param key the timer's key in {@link TimerOwners}
	 * @param state returns a tree by its name
	 * @return the keys
	 */
	public List<StoredKey> keysOfTimer(byte[] key, Function<String, Tree> state) {
		return this.timers.keysOf(key, state);
	}

	/**
	 * Return what carries the context of calls to the handlers.
	 * @return the propagation
	 */
	public ContextPropagation propagation() {
		return this.propagation;
	}

	/**
	 * Return the publisher for the events of commands.
	 * @return the event publisher
	 */
	public EventPublisher events() {
		return this.events;
	}

	/**
	 * Interrupt the command that is running on the loop, if any. May be called on any
	 * thread.
	 */
	public void interrupt() {
		CommandExecution current = this.onLoop;
		if (current != null) {
			current.interruptThread();
		}
	}

	/**
	 * Return the source of snapshots for reads on other threads.
	 * @return the snapshots
	 */
	public LocalSnapshots snapshots() {
		return this.snapshots;
	}

	@Override
	public void stopped() {
		this.snapshots.invalidate();
	}

	/**
	 * Return whether the calling thread is inside a handler or a read. May be called on
	 * any thread.
	 * @return {@code true} inside a handler or a read
	 */
	public boolean isHandling() {
		return this.maps.handlers().isRunning();
	}

	/**
	 * Return whether the group is known to have agreed on a protocol version that has the
	 * {@link CallEnvelope}. May be called on any thread.
	 * @return {@code false} if it has not, or if this replica does not know it yet
	 */
	public boolean readsEnvelopes() {
		return this.protocol >= Versions.PROGRAMMING_MODEL_PROTOCOL;
	}

	@Override
	public Snapshot snapshot() {
		Snapshot current = this.cachedSnapshot;
		if (current == null) {
			current = this.applied.snapshot();
			this.cachedSnapshot = current;
		}
		return current;
	}

	/**
	 * Return a read-only view of the applied state. Must be called on the loop.
	 * @return the view, which any thread may use and which later entries do not affect
	 */
	public StateView view() {
		StateView view = this.changes.viewOf(snapshot());
		view.restrictTo(this.transactions.hasGlobalState() ? Scope.GLOBAL : Scope.NONE);
		return view;
	}

	@Override
	public void reached(long timestampNanos, Versions versions) {
		// Entries expire by this time, even if no command has changed them
		this.snapshots.invalidate();
		this.changes.reached(timestampNanos, versions);
		if (this.protocol != versions.protocol()) {
			this.protocol = versions.protocol();
		}
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.maps.seal();
		this.speculative.forget();
		this.transactions.reset();
		this.snapshots.invalidate();
		this.applied.restore(snapshot);
		this.cachedSnapshot = null;
		this.changes.restored(opNumber);
	}

	@Override
	public boolean knows(byte[] command) {
		String name = this.mapper.nameIn(command);
		return handlerOf(name, command) != null || TimerQueue.RUN.equals(name) || this.transactions.handles(name);
	}

	/**
	 * Return the handler of a command, or of a query that was sent as a command.
	 */
	private @Nullable Handler handlerOf(@Nullable String name, byte[] command) {
		return CallEnvelope.isRoutedQuery(command) ? this.registry.query(name) : this.registry.command(name);
	}

	@Override
	public boolean readsAll(byte[] command) {
		String name = this.mapper.nameIn(command);
		Handler handler = handlerOf(name, command);
		if (handler == null) {
			return TimerQueue.RUN.equals(name) || this.transactions.handles(name);
		}
		boolean ignoresKey = handler.type().key() == null && CallEnvelope.in(command, this.protocol).hasKey();
		return !ignoresKey && this.mapper.readsAll(command, handler.type());
	}

	@Override
	public boolean answers(byte[] query) {
		return this.queries.answers(query, this.transactions);
	}

	/**
	 * {@inheritDoc} Command types that are known to be fast run on the calling thread,
	 * and all others on another thread. Retransmitted commands, and timers that were due
	 * before this view started, always run on another thread, because they may have
	 * caused an earlier primary to fail. {@link TimerQueue#runCommand()} is replaced by
	 * the command of the next due timer.
	 */
	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		this.maps.seal();
		this.latestTransaction = null;
		String name = this.mapper.nameIn(command);
		StateQuota quota = new StateQuota(invocation.stateQuotaBytes(), this.shares, this.speculative.maps().size());
		if (TimerQueue.RUN.equals(name)) {
			DueTimer due = this.timers.next(this.speculative.maps(), invocation, quota);
			return (due != null) ? execute(due.handler(), due.command(), invocation, due, quota)
					: withoutChanges(TimerQueue.RUN, this.mapper.encodeVoid());
		}
		Handler handler = handlerOf(name, command);
		if (handler == null && name != null && this.transactions.handles(name)) {
			return this.transactions.execute(name, command, invocation, this.speculative.maps(), quota);
		}
		if (handler == null) {
			throw new IllegalStateException("No @ReplicatedCommand method handles the command '%s'".formatted(name));
		}
		return execute(handler, command, invocation, null, quota);
	}

	private HandlerResult execute(Handler handler, byte[] command, Invocation invocation, @Nullable DueTimer timer,
			StateQuota quota) {
		CallEnvelope envelope = (timer != null) ? CallEnvelope.ABSENT : CallEnvelope.in(command, invocation.protocol());
		byte[] objection = envelope.objection(this.mapper, HandlerKind.COMMAND);
		if (objection != null) {
			return withoutChanges(handler.name(), objection);
		}
		DecodedCall call = new DecodedCall(handler, command, this.mapper, invocation.protocol());
		Admission admission = admit(call, envelope, invocation, timer);
		if (!admission.isGranted()) {
			return defer(admission, handler, CallContext.firstRequest(invocation, envelope), timer);
		}
		Transaction transaction = admission.transaction();
		boolean suspicious = (timer != null) ? timer.suspicious() : invocation.repeated();
		boolean inline = mayRunInline(handler) && !suspicious && (transaction == null || !transaction.mayFetch());
		StateMaps state = this.speculative.maps();
		UnitOfWork work = new UnitOfWork(inline ? state::entries : state.snapshot()::map, invocation.timestampNanos(),
				new Versions(invocation.protocol(), invocation.level()));
		if (handler.type().kind() == HandlerKind.QUERY) {
			work.makeReadOnly();
		}
		work.restrictTo(
				(transaction != null) ? Scope.of(call.footprint(), (partition) -> transaction.workOf(partition, work))
						: Scope.of(call.footprint()));
		CallContext context = new CallContext(invocation, envelope, this.timers, this.events, timer, work, quota,
				this.transactions.opNumberOffset());
		CommandExecution run = new CommandExecution(call, context, work, transaction, this.mapper, this.failures,
				this.maps.handlers(), this.propagation, this.idempotency, this.maxReplyBytes);
		this.latest = run;
		this.latestTimer = timer;
		this.latestTransaction = transaction;
		if (timer != null) {
			this.timers.started(timer);
		}
		if (inline) {
			this.onLoop = run;
			byte[] payload = run.run(this.nanoTime);
			this.onLoop = null;
			return HandlerResult.of(payload);
		}

		this.running = run;
		return HandlerResult.deferred(() -> run.run(this.nanoTime));
	}

	/**
	 * Ask whether a command can use the state that it declares.
	 */
	private Admission admit(DecodedCall call, CallEnvelope envelope, Invocation invocation, @Nullable DueTimer timer) {
		Footprint footprint = (timer != null) ? call.footprint().with(timer.owner()) : call.footprint();
		if (call.isUnrestricted(footprint, envelope, this.transactions)) {
			return Admission.LOCAL;
		}
		long sinceNanos = (timer != null) ? TimerQueue.dueNanos(timer.position())
				: CallContext.firstRequest(invocation, envelope).sinceNanos();
		return this.transactions
			.admit(new Transactions.Claim((timer != null) ? timer.position() : CallContext.requestId(invocation),
					call.handler().name(), footprint, envelope.routing().groupId(), sinceNanos,
					invocation.timestampNanos()), this.speculative.maps());
	}

	private HandlerResult defer(Admission admission, Handler handler, CallRouting.Retry first,
			@Nullable DueTimer timer) {
		ChangeSignal signal = admission.signal();
		if (timer != null) {
			this.timers.defer(timer, admission);
			return withoutChanges(TimerQueue.RUN, this.mapper.encodeVoid());
		}
		return (signal != null) ? HandlerResult.parked(signal)
				: withoutChanges(handler.name(), Objects.requireNonNull(admission.deferral()).with(first).encode());
	}

	private static HandlerResult withoutChanges(String name, byte[] reply) {
		return HandlerResult.of(new WriteSetWriter(name, reply).toByteArray());
	}

	private boolean mayRunInline(Handler handler) {
		return this.inlineHandlers && handler.cost().isFast();
	}

	@Override
	public byte[] abort() {
		CommandExecution execution = this.running;
		if (execution == null) {
			throw new IllegalStateException("No command is running on another thread");
		}
		this.running = null;
		this.latest = null;
		byte[] payload = execution.abort();
		this.aborted.removeIf((run) -> !run.isRunning());
		this.aborted.add(execution);
		if (this.aborted.size() > MAX_ABORTED) {
			this.failures.reportFatalError();
		}
		return payload;
	}

	@Override
	public void appended(long opNumber, byte[] payload) {
		this.running = null;
		this.speculative.appended(opNumber, payload);
		if (this.latestTransaction != null) {
			this.latestTransaction.appended(opNumber);
			this.latestTransaction = null;
		}
		DueTimer timer = this.latestTimer;
		if (timer != null) {
			this.latestTimer = null;
			timerAppended(timer, opNumber, payload);
		}
		Transactions.Claim reservation = (this.latest != null) ? this.latest.reservation() : null;
		if (reservation != null) {
			this.transactions.reserve(reservation, this.speculative.maps());
		}
		QuotaRefusal refusal = (this.latest != null) ? this.latest.refusal() : null;
		this.latest = null;
		if (refusal != null) {
			this.refusals.incrementAndGet();
			this.timers.onRefused(refusal);
		}
	}

	private void timerAppended(DueTimer timer, long opNumber, byte[] payload) {
		HandlerRefusal refusal = (this.latest != null) ? this.latest.handlerRefusal() : null;
		if (refusal != null) {
			this.timers.postpone(timer, refusal);
		}
		else if (this.latest != null && this.latest.hasFailedFetch()) {
			this.timers.await(timer, null);
		}
		else {
			failedTimers().report(timer, opNumber, WriteSet.decode(payload).reply(), this.speculative.maps());
		}
	}

	@Override
	public void forgetAppended() {
		this.latestTimer = null;
		this.latest = null;
		this.latestTransaction = null;
		this.transactions.reset();
		this.timers.reset();
		this.speculative.forget();
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		this.snapshots.invalidate();
		this.changes.beforeApply(viewstamp.opNumber());
		WriteSet writeSet = this.speculative.apply(viewstamp.opNumber(), payload);
		this.cachedSnapshot = null;

		this.changes.applied(writeSet);
		this.transactions.applied(viewstamp.opNumber());
		if (this.failures.isTimeout(writeSet.reply())) {
			Handler handler = this.registry.command(writeSet.command());
			if (handler != null) {
				handler.cost().markSlow();
			}
		}
		return writeSet.reply();
	}

	@Override
	public byte[] query(byte[] query) {
		HandlerResult answer = answer(query, 0);
		Supplier<byte[]> work = answer.work();
		return (work != null) ? work.get() : Objects.requireNonNull(answer.result());
	}

	@Override
	public HandlerResult answer(byte[] query) {
		return answer(query, Long.MAX_VALUE);
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return this.queries.answer(query, sinceOpNumber, this.protocol, this.transactions);
	}

}
