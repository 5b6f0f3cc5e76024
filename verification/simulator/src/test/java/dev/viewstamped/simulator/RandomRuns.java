package dev.viewstamped.simulator;

import org.jspecify.annotations.Nullable;

/**
 * Performs random runs in sequence until one fails.
 */
public final class RandomRuns {

	private RandomRuns() {
	}

	/**
	 * Run the simulator with consecutive seeds.
	 * @param firstSeed the first seed
	 * @param seeds the maximum number of runs
	 * @return the first failure, or {@code null} if there is none
	 */
	public static @Nullable Throwable firstFailure(long firstSeed, long seeds) {
		for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
			try {
				new Simulator(SimulatorOptions.fromSeed(seed), false).run();
			}
			catch (SimulationFailure ex) {
				return ex;
			}
		}
		return null;
	}

}
