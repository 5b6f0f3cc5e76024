package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Random runs of a durable group with discovery, whose directories move, are copied and
 * are lost.
 */
@Tag("thorough")
class VolumeSimulatorTests {

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void majorityOfDirectoriesResumes() {
		AutopilotSimulatorTests.runSeeds("Volumes", (seed) -> run(seed, false),
				List.of("FULL_STOP", "DIRECTORY_MOVED", "DIRECTORY_COPIED", "DIRECTORY_LOST", "OLD_DIRECTORY_RETURNS",
						"DAMAGED_DISK", "FENCED", "REJOINED", "RECOVERED_BY_OPERATOR", "ONE_VOTER", "TWO_VOTERS"));
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	@EnabledIfSystemProperty(named = "test", matches = ".*Volume.*")
	void oneRun() {
		System.out.println(run(Long.getLong("seed"), true));
	}

	private static Set<String> run(long seed, boolean printing) {
		return new AutopilotRun(FleetOptions.fromSeed(seed).onDisk(), printing).run();
	}

}
