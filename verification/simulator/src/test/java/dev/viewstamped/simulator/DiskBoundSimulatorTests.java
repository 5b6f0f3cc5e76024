package dev.viewstamped.simulator;

import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.workload.Ballast;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random runs in durable mode whose members have a small quota, and rewrite their state
 * many times. Half of the disks have just the capacity that the documentation asks for.
 * Besides all other invariants, {@code S40-DISK-BOUND} is checked after every write.
 */
@Tag("slow")
@Tag("thorough")
class DiskBoundSimulatorTests {

	private static final int SEEDS = 20;

	/** The number of ordinary seeds among which a run looks for a suitable one. */
	private static final int STRIDE = 200;

	@Test
	void noDirectoryExceedsItsBound() {
		long first = Long.getLong("firstSeed", 1);
		long seeds = Long.getLong("seeds", SEEDS);
		SimulatorReport total = new ParallelRuns(first, seeds, DiskBoundSimulatorTests::run).perform();
		System.out.printf("Bounded disks, seeds %d to %d%n%s%n", first, first + seeds - 1, total.text());
		assertThat(total.progress(Progress.Kind.TRANSFER_FINISHED)).isGreaterThanOrEqualTo(seeds / 10);
		assertThat(total.progress(Progress.Kind.STATE_REWRITTEN)).isGreaterThanOrEqualTo(seeds / 10);
		assertThat(total.progress(Progress.Kind.RESUMED_FROM_DISK)).isGreaterThanOrEqualTo(seeds / 10);
	}

	static SimulatorReport run(long seed) {
		SimulatorOptions options = LongStream.range(seed * STRIDE, (seed + 1) * STRIDE)
			.filter(SimulatorOptions::isDurable)
			.mapToObj(SimulatorOptions::fromSeed)
			.filter((candidate) -> candidate.ballast().keys() > 0)
			.findFirst()
			.orElseThrow();
		SplittableRandom random = new SplittableRandom(seed);
		Ballast ballast = options.ballast();
		int segmentBytes = random.nextInt(2000, 4000) + 3 * ballast.maxCharacters();
		long quotaBytes = random.nextLong(1000, 2000 + 2 * ballast.bytes());
		return new Simulator(options.with(Objects.requireNonNull(options.disk()).bounded(segmentBytes, quotaBytes)),
				Boolean.getBoolean("print"))
			.run();
	}

}
