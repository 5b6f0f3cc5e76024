package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D23: as the paper proposes, a restarted client reuses its old ID with a request number
 * that it believes to be unused. The last request of its previous incarnation may still
 * be in flight with the same number.
 * <p>
 * Our rule: a client ID is random and never reused, and the group opens a session for it
 * through a log entry.
 */
class ClientIdentityTests {

	private static final int A = 0;

	private static final NaiveRule SAME_IDENTITY_AGAIN = NaiveRule.replace(
			"this.random = random; this.client = new UUID(random.nextLong(), random.nextLong());",
			"this.random = random; this.client = new UUID(7, 7);");

	/**
	 * The client's first command is delayed, and its process dies. The first command of
	 * the next process arrives after it and must not receive its result.
	 */
	@Test
	void commandOfNewProcessIsNotMistakenForOldOne() {
		Story story = Story.bootstrapped(3)
			.hold(Story.CLIENT, A, Request.class)
			.write()
			.eventuallyHeld(Story.CLIENT, A, Request.class)
			.release()
			.eventuallyHeld(Story.CLIENT, A, Request.class)
			.inspect(A, (report) -> assertThat(report.opNumber()).isEqualTo(1))
			.restartClient()
			.pass()
			.release()
			.later(0.1)
			.inspect(A, (report) -> assertThat(report.opNumber()).isEqualTo(2))
			.write()
			.succeeds()
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(2);
	}

	@Test
	@Tag("mutation")
	void reusingOldClientIdIsCaught() {
		SAME_IDENTITY_AGAIN.isCaughtBy(getClass(), "commandOfNewProcessIsNotMistakenForOldOne", "ACKNOWLEDGED");
	}

	/**
	 * The client in a replica's process gets a new ID after each restart.
	 */
	@Test
	void commandAfterARestartOfTheReplicaIsExecuted() {
		Story story = Story.bootstrapped(3)
			.writeAt(2)
			.succeeds()
			.crash(2)
			.restart(2)
			.recovers(2)
			.writeAt(2)
			.succeeds()
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(2);
	}

	@Test
	@Tag("mutation")
	void reusingLocalClientIdAfterRestartIsCaught() {
		SAME_IDENTITY_AGAIN.isCaughtBy(getClass(), "commandAfterARestartOfTheReplicaIsExecuted", "ACKNOWLEDGED");
	}

}
