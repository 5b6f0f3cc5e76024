package dev.viewstamped.simulator;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Performs the runs for a range of seeds on all cores, and continues after a failure.
 * Each thread takes one seed at a time, so that no core is idle while seeds remain.
 */
final class ParallelRuns {

	private final AtomicLong nextSeed;

	private final long endSeed;

	private final LongFunction<SimulatorReport> run;

	/** One line for each failing seed. */
	private final SortedMap<Long, String> failures = new TreeMap<>();

	/** The failure of the lowest seed. Keeping all could exhaust the heap. */
	private @Nullable Throwable firstFailure;

	ParallelRuns(long firstSeed, long seeds, LongFunction<SimulatorReport> run) {
		this.nextSeed = new AtomicLong(firstSeed);
		this.endSeed = firstSeed + seeds;
		this.run = run;
	}

	/**
	 * Perform all runs.
	 * @return the sum of their reports
	 * @throws AssertionError if any failed. It lists all failing seeds, and its cause is
	 * the failure of the lowest one
	 */
	SimulatorReport perform() {
		SimulatorReport total = IntStream.range(0, Runtime.getRuntime().availableProcessors())
			.parallel()
			.mapToObj((core) -> runRemainingSeeds())
			.reduce(SimulatorReport.NONE, SimulatorReport::plus);
		if (!this.failures.isEmpty()) {
			throw new AssertionError(
					"Failing seeds: " + this.failures.size() + "\n" + String.join("\n", this.failures.values()),
					this.firstFailure);
		}
		return total;
	}

	private SimulatorReport runRemainingSeeds() {
		SimulatorReport total = SimulatorReport.NONE;
		for (long seed = this.nextSeed.getAndIncrement(); seed < this.endSeed; seed = this.nextSeed.getAndIncrement()) {
			try {
				total = total.plus(this.run.apply(seed));
			}
			catch (AssertionError | RuntimeException ex) {
				addFailure(seed, ex);
			}
		}
		return total;
	}

	private synchronized void addFailure(long seed, Throwable failure) {
		Throwable reason = (failure instanceof SimulationFailure simulation) ? simulation.reason() : failure;
		String line = "Seed " + seed + ": " + reason.toString().replaceAll("\\s+", " ");
		// A long range may be interrupted before its end
		System.out.println(line);
		this.failures.put(seed, line);
		if (this.failures.firstKey() == seed) {
			this.firstFailure = failure;
		}
	}

}
