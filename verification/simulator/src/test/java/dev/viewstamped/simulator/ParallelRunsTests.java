package dev.viewstamped.simulator;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ParallelRuns}.
 */
class ParallelRunsTests {

	@Test
	void runsEachSeedOnceAndReportsEveryFailure() {
		Queue<Long> seeds = new ConcurrentLinkedQueue<>();
		ParallelRuns runs = new ParallelRuns(3, 5, (seed) -> {
			seeds.add(seed);
			if (seed % 2 == 0) {
				throw new AssertionError("deliberate\nfailure " + seed);
			}
			return SimulatorReport.NONE;
		});
		assertThatExceptionOfType(AssertionError.class).isThrownBy(runs::perform)
			.withMessage("""
					Failing seeds: 2
					Seed 4: java.lang.AssertionError: deliberate failure 4
					Seed 6: java.lang.AssertionError: deliberate failure 6""")
			.havingCause()
			.withMessage("deliberate\nfailure 4");
		assertThat(seeds).containsExactlyInAnyOrder(3L, 4L, 5L, 6L, 7L);
	}

}
