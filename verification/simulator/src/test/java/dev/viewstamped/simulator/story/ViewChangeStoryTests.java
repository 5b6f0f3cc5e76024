package dev.viewstamped.simulator.story;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.process.Cluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Scenarios for view changes and for log entries that arrive late.
 */
class ViewChangeStoryTests {

	/**
	 * A and C hold the uncommitted entry x, and B, D and E start view 1 without it. C is
	 * about to become primary of view 2. While it still has its old log, it responds to a
	 * request that E sent in view 1. The response reaches E when both are in normal
	 * status in view 2, whose log does not contain x.
	 */
	@Test
	void entriesFromOldLogOfNewPrimaryAreNotAdopted() {
		Story.bootstrapped(5)
			.drop(0, 4, Prepare.class, NewState.class)
			.writeAt(0)
			.succeeds()
			.drop(0, 1, Prepare.class, NewState.class)
			.drop(0, 3, Prepare.class, NewState.class)
			.writeAt(0)
			.later(0.1)
			.inspect(2, (report) -> assertThat(report.opNumber()).isEqualTo(3))
			.drop(-1, 2, StartViewChange.class, StartView.class)
			.crash(0)
			.drop(-1, 4, NewState.class)
			.hold(4, 2, GetState.class)
			.eventually("member 1 is primary", (cluster) -> isPrimary(cluster, 1))
			.eventuallyHeld(4, 2, GetState.class)
			.pass()
			.drop(-1, 2, StartViewChange.class, StartView.class)
			.restart(0)
			.eventually("all but member 2 are in view 1",
					(cluster) -> cluster.count((replica) -> replica.isNormal() && replica.report().view() == 1) == 4)
			.inspect(2, (report) -> assertThat(report.opNumber()).isEqualTo(3))
			.crash(1)
			.pass()
			.hold(-1, 2, DoViewChange.class)
			.eventually("member 2 is the designated primary",
					(cluster) -> cluster.replica(2).report().view() == 2
							&& cluster.replica(2).report().status() == Status.VIEW_CHANGE)
			.hold(2, 4, NewState.class)
			.release(GetState.class)
			.eventuallyHeld(2, 4, NewState.class)
			.pass()
			.release(DoViewChange.class)
			.eventually("members 2 and 4 are in view 2",
					(cluster) -> isPrimary(cluster, 2) && cluster.replica(4).isNormal()
							&& cluster.replica(4).report().view() == 2)
			.inspect(4, (report) -> assertThat(report.opNumber()).isEqualTo(2))
			.release(NewState.class)
			.later(0.1)
			.write()
			.succeeds()
			.restart(1)
			.converges();
	}

	private static boolean isPrimary(Cluster cluster, int member) {
		ReplicaReport report = cluster.replica(member).report();
		return report.status() == Status.NORMAL && report.role() == Role.PRIMARY;
	}

}
