package dev.viewstamped.simulator.story;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Scenarios for recovering replicas, covering which messages they accept and which they
 * ignore.
 */
class RecoveryStoryTests {

	/**
	 * The responding members change their view while member 2 is fetching the log.
	 */
	@Test
	void memberRecoversWhenPrimaryCrashesDuringRecovery() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.crash(2)
			.drop(-1, 2, NewState.class)
			.restart(2)
			.later(0.2)
			.inspect(2, (report) -> assertThat(report.status()).isEqualTo(Status.RECOVERING))
			.crash(0)
			.write()
			.succeeds()
			.pass()
			.eventually("member 2 recovers", (cluster) -> cluster.replica(2).isNormal())
			.restart(0)
			.converges();
	}

}
