package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Test;

/**
 * Tests that leadership moves to a member that runs a newer release of the application,
 * and returns to an older release only while no newer member is available.
 */
class NewerReleaseTests {

	private static final Versions OLD = new Versions(Versions.NEWEST_PROTOCOL, 0);

	private static final Versions NEW = new Versions(Versions.NEWEST_PROTOCOL, 1);

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	@Test
	void leadershipMovesWhileClientsWrite() {
		ofOldRelease().busy()
			.happens((cluster) -> cluster.releases().set(C, NEW))
			.crash(C)
			.restart(C)
			.eventuallyPrimary(C)
			.later(20)
			.now("the leadership stays there", (cluster) -> cluster.replica(C).report().role() == Role.PRIMARY)
			.idle()
			.converges();
	}

	@Test
	void leadershipReturnsToNewReleaseAfterCrash() {
		replace(ofOldRelease(), NEW, C).eventuallyPrimary(C)
			.writes(3)
			.crash(C)
			.writes(3)
			.restart(C)
			.eventuallyPrimary(C)
			.writes(3)
			.converges();
	}

	private static Story ofOldRelease() {
		return replace(Story.bootstrapped(3), OLD, B, C, A).writes(3);
	}

	private static Story replace(Story story, Versions release, int... members) {
		for (int member : members) {
			story.happens((cluster) -> cluster.releases().set(member, release))
				.crash(member)
				.restart(member)
				.recovers(member);
		}
		return story;
	}

}
