package dev.viewstamped.internal.runtime;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.node.DrainRule;
import dev.viewstamped.internal.node.IdentitySource;
import dev.viewstamped.internal.node.Node;
import dev.viewstamped.internal.node.NodeDiscovery;
import dev.viewstamped.internal.node.RepairResult;
import dev.viewstamped.internal.node.ReplicaReports;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.status.Diagnosis;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.status.StatusPublisher;
import dev.viewstamped.internal.status.Timeline;
import dev.viewstamped.internal.status.TimelineEvent;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.ClientTransport;
import dev.viewstamped.internal.transport.MemberAddresses;
import dev.viewstamped.internal.transport.Probes;
import dev.viewstamped.internal.transport.ReplicaTransport;
import dev.viewstamped.internal.transport.TransportCounters;
import dev.viewstamped.internal.transport.TransportSettings;
import org.jspecify.annotations.Nullable;

/**
 * Runtime of a replica, consisting of its connections, its event loop, its storage and a
 * client of its group. This class is thread-safe. It can be started only once, because
 * its state represents a single process.
 */
public final class ReplicaRuntime implements NodeRuntime, AutoCloseable {

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

	private static final long REPORT_MILLIS = 100;

	private static final long REPAIR_SECONDS = 30;

	private final ReplicaTransport transport;

	private final Mailbox mailbox;

	private final ReplicaDisk disk;

	private final IdentitySource identity;

	private final NodePublisher publisher;

	private final EventLoop loop;

	private final LoopClient calls;

	private final Outage outage;

	private final VrClient client;

	private final VrClient secondClient;

	private final long viewChangeTimeoutNanos;

	private final LongSupplier nanoTime;

	private final StatusPublisher status;

	private final LoopWatchdog watchdog;

	private final Timeline timeline;

	private final @Nullable Discovery discovery;

	private final Runnable onFatalError;

	private volatile @Nullable BooleanSupplier tickListener;

	private final ReplicaLoop handler;

	private @Nullable Consumer<Replica> stopListener;

	private boolean started;

	private boolean killed;

	private volatile boolean awaitsReadiness;

	private final boolean managesMembers;

	/**
	 * Create a runtime that has not been started.
	 * @param random the source of IDs and challenges, which must be unpredictable and
	 * thread-safe
	 * @param threads creates the threads
	 * @param onFatalError called on the loop, possibly more than once, when the replica
	 * has stopped for a reason that only a restart of the process fixes
	 * @throws dev.viewstamped.internal.storage.StorageException if the data on disk
	 * cannot be used
	 */
	public ReplicaRuntime(RuntimeSettings settings, StateMachine stateMachine, CallAllowance allowance, Time time,
			RandomGenerator random, GroupThreads threads, Runnable onFatalError) {
		ReplicaOptions options = settings.options();
		TransportSettings transportSettings = settings.transport();
		MemberAddresses addresses = settings.addresses();
		JoinSettings join = settings.join();
		DiscoverySettings discoverySettings = settings.discovery();
		this.onFatalError = onFatalError;
		this.managesMembers = options.autopilot() != null;
		this.timeline = new Timeline(time);
		this.outage = new Outage(time::monotonicNanos);
		int memberId = transportSettings.memberId();
		this.viewChangeTimeoutNanos = options.timing().viewChangeTimeoutNanos();
		this.nanoTime = time::monotonicNanos;
		Mailbox events = new Mailbox(transportSettings.maxQueueBytes());
		this.mailbox = events;
		CompletionThreads completions = new CompletionThreads(threads, this.mailbox::wakeIfNotEmpty,
				time::monotonicNanos);
		Supplier<String> address = (join != null) ? join.address() : () -> ownAddress(options, addresses);

		this.disk = new ReplicaDisk(settings.storage(), events, threads);
		NodeDiscovery discoveryState = (discoverySettings != null)
				? new NodeDiscovery(options, options.start().processId()) : null;
		this.identity = this.disk
			.identify((storage) -> IdentitySource.of(options, memberId, settings.mayJoin(), discoveryState, storage));
		// The rest of this constructor must not throw: the new transport schedules a
		// periodic task, which nothing would then cancel
		this.transport = new ReplicaTransport(transportSettings, addresses, events, events.selector(), random,
				time::monotonicNanos, threads);
		this.transport.identifyPeersAs(options);
		ReplicaReport initial = (memberId != TransportSettings.NO_MEMBER) ? ReplicaReports.beforeStart(options)
				: ReplicaReports.notJoined(address(options), ReplicaReports.NOT_STARTED, options);
		this.status = new StatusPublisher(new NodeReport(transportSettings.group(), initial, initial.primary(),
				new Diagnosis(ReplicaReports.NOT_STARTED), List.of(), new TransportCounters(0, 0, 0, 0),
				this.disk.report()), (task) -> threads.newThread("status", task).start());
		this.watchdog = new LoopWatchdog(this.status.report(), this.viewChangeTimeoutNanos,
				this.outage.andThen(this.status::publish));
		this.publisher = new NodePublisher(transportSettings.group(), this.transport, this.disk, time,
				options.timing().viewChangeTimeoutNanos(), options.advice().commands(), initial, this::publish);
		EventLoop.CachedTime loopTime = new EventLoop.CachedTime(time);

		LoopContext context = new LoopContext(this.transport, events, this.disk, this.publisher, loopTime, random,
				this::requestStop, () -> this.tickListener, () -> this.awaitsReadiness, threads);
		this.discovery = (discoverySettings != null)
				? new Discovery(discoverySettings, options.policy(), Objects.requireNonNull(discoveryState),
						this.transport, this.watchdog::lastOfLoop, events, this.timeline, time, threads)
				: null;
		MemberAddresses seeds = (join != null) ? join.seeds() : addresses;
		Discovery found = this.discovery;
		this.handler = new ReplicaLoop(context,
				(host) -> new Node((found != null) ? found.withInventory(options) : options, this.identity, host,
						loopTime, random),
				settings.client(), stateMachine, completions, (found != null) ? found::ownAddress : address,
				(discovered) -> joinTransport(transportSettings, seeds.plus(discovered), events, random, time, threads),
				found);
		this.loop = new EventLoop("loop", events, this.handler, loopTime, options.timing().viewChangeTimeoutNanos(),
				threads);
		this.calls = new LoopClient(this.loop, completions, loopTime, events::onCall, allowance);
		this.client = this.outage.guard(this.calls);
		this.secondClient = this.outage.guard(this.calls.withSecondSession());
		if (settings.storage() != null) {
			this.disk.startReading(this.identity.storage());
		}
	}

	private static ClientTransport joinTransport(TransportSettings settings, MemberAddresses seeds, Mailbox mailbox,
			RandomGenerator random, Time time, GroupThreads threads) {
		TransportSettings client = new TransportSettings(settings.group(), TransportSettings.NO_MEMBER,
				settings.processId(), seeds.peers().size(), settings.secret(), settings.secret(), settings.tlsEngines(),
				settings.maxCommandBytes(), settings.maxQueueBytes(), settings.ioTimeout());
		return ClientTransport.ofJoiningReplica(client, seeds, mailbox, mailbox.selector(), random,
				time::monotonicNanos, threads);
	}

	private static String ownAddress(ReplicaOptions options, MemberAddresses addresses) {
		List<URI> peers = addresses.peers();
		return (options.start().memberId() < peers.size())
				? MemberAddresses.hostAndPort(peers.get(options.start().memberId())) : address(options);
	}

	private static String address(ReplicaOptions options) {
		Member own = options.start().configuration().member(options.start().memberId());
		return Objects.requireNonNull(own, "This replica is not a member").address();
	}

	private void publish(NodeReport report) {
		this.timeline.accept(report);
		this.watchdog.publish(report);
		ReplicaReport replica = report.replica();
		if (replica != null && ReplicaReports.needsRestart(replica, report.storage() != null)) {
			this.onFatalError.run();
		}
	}

	/**
	 * Watch for a stuck loop until the given threads are closed.
	 * @param listener learns when the process starts and ceases to need a restart for
	 * that reason. It has a thread of its own, because it may block like the loop
	 */
	public void watchLoop(GroupThreads threads, Consumer<Boolean> listener) {
		Executor executor = threads.singleThread("liveness", Thread.NORM_PRIORITY);
		AtomicBoolean reported = new AtomicBoolean();
		threads.repeat(this.watchdog.interval(), () -> {
			boolean needsRestart = this.watchdog.check(this.loop.progress(), this.loop::stackTrace);
			if (reported.getAndSet(needsRestart) != needsRestart) {
				executor.execute(() -> listener.accept(needsRestart));
			}
		});
	}

	private void requestStop() {
		this.loop.requestStop();
	}

	@Override
	public void fail(Throwable failure) {
		this.mailbox.put(new LoopEvent.ThreadFailed(failure));
	}

	@Override
	public RepairResult repair() {
		ReplicaReport replica = report().replica();
		if (replica == null || !ReplicaReports.isRepairable(replica) || !this.loop.isRunning()) {
			return new RepairResult(false, refusal(report()));
		}
		CompletableFuture<RepairResult> result = new CompletableFuture<>();
		this.mailbox.put((LoopEvent.ForNode) (node) -> node.repair().thenAccept(result::complete));
		return result
			.completeOnTimeout(
					new RepairResult(false, "The repair has not been confirmed. See this instance's condition"),
					REPAIR_SECONDS, TimeUnit.SECONDS)
			.join();
	}

	@Override
	public CompletableFuture<ForcedRecoveryOutcome> forceRecovery(Set<Integer> gone) {
		if (!this.loop.isRunning()) {
			return NodeRuntime.super.forceRecovery(gone);
		}
		CompletableFuture<ForcedRecoveryOutcome> result = new CompletableFuture<>();
		this.mailbox.put(new LoopEvent.ForceRecovery(gone, result));
		return result;
	}

	private static String refusal(NodeReport report) {
		ReplicaReport replica = report.replica();
		String node = (replica != null && replica.memberId() >= 0) ? "Member " + replica.memberId() : "This replica";
		GroupCondition condition = report.condition();
		if (replica == null || replica.status() != Status.STOPPED || condition == null) {
			return node + " has not stopped, so there is nothing to repair";
		}
		return node + " stopped with condition '" + condition.code().label() + "', which a repair cannot fix. "
				+ condition.message();
	}

	/**
	 * Capture the applied state for a backup. Never blocks.
	 * @param minOpNumber the op-number that the state must include
	 * @return a future that the loop completes, with nothing if the replica does not have
	 * such a state. It never completes if the loop has ended
	 * @see Replica#captureState(long)
	 */
	public CompletableFuture<Optional<CapturedState>> captureState(long minOpNumber) {
		CompletableFuture<Optional<CapturedState>> result = new CompletableFuture<>();
		this.mailbox.put(new LoopEvent.Capture(minOpNumber, result));
		return result;
	}

	/**
	 * Run a task on the event loop. The task is dropped if the replica has not joined its
	 * group yet or is not running. Never blocks.
	 * @param task the task, which must not block; an exception stops the replica
	 */
	public void execute(Runnable task) {
		if (this.loop.isRunning()) {
			this.mailbox.put(new LoopEvent.Task(task));
		}
	}

	/**
	 * Set a task that the event loop runs at each tick while the replica is running in
	 * its group. As with {@link #execute}, the task must not block.
	 * @param listener returns whether it needs the next tick within a few milliseconds,
	 * even if the replica is idle
	 */
	public void onTick(BooleanSupplier listener) {
		this.tickListener = listener;
	}

	/**
	 * Set a task that {@link #stop} runs once with an intact replica, when that no longer
	 * handles any input. The task may block for a bounded time.
	 */
	public synchronized void onCleanStop(Consumer<Replica> listener) {
		this.stopListener = listener;
	}

	private void notifyStopListener() {
		Consumer<Replica> listener = this.stopListener;
		Replica replica = this.handler.replica();
		this.stopListener = null;
		if (listener != null && replica != null) {
			listener.accept(replica);
		}
	}

	/**
	 * Keep the replica from getting a vote or becoming the primary until
	 * {@link #onApplicationReady()}. Call this before the start.
	 */
	public void requireApplicationReadiness() {
		this.awaitsReadiness = true;
	}

	/**
	 * Allow the replica to get a vote and to become the primary. Never blocks.
	 */
	public void onApplicationReady() {
		this.mailbox.put((LoopEvent.ForNode) Node::onReady);
	}

	/** Call {@link Node#onStateChecked} on the loop. Never blocks. */
	public void onStateChecked(StateCheck check) {
		this.mailbox.put((LoopEvent.ForNode) (node) -> node.onStateChecked(check));
	}

	/**
	 * Stop the replica permanently, without waiting for it to stop.
	 * @param condition the reason, which the replica reports from then on
	 */
	public void fail(Condition condition) {
		this.mailbox.put((LoopEvent.ForNode) (node) -> node.stop(condition));
	}

	/**
	 * Answer another instance's probe. Never blocks, and works before the start.
	 */
	public Probes.Response answerProbe(String request) {
		return (this.discovery != null) ? this.discovery.answer(request)
				: new Probes.Response(Probes.Response.NO_DISCOVERY);
	}

	/**
	 * Return the transport, for the endpoints that accept connections.
	 */
	public ReplicaTransport transport() {
		return this.transport;
	}

	@Override
	public synchronized void start() {
		if (this.started) {
			throw new IllegalStateException("A stopped replica cannot be restarted because its connections and "
					+ "storage are closed. Close this application context and start a new one");
		}
		if (this.disk.report() != null) {
			this.publisher.publish(this.publisher.last().withCondition(new Condition.Recovering(Phase.READING_DISK)));
			// Wait on this thread, so that a disk error fails application startup
			this.disk.finishReading(this.identity.storage());
			this.identity.checkStoredState();
			this.disk.logWarnings(this.identity.storage());
		}
		this.started = true;
		this.transport.start();
		this.loop.start();
	}

	/**
	 * Block until the other members can continue without this replica, which keeps
	 * running meanwhile. Does nothing if the replica is not running.
	 * <p>
	 * The wait ends when another member is the primary and one more condition holds. If
	 * this member is restarting, a quorum of the others must be in normal status. If it
	 * is being replaced, the group must have removed it.
	 * @param departure tells whether the member is being replaced
	 * @return whether the other members can continue without this replica
	 */
	public boolean drain(Duration timeout, Departure departure) {
		boolean waits = timeout.compareTo(Duration.ZERO) > 0;
		if (!isRunning() || (!waits && this.discovery == null)) {
			return true;
		}
		this.mailbox.put((LoopEvent.ForNode) (node) -> {
			node.onStopping();
			if (this.discovery != null) {
				this.discovery.startRoundSoon();
			}
		});
		// The report of a steady group can be a second old
		currentReport();
		DrainRule rule = new DrainRule(this.viewChangeTimeoutNanos, departure::isExpected);
		Drain drain = new Drain(this.watchdog::lastOfLoop, this::transferLeadership, rule, this.loop::isRunning,
				this.nanoTime);
		return !waits || drain.await(timeout);
	}

	/**
	 * Transfer leadership permanently, if this replica is the primary and another member
	 * can take over. Call this when the application is about to stop or needs to. Does
	 * not wait for the transfer.
	 */
	public void transferLeadership() {
		if (!this.managesMembers) {
			// Announce that this member is stopping. A group that manages its own members
			// is not told, because it would remove the member, although the process may
			// keep running
			this.mailbox.put((LoopEvent.ForNode) Node::onStopping);
		}
		this.mailbox.put((LoopEvent.ForReplica) Replica::transferLeadership);
	}

	/**
	 * Stop the replica, fail pending calls, close the connections and release the
	 * storage.
	 * @param timeout the maximum time to wait for the loop, and then again for a final
	 * checkpoint that speeds up the next start
	 */
	@Override
	public synchronized void stop(Duration timeout) {
		if (this.killed) {
			return;
		}
		boolean stopped = this.loop.stop(timeout);
		if (!stopped || !this.started) {
			this.transport.close();
		}
		ReplicaReport replica = report().replica();
		if (stopped && replica != null && replica.status() != Status.STOPPED) {
			this.disk.finish(timeout);
			notifyStopListener();
		}
		this.disk.unlock();
		this.status.stop(timeout);
	}

	/**
	 * Stop the replica as a crash would: without a further message or a final checkpoint,
	 * and without waiting for status listeners.
	 * @param interruptHandler interrupts the command or query handler that the event loop
	 * may be running
	 * @param timeout the maximum time to wait for the loop
	 */
	public synchronized void kill(Runnable interruptHandler, Duration timeout) {
		this.killed = true;
		this.transport.close();
		this.loop.requestStop();
		interruptHandler.run();
		this.loop.stop(timeout);
		this.disk.unlock();
		this.status.stop(Duration.ZERO);
	}

	/**
	 * Stop the replica. This is required even if it was never started, because it holds
	 * the lock on its directory.
	 */
	@Override
	public void close() {
		stop(CLOSE_TIMEOUT);
	}

	public synchronized boolean isRunning() {
		return this.started && this.loop.isRunning();
	}

	public Outage outage() {
		return this.outage;
	}

	@Override
	public NodeReport report() {
		return this.status.report();
	}

	@Override
	public NodeReport currentReport() {
		if (this.loop.isRunning()) {
			CompletableFuture<Boolean> published = new CompletableFuture<>();
			this.mailbox.put((LoopEvent.ForNode) (_) -> {
				this.handler.publish();
				published.complete(true);
			});
			published.completeOnTimeout(false, REPORT_MILLIS, TimeUnit.MILLISECONDS).join();
		}
		return report();
	}

	@Override
	public StorageWarnings storageWarnings() {
		return this.disk.warnings();
	}

	@Override
	public List<TimelineEvent> timeline() {
		return this.timeline.events();
	}

	@Override
	public void addToTimeline(TimelineEvent.Type type, String message) {
		this.timeline.add(type, Objects.requireNonNull(report().replica()), message);
	}

	@Override
	public GroupMonitor monitor() {
		return this.status;
	}

	@Override
	public VrClient client() {
		return this.client;
	}

	@Override
	public VrClient secondClient() {
		return this.secondClient;
	}

	@Override
	public CompletableFuture<OperatorReply> operate(OperatorCommand command, long expectedEpoch, List<String> members,
			int replicationQuorumMax, Duration timeout) {
		return this.calls.operate(command, expectedEpoch, members, replicationQuorumMax, timeout);
	}

}
