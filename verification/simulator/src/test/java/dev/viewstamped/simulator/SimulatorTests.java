package dev.viewstamped.simulator;

import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.Thoroughness;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.fault.FaultInjector;
import dev.viewstamped.simulator.network.PacketCount;
import dev.viewstamped.simulator.network.PacketCounts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random simulator runs, executed in parallel on all cores. {@code -Dseeds=N} sets the
 * number of runs, {@code -DfirstSeed=S} sets the first seed, and {@code -Dseed=S}
 * performs a single run and prints its events.
 */
class SimulatorTests {

	private static final int SEEDS = 100;

	/**
	 * The minimum number of runs for the coverage check. Fewer runs may miss a rare
	 * event.
	 */
	private static final int COVERING_SEEDS = 400;

	/** Requires each kind of fault to occur at least 1,000 times in 20,000 runs. */
	private static final int RUNS_PER_FAULT = 20;

	/** Events that need a rare order of steps, in the runs with maps or a witness. */
	private static final Set<Progress.Kind> RARE = Set.of(Progress.Kind.INDEX_REBUILT, Progress.Kind.ENTRY_MIGRATED,
			Progress.Kind.WITNESS_FIRST_OF_EPOCH, Progress.Kind.SECOND_WITNESS_REFUSED, Progress.Kind.MEMBER_CONVERTED);

	private static final int RUNS_PER_RARE_EVENT = 100;

	private static final int RUNS_PER_WITNESS = 5;

	private static final int RUNS_PER_SMALL_QUORUM = 6;

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void everyRunIsSafeAndConverges() {
		long first = Long.getLong("firstSeed", 1);
		long seeds = Long.getLong("seeds", Thoroughness.runs(SEEDS));
		boolean onlyRestored = Boolean.getBoolean("restored");
		boolean onlyWitnesses = Boolean.getBoolean("witnesses");
		long startNanos = System.nanoTime();
		AtomicLong withWitnessOrSmallQuorum = new AtomicLong();
		SimulatorReport total = new ParallelRuns(first, seeds, (seed) -> {
			SimulatorOptions options = SimulatorOptions.fromSeed(seed);
			boolean selected = (!onlyRestored || options.restores())
					&& (!onlyWitnesses || options.witnesses().hasWitnesses());
			SimulatorReport report = selected ? run(seed) : SimulatorReport.NONE;
			if (report.progress(Progress.Kind.RUN_WITH_WITNESS)
					+ report.progress(Progress.Kind.RUN_WITH_SMALL_QUORUM) > 0) {
				withWitnessOrSmallQuorum.incrementAndGet();
			}
			return report;
		}).perform();
		double minutes = (System.nanoTime() - startNanos) / 60e9;
		System.out.printf("Simulator, seeds %d to %d: %,.0f seeds per minute%n%s%n", first, first + seeds - 1,
				seeds / minutes, total.text());
		if (seeds >= COVERING_SEEDS && !onlyRestored && !onlyWitnesses) {
			assertCovered(total);
		}
		if (seeds >= SEEDS && !onlyRestored && !onlyWitnesses) {
			assertThat(withWitnessOrSmallQuorum).hasValueGreaterThanOrEqualTo(seeds / 3);
		}
	}

	/** Seeds with rare schedules that the default seeds do not cover. */
	@ParameterizedTest
	@Tag("slow")
	@ValueSource(longs = { 367, 1139, 1389, 1752, 2164, 2833, 3019, 3964, 4090, 4931, 4935, 9245, 10127, 10394, 11746,
			18779, 19442, 122159, 774430, 15010921, 15018055, 32000437 })
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	@Tag("thorough")
	void previouslyFailingRunIsSafeAndConverges(long seed) {
		assertThat(run(seed).runs()).isEqualTo(1);
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	void oneRun() {
		SimulatorOptions options = SimulatorOptions.fromSeed(Long.getLong("seed"));
		System.out.println(options);
		System.out.println(new Simulator(options, true).run().text());
	}

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	@Tag("slow")
	@Tag("thorough")
	void sameSeedProducesSameRun() {
		// Seed 50 has maps
		for (long seed : new long[] { 3, 4, 5, 50 }) {
			assertThat(run(seed)).isEqualTo(run(seed));
		}
	}

	private static SimulatorReport run(long seed) {
		return new Simulator(SimulatorOptions.fromSeed(seed), false).run();
	}

	private static void assertCovered(SimulatorReport total) {
		assertThat(total.runsBySize()).containsKeys(1, 3, 4, 5, 7);
		for (FaultInjector.Kind kind : FaultInjector.Kind.values()) {
			assertThat(total.faults(kind)).as("%s", kind).isGreaterThanOrEqualTo(total.runs() / RUNS_PER_FAULT);
		}
		for (Progress.Kind kind : Progress.Kind.values()) {
			int runsPerEvent = RARE.contains(kind) ? RUNS_PER_RARE_EVENT : RUNS_PER_FAULT;
			assertThat(total.progress(kind)).as("%s", kind).isGreaterThanOrEqualTo(total.runs() / runsPerEvent);
		}
		assertThat(total.progress(Progress.Kind.RUN_WITH_SMALL_QUORUM))
			.isGreaterThanOrEqualTo(total.runs() / RUNS_PER_SMALL_QUORUM);
		assertThat(total.progress(Progress.Kind.RUN_WITH_WITNESS))
			.isGreaterThanOrEqualTo(total.runs() / RUNS_PER_WITNESS);
		assertThat(total.views()).isPositive();
		assertThat(total.recoveries()).isPositive();
		assertThat(total.commits()).isPositive();
		for (String type : PacketCounts.types()) {
			PacketCount count = total.packets(type);
			assertThat(count.sent()).as("%s sent", type).isPositive();
			assertThat(count.undelivered()).as("%s lost", type).isPositive();
			assertThat(count.reordered()).as("%s reordered", type).isPositive();
			if (PacketCounts.isRepeatable(type)) {
				assertThat(count.duplicated()).as("%s duplicated", type).isPositive();
			}
		}
	}

}
