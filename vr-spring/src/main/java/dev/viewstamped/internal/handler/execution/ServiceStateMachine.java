package dev.viewstamped.internal.handler.execution;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerFailures;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.context.ContextPropagation;
import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.Reservations;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.ReadSnapshot;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * {@link StateMachine} that calls the application's handlers. A command's handler
 * executes once, on the primary, before the command is replicated (VR Revisited §4.4).
 * The log entry carries the handler's changes and result, and every replica applies
 * those. Handlers therefore need not be deterministic.
 * <p>
 * Features add to the execution of a command through the {@link Plugins}.
 */
public final class ServiceStateMachine implements StateMachine {

	private final HandlerRegistry registry;

	private final PayloadMapper mapper;

	private final ReplicatedMaps maps;

	private final HandlerEnvironment environment;

	private final CommandWatchdog watchdog = new CommandWatchdog();

	private final StalledHandlers stalled;

	private final Plugins plugins = new Plugins();

	private final List<Runnable> fatalErrorListeners = new CopyOnWriteArrayList<>();

	private final ContextPropagation propagation = new ContextPropagation();

	private final StateMaps applied;

	private final ChangeFeed changes;

	private final SpeculativeState speculative;

	private final LocalSnapshots snapshots;

	private final QueryDispatcher queries;

	private final HandlerClassifier calls;

	private volatile BooleanSupplier expendableFeatures = () -> true;

	private volatile int memberId;

	/** The current command execution, whose log entry has not been appended yet. */
	private @Nullable CommandExecution execution;

	/** The op-number of the last transaction that this replica has coordinated. */
	private long lastTransactionNumber;

	private final AtomicLong refusals = new AtomicLong();

	private final AtomicLong executions = new AtomicLong();

	/**
	 * Cached snapshot of the applied state, or {@code null} if none has been requested
	 * since the last change.
	 */
	private @Nullable ReadSnapshot cachedSnapshot;

	/**
	 * Create a service.
	 * @param groupNumber the number of this group among those of the application
	 * @param maxPayloadBytes the maximum size of a command, and of its result
	 * @param applied the empty state
	 * @param inlineHandlers whether fast handlers may run on the event loop
	 * @param maxHeldBytes the heap that the entries of one command may take
	 * @param nanoTime the clock that measures how long handlers take
	 */
	public ServiceStateMachine(HandlerRegistry registry, PayloadMapper mapper, ReplicatedMaps maps, int groupNumber,
			int maxPayloadBytes, StateMaps applied, boolean inlineHandlers, long maxHeldBytes, LongSupplier nanoTime) {
		this.registry = registry;
		this.mapper = mapper;
		this.maps = maps;
		this.applied = applied;
		this.stalled = new StalledHandlers(nanoTime);
		this.changes = new ChangeFeed(this.applied, groupNumber);
		this.speculative = new SpeculativeState(this.applied, this.changes);
		HandlerFailures failures = new HandlerFailures(mapper.failures(), () -> this.memberId,
				() -> this.fatalErrorListeners.forEach(Runnable::run));
		this.environment = new HandlerEnvironment(mapper, failures, maps.handlers(), this.propagation, this.plugins,
				nanoTime, maxPayloadBytes, maxHeldBytes, inlineHandlers, groupNumber == 0);
		this.snapshots = new LocalSnapshots(this::view, maps.handlers());
		this.queries = new QueryDispatcher(registry, maps, this.changes, this.snapshots, this::view, this.environment);
		this.calls = new HandlerClassifier(registry, mapper, this.plugins, this.queries);
		this.changes.watch(MapStatus.MAP, (_) -> maps.keyWatch().onStatusChanged());
		this.changes.watch(PartitionedMaps.TREE, (_) -> maps.keyWatch().onStatusChanged());
	}

	/**
	 * Add a listener that is called on any thread when the process should be restarted,
	 * because a handler ran out of memory.
	 */
	public void onFatalError(Runnable listener) {
		this.fatalErrorListeners.add(listener);
	}

	/**
	 * Return the number of commands that the state quota refused while this replica was
	 * the primary. May be called from any thread.
	 */
	public long quotaRefusals() {
		return this.refusals.get();
	}

	/** Return how many commands this replica has executed as the primary. */
	public long executions() {
		return this.executions.get();
	}

	@Override
	public CallClassifier calls() {
		return this.calls;
	}

	@Override
	public StateLayout layout() {
		return this.applied.layout();
	}

	/**
	 * Set what the features say in {@link #isExpendable()}.
	 * @param check may read the maps
	 */
	public void setExpendableFeatures(BooleanSupplier check) {
		this.expendableFeatures = check;
	}

	/**
	 * {@inheritDoc} A declared map or command counts even if the state has no trace of
	 * it, because this replica may have missed its only use.
	 */
	@Override
	public boolean isExpendable() {
		Predicate<String> ofLibrary = (name) -> name.startsWith(LibraryNames.PREFIX);
		return this.registry.commandNames().stream().allMatch(ofLibrary)
				&& this.maps.all().stream().allMatch(TypedMap::isOfLibrary)
				&& this.applied.snapshot().mapNames().stream().allMatch(ofLibrary)
				&& this.maps.handlers().read(view(), this.expendableFeatures::getAsBoolean);
	}

	@Override
	public StateQuota quota(long quotaBytes) {
		return new StateQuota(quotaBytes, layout(), this.applied.size());
	}

	public ChangeFeed changes() {
		return this.changes;
	}

	public Plugins plugins() {
		return this.plugins;
	}

	public CommandWatchdog watchdog() {
		return this.watchdog;
	}

	public StalledHandlers stalledHandlers() {
		return this.stalled;
	}

	public HandlerRegistry registry() {
		return this.registry;
	}

	public PayloadMapper mapper() {
		return this.mapper;
	}

	public ReplicatedMaps maps() {
		return this.maps;
	}

	/**
	 * Return the application's feature level that the group has agreed on in rolling
	 * upgrades, as of the applied state. Must be called on the loop.
	 */
	public int level() {
		return this.changes.versions().level();
	}

	public int maxCommandBytes() {
		return this.environment.maxPayloadBytes();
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
	 * Variant of {@link #appliedTree} that includes the changes of uncommitted log
	 * entries, as the next command sees them.
	 */
	public Tree headTree(String name) {
		return this.speculative.entries(name);
	}

	public ContextPropagation propagation() {
		return this.propagation;
	}

	public LocalSnapshots snapshots() {
		return this.snapshots;
	}

	@Override
	public void started(int ownMemberId) {
		this.memberId = ownMemberId;
	}

	@Override
	public void stopped() {
		this.snapshots.invalidate();
	}

	/**
	 * Return whether the calling thread is inside a handler or a read. May be called on
	 * any thread.
	 */
	public boolean isHandling() {
		return this.maps.handlers().isRunning();
	}

	@Override
	public Snapshot snapshot() {
		return this.applied.snapshot();
	}

	@Override
	public void fetched(@Nullable CheckpointAssembly assembly) {
		this.applied.onFetched(assembly);
	}

	@Override
	public void prepareFor(byte[] payload) {
		this.applied.prepareFor(payload);
	}

	@Override
	public OldPages oldPages() {
		return this.applied.oldPages();
	}

	/**
	 * Return a read-only view of the applied state. Must be called on the loop.
	 * @return the view, which any thread may use and which later entries do not affect
	 */
	public StateView view() {
		if (this.cachedSnapshot == null) {
			this.cachedSnapshot = this.applied.forReads();
		}
		StateView view = this.changes.viewOf(this.cachedSnapshot);
		view.restrictTo(this.environment.hasGlobalState() ? Scope.GLOBAL : Scope.NONE);
		return view;
	}

	@Override
	public void reached(long timestampNanos, Versions versions) {
		// Drop the cached snapshot, because entries may have expired by the new time
		this.snapshots.invalidate();
		this.changes.reached(timestampNanos, versions);
	}

	@Override
	public long nextExpiryNanos() {
		return this.maps.nextExpiryNanos(this.applied::entries, this.changes.timeNanos());
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.maps.seal();
		this.speculative.forget();
		this.plugins.transactions().reset();
		this.snapshots.invalidate();
		this.applied.restore(snapshot);
		this.cachedSnapshot = null;
		this.changes.restored(opNumber);
		this.maps.keyWatch().onRestore();
		checkKeys();
	}

	private void checkKeys() {
		this.maps.keyWatch()
			.check(new StateView(this.applied::entries, this.changes.timeNanos(), this.changes.versions()),
					this.changes::watch);
	}

	/**
	 * {@inheritDoc} Command types that are known to be fast run on the calling thread,
	 * and all others on another thread. So does every command that may have caused an
	 * earlier primary to fail, or that the protocol keeps off the loop.
	 */
	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		this.maps.seal();
		this.execution = null;
		String name = PayloadMapper.nameIn(command);
		StateQuota quota = new StateQuota(invocation.stateQuotaBytes(), layout(),
				Reservations.addedTo(this.speculative), invocation.quotaSource());
		Handler handler = this.calls.handlerOf(name, command);
		if (handler != null) {
			CallEnvelope envelope = CallEnvelope.in(command);
			return (envelope != null)
					? execute(new ClientRequest(handler, command, envelope, invocation), invocation, quota)
					: withoutChanges(handler.name(), this.mapper.encodeUnreadableEnvelope(HandlerKind.COMMAND));
		}
		if (name == null || !this.calls.isPluggedIn(name)) {
			throw new IllegalStateException("No @ReplicatedCommand method handles the command '%s'".formatted(name));
		}
		if (this.plugins.isTrigger(name)) {
			CommandOrigin due = this.plugins.scheduler().next(invocation, quota);
			return (due != null) ? execute(due, invocation, quota) : withoutChanges(name, this.mapper.encodeVoid());
		}
		return this.plugins.transactions().execute(name, command, invocation, this.speculative, quota);
	}

	private HandlerResult execute(CommandOrigin origin, Invocation invocation, StateQuota quota) {
		DecodedCall call = new DecodedCall(origin.handler(), origin.payload(), this.mapper);
		Footprint declared = call.footprintToAdmit(this.plugins.transactions(), this.speculative::entries);
		Admission admission = admit(origin, origin.footprint(declared), invocation);
		if (!admission.isGranted()) {
			return origin.defer(admission);
		}
		origin.admitted();
		this.executions.incrementAndGet();
		CommandExecution started = new CommandExecution(origin, call, invocation, admission.transaction(),
				this.speculative, quota, this.environment);
		this.execution = started;
		if (origin.isScheduled() && this.stalled.takeOutOfMemory(started)) {
			return HandlerResult.of(started.failOutOfMemory());
		}
		if (this.stalled.refuses(origin.handler())) {
			return HandlerResult.of(started.refuse(new HandlerRefusal(
					"This attempt of the command '%s' is refused, because its handler keeps timing out or has run out of memory. Try again later"
						.formatted(origin.handler().name()),
					Reason.BUSY)));
		}
		return started.isInline() ? HandlerResult.of(this.watchdog.runOnLoop(started))
				: HandlerResult.deferred(started::run);
	}

	/**
	 * Decide whether the partitions that a command declares are available now.
	 */
	private Admission admit(CommandOrigin origin, Footprint footprint, Invocation invocation) {
		if (this.environment.isUnrestricted(origin.handler(), footprint, origin.envelope())) {
			return Admission.LOCAL;
		}
		Transactions.Claim claim = new Transactions.Claim(origin.claimKey(), origin.handler().name(), footprint,
				origin.envelope().routing().groupId(), origin.firstRequest().sinceNanos(), invocation.timestampNanos(),
				invocation.request().late() && !origin.isScheduled());
		return this.plugins.transactions().admit(claim, this.speculative);
	}

	/**
	 * Return the result for a log entry that carries a reply but no changes.
	 */
	public static HandlerResult withoutChanges(String name, byte[] reply) {
		return HandlerResult.of(new WriteSetWriter(name, reply).toByteArray());
	}

	@Override
	public byte[] abort() {
		CommandExecution running = this.execution;
		if (running == null || running.isInline()) {
			throw new IllegalStateException("No command is running on another thread");
		}
		byte[] payload = running.abort();
		this.stalled.onAborted(running);
		return payload;
	}

	@Override
	public boolean isAwaited() {
		return this.execution == null || this.execution.isAwaited();
	}

	@Override
	public void appended(long opNumber, byte[] payload) {
		this.speculative.appended(opNumber, payload);
		CommandExecution finished = this.execution;
		if (finished == null) {
			return;
		}
		this.execution = null;
		if (finished.hasFinishedInTime()) {
			this.stalled.onFinishedInTime(finished.handler());
		}
		else if (finished.isAborted()) {
			this.stalled.onTimedOut(finished);
		}
		else if (finished.isOutOfMemory()) {
			this.stalled.onOutOfMemory(finished);
		}
		if (finished.isTransaction()) {
			this.lastTransactionNumber = opNumber;
		}
		if (finished.appended(opNumber, payload, this.speculative).quotaRefusal() != null) {
			this.refusals.incrementAndGet();
		}
	}

	@Override
	public void forgetAppended() {
		this.execution = null;
		this.plugins.reset();
		this.speculative.forget();
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		this.snapshots.invalidate();
		this.changes.beforeApply(viewstamp.opNumber(), timestampNanos);
		// Drop the snapshot first, or it would keep every page that the entry replaces
		this.cachedSnapshot = null;
		WriteSet writeSet = this.speculative.apply(viewstamp.opNumber(), payload);
		this.changes.applied(writeSet);
		if (this.maps.keyWatch().isDue()) {
			checkKeys();
		}
		if (viewstamp.opNumber() <= this.lastTransactionNumber) {
			this.plugins.transactions().applied(viewstamp.opNumber());
		}
		if (this.environment.failures().isTimeout(writeSet.reply())) {
			Handler handler = this.registry.command(writeSet.command());
			if (handler != null) {
				handler.cost().markSlow();
			}
		}
		return writeSet.reply();
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return this.queries.answer(query, sinceOpNumber);
	}

}
