package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * CE6: one replica refuses a command, and the client concludes that the command was not
 * executed. However, the client sent the command to A earlier, and A appended it while
 * isolated. When A reconnects, the entry survives.
 * <p>
 * Our rule: a command is reported as not executed only if every transmission of it was
 * refused. Otherwise its outcome is unknown.
 */
class RefusedAndAppendedTests {

	@Test
	void commandRefusedByOneAndAppendedByAnotherHasUnknownOutcome() {
		assertThat(entrySurvives(commandAppendedOnlyByA().completesWith(Outcome.UNKNOWN)).appliedCommands())
			.isEqualTo(2);
	}

	@Test
	void commandReportedAsNotExecutedIsNeverCommitted() {
		entrySurvives(commandAppendedOnlyByA().completesWith(Outcome.UNKNOWN, Outcome.DID_NOT_HAPPEN));
	}

	@Test
	@Tag("mutation")
	void trustingSingleRefusalIsCaught() {
		NaiveRule
			.replace("return this.refusedUpTo == attempts();", "return attempts() == 0 || this.lastRefusal != null;")
			.isCaughtBy(RefusedAndAppendedTests.class, "commandReportedAsNotExecutedIsNeverCommitted",
					"DID-NOT-HAPPEN");
	}

	/**
	 * Submit a command while A is isolated, B is paused, and C is recovering and refuses
	 * it.
	 */
	private static Story commandAppendedOnlyByA() {
		return Story.bootstrapped(3).write().succeeds().isolate(A).pause(B).crash(C).restart(C).write();
	}

	/**
	 * Heal the group. C cannot recover without both A and B, so the group cannot continue
	 * without A's log.
	 */
	private static Story entrySurvives(Story story) {
		return story.resume(B).heal().converges();
	}

}
