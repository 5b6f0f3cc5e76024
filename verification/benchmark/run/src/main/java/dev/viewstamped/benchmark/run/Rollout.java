package dev.viewstamped.benchmark.run;

import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.run.LargeGroup.Taken;

/**
 * What a large state adds to the start of a replica that fetches it over a network.
 *
 * @param first the restart that follows the loading of the state at once
 * @param second the restart after that
 * @param empty a restart without the state
 */
record Rollout(Taken first, Taken second, Taken empty) {

	static final String NAME = "rollout";

	static final int ENTRIES = 2_000_000;

	static final int ROUND_TRIP_MICROS = 2000;

	/** No cluster uses these ports, of which the relay keeps one until the run ends. */
	private static final int REDIS_PORT_OFFSET = 190;

	static Rollout measure(Options options) throws Exception {
		try (Cluster cluster = new Cluster(
				Trials.row(NAME, "", 2).flags("-D" + Settings.ROUND_TRIP + "=" + ROUND_TRIP_MICROS), options)) {
			LargeGroup group = new LargeGroup(cluster);
			// The compilers of the other processes slow the first restart down
			group.restartBackup();
			Taken empty = group.restartBackup();
			group.fill(ENTRIES);
			return new Rollout(group.restartBackup(), group.restartBackup(), empty);
		}
	}

	/**
	 * Measure this library and Redis in turns.
	 */
	static void compare(Options options, Results results) throws Exception {
		Series series = new Series(NAME, ShopRows.REFERENCE, 0);
		try (RedisPair redis = new RedisPair(options.port() + REDIS_PORT_OFFSET, options.data())) {
			for (int round = 1; round <= options.rounds(); round++) {
				results.add(series, round, Metric.SYNCHRONIZATION, redis.synchronize(RedisPair.DEFAULT_DELAY_SECONDS));
				results.add(series.withRow("redis-without-delay"), round, Metric.SYNCHRONIZATION, redis.synchronize(0));
				Rollout ours = measure(options);
				results.add(series.withRow("ours-after-writing"), round, Metric.SYNCHRONIZATION,
						ours.addedSeconds(ours.first));
				results.add(series.withRow(ShopRows.OURS), round, Metric.SYNCHRONIZATION,
						ours.addedSeconds(ours.second));
			}
		}
	}

	double addedSeconds(Taken restart) {
		return restart.seconds() - this.empty.seconds();
	}

}
