package dev.viewstamped.internal.feature.maintenance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RecordFailure;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.handler.failure.FailureTranslator;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Sends the batches of the pending maintenance jobs while the local replica is the
 * primary, and adapts their size. Not thread-safe.
 * <p>
 * A failed index build is retried periodically, because the application may fix the
 * offending map entry. A failed migration is retried only by the next primary, which may
 * run a fixed release. A job that the state quota refuses is always retried.
 */
final class JobRunner {

	private static final Log logger = NonBlockingLog.of(JobRunner.class);

	private static final int INITIAL_ENTRIES = 16;

	private static final int MAX_ENTRIES = 1024;

	private static final int MAX_EXTRA_BATCHES = 64;

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long MAX_RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

	/**
	 * The pause after a batch without entries, which means that the job was not due yet.
	 */
	private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** The failure codes that a smaller batch may avoid. */
	private static final Set<String> OVERSIZED = Set.of(FailureTranslator.CALLER_TIMEOUT, "changes-too-large");

	private final VrOperations operations;

	private final LongSupplier wallClockNanos;

	private final Map<Job, Attempts> attempts = new HashMap<>();

	private final JobLog log = new JobLog();

	private final AtomicLong batches = new AtomicLong();

	private volatile int extraBatches;

	JobRunner(VrOperations operations, LongSupplier wallClockNanos) {
		this.operations = operations;
		this.wallClockNanos = wallClockNanos;
	}

	/**
	 * Forget all attempts, because the local replica is no longer the primary.
	 */
	void reset() {
		this.attempts.clear();
		this.log.reset();
	}

	/** Return how many batches of builds and migrations were sent. Any thread may ask. */
	long batches() {
		return this.batches.get();
	}

	/**
	 * Return the most extra batches that a job sent in the last round. Any thread may
	 * ask.
	 */
	int extraBatches() {
		return this.extraBatches;
	}

	/**
	 * Return when a job may send its next batch, or {@link Long#MAX_VALUE} if it has
	 * stopped.
	 */
	long dueNanos(PendingJob pending) {
		Attempts known = this.attempts.get(pending.job());
		if (known == null) {
			return pending.dueNanos();
		}
		if (pending.failed() && known.stopped) {
			return Long.MAX_VALUE;
		}
		if (this.wallClockNanos.getAsLong() < known.lastNanos) {
			// The clock was set back, so ignore the retry delay, which would last too
			// long
			return pending.dueNanos();
		}
		return Math.max(pending.failed() ? known.lastNanos + RETRY_NANOS : pending.dueNanos(), known.notBeforeNanos);
	}

	/**
	 * Send one batch of each job that is due, and wait for it.
	 * @return whether any job was due
	 */
	boolean runDue(List<PendingJob> jobs) {
		this.log.update(jobs, this.wallClockNanos.getAsLong());
		this.extraBatches = 0;
		boolean any = false;
		for (PendingJob pending : jobs) {
			if (dueNanos(pending) <= this.wallClockNanos.getAsLong()) {
				run(pending, this.attempts.computeIfAbsent(pending.job(), (_) -> new Attempts()));
				any = true;
			}
		}
		return any;
	}

	private void run(PendingJob pending, Attempts known) {
		known.stopped = false;
		long pauseNanos = RETRY_NANOS;
		try {
			pauseNanos = runBatch(pending, known);
		}
		catch (VrException ex) {
			logger.debug("The %s is retried, because the group did not complete a batch".formatted(pending.job()), ex);
		}
		known.lastNanos = this.wallClockNanos.getAsLong();
		known.notBeforeNanos = (pauseNanos > 0) ? known.lastNanos + pauseNanos : 0;
	}

	/**
	 * Run one batch of a job, and return how long to wait before the next, in
	 * nanoseconds.
	 */
	private long runBatch(PendingJob pending, Attempts known) {
		Job job = pending.job();
		this.batches.addAndGet((job.kind() != Job.Kind.EXPIRY) ? 1 : 0);
		try {
			RunBatch batch = new RunBatch(job, known.maxEntries);
			int entries = (job.kind() == Job.Kind.EXPIRY) ? removeExpired(batch, pending, known)
					: this.operations.execute(batch);
			known.maxEntries = Math.min(MAX_ENTRIES, Math.max(known.maxEntries, 2 * entries));
			known.problem = null;
			known.backoffNanos = 0;
			return (entries == RunBatch.BLOCKED || (entries == 0 && job.kind() == Job.Kind.EXPIRY)) ? IDLE_NANOS : 0;
		}
		catch (CommandFailedException ex) {
			if (OVERSIZED.contains(ex.getCode()) && known.maxEntries > 1) {
				known.maxEntries = Math.max(1, known.maxEntries / INITIAL_ENTRIES);
				return 0;
			}
			if (known.isNewProblem(ex)) {
				logger.error(
						"The %s has stopped, and its last batch changed nothing. %s".formatted(job, ex.getMessage()));
			}
			recordFailure(job, ex);
			// A migration that timed out may only have waited for something
			known.stopped = job.kind() == Job.Kind.MIGRATION && !FailureTranslator.CALLER_TIMEOUT.equals(ex.getCode());
			// Back off, because each attempt is logged and may hold up other commands
			known.backoffNanos = Math.clamp(2 * known.backoffNanos, RETRY_NANOS, MAX_RETRY_NANOS);
			return known.stopped ? RETRY_NANOS : known.backoffNanos;
		}
		catch (CommandRejectedException ex) {
			if (ex.getReason() == CommandRejectedException.Reason.STATE_FULL && ex.isRetryable()) {
				// The changes of the batch may not fit into the outbox even when it is
				// empty
				known.maxEntries = Math.max(1, known.maxEntries / 2);
			}
			boolean isNew = ex.getReason() != CommandRejectedException.Reason.BUSY && known.isNewProblem(ex);
			if (isNew) {
				logger.warn("The %s is delayed. %s".formatted(job, ex.getMessage()));
			}
			if (ex.getReason() == CommandRejectedException.Reason.STATE_FULL && (isNew || !pending.failed())) {
				recordFailure(job, ex);
			}
			return RETRY_NANOS;
		}
	}

	/**
	 * Run a batch of removals, and return its number of entries. A batch waits for its
	 * turn like any command, so one at a time cannot keep up with many callers. If the
	 * last round left expired entries behind, extra batches are therefore sent along, for
	 * as many entries as have been added since. A backlog alone causes none.
	 */
	private int removeExpired(RunBatch batch, PendingJob pending, Attempts known) {
		boolean behind = known.removed > 0 && pending.dueNanos() <= known.removalNanos;
		long added = Math.max(0, pending.entries() - known.remaining);
		known.removalNanos = this.wallClockNanos.getAsLong();
		List<CompletableFuture<Integer>> extra = Stream.generate(() -> this.operations.submit(batch))
			.limit(behind ? Math.min(MAX_EXTRA_BATCHES, Math.round((double) added / known.removed)) : 0)
			// The last batch stands for all if they fail
			.map((result) -> result.thenApply(CommandResult::value).exceptionally((_) -> 0))
			.toList();
		this.extraBatches = Math.max(this.extraBatches, extra.size());
		// If the batch throws, this 0 keeps the next round from sending extra batches
		known.removed = 0;
		known.removed = this.operations.execute(batch);
		known.remaining = pending.entries() - known.removed - extra.stream().mapToInt(CompletableFuture::join).sum();
		return known.removed;
	}

	private void recordFailure(Job job, VrException failure) {
		this.operations.execute(new RecordFailure(job, String.valueOf(failure.getMessage())));
	}

	/**
	 * What this primary has learned from its attempts at a job.
	 */
	private static final class Attempts {

		private int maxEntries = INITIAL_ENTRIES;

		private long lastNanos;

		private long notBeforeNanos;

		private long backoffNanos;

		/** When the last round of removals began. */
		private long removalNanos;

		/** The entries that the last batch of that round removed. */
		private int removed;

		/** The entries with an expiry time that the round left, whether due or not. */
		private long remaining;

		/** Whether the job is a migration that failed, which this primary won't retry. */
		private boolean stopped;

		/** The kind of the last failure, kept so that repeats are not logged again. */
		private @Nullable Object problem;

		boolean isNewProblem(VrException ex) {
			Object last = this.problem;
			this.problem = (ex instanceof CommandRejectedException rejected) ? rejected.getReason() : ex.getClass();
			return this.problem != last;
		}

	}

}
