package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.EventPublisher;
import dev.viewstamped.internal.feature.idempotency.IdempotencySettings;
import dev.viewstamped.internal.feature.idempotency.IdempotencyStore;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.feature.maintenance.PendingJob;
import dev.viewstamped.internal.feature.timer.TimerDispatcher;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.MessageType;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.shard.ShardMember;
import dev.viewstamped.internal.shard.member.LocalShard;
import dev.viewstamped.internal.shard.model.ShardCodec;
import dev.viewstamped.internal.shard.routing.Router;
import dev.viewstamped.internal.shard.routing.ShardAdmin;
import dev.viewstamped.internal.shard.routing.Topology;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.template.CallRouter;
import dev.viewstamped.internal.template.CallValidator;
import dev.viewstamped.internal.template.VrTemplate;
import dev.viewstamped.simulator.workload.SimulatedOverflow;
import org.jspecify.annotations.Nullable;

/**
 * The production components of one process, put together as {@code ReplicaGroup} does,
 * but on simulated threads, clocks and links.
 */
final class Application {

	private static final long TICK_NANOS = ShardMember.TICK_INTERVAL.toNanos();

	private static final int TICKS_PER_BATCH = 5;

	private static final int MAX_BATCH_ENTRIES = 8;

	/** Shared by all runs, because analyzing the classes takes longer than a run. */
	private static final PayloadMapper MAPPER = new PayloadMapper();

	private static final ShardCodec.Mac MAC = (bytes) -> new byte[] { (byte) bytes.length };

	private final SimulatedProcess process;

	private final Duration timeout;

	private final RandomGenerator random;

	private final ReplicatedMaps maps = new ReplicatedMaps(MAPPER);

	private final ServiceStateMachine service;

	private final SimulatedLinks links;

	private final Topology topology;

	private final Router router;

	private final VrTemplate template;

	private final @Nullable MemberWork memberWork;

	/**
	 * Create the components.
	 * @param member the member that runs the process, or {@code null} for a client
	 */
	Application(Deployment deployment, SimulatedProcess process, @Nullable SimulatedMember member) {
		GroupsOptions options = deployment.options();
		LongSupplier nanoTime = process.clock()::monotonicNanos;
		this.process = process;
		this.timeout = options.requestTimeout();
		this.random = process.splitRandom();
		Release release = (member != null) ? member.group().release() : Release.LEDGER_ONLY;
		HandlerRegistry registry = new HandlerRegistry(MAPPER, member != null);
		this.service = new ServiceStateMachine(registry, MAPPER, this.maps,
				(member != null) ? member.group().number() : 0, release.maxCommandBytes(),
				new StateMaps(StandardLayout.DEFAULT, SimulatedOverflow.oldPages()), options.inlineHandlers(),
				Long.MAX_VALUE, nanoTime);
		this.service
			.onFatalError(() -> deployment.fail("NOT-STOPPED", "node " + process.node() + " asks for a restart"));
		Timers timers = Timers.plugInto(this.service);
		IdempotencyStore.plugInto(this.service, IdempotencySettings.DEFAULT);
		EventPublisher.plugInto(this.service);
		List<CandidateBean> beans = new ArrayList<>(release.beans().apply(this.maps));
		beans.add(CandidateBean.of("ledger", new Ledger(this.maps)));
		beans.add(CandidateBean.of("blobs", new Blobs(this.maps)));
		beans.add(CandidateBean.of("maintenance", new MaintenanceCommands(this.maps, Long.MAX_VALUE, nanoTime)));
		registry.register(beans);
		this.links = new SimulatedLinks(deployment, process, member);
		this.topology = new Topology(this.links, nanoTime);
		this.router = new Router(this.topology, this.links, (delay, task) -> process.after(delay.toNanos(), task),
				nanoTime, this.random, () -> {
				});
		this.template = new VrTemplate(
				new CallRouter(this.links.local().calls(), this.links.local().calls(), this.router, () -> true), MAPPER,
				registry, this.service::isHandling, this.timeout, GroupsOptions.MAX_COMMAND_BYTES, CallValidator.NONE,
				(command, outcome, nanos) -> {
				}, this.service.propagation(), null);

		this.memberWork = (member != null) ? new MemberWork(member, timers, options.commandTimeout()) : null;
	}

	/**
	 * Start the threads. A client polls the groups less often, so that its routing is
	 * stale.
	 */
	void start() {
		MemberWork work = this.memberWork;
		this.topology.refresh();
		this.process.every(TICK_NANOS, () -> {
			this.links.tick();
			if (work != null) {
				work.tick();
			}
		});
		this.process.every(((work != null) ? 1 : 3) * Topology.TICK_INTERVAL.toNanos(), this.topology::tick);
	}

	SimulatedProcess process() {
		return this.process;
	}

	ServiceStateMachine service() {
		return this.service;
	}

	VrOperations operations() {
		return this.template;
	}

	Topology topology() {
		return this.topology;
	}

	SimulatedLinks links() {
		return this.links;
	}

	/**
	 * Tick a member, and return whether it needs the next tick soon.
	 */
	boolean needsTicks() {
		return Objects.requireNonNull(this.memberWork).groupMember.tick();
	}

	ShardAdmin admin() {
		return new ShardAdmin(this.topology, this.links, MAC);
	}

	/**
	 * Variant of {@link VrOperations#queryAll} that does not block.
	 */
	@SuppressWarnings("unchecked")
	<R> CompletableFuture<List<R>> queryAll(Query<R> query) {
		MessageType type = MAPPER.typeOf(HandlerKind.QUERY, query.getClass());
		return this.router.queryAll(MAPPER.encode(query.getClass().getSimpleName(), type, query), this.timeout)
			.thenApply((results) -> results.stream()
				.map((result) -> (R) Objects.requireNonNull(MAPPER.decodeResult(result, type)))
				.toList());
	}

	/**
	 * Variant of {@link VrOperations#queryAllInPages} that does not block.
	 */
	<R> CompletableFuture<List<R>> queryAllInPages(Query<R> query) {
		BitSet unread = new BitSet();
		unread.set(0, Partition.SLOTS);
		return readPages(query, unread, new ArrayList<>());
	}

	@SuppressWarnings("unchecked")
	private <R> CompletableFuture<List<R>> readPages(Query<R> query, BitSet unread, List<R> pages) {
		MessageType type = MAPPER.typeOf(HandlerKind.QUERY, query.getClass());
		return this.router.queryPage(MAPPER.encode(query.getClass().getSimpleName(), type, query), unread, this.timeout)
			.thenCompose((page) -> {
				pages.add((R) Objects.requireNonNull(MAPPER.decodeResult(page.result(), type)));
				unread.andNot(page.slots());
				return unread.isEmpty() ? CompletableFuture.completedFuture(pages) : readPages(query, unread, pages);
			});
	}

	/**
	 * Send a command to the local group, as a process with stale routing may.
	 * @return its result, or its {@link Deferral}
	 */
	CompletableFuture<?> submitLocally(Command<?> command) {
		MessageType type = MAPPER.typeOf(HandlerKind.COMMAND, command.getClass());
		return this.links.local()
			.calls()
			.submit(MAPPER.encode(command.getClass().getSimpleName(), type, command), this.timeout)
			.thenApply((reply) -> {
				Deferral deferral = Deferral.in(reply.result());
				return (deferral != null) ? deferral : MAPPER.decodeResult(reply.result(), type);
			});
	}

	void onLocalReply(ClientMessage reply) {
		this.links.local().onReply(0, reply);
	}

	/**
	 * What a member does besides serving requests: transactions, moves, timers, and the
	 * jobs of the maps.
	 */
	private final class MemberWork implements LocalShard {

		private final Application application = Application.this;

		private final SimulatedMember member;

		private final ShardMember groupMember;

		private final TimerDispatcher timers;

		private Future<?> batch = CompletableFuture.completedFuture(null);

		private long correctionNanos;

		MemberWork(SimulatedMember member, Timers scheduled, Duration commandTimeout) {
			this.member = member;
			this.groupMember = new ShardMember(service(), this, links(), topology(), MAC, commandTimeout,
					process().clock()::monotonicNanos, this.application.random);
			this.timers = new TimerDispatcher(links().local().calls(), this.application.timeout, this::isPrimary,
					this::groupTimeNanos);
			scheduled.onChanged(this.timers);
		}

		void tick() {
			if (this.member.report().status() == Status.STOPPED) {
				return;
			}
			this.member.onLoop(process(), this.groupMember::tick);
			if (isPrimary()) {
				this.timers.send();
				if (this.batch.isDone() && this.application.random.nextInt(TICKS_PER_BATCH) == 0) {
					sendBatch();
				}
			}
		}

		private void sendBatch() {
			this.correctionNanos = this.member.replica().report().statistics().clock().correctionNanos();
			long nowNanos = groupTimeNanos();
			List<PendingJob> due = PendingJob.in(service().view(), this.application.maps)
				.stream()
				.filter((job) -> job.dueNanos() <= nowNanos)
				.toList();
			if (!due.isEmpty()) {
				RandomGenerator random = this.application.random;
				this.batch = operations().submit(
						new RunBatch(due.get(random.nextInt(due.size())).job(), 1 + random.nextInt(MAX_BATCH_ENTRIES)));
			}
		}

		private long groupTimeNanos() {
			return process().clock().wallClockNanos() + this.correctionNanos;
		}

		@Override
		public int number() {
			return this.member.group().number();
		}

		@Override
		public @Nullable UUID id() {
			return process().isAlive() ? this.member.groupId() : null;
		}

		@Override
		public boolean isPrimary() {
			return this.member.isPrimary();
		}

		@Override
		public List<String> addresses() {
			return this.member.group().members().stream().map(SimulatedMember::address).toList();
		}

		@Override
		public void execute(Runnable task) {
			process().after(0, () -> this.member.onLoop(process(), task));
		}

		@Override
		public void stop(String reason) {
			this.member.replica().stop(new Condition.GroupReplaced(reason));
		}

	}

}
