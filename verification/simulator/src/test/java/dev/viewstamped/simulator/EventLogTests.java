package dev.viewstamped.simulator;

import dev.viewstamped.simulator.process.SimulatedReplica;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EventLog}.
 */
class EventLogTests {

	private final Simulator simulator = new Simulator(SimulatorOptions.quiet(1, 3), false);

	@Test
	void logsIgnoredMessagesWithReason() {
		this.simulator.start();
		until("the group is formed", 0);
		SimulatedReplica primary = this.simulator.cluster().replica(0);
		primary.pause();
		until("there is another primary", 1);
		primary.resume();
		this.simulator.until("the others ignore its messages in its old view",
				() -> this.simulator.log()
					.text()
					.contains("ignored, this replica is not a backup in the sender's view"),
				this.simulator.timeouts(2));
		assertThat(this.simulator.log().text()).containsPattern("ignored, this replica .* 0 -> [12]  Commit\\[");
	}

	private void until(String goal, long view) {
		this.simulator.until(goal, () -> this.simulator.cluster().count((replica) -> replica.isNormalIn(view)) > 1,
				this.simulator.timeouts(20));
	}

}
