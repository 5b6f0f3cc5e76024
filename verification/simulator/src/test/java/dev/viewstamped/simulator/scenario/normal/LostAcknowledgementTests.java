package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D13: an acknowledgement is lost and never repeated (§4.2 step 5 and §4.3 do not say
 * which replica should retry). A command stalls, possibly one that a new primary
 * inherited, and so does everything that depends on it.
 * <p>
 * Our rule: a backup acknowledges its log whether the entries came in a Prepare or with a
 * view, and repeats the acknowledgement whenever it hears from the primary.
 */
class LostAcknowledgementTests {

	private static final NaiveRule ONCE = NaiveRule
		.replace("this.stateTransfer.fillGap(); } this.acknowledgementDue = true;", "this.stateTransfer.fillGap(); }");

	/** Additionally, never acknowledges entries that did not come in a Prepare. */
	private static final NaiveRule ONLY_PREPARES = ONCE.and("this.acknowledgementDue = this.state.isBackup();",
			"this.acknowledgementDue = false;");

	/**
	 * No further command follows the one whose acknowledgements were lost.
	 */
	@Test
	void commandCommitsDespiteLostAcknowledgements() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(-1, A, PrepareOk.class)
			.write()
			.later(0.3)
			.pending()
			.converges()
			.hasSucceeded()
			.now("no view was started", (cluster) -> cluster.maxView() == 0);
	}

	/**
	 * B starts view 1 with an uncommitted command, and C's acknowledgement of it is lost.
	 * The client died with A, so no further requests arrive.
	 */
	@Test
	void inheritedCommandCommitsDespiteLostAcknowledgement() {
		Story story = Story.bootstrappedWithLateCommits(3)
			.writeAt(A)
			.succeeds()
			.later(10)
			.drop(-1, A, PrepareOk.class)
			.writeAt(A)
			.later(0.1)
			.drop(C, B, PrepareOk.class)
			.crash(A);
		story.eventuallyNormalIn(1, B, C)
			.later(0.3)
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.inspect(B, (report) -> assertThat(report.commitNumber()).isEqualTo(3))
			.pass()
			.eventually("the command is committed", (cluster) -> cluster.replica(B).report().commitNumber() == 4)
			.now("one view was started", (cluster) -> cluster.maxView() == 1)
			.converges();
	}

	/**
	 * The primary steps down and the command is acknowledged in the next view, so only
	 * time is lost.
	 */
	@Test
	@Tag("mutation")
	void acknowledgementThatIsNotRepeatedIsCaught() {
		ONCE.isCaughtBy(LostAcknowledgementTests.class, "commandCommitsDespiteLostAcknowledgements",
				"no view was started");
		ONCE.isCaughtBy(LostAcknowledgementTests.class, "inheritedCommandCommitsDespiteLostAcknowledgement",
				"one view was started");
	}

	@Test
	@Tag("mutation")
	void neverAcknowledgingInheritedEntriesIsCaught() {
		ONLY_PREPARES.isCaughtBy(LostAcknowledgementTests.class, "inheritedCommandCommitsDespiteLostAcknowledgement",
				"LIVENESS");
	}

}
