package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D12: a replica adopts whatever commit-number it receives (§4.2 step 5). A new primary
 * may have a lower commit-number than a backup outside its quorum, and that backup would
 * then apply entries twice. A replica may also receive a commit-number beyond the end of
 * its log.
 * <p>
 * Our rule: the commit-number never decreases and never exceeds the op-number.
 */
class CommitNumberTests {

	/**
	 * A commits and notifies only E. The others start the next view with a lower
	 * commit-number.
	 */
	@Test
	void commitNumberNeverDecreases() {
		Story story = Story.bootstrapped(5)
			.writeAt(A)
			.succeeds()
			.later(10)
			.drop(A, B, Commit.class)
			.drop(A, C, Commit.class)
			.drop(A, D, Commit.class)
			.writeAt(A)
			.succeeds()
			.eventually("member 4 has applied it", (cluster) -> cluster.replica(E).report().appliedNumber() == 4)
			.hold(E, B, DoViewChange.class)
			.crash(A);
		story.eventuallyNormalIn(1, E)
			.inspect(E, (report) -> assertThat(report.commitNumber()).isEqualTo(4))
			.restart(A)
			.converges();
	}

	/**
	 * C learns of the commit of an entry that it does not have.
	 */
	@Test
	void commitNumberNeverExceedsOpNumber() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.later(10)
			.drop(A, C, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.later(0.3)
			.inspect(C, (report) -> assertThat(report.opNumber()).isEqualTo(3))
			.inspect(C, (report) -> assertThat(report.commitNumber()).isEqualTo(3))
			.converges();
	}

	@Test
	@Tag("mutation")
	void adoptingLowerCommitNumberIsCaught() {
		NaiveRule.replace("if (reached > this.commitNumber)", "if (reached != this.commitNumber)")
			.isCaughtBy(CommitNumberTests.class, "commitNumberNeverDecreases", "EXECUTED-COMMIT-OP");
	}

	@Test
	@Tag("mutation")
	void commitNumberBeyondTheLogIsCaught() {
		NaiveRule.replace("Math.min(knownCommitNumber, this.log.opNumber())", "knownCommitNumber")
			.isCaughtBy(CommitNumberTests.class, "commitNumberNeverExceedsOpNumber", "EXECUTED-COMMIT-OP");
	}

}
