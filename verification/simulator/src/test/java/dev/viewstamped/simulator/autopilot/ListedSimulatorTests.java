package dev.viewstamped.simulator.autopilot;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Random runs of a group with {@code vr.members}, whose list changes during faults. */
@Tag("thorough")
class ListedSimulatorTests {

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void everyMemberFindsItsId() {
		AutopilotSimulatorTests.runSeeds("Listed", (seed) -> new ListedRun(seed, false).run(),
				List.of("LIST_REORDERED", "MEMBER_REPLACED", "DUPLICATE_STARTED", "DIRECTORY_LOST",
						"TRANSITION_RENUMBERED", "HANDSHAKE_WRONG_ID", "HANDSHAKE_KNOWN_ELSEWHERE",
						"HANDSHAKE_ID_IN_USE", "HANDSHAKE_PROBE_FAILED"));
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	@EnabledIfSystemProperty(named = "test", matches = ".*Listed.*")
	void oneRun() {
		System.out.println(new ListedRun(Long.getLong("seed"), true).run());
	}

}
