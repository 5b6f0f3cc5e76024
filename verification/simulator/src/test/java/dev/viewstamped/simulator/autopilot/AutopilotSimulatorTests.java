package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import dev.viewstamped.simulator.autopilot.fleet.ServiceRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random runs of a group that manages its own members. They take the same options as
 * those of a single group.
 */
@Tag("thorough")
class AutopilotSimulatorTests {

	private static final int SEEDS = 10;

	/** The minimum number of runs for the coverage check. */
	private static final int COVERING_SEEDS = 400;

	private static final int RUNS_PER_SITUATION = 200;

	private static final List<String> SITUATIONS = List.of("TOO_FEW", "STOPPING", "NEWER_RELEASE", "SILENT_MEMBER",
			"SILENT_STANDBY", "STOPPED_STANDBY", "ONE_VOTER", "TWO_VOTERS", "ADDRESS_REUSED", "REJOINED", "NOT_READY",
			"SPREAD", "BROKEN_RELEASE", "SLOW_PROBES", "FAULTS_DURING_FORMATION", "OTHER_INSTALLATION", "ALL_STOPPED",
			"CONTINUED", "RECOVERED_BY_OPERATOR", "POD_WITHOUT_PROCESS", "YIELDED", "ENDS_WITH_FEW", "PEERS_PLATFORM",
			"BOOTSTRAP_NEVER", "BOOTSTRAP_ON_DATE", "BOOTSTRAP_DATE", "ON_STATE_LOSS_CONTINUE_WITH_PROOF",
			"MIN_INSTANCES_1");

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void everyRunReturnsToItsSize() {
		runSeeds("Autopilot", (seed) -> new AutopilotRun(seed, false).run(), SITUATIONS);
	}

	/**
	 * Perform the runs that the system properties select.
	 * @param situations those that many runs must reach
	 */
	static void runSeeds(String name, LongFunction<Set<String>> run, List<String> situations) {
		long first = Long.getLong("firstSeed", 1);
		long seeds = Long.getLong("seeds", SEEDS);
		SortedMap<Long, String> failures = new ConcurrentSkipListMap<>();
		Map<String, Long> counts = LongStream.range(first, first + seeds).parallel().boxed().flatMap((seed) -> {
			try {
				return run.apply(seed).stream();
			}
			catch (SimulationFailure ex) {
				failures.put(seed, String.valueOf(ex.getMessage()).lines().findFirst().orElseThrow());
				return Stream.empty();
			}
		}).collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
		System.out.printf("%s, seeds %d to %d: %d failed. Waits for an operator: %s%n%s%n", name, first,
				first + seeds - 1, failures.size(), ServiceRule.Wait.summary(counts), counts);
		assertThat(String.join("\n", failures.values())).as("failing seeds").isEmpty();
		if (seeds >= COVERING_SEEDS) {
			assertThat(counts.getOrDefault("OPERATOR_NEEDED", 0L)).isLessThan(seeds / 4);
			for (String situation : situations) {
				assertThat(counts.getOrDefault(situation, 0L)).as("%s", situation)
					.isGreaterThanOrEqualTo(seeds / RUNS_PER_SITUATION);
			}
		}
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	@EnabledIfSystemProperty(named = "test", matches = ".*Autopilot.*")
	void oneRun() {
		long seed = Long.getLong("seed");
		System.out.println(FleetOptions.fromSeed(seed).inMemory());
		System.out.println(new AutopilotRun(seed, true).run());
	}

	@Test
	void seedDeterminesTheRun() {
		List<AutopilotRun> runs = List.of(new AutopilotRun(1, false), new AutopilotRun(1, false));
		runs.forEach(AutopilotRun::run);
		assertThat(runs.get(0).hash()).isEqualTo(runs.get(1).hash());
	}

}
