package dev.viewstamped.simulator.groups;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;

import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.groups.GroupsRun.Report;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random runs with several groups, executed in parallel on all cores. {@code -Dseeds=N}
 * sets the number of runs, {@code -DfirstSeed=S} sets the first seed, and
 * {@code -Dseed=S} performs a single run and prints its events.
 */
@Tag("thorough")
class GroupsSimulatorTests {

	private static final int SEEDS = 2;

	/** The minimum number of runs for the coverage check. */
	private static final int COVERING_SEEDS = 400;

	private static final int RUNS_PER_SITUATION = 20;

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void everyRunIsSerializableAndSettles() {
		long first = Long.getLong("firstSeed", 1);
		long seeds = Long.getLong("seeds", SEEDS);
		long startNanos = System.nanoTime();
		SortedMap<Long, String> failures = new ConcurrentSkipListMap<>();
		List<Report> reports = LongStream.range(first, first + seeds).parallel().mapToObj((seed) -> {
			try {
				return Optional.of(run(seed, false));
			}
			catch (SimulationFailure ex) {
				System.out.println(ex.getMessage());
				failures.put(seed, String.valueOf(ex.getMessage()).lines().findFirst().orElseThrow());
				return Optional.<Report>empty();
			}
		}).flatMap(Optional::stream).toList();
		Map<Situation, Long> counts = new EnumMap<>(Situation.class);
		reports.forEach(
				(report) -> report.counts().forEach((situation, count) -> counts.merge(situation, count, Long::sum)));
		System.out.printf(
				"Several groups, seeds %d to %d: %d failed, %,.0f seeds per minute, %,d steps, %,.0f simulated seconds%n%s%n",
				first, first + seeds - 1, failures.size(), seeds * 60e9 / (System.nanoTime() - startNanos),
				reports.stream().mapToLong(Report::steps).sum(),
				reports.stream().mapToLong(Report::simulatedNanos).sum() / 1e9, counts);
		assertThat(failures.values()).as("failing seeds").isEmpty();
		if (seeds >= COVERING_SEEDS) {
			for (Situation situation : Situation.values()) {
				assertThat(counts.getOrDefault(situation, 0L)).as("%s", situation)
					.isGreaterThanOrEqualTo(seeds / RUNS_PER_SITUATION);
			}
		}
	}

	@Test
	@Tag("slow")
	@EnabledIfSystemProperty(named = "seeds", matches = ".+")
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void sameSeedProducesSameRun() {
		assertThat(run(1, false)).isEqualTo(run(1, false));
	}

	/**
	 * The pause of group 0 ends by itself, and a move commits before group 1 is captured.
	 */
	@Test
	@Tag("slow")
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void previouslyFailingRunIsSerializableAndSettles() {
		run(1764, false);
	}

	/**
	 * A delayed request to register group 1 reaches group 0 after group 1 has retired.
	 */
	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void retiredGroupIsNotRegisteredAgain() {
		run(839986111, false);
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	void oneRun() {
		long seed = Long.getLong("seed");
		System.out.println(GroupsOptions.fromSeed(seed));
		System.out.println(run(seed, true));
	}

	private static Report run(long seed, boolean printing) {
		return new GroupsRun(GroupsOptions.fromSeed(seed), printing).run();
	}

}
