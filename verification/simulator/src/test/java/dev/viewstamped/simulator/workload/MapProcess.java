package dev.viewstamped.simulator.workload;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadToken;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.idempotency.IdempotencyStore;
import dev.viewstamped.internal.feature.maintenance.Job;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.feature.maintenance.PendingJob;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.check.Convergence.Shortfall;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.MapChecker;
import dev.viewstamped.simulator.check.MapChecker.Execution;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.HostedService;
import dev.viewstamped.simulator.process.ProcessClient;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.workload.Items.Contents;
import dev.viewstamped.simulator.workload.Items.Index;
import dev.viewstamped.simulator.workload.Items.ListItems;
import dev.viewstamped.simulator.workload.Items.Pay;
import dev.viewstamped.simulator.workload.Items.Put;
import dev.viewstamped.simulator.workload.Items.Remove;
import dev.viewstamped.simulator.workload.Items.Retag;
import org.jspecify.annotations.Nullable;

/**
 * A process that runs {@link Items} on the production service. Its release may lack
 * either index. It calls the service, sends the batches of background work, and reports
 * what it sees to the {@link MapChecker}.
 */
final class MapProcess implements HostedService {

	private static final long MILLI = 1_000_000;

	/** Primaries change often, because each change may bring other indexes. */
	private static final int TICKS_PER_TRANSFER = 100;

	private static final int KEYS = 16;

	private static final int NAMES = 8;

	private static final int TAGS = 3;

	private static final int MAX_BATCH_ENTRIES = 3;

	private static final long MAX_TIME_TO_LIVE_NANOS = 1000 * MILLI;

	/** The interval at which the processes start to use a further idempotency key. */
	private static final long NANOS_PER_KEY = 150 * MILLI;

	/** The number of keys in use, which together last longer than the retention. */
	private static final int RECENT_KEYS = 8;

	private static final Map<String, Class<?>> COMMANDS = Map.of("Put", Put.class, "Retag", Retag.class, "Remove",
			Remove.class, "Pay", Pay.class, "vr.maps.batch", RunBatch.class);

	private final SimulatedReplica process;

	private final Cluster cluster;

	private final MapRun run;

	private final RandomGenerator random;

	private final Set<Index> declared = EnumSet.allOf(Index.class);

	private final ServiceReplica replica;

	private final ProcessClient client;

	private final VrOperations operations;

	private Future<?> batch = CompletableFuture.completedFuture(null);

	/** The payment to repeat, because its outcome is unknown. */
	private @Nullable Pay unknown;

	MapProcess(SimulatedReplica process, Cluster cluster) {
		this.process = process;
		this.cluster = cluster;
		this.run = cluster.maps();
		this.random = new SplittableRandom(
				cluster.options().seed() * 61 + process.memberId() * 1000L + process.incarnation());
		this.declared.removeIf((index) -> this.random.nextInt(3) == 0);
		int level = cluster.releases().of(process.memberId()).level();
		this.replica = ServiceReplica.withRetention(MapChecker.RETENTION,
				(created) -> List.of(new Items(created.maps(), this.declared, level),
						new MaintenanceCommands(created.maps(), Long.MAX_VALUE, process.clock()::monotonicNanos)));
		this.client = new ProcessClient(process, cluster.events());
		this.operations = this.replica.template(this.client, Duration.ofNanos(cluster.options().requestTimeoutNanos()));
		this.run.started(process.memberId(), this);
		this.client.onEachTick(this::tick);
	}

	@Override
	public ServiceStateMachine service() {
		return this.replica.service();
	}

	private void tick() {
		if (this.process.localClient() == null) {
			return;
		}
		maintain();
		if (this.run.isStopped()) {
			return;
		}
		if (this.client.isPrimary() && this.random.nextInt(TICKS_PER_TRANSFER) == 0) {
			this.process.transferLeadership();
		}
		switch (this.random.nextInt(50)) {
			case 0, 1, 2 -> this.operations.submit(nextPut());
			case 3 -> this.operations.submit((this.random.nextInt(4) == 0) ? new Remove(this.random.nextInt(KEYS))
					: new Retag(this.random.nextInt(KEYS), nextTags()));
			case 4, 5 -> pay();
			case 6 -> query();
			case 7, 8 -> inspect();
			default -> {
			}
		}
	}

	/**
	 * Send a small batch of a job that is due. Now and then a backup does so too, as a
	 * deposed primary would.
	 */
	private void maintain() {
		boolean turn = this.client.isPrimary() ? this.random.nextInt(4) == 0
				: !this.run.isStopped() && this.random.nextInt(100) == 0;
		if (turn && this.batch.isDone()) {
			List<Job> due = PendingJob.in(service().view(), this.replica.maps())
				.stream()
				.filter((pending) -> pending.dueNanos() <= this.client.wallClockNanos())
				.map(PendingJob::job)
				.toList();
			if (!due.isEmpty()) {
				this.batch = this.operations.submit(new RunBatch(due.get(this.random.nextInt(due.size())),
						1 + this.random.nextInt(MAX_BATCH_ENTRIES)));
			}
		}
	}

	/**
	 * Permanent items never share a name, so that each duplicate eventually expires and
	 * the unique index can be completed. A time to live of a few nanoseconds ends exactly
	 * at one of the next entries if the primary's clock is behind the log.
	 */
	private Put nextPut() {
		int key = this.random.nextInt(KEYS);
		if (this.random.nextInt(3) == 0) {
			return new Put(key, (key < NAMES) ? key : null, nextTags(), 0);
		}
		return new Put(key, this.random.nextBoolean() ? this.random.nextInt(NAMES) : null, nextTags(),
				1 + this.random.nextLong((this.random.nextInt(8) == 0) ? 2 : MAX_TIME_TO_LIVE_NANOS));
	}

	private List<Integer> nextTags() {
		return IntStream.range(0, TAGS).filter((tag) -> this.random.nextBoolean()).boxed().toList();
	}

	/**
	 * Pay with a key that other processes use too, and with so little patience that many
	 * outcomes are unknown.
	 */
	private void pay() {
		boolean retry = this.unknown != null;
		Pay command = (this.unknown != null) ? this.unknown
				: new Pay("p" + (this.cluster.events().nowNanos() / NANOS_PER_KEY - this.random.nextInt(RECENT_KEYS)));
		this.unknown = null;
		for (int calls = 1 + this.random.nextInt(2); calls > 0; calls--) {
			this.operations.submit(command, Duration.ofMillis(1L << this.random.nextInt(10)))
				.whenComplete((result, failure) -> {
					if (result != null) {
						ReadToken token = ReadToken.parse(result.token());
						this.run.check(token.groupId(),
								(checker) -> checker.received(token.opNumber(), result.value(), retry));
					}
					else if (failure instanceof CommandOutcomeUnknownException) {
						this.unknown = command;
					}
				});
		}
	}

	private void query() {
		ReadOptions options = this.random.nextBoolean() ? ReadOptions.linearizable() : ReadOptions.stale();
		this.operations.submitQuery(new ListItems(), options).whenComplete((result, failure) -> {
			if (result != null) {
				this.run.check(ReadToken.parse(result.token()).groupId(),
						(checker) -> checker.read(result.opNumber(), result.value()));
			}
			else if (failure instanceof CommandFailedException) {
				this.cluster.events().after(0, () -> {
					throw new InvariantViolation("NO-HANDLER-FAILURE", "a query failed with " + failure);
				});
			}
		});
	}

	/**
	 * Check the applied state of this replica, even if it would not answer a client now.
	 */
	private void inspect() {
		ReplicaReport report = this.process.cachedReport();
		if (report.status() != Status.STOPPED) {
			Contents contents = contents();
			this.run.check(report.groupId(), (checker) -> checker.read(report.appliedNumber(), contents));
		}
	}

	private Contents contents() {
		PayloadMapper mapper = this.replica.mapper();
		return (Contents) Objects
			.requireNonNull(mapper.decodeResult(this.replica.read(this.replica.payload(new ListItems())),
					mapper.typeOf(HandlerKind.QUERY, ListItems.class)));
	}

	@Override
	public void restored() {
		this.cluster.events().after(0, () -> {
			if (this.client.isAlive()) {
				this.cluster.progress().count(Progress.Kind.RESTORED_MAP_READ, 1);
				inspect();
			}
		});
	}

	@Override
	public void executing(Invocation invocation, byte[] command) {
		PayloadMapper mapper = this.replica.mapper();
		Class<?> type = Objects.requireNonNull(COMMANDS.get(PayloadMapper.nameIn(command)));
		Object decoded = mapper.decode(command, mapper.typeOf(HandlerKind.COMMAND, type));
		ReplicaReport report = this.process.replica().report();
		Viewstamp viewstamp = new Viewstamp(report.configuration().epoch(), report.view(), invocation.opNumber());
		Execution execution = new Execution(decoded, invocation.versions(), this.declared);
		this.run.check(report.groupId(), (checker) -> checker.executed(viewstamp, execution));
	}

	@Override
	public void applied(Viewstamp viewstamp, long timestampNanos, WriteSet call) {
		this.run.applied(this.process, this.replica.mapper(), viewstamp, call);
	}

	/**
	 * Check the state of this process, and return the background work that it has yet to
	 * complete.
	 * @return the shortfall, or {@code null} if there is none
	 */
	@Nullable Shortfall shortfall() {
		ReplicaReport report = this.process.cachedReport();
		Versions agreed = report.membership().versions();
		Contents contents = contents();
		this.run.check(report.groupId(), (checker) -> checker.read(report.appliedNumber(), contents));
		long keys = service().view().tree(IdempotencyStore.MAP).size();
		if (contents.stored() != this.run.checker(report.groupId()).latest().permanent() || keys > 0) {
			return new Shortfall("L10-LIVENESS-EXPIRY", keys + " idempotency keys remain, and " + contents);
		}
		if (this.declared.stream().anyMatch((index) -> contents.keysIn(index) == null)) {
			return new Shortfall("L10-LIVENESS-INDEX",
					"the primary declares " + this.declared + ", but sees " + contents);
		}
		return (agreed.level() < Items.NEW_LEVEL || contents.migrated()) ? null
				: new Shortfall("L10-LIVENESS-MIGRATION", "the primary sees " + contents);
	}

}
