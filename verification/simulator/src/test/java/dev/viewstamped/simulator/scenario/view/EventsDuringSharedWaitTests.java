package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.disk.DiskOptions;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import dev.viewstamped.simulator.workload.Ballast;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;

/**
 * Something else happens while disks hang, and no other view could start.
 * <p>
 * Our rule: the view stays, and reads go on, as in {@link SharedWaitTests}.
 */
@Tag("thorough")
class EventsDuringSharedWaitTests {

	@Test
	void leadershipStaysWhileTooFewDisksWorkForANewView() {
		assertServesReads(durable(3).happens(Disks.hang(A, B)).write().later(3).requestTransfer(A));
	}

	@Test
	void reconfigurationWaitsUntilAKnownStallEnds() {
		Story story = durable(3).join(D).later(5).happens(Disks.hang(A, B, C)).write().later(3).reconfigure(A, B, D);
		assertServesReads(story);
		story.happens(Disks.resume(A, B, C)).eventuallyInEpoch(1, A, B, D);
	}

	@Test
	void viewStaysIfThePrimaryWaitsWhileABackupRecovers() {
		assertServesReads(
				durable(3).crash(C).happens(Disks.lose(C)).later(3).happens(Disks.hang(A)).write().restart(C));
	}

	@Test
	void viewStaysIfTwoOfFiveWaitWhileAThirdRecovers() {
		assertServesReads(
				durable(5).crash(E).happens(Disks.lose(E)).later(3).happens(Disks.hang(B, C)).write().restart(E));
	}

	@Test
	void viewStaysIfThePrimaryWaitsAndABackupHasExited() {
		assertServesReads(
				durable(3).kill(C).reportGone(C, A).reportGone(C, B).later(60).happens(Disks.hang(A)).write());
	}

	@Test
	void primaryWhoseDiskHangsIsReplacedIfAnExitedBackupReturnsUnseen() {
		durable(3).kill(C)
			.reportGone(C, A)
			.drop(C, A, PeerMessage.class)
			.restart(C)
			.later(3)
			.happens(Disks.hang(A))
			.write()
			.later(15)
			.eventuallyPrimary(B);
	}

	private static Story durable(int replicas) {
		return Story.bootstrapped(SimulatorOptions.quietWith(replicas, Ballast.NONE, 1000).with(DiskOptions.quiet()))
			.writes(1)
			.writeAt(A)
			.succeeds()
			.writeAt(B)
			.succeeds()
			.later(2);
	}

	private static void assertServesReads(Story story) {
		story.later(6)
			.now("the view stays", (cluster) -> cluster.replica(A).isNormalIn(0) && cluster.replica(B).isNormalIn(0))
			.readAt(A, Consistency.LINEARIZABLE)
			.later(1)
			.hasSucceeded();
	}

}
