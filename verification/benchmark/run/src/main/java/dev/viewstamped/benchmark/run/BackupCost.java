package dev.viewstamped.benchmark.run;

import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.run.Trial.Figures;

/**
 * Measures the throughput of a group while its primary is being backed up, relative to
 * its throughput just before.
 */
final class BackupCost {

	static final String NAME = "backup";

	static final int TURNS = 4;

	static final long ENTRIES = 1_000_000;

	/** Long enough for a backup to go through all of its phases. */
	static final int SECONDS = 15;

	private static final int CLIENTS = 64;

	private static final double NANOS_PER_SECOND = 1e9;

	private BackupCost() {
	}

	static void measure(Options options, Figures figures) throws Exception {
		try (LargeGroup group = new LargeGroup(options, NAME, ENTRIES,
				"--management.endpoint.vr.access=unrestricted")) {
			group.fill();
			Endpoint primary = group.endpoint(group.find("primary"));
			// The first backup also warms up its code
			primary.downloadBackup();
			long start = System.nanoTime();
			figures.add("MB", primary.downloadBackup() / 1e6, Limit.NONE);
			figures.add("in an idle group, s", (System.nanoTime() - start) / NANOS_PER_SECOND, Limit.NONE);
			Cluster cluster = group.cluster();
			cluster.use(Trials.row(NAME, "ours.OperationsKv", "").place(Place.REPLICAS));
			cluster.burnIn(List.of(CLIENTS));
			for (int turn = 0; turn < TURNS; turn++) {
				LoadResult without = Trials.checkedLoad(cluster, CLIENTS, options.warmupSeconds(), SECONDS);
				LoadResult with = loadDuringBackups(cluster, primary, options.warmupSeconds());
				figures.add("without a backup, ops/s", without.throughput(), Limit.NONE);
				figures.add("relative throughput during a backup", with.throughput() / without.throughput(),
						Limit.NONE);
			}
		}
	}

	private static LoadResult loadDuringBackups(Cluster cluster, Endpoint source, int warmupSeconds) throws Exception {
		AtomicBoolean loading = new AtomicBoolean(true);
		FutureTask<Void> downloads = new FutureTask<>(() -> {
			while (loading.get()) {
				source.downloadBackup();
			}
			return null;
		});
		new Thread(downloads, "downloads").start();
		try {
			return Trials.checkedLoad(cluster, CLIENTS, warmupSeconds, SECONDS);
		}
		finally {
			loading.set(false);
			downloads.get();
		}
	}

}
