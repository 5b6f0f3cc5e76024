package dev.viewstamped.internal.group;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.GroupSettings.LocalReplica;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.CommandWatchdog;
import dev.viewstamped.internal.handler.execution.LocalSnapshots;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.handler.execution.StalledHandlers;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.PageOverflow;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.runtime.CallAllowance;
import dev.viewstamped.internal.runtime.ClientRuntime;
import dev.viewstamped.internal.runtime.NodeRuntime;
import dev.viewstamped.internal.runtime.OverflowSpace;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.runtime.RuntimeSettings;
import dev.viewstamped.internal.runtime.SystemTime;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.ManagedReplica;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.LogQueue;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.storage.OverflowFile;
import dev.viewstamped.internal.template.CallRouter;
import dev.viewstamped.internal.template.CallValidator;
import dev.viewstamped.internal.template.CommandObserver;
import dev.viewstamped.internal.template.VrTemplate;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * This process's part in one replica group: a replica, a witness or a client, with the
 * maps, handlers and extensions that belong to it. It needs no application context:
 *
 * <pre class="code">
 * try (ReplicaGroup group = ReplicaGroup.builder(settings).build()) {
 *     group.register(List.of(CandidateBean.of("orders", new Orders(group.maps()))));
 *     group.start();
 *     group.operations().execute(new PlaceOrder(...));
 * }
 * </pre>
 *
 * {@link #start(Stage)} and {@link #stop(Stage)} define the order in which the parts
 * start and stop. Features get the parts that they need from the code that assembles the
 * group, and never the group itself. One thread at a time may control the lifecycle, and
 * a group that was stopped cannot start again.
 */
public final class ReplicaGroup implements GroupContext, AutoCloseable {

	private static final Log logger = NonBlockingLog.of(ReplicaGroup.class);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

	private final GroupSettings settings;

	private final Departure departure;

	private final GroupThreads threads = new GroupThreads();

	private final Time time = new SystemTime(Clock.systemUTC());

	private final TimeShift timeShift;

	private final CallAllowance allowance;

	private final ReplicatedMaps maps;

	private final HandlerRegistry handlers;

	private final ServiceStateMachine service;

	private final NodeRuntime runtime;

	private final CallValidator validator;

	private final CommandObserver observer;

	private final GroupCalls calls;

	private final SeveralGroups groups;

	private final List<GroupExtension> extensions = new ArrayList<>();

	private final Set<Stage> running = ConcurrentHashMap.newKeySet();

	private boolean registered;

	private volatile boolean killed;

	ReplicaGroup(GroupSettings settings, PayloadMapper mapper, UnaryOperator<ReplicaOptions> bootstrapPolicy,
			CallValidator.Factory validators, CommandObserver observer, Departure departure, TimeShift timeShift,
			SeveralGroups.Factory groups, Runnable onFatalError) {
		this.settings = settings;
		this.departure = departure;
		this.timeShift = timeShift;
		this.observer = observer;
		this.allowance = new CallAllowance(settings.heap().callBytes(settings.transport().maxCommandBytes()),
				settings.client().maxQueued());
		LocalReplica replica = settings.replica();
		this.maps = new ReplicatedMaps(mapper);
		this.handlers = new HandlerRegistry(mapper, replica != null);
		this.validator = settings.isWitness() ? CallValidator.NONE
				: validators.create(this.handlers, this.maps.handlers());
		this.service = new ServiceStateMachine(this.handlers, mapper, this.maps, settings.links().number(),
				settings.transport().maxCommandBytes(), new StateMaps(settings.layout(), createOldPages()),
				replica != null && replica.inlineHandlers(), settings.heap().commandBytes(), System::nanoTime);
		this.threads.onFatalError((_) -> onFatalError.run());
		this.runtime = (replica != null)
				? createReplica(replica, bootstrapPolicy.apply(replica.options()), onFatalError) : createClient();
		this.threads.onFatalError((failure) -> {
			this.runtime.fail(failure);
			onFatalError.run();
		});
		VrClient client = settings.isWitness() ? RefusingClient.WITNESS : this.runtime.client();
		this.groups = groups.create(new SeveralGroups.LocalGroup(settings, this.service, this.runtime, client,
				this.allowance, this.time, this.threads));
		this.calls = new GroupCalls(client, this.groups, (replica != null) ? this.service.snapshots() : null,
				this::createTemplate);
	}

	private OldPages createOldPages() {
		LocalReplica replica = this.settings.replica();
		OverflowSpace space = (replica != null) ? replica.overflow() : null;
		PageOverflow overflow = (space != null) ? new OverflowFile(space.directory(), space.maxBytes(),
				new SecureRandom(), (task) -> this.threads.newThread("page-cleaner", task)) : PageOverflow.NONE;
		return new OldPages(this.settings.heap().oldPages(), overflow,
				this.threads.singleThread("page-sweeper", Thread.NORM_PRIORITY));
	}

	private ReplicaRuntime createReplica(LocalReplica replica, ReplicaOptions options, Runnable onFatalError) {
		RuntimeSettings runtimeSettings = new RuntimeSettings(options, this.settings.client(),
				this.settings.transport(), this.settings.addresses(), replica.storage(), replica.join(),
				this.settings.discovery());
		ReplicaRuntime created = new ReplicaRuntime(runtimeSettings, this.timeShift.applyTo(this.service),
				this.allowance, this.time, new SecureRandom(), this.threads, onFatalError);
		this.service.onFatalError(this.threads::reportOutOfMemory);
		this.service.onFatalError(created::transferLeadership);
		this.service.onFatalError(onFatalError);
		return created;
	}

	private ClientRuntime createClient() {
		return new ClientRuntime(this.settings.client(), this.settings.transport(), this.settings.addresses(),
				this.allowance, PayloadMapper::nameOf, this.settings.viewChangeTimeout().toNanos(), this.time,
				new SecureRandom(), this.threads);
	}

	public CallAllowance callAllowance() {
		return this.allowance;
	}

	private VrTemplate createTemplate(CallRouter router, @Nullable LocalSnapshots snapshots) {
		return new VrTemplate(router, this.service.mapper(), this.handlers, this.service::isHandling,
				this.settings.requestTimeout(), this.service.maxCommandBytes(), this.validator, this.observer,
				this.service.propagation(), snapshots);
	}

	public static ReplicaGroupBuilder builder(GroupSettings settings) {
		return new ReplicaGroupBuilder(settings);
	}

	void add(BuiltInFeature feature) {
		GroupExtension extension = feature.create(this);
		if (extension != null) {
			this.extensions.add(extension);
		}
	}

	/**
	 * Find and validate the handlers and event listeners of the application. This is a
	 * separate step because their beans need the group's maps in order to be created. A
	 * witness registers nothing, so it applies the log without calling any of the
	 * application.
	 * @throws StartupException if a handler or a listener is invalid
	 */
	public void register(List<CandidateBean> beans) {
		Assert.state(!this.registered, "The beans of this group are already registered");
		if (this.settings.isWitness()) {
			this.registered = true;
			return;
		}
		List<CandidateBean> all = new ArrayList<>(beans);
		for (GroupExtension extension : this.extensions) {
			extension.handlers()
				.forEach((handler) -> all.add(CandidateBean.of("vr" + handler.getClass().getSimpleName(), handler)));
		}
		this.handlers.register(all);
		if (hasReplica()) {
			this.handlers.checkState();
		}
		this.extensions.forEach((extension) -> extension.register(beans));
		this.service.setExpendableFeatures(() -> this.extensions.stream().allMatch(GroupExtension::isExpendable));
		this.validator.checkHandlers();
		this.groups.register();
		this.registered = true;
	}

	public void start() {
		List.of(Stage.values()).forEach(this::start);
	}

	/**
	 * Start one stage, unless it is running.
	 * @param stage the stage, whose predecessors must be running
	 */
	public void start(Stage stage) {
		Assert.state(this.registered, "Call register() before starting the group");
		if (!this.running.add(stage)) {
			return;
		}
		if (stage == Stage.SERVICE) {
			watchCommands();
			this.runtime.start();
			if (this.runtime instanceof ClientRuntime client && this.settings.discovery() != null) {
				client.discover(this.settings.discovery());
			}
			this.groups.start();
		}
		extensionsOf(stage).forEach(GroupExtension::start);
	}

	public void stop() {
		List.of(Stage.values()).reversed().forEach(this::stop);
	}

	/**
	 * Stop one stage, if it is running.
	 * @param stage the stage, whose successors must be stopped
	 */
	public void stop(Stage stage) {
		if (!this.running.remove(stage)) {
			return;
		}
		extensionsOf(stage).reversed().forEach(ReplicaGroup::stopExtension);
		LocalReplica replica = this.settings.replica();
		if (stage == Stage.TRAFFIC && replica != null) {
			replica().drain(replica.drainTimeout(), this.departure);
		}
		if (stage == Stage.SERVICE) {
			this.runtime.stop(STOP_TIMEOUT);
			this.groups.stop(STOP_TIMEOUT);
		}
	}

	/**
	 * Stop abruptly, as in a crash. The group sends no further messages, so it neither
	 * transfers leadership nor releases locks.
	 */
	public void kill() {
		this.killed = true;
		// From here on, calls fail immediately instead of waiting for the group
		if (hasReplica()) {
			replica().kill(this.service.watchdog()::interrupt, STOP_TIMEOUT);
		}
		else {
			this.runtime.stop(STOP_TIMEOUT);
		}
		this.groups.stop(STOP_TIMEOUT);
		this.extensions.reversed().forEach(GroupExtension::kill);
		stop();
	}

	/**
	 * Stop the group if it is running, and release its threads and its directory. Give
	 * the last log lines time to be written.
	 */
	@Override
	public void close() {
		stop();
		this.runtime.stop(STOP_TIMEOUT);
		this.groups.stop(STOP_TIMEOUT);
		this.threads.close();
		LogQueue.SHARED.flush(STOP_TIMEOUT);
	}

	private void watchCommands() {
		LocalReplica replica = this.settings.replica();
		if (replica != null && hasFullReplica()) {
			long intervalNanos = replica.options().limits().commandTimeoutNanos()
					/ CommandWatchdog.CHECKS_PER_TIME_LIMIT;
			this.service.watchdog()
				.start((check) -> this.threads.scheduler().schedule(check, intervalNanos, TimeUnit.NANOSECONDS));
			this.threads.repeat(StalledHandlers.CHECK_INTERVAL, this::watchStalledHandlers);
		}
	}

	private void watchStalledHandlers() {
		if (this.service.stalledHandlers().watch(monitor().status().isPrimary())) {
			this.runtime.operate(OperatorCommand.TRANSFER_LEADERSHIP, 0, List.of(), this.settings.requestTimeout())
				.whenComplete((reply, failure) -> logger.warn("Asked for another primary because of a stalled handler. "
						+ ((failure != null) ? failure.getMessage() : reply.message())));
		}
	}

	private static void stopExtension(GroupExtension extension) {
		try {
			extension.stop();
		}
		catch (RuntimeException ex) {
			logger.warn("Failed to stop " + extension.getClass().getSimpleName() + ". The shutdown continues", ex);
		}
	}

	private List<GroupExtension> extensionsOf(Stage stage) {
		return this.extensions.stream().filter((extension) -> extension.stage() == stage).toList();
	}

	public boolean isRunning(Stage stage) {
		return this.running.contains(stage);
	}

	public boolean isKilled() {
		return this.killed;
	}

	/**
	 * Return whether the group has been started, and neither stopped nor killed.
	 */
	public boolean isServing() {
		return isRunning(Stage.SERVICE) && !this.killed;
	}

	public boolean hasReplica() {
		return this.settings.replica() != null;
	}

	/**
	 * Return the runtime of the local replica.
	 * @throws IllegalStateException in client mode
	 */
	public ReplicaRuntime replica() {
		Assert.state(hasReplica(), "This process is only a client of the group");
		return (ReplicaRuntime) this.runtime;
	}

	@Override
	public <E extends GroupExtension> Optional<E> extension(Class<E> type) {
		return this.extensions.stream().filter(type::isInstance).map(type::cast).findFirst();
	}

	public List<GroupExtension> extensions() {
		return List.copyOf(this.extensions);
	}

	@Override
	public boolean hasFullReplica() {
		return hasReplica() && !this.settings.isWitness();
	}

	@Override
	public boolean isWitness() {
		return this.settings.isWitness();
	}

	@Override
	public boolean isOnlyReplica() {
		return hasReplica() && this.settings.discovery() == null && this.settings.addresses().peers().size() == 1;
	}

	@Override
	public int maxCommandBytes() {
		return this.service.maxCommandBytes();
	}

	@Override
	public Worker newWorker(String name) {
		return new Worker(this.threads, name);
	}

	@Override
	public @Nullable String traceId() {
		return this.service.propagation().traceId();
	}

	public GroupSettings settings() {
		return this.settings;
	}

	@Override
	public ReplicatedMaps maps() {
		return this.maps;
	}

	public HandlerRegistry handlers() {
		return this.handlers;
	}

	public ServiceStateMachine service() {
		return this.service;
	}

	public VrTemplate template() {
		return this.calls.routed();
	}

	@Override
	public VrOperations operations() {
		return this.calls.routed();
	}

	public GroupCalls calls() {
		return this.calls;
	}

	public SeveralGroups groups() {
		return this.groups;
	}

	@Override
	public ManagedReplica managedReplica() {
		return new ManagedReplica(this.runtime);
	}

	public NodeRuntime node() {
		return this.runtime;
	}

	public GroupMonitor monitor() {
		return this.runtime.monitor();
	}

	public GroupThreads threads() {
		return this.threads;
	}

	public Time time() {
		return this.time;
	}

	/**
	 * Return the local replica's estimate of the time that the next command will see.
	 * @return the time in nanoseconds since the Unix epoch
	 */
	public long groupTimeNanos() {
		return this.timeShift.shift(this.time.wallClockNanos() + replica().report().clock().correctionNanos());
	}

	public TimeShift timeShift() {
		return this.timeShift;
	}

}
