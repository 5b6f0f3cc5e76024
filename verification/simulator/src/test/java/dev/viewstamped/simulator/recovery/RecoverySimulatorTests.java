package dev.viewstamped.simulator.recovery;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.recovery.RecoveryRun.Situation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random runs with a lost majority. They take the same options as those of a single
 * group.
 */
@Tag("thorough")
class RecoverySimulatorTests {

	private static final int SEEDS = 10;

	/** The minimum number of runs for the coverage check. */
	private static final int COVERING_SEEDS = 400;

	private static final int RUNS_PER_SITUATION = 200;

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void everyRunRecovers() {
		long first = Long.getLong("firstSeed", 1);
		long seeds = Long.getLong("seeds", SEEDS);
		SortedMap<Long, String> failures = new ConcurrentSkipListMap<>();
		Map<Situation, Long> counts = LongStream.range(first, first + seeds).parallel().boxed().flatMap((seed) -> {
			try {
				return new RecoveryRun(seed, false).run().stream();
			}
			catch (SimulationFailure ex) {
				failures.put(seed, String.valueOf(ex.getMessage()).lines().findFirst().orElseThrow());
				return Stream.empty();
			}
		}).collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
		System.out.printf("Forced recoveries, seeds %d to %d: %d failed%n%s%n", first, first + seeds - 1,
				failures.size(), counts);
		assertThat(String.join("\n", failures.values())).as("failing seeds").isEmpty();
		if (seeds >= COVERING_SEEDS) {
			for (Situation situation : Situation.values()) {
				assertThat(counts.getOrDefault(situation, 0L)).as("%s", situation)
					.isGreaterThanOrEqualTo(seeds / RUNS_PER_SITUATION);
			}
		}
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	@EnabledIfSystemProperty(named = "test", matches = ".*Recovery.*")
	void oneRun() {
		long seed = Long.getLong("seed");
		System.out.println(RecoveryOptions.fromSeed(seed));
		System.out.println(new RecoveryRun(seed, true).run());
	}

}
