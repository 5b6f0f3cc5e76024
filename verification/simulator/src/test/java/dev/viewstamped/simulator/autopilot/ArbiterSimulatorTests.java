package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Random runs with an arbiter. Three of four seeds give a {@link TakeoverRun}, and the
 * fourth an {@link AutopilotRun}, which has more instances and more kinds of faults.
 */
@Tag("thorough")
class ArbiterSimulatorTests {

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void everyRunHasOneHistory() {
		AutopilotSimulatorTests.runSeeds("Arbiter", (seed) -> run(seed, false),
				List.of("TAKEOVER", "SINGLE_FAULTS", "LATE_WRITE", "REPLY_LOST", "WRITE_FORGOTTEN", "LOSS_REPORTED",
						"PEERS_PLATFORM", "ON_STATE_LOSS_CONTINUE_WITH_PROOF", "MIN_INSTANCES_2"));
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	@EnabledIfSystemProperty(named = "test", matches = ".*Arbiter.*")
	void oneRun() {
		System.out.println(run(Long.getLong("seed"), true));
	}

	static Set<String> run(long seed, boolean printing) {
		return (seed % 4 == 0) ? new AutopilotRun(FleetOptions.fromSeed(seed).inMemory(), printing).withArbiter().run()
				: new TakeoverRun(seed, printing).run();
	}

}
