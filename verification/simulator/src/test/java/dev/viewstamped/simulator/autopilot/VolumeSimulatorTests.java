package dev.viewstamped.simulator.autopilot;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.autopilot.fleet.FleetOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Random runs of a durable group with discovery, whose directories move, are copied and
 * are lost.
 */
@Tag("thorough")
public class VolumeSimulatorTests {

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void majorityOfDirectoriesResumes() {
		AutopilotSimulatorTests.runSeeds("Volumes", (seed) -> run(seed, false),
				List.of("FULL_STOP", "DIRECTORY_MOVED", "SINGLE_MOVE", "DIRECTORY_COPIED", "COPY_AT_ONCE",
						"COPY_TOOK_OVER", "STRAY_RUNS", "STRAY_REFUSED", "DIRECTORY_LOST", "OLD_DIRECTORY_RETURNS",
						"DAMAGED_DISK", "FENCED", "STARTED_WITHOUT_VOLUMES", "WAITS_BESIDE_YOUNGER_GROUP", "REPAIRED",
						"REPAIR_REFUSED", "FENCE_LIFTED", "RECOVERY_AS_PRINTED", "WRITES_ONLY_IN_DIRECTORIES",
						"REJOINED", "RECOVERED_BY_OPERATOR", "ONE_VOTER", "TWO_VOTERS"));
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	@EnabledIfSystemProperty(named = "test", matches = ".*Volume.*")
	void oneRun() {
		System.out.println(run(Long.getLong("seed"), true));
	}

	/**
	 * Perform runs until one fails, for a mutation.
	 * @return the failure, or {@code null} if there is none
	 */
	public static @Nullable Throwable firstFailure(long firstSeed, long seeds) {
		try {
			LongStream.range(firstSeed, firstSeed + seeds).forEach((seed) -> run(seed, false));
			return null;
		}
		catch (SimulationFailure ex) {
			return ex;
		}
	}

	private static Set<String> run(long seed, boolean printing) {
		return new AutopilotRun(FleetOptions.fromSeed(seed).onDisk(), printing).run();
	}

}
