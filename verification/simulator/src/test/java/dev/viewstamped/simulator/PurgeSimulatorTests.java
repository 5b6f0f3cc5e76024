package dev.viewstamped.simulator;

import java.util.SplittableRandom;
import java.util.stream.LongStream;

import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.simulator.check.Progress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random runs in durable mode whose members purge their files so often that crashes,
 * power failures and disk faults interrupt them.
 */
@Tag("slow")
@Tag("thorough")
class PurgeSimulatorTests {

	private static final int SEEDS = 20;

	/** The number of ordinary seeds among which a run looks for a suitable one. */
	private static final int STRIDE = 200;

	@Test
	void purgesLoseNothing() {
		long first = Long.getLong("firstSeed", 1);
		long seeds = Long.getLong("seeds", SEEDS);
		SimulatorReport total = new ParallelRuns(first, seeds, PurgeSimulatorTests::run).perform();
		System.out.printf("Purges, seeds %d to %d%n%s%n", first, first + seeds - 1, total.text());
		assertThat(total.progress(Progress.Kind.RESUMED_FROM_DISK)).isGreaterThanOrEqualTo(seeds / 10);
	}

	static SimulatorReport run(long seed) {
		SimulatorOptions options = LongStream.range(seed * STRIDE + seed % 50, (seed + 1) * STRIDE)
			.filter(SimulatorOptions::isDurable)
			.mapToObj(SimulatorOptions::fromSeed)
			.findFirst()
			.orElseThrow();
		CheckpointOptions usual = options.checkpoints();
		long timeoutNanos = options.viewChangeTimeoutNanos();
		CheckpointOptions purging = new CheckpointOptions(usual.intervalOps(), usual.intervalBytes(),
				usual.intervalNanos(), usual.retainedEntries(), usual.retainedBytes(), usual.maxLogBytes(),
				usual.maxPageBytes(), usual.smallStateBytes(), usual.comparisonNanos(),
				new SplittableRandom(seed).nextLong(timeoutNanos, 5 * timeoutNanos));
		return new Simulator(options.with(purging), Boolean.getBoolean("print")).run();
	}

}
