package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D4: the log is durable but the view is not. C sends B a DoViewChange for view 1 and
 * restarts. Its disk records view 0, so it acknowledges x to A, which commits it. B holds
 * C's DoViewChange, which lacks x, and starts view 1 without x.
 * <p>
 * Our rule: the view is on disk before the DoViewChange is sent, so C restarts in view 1.
 */
class DurableViewTests {

	@Test
	void viewChangeSurvivesRestart() {
		Story.durable(3)
			.isolate(A)
			.hold(C, B, DoViewChange.class)
			.eventuallyHeld(C, B, DoViewChange.class)
			.kill(C)
			.pause(B)
			.heal()
			.drop(-1, B, Prepare.class, NewState.class, Commit.class)
			.restart(C)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.VIEW_CHANGE))
			.write()
			.later(0.2)
			.resume(B)
			.release(C, B, DoViewChange.class)
			.later(1)
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void forgettingViewOnRestartIsCaught() {
		NaiveRule.replace("PersistentState persistentState = stored.persistentState();",
				"""
						PersistentState all = stored.persistentState();
						PersistentState persistentState = new PersistentState(all.groupId(), all.configuration(), all.lastNormalView(),
								all.lastNormalView(), all.incarnation(), all.crashVector(), all.commitNumber(), all.protocol());""")
			.isCaughtBy(getClass(), "viewChangeSurvivesRestart", "NORMAL", "S4-MONOTONE-ON-DISK",
					"S5-NO-ACK-AFTER-PROMISE");
	}

}
