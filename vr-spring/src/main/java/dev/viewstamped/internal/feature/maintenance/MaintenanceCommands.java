package dev.viewstamped.internal.feature.maintenance;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.internal.handler.SelfPaced;
import dev.viewstamped.internal.handler.execution.JobContext;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.MapStatus.MigrationStatus;
import dev.viewstamped.internal.map.MapStatus.Phase;
import dev.viewstamped.internal.map.Migration;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.KeyRange;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.spi.HandlerRefusal;
import dev.viewstamped.internal.spi.InternalCommandContext;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Handles the commands that perform {@link Job jobs}. Each batch is an ordinary command
 * that records its progress together with its changes, so a job resumes exactly where it
 * stopped. The state decides what a batch does, so a surplus or late command is harmless.
 */
public final class MaintenanceCommands {

	private static final Log logger = NonBlockingLog.of(MaintenanceCommands.class);

	private static final Duration MAX_BATCH_TIME = Duration.ofMillis(10);

	/** A batch may use a tenth of the command timeout, leaving time to serialize it. */
	private static final int BATCHES_PER_TIME_LIMIT = 10;

	/**
	 * The time that a batch may take including the serialization of its changes, as a
	 * multiple of the time that its handler may take.
	 */
	private static final int TOTAL_TIME_FACTOR = 5;

	private static final int MAX_FAILURE_LENGTH = 1000;

	private final ReplicatedMaps maps;

	private final long maxBatchNanos;

	private final LongSupplier nanoTime;

	/**
	 * The maximum number of map entries in each job's next batch, estimated from the
	 * duration of its last batch. Checking the time within the handler is not enough,
	 * because indexes are updated only after the handler has returned.
	 */
	private final transient Map<Job, Integer> affordableEntries = new ConcurrentHashMap<>();

	public MaintenanceCommands(ReplicatedMaps maps, long commandTimeoutNanos, LongSupplier nanoTime) {
		this.maps = maps;
		this.maxBatchNanos = Math.min(MAX_BATCH_TIME.toNanos(), commandTimeoutNanos / BATCHES_PER_TIME_LIMIT);
		this.nanoTime = nanoTime;
	}

	@ReplicatedCommand
	int run(RunBatch command, CommandContext context) {
		Job job = command.job();
		TypedMap<?, ?> map = this.maps.find(job.map());
		UnitOfWork work = this.maps.handlers().forWriting(job.map());
		if (map == null) {
			return 0;
		}
		map.checkStoredForm(work);
		if (command.maxEntries() == RunBatch.RESTART) {
			InternalCommandContext.of(context).exemptFromQuota();
			setStatus(work, job, IndexStatus.of(Phase.STALE));
			return 1;
		}
		Batch batch = startBatch(
				Math.min(command.maxEntries(), this.affordableEntries.getOrDefault(job, Integer.MAX_VALUE)));
		switch (job.kind()) {
			case EXPIRY -> removeExpired(work, map, batch);
			case INDEX -> advanceIndex(work, map, job, batch, context);
			case MIGRATION -> migrate(work, job, batch, context.time());
		}
		if (batch.entries() > 0) {
			work.onWritten(
					() -> this.affordableEntries.put(job, batch.entriesWithin(TOTAL_TIME_FACTOR * this.maxBatchNanos)));
		}
		JobContext.of(context).reserve(job, batch.awaited());
		return batch.isBlocked() ? RunBatch.BLOCKED : batch.entries();
	}

	Batch startBatch(int maxEntries) {
		return new Batch(maxEntries, this.maxBatchNanos, this.nanoTime);
	}

	private static void removeExpired(UnitOfWork work, TypedMap<?, ?> map, Batch batch) {
		Tree entries = work.tree(map.name());
		Ownership ownership = work.ownership();
		// Updating the indexes takes longer for a large value, and a feed stores it
		boolean countsValues = !map.indexes().isEmpty() || work.observer() != null;
		work.expiry(map).forEachExpired((key) -> {
			Partition partition = map.partitionAt(key);
			if (ownership.isForeign(partition) || ownership.isLocked(partition)) {
				return true;
			}
			byte[] value = countsValues ? entries.get(key) : null;
			boolean added = batch.tryAdd(key.length + ((value != null) ? value.length : 0));
			if (added) {
				work.remove(map, key);
			}
			return added;
		});
	}

	private static void advanceIndex(UnitOfWork work, TypedMap<?, ?> map, Job job, Batch batch,
			CommandContext context) {
		MapIndex<?, ?, ?> index = map.indexStoredIn(job.name());
		IndexStatus status = map.status(work).indexes().get(job.name());
		if (status == null || status.phase() == Phase.STALE) {
			// Use the quota's reserve, so that the index build can start even if the
			// state is full, and can then report that as its failure
			InternalCommandContext.of(context).useQuotaReserve();
			if (removeAll(work, job.name(), map.isPartitioned(), batch)) {
				setStatus(work, job, (index != null)
						? IndexStatus.of((work.tree(job.map()).size() > 0) ? Phase.BUILDING : Phase.COMPLETE) : null);
			}
		}
		else if (index != null && status.phase() == Phase.BUILDING) {
			IndexStatus next = build(work, index, status, batch);
			if (next.failure() != null && !next.failure().equals(status.failure())) {
				logger.error("The %s has stopped, and continues when the entry is fixed or removed. %s".formatted(job,
						next.failure()));
			}
			work.trees().setStatus(job.map(), map.status(work).withIndex(job.name(), next));
		}
	}

	/**
	 * Remove as many entries from a tree as the batch allows.
	 * @return whether the tree is empty afterwards
	 */
	static boolean removeAll(UnitOfWork work, String tree, boolean partitioned, Batch batch) {
		Ownership ownership = work.ownership();
		for (Cursor cursor = KeyRange.ALL.cursor(work.tree(tree)); cursor.next();) {
			byte[] key = cursor.key();
			// The keys of an index begin with one byte that is not part of the partition
			if (batch.endsAt(ownership, partitioned ? Partition.at(key, 1) : null) || !batch.tryAdd(key.length)) {
				return false;
			}
			work.trees().tree(tree).change(key, cursor.value(), null);
		}
		return true;
	}

	private static IndexStatus build(UnitOfWork work, MapIndex<?, ?, ?> index, IndexStatus status, Batch batch) {
		Cursor cursor = KeyRange.ALL.afterPosition(status.position()).cursor(work.tree(index.map().name()));
		byte[] last = null;
		long processed = status.processed();
		Ownership ownership = work.ownership();
		for (; cursor.next(); processed++) {
			byte[] key = cursor.key();
			byte[] value = cursor.value();
			if (batch.endsAt(ownership, index.map().partitionAt(key)) || !batch.tryAdd(key.length + value.length)) {
				return new IndexStatus(Phase.BUILDING, positionOr(last, status.position()), processed, null);
			}
			try {
				index.add(work, key, value);
			}
			catch (RuntimeException ex) {
				String failure = (ex instanceof UniqueIndexViolationException) ? String.valueOf(ex.getMessage())
						: describe(index.map(), key, ex);
				return new IndexStatus(Phase.BUILDING, positionOr(last, status.position()), processed,
						truncate(failure));
			}
			last = key;
		}
		return new IndexStatus(Phase.COMPLETE, null, processed, null);
	}

	private void migrate(UnitOfWork work, Job job, Batch batch, Instant now) {
		Migration<?, ?> migration = ifNext(work, job);
		if (migration == null) {
			return;
		}
		if (migration.awaitsTransaction(work)) {
			batch.block();
			return;
		}
		MigrationStatus status = statusOf(work, migration, now);
		Cursor cursor = KeyRange.ALL.afterPosition(status.position()).cursor(work.tree(job.map()));
		Ownership ownership = work.ownership();
		byte[] last = null;
		boolean more = cursor.next();
		for (; more; more = cursor.next()) {
			Partition partition = migration.map().partitionAt(cursor.key());
			if (batch.endsAt(ownership, partition) || !batch.tryAdd(cursor.key().length + cursor.value().length)) {
				break;
			}
			last = cursor.key();
			try {
				// Skip another group's entries, which that group migrates itself
				if (!ownership.isForeign(partition)) {
					migration.apply(work, last);
				}
			}
			catch (HandlerRefusal ex) {
				throw ex;
			}
			catch (RuntimeException ex) {
				throw new IllegalStateException(describe(migration.map(), last, ex), ex);
			}
		}
		setStatus(work, job, new MigrationStatus(migration.level(), more ? positionOr(last, status.position()) : null,
				status.processed() + batch.entries(), status.startedAt(), more ? null : now, null));
	}

	@ReplicatedCommand
	void record(RecordFailure command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		Job job = command.job();
		TypedMap<?, ?> map = this.maps.find(job.map());
		UnitOfWork work = this.maps.handlers().forWriting(job.map());
		String failure = truncate(command.failure());
		IndexStatus index = (map != null && job.kind() == Job.Kind.INDEX) ? map.status(work).indexes().get(job.name())
				: null;
		if (index != null && index.phase() == Phase.BUILDING) {
			setStatus(work, job, new IndexStatus(index.phase(), index.position(), index.processed(), failure));
		}
		Migration<?, ?> migration = ifNext(work, job);
		if (migration != null) {
			MigrationStatus status = statusOf(work, migration, context.time());
			setStatus(work, job, new MigrationStatus(status.level(), status.position(), status.processed(),
					status.startedAt(), null, failure));
		}
	}

	/**
	 * Return the migration that a job stands for, or {@code null} unless it is the next
	 * migration to run.
	 */
	private @Nullable Migration<?, ?> ifNext(UnitOfWork work, Job job) {
		Migration<?, ?> next = PendingJob.nextMigration(work, this.maps);
		return (next != null && job.equals(new Job(Job.Kind.MIGRATION, next.map().name(), next.name()))) ? next : null;
	}

	private static @Nullable String positionOr(byte @Nullable [] lastKey, @Nullable String previous) {
		return (lastKey != null) ? KeyRange.position(lastKey) : previous;
	}

	private static MigrationStatus statusOf(UnitOfWork work, Migration<?, ?> migration, Instant now) {
		MigrationStatus status = migration.status(work);
		return (status != null) ? status : new MigrationStatus(migration.level(), null, 0, now, null, null);
	}

	private static void setStatus(UnitOfWork work, Job job, @Nullable IndexStatus index) {
		work.trees().updateStatus(job.map(), (status) -> status.withIndex(job.name(), index));
	}

	private static void setStatus(UnitOfWork work, Job job, MigrationStatus migration) {
		work.trees().updateStatus(job.map(), (status) -> status.withMigration(job.name(), migration));
	}

	private static String describe(TypedMap<?, ?> map, byte[] key, RuntimeException ex) {
		return "The entry with the key '%s' caused %s".formatted(UserText.of(map.keyCodec().decode(key)), ex);
	}

	private static String truncate(String failure) {
		return failure.codePoints()
			.limit(MAX_FAILURE_LENGTH)
			.collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
			.toString();
	}

	/**
	 * Performs the next batch of a job, and returns the number of map entries processed.
	 */
	@ReplicatedName("vr.maps.batch")
	public record RunBatch(Job job, int maxEntries) implements Command<Integer>, SelfPaced {

		/** The result of a batch that had to stop because a partition is locked. */
		static final int BLOCKED = -1;

		/**
		 * The size of a batch that discards an index, so that it is built again. Its
		 * result is 0 if the primary's release does not know it, and has done nothing.
		 */
		static final int RESTART = -1;

	}

	/**
	 * Records why a batch of a job failed, which the failed command itself could not do.
	 */
	@ReplicatedName("vr.maps.failure")
	public record RecordFailure(Job job, String failure) implements Command<Void> {
	}

}
