package dev.viewstamped.internal.feature.maintenance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapIndex;
import dev.viewstamped.internal.map.MapStatus.IndexStatus;
import dev.viewstamped.internal.map.MapStatus.MigrationStatus;
import dev.viewstamped.internal.map.MapStatus.Phase;
import dev.viewstamped.internal.map.Migration;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import org.jspecify.annotations.Nullable;

/**
 * A job that has work to do, according to the replicated state.
 *
 * @param job the job
 * @param dueNanos the replicated time from which it has work, in nanoseconds since the
 * Unix epoch
 * @param failed whether the state records that its last batch failed
 * @param processed the number of entries that a build or a migration has passed
 * @param entries the number of entries that it must pass or that have an expiry time, or
 * 0 for any other job
 */
public record PendingJob(Job job, long dueNanos, boolean failed, long processed, long entries) {

	/**
	 * Return the jobs that this release can perform on a state.
	 */
	public static List<PendingJob> in(StateView state, ReplicatedMaps maps) {
		List<PendingJob> jobs = new ArrayList<>();
		for (TypedMap<?, ?> map : maps.all()) {
			if (map.missingMigration(state) != null || map.keyProblem(state) != null || map.isRefused()) {
				continue;
			}
			ExpiryTimes expiry = state.expiry(map);
			long expiryNanos = expiry.firstNanos();
			if (expiryNanos != ExpiryTimes.NEVER) {
				jobs.add(new PendingJob(new Job(Job.Kind.EXPIRY, map.name(), ""), expiryNanos, false, 0,
						expiry.count()));
			}
			addIndexes(map, map.status(state).indexes(), state.tree(map.name()).size(), jobs);
		}
		Migration<?, ?> migration = nextMigration(state, maps);
		if (migration != null) {
			MigrationStatus status = migration.status(state);
			jobs.add(new PendingJob(new Job(Job.Kind.MIGRATION, migration.map().name(), migration.name()), 0,
					status != null && status.failure() != null, (status != null) ? status.processed() : 0,
					state.tree(migration.map().name()).size()));
		}
		return jobs;
	}

	private static void addIndexes(TypedMap<?, ?> map, Map<String, IndexStatus> statuses, long entries,
			List<PendingJob> jobs) {
		for (MapIndex<?, ?, ?> index : map.indexes()) {
			IndexStatus status = statuses.get(index.treeName());
			if (status == null || status.phase() != Phase.COMPLETE) {
				jobs.add(new PendingJob(new Job(Job.Kind.INDEX, map.name(), index.treeName()), 0,
						status != null && status.failure() != null, (status != null) ? status.processed() : 0,
						entries));
			}
		}
		// Remove indexes that have missed changes even if this release does not declare
		// them, because no release can use their contents
		statuses.forEach((tree, status) -> {
			if (status.phase() == Phase.STALE && map.indexStoredIn(tree) == null) {
				jobs.add(new PendingJob(new Job(Job.Kind.INDEX, map.name(), tree), 0, false, 0, 0));
			}
		});
	}

	/**
	 * Return the first migration that is not complete, if it can run.
	 */
	static @Nullable Migration<?, ?> nextMigration(StateView state, ReplicatedMaps maps) {
		for (Migration<?, ?> migration : maps.migrations()) {
			if (!migration.isComplete(state)) {
				return (migration.mayRun(state) && !migration.isMissing(state)
						&& migration.map().keyProblem(state) == null && !migration.map().isRefused()) ? migration
								: null;
			}
		}
		return null;
	}

}
