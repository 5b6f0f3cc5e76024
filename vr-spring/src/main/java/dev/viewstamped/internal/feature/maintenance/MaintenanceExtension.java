package dev.viewstamped.internal.feature.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Adds the background work on maps to a group. On the primary, a thread looks for pending
 * jobs whenever the state may call for a new one. While other commands arrive, it pauses
 * between batches for as long as they took, so that those commands retain at least half
 * of the primary's time. Extra batches, which only remove as many entries as those
 * commands add, earn no pause.
 */
public final class MaintenanceExtension implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(MaintenanceExtension.class);

	private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/**
	 * The longest sleep, which determines how quickly a change of the clock is noticed.
	 */
	private static final long MAX_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final ServiceStateMachine service;

	private final GroupSettings.@Nullable LocalReplica replica;

	private final VrOperations operations;

	private final GroupMonitor monitor;

	private final LongSupplier groupTimeNanos;

	private final List<Object> handlers;

	private final JobRunner runner;

	private final Worker worker;

	private List<PendingJob> jobs = List.of();

	/** Whether the state has changed, so that {@link #jobs} must be computed again. */
	private volatile boolean outdated = true;

	/** The earliest expiry time in {@link #jobs}. */
	private volatile long expiryNanos = ExpiryTimes.NEVER;

	/** The commands besides builds and migrations, up to the last round of batches. */
	private long otherCommands;

	private volatile boolean paused;

	public MaintenanceExtension(ServiceStateMachine service, GroupSettings.@Nullable LocalReplica replica,
			VrOperations operations, GroupMonitor monitor, LongSupplier groupTimeNanos, GroupThreads threads) {
		this.service = service;
		this.replica = replica;
		this.operations = operations;
		this.monitor = monitor;
		this.groupTimeNanos = groupTimeNanos;
		this.worker = new Worker(threads, "maintenance");
		this.runner = new JobRunner(operations, groupTimeNanos);
		long timeoutNanos = (replica != null) ? replica.options().limits().commandTimeoutNanos() : Long.MAX_VALUE;
		MaintenanceCommands commands = new MaintenanceCommands(service.maps(), timeoutNanos, System::nanoTime);
		this.handlers = List.of(commands, new DropCommands(service.maps(), commands), new MapQueries(service.maps()),
				new CorrectionCommands(service.maps()));
	}

	@Override
	public List<Object> handlers() {
		return this.handlers;
	}

	@Override
	public void register(List<CandidateBean> beans) {
		if (this.replica == null) {
			return;
		}
		int level = this.replica.options().upgrades().build().newest().level();
		this.service.maps()
			.migrations()
			.stream()
			.filter((migration) -> migration.level() > level)
			.forEach((migration) -> logger.warn("The %s will not run until you raise vr.application.level from %s to %s"
				.formatted(migration, level, migration.level())));
		ChangeFeed changes = this.service.changes();
		changes.onReplaced(this::wake);
		changes.watch(MapStatus.MAP, (_) -> wake());
		changes.watch(PartitionedMaps.LEVEL, (_) -> wake());
		for (TypedMap<?, ?> map : this.service.maps().all()) {
			changes.watch(ExpiryTimes.treeName(map.name()), (key) -> {
				if (ExpiryTimes.timeAt(key) < this.expiryNanos) {
					wake();
				}
			});
		}
	}

	private void wake() {
		if (!this.outdated) {
			this.outdated = true;
			this.worker.unpark();
		}
	}

	@Override
	public void start() {
		if (this.replica != null) {
			this.worker.startRepeating(this::maintain);
			// Wake up on status changes, so that a new primary starts the jobs at once
			this.monitor.addListener((_) -> this.worker.unpark());
		}
	}

	@Override
	public void setPaused(boolean paused) {
		this.paused = paused;
		this.worker.unpark();
	}

	@Override
	public void stop() {
		this.worker.stop();
	}

	private Duration maintain() {
		long batchesBefore = this.runner.batches();
		long startNanos = System.nanoTime();
		try {
			// Do not sleep if the job list must be recomputed: runDue blocks, and so may
			// have consumed the unpark that announced the change
			if (!runDue() && !(this.outdated && !this.paused && this.monitor.status().isPrimary())) {
				LockSupport.parkNanos(Math.min(MAX_SLEEP_NANOS, nextAttemptNanos() - this.groupTimeNanos.getAsLong()));
				startNanos = System.nanoTime();
			}
		}
		catch (VrException ex) {
			logger.debug("The state cannot be read at the moment", ex);
			return retryLater();
		}
		catch (RuntimeException ex) {
			logger.error("Failed to maintain the replicated maps. Retrying", ex);
			return retryLater();
		}
		long othersBefore = this.otherCommands;
		this.otherCommands = this.service.executions() - this.runner.batches();
		if (this.runner.batches() > batchesBefore && this.otherCommands == othersBefore) {
			return Duration.ZERO;
		}
		// Pause as long as the work took, which also throttles frequent wake-ups
		long workNanos = (System.nanoTime() - startNanos) / (1 + this.runner.extraBatches());
		return Duration.ofMillis(1 + TimeUnit.NANOSECONDS.toMillis(Math.min(workNanos, MAX_PAUSE_NANOS)));
	}

	private Duration retryLater() {
		this.outdated = true;
		return Duration.ofNanos(MAX_PAUSE_NANOS);
	}

	/**
	 * Run one batch of each job that is due, if the local replica is the primary.
	 * @return whether any job was due
	 */
	public synchronized boolean runDue() {
		findJobs();
		boolean ran = this.runner.runDue(this.jobs);
		if (ran) {
			this.outdated = true;
		}
		return ran;
	}

	/**
	 * Return when the next batch of a job that has not failed is due.
	 * @return the time in nanoseconds since the Unix epoch, or {@link Long#MAX_VALUE} for
	 * never
	 */
	public synchronized long dueNanos() {
		findJobs();
		return earliest(this.jobs.stream().filter((pending) -> !pending.failed()));
	}

	/**
	 * Forget the jobs and when they were attempted.
	 */
	public synchronized void reset() {
		this.outdated = true;
		this.jobs = List.of();
		this.runner.reset();
	}

	private void findJobs() {
		if (this.paused || !this.monitor.status().isPrimary()) {
			reset();
			return;
		}
		if (this.outdated) {
			this.expiryNanos = ExpiryTimes.NEVER;
			this.outdated = false;
			ReplicatedMaps maps = this.service.maps();
			this.jobs = List.of();
			this.jobs = this.operations.read(ReadOptions.stale(),
					() -> PendingJob.in(maps.handlers().forReading(MapStatus.MAP), maps));
			this.expiryNanos = this.jobs.stream()
				.filter((pending) -> pending.job().kind() == Job.Kind.EXPIRY)
				.mapToLong(PendingJob::dueNanos)
				.min()
				.orElse(ExpiryTimes.NEVER);
		}
	}

	/**
	 * Return when the next job is due, as of the last call to {@link #runDue()}.
	 * @return the time in nanoseconds since the Unix epoch, or {@link Long#MAX_VALUE} if
	 * no job is pending
	 */
	private synchronized long nextAttemptNanos() {
		return earliest(this.jobs.stream());
	}

	private long earliest(Stream<PendingJob> pending) {
		return pending.mapToLong(this.runner::dueNanos).min().orElse(Long.MAX_VALUE);
	}

}
