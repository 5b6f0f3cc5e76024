package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D6: a StartView arrives late or twice, and a replica that is already in that view
 * replaces its log again (§4.2 step 5 simply says to replace it). B starts view 1 and
 * commits x with C. A duplicate of its StartView then reaches C and removes x.
 * <p>
 * Our rule: a replica accepts a StartView only when it is entering that view.
 */
class LateStartViewTests {

	private static final NaiveRule ACCEPTED_AGAIN = NaiveRule
		.replace("if (view == this.state.view() && this.state.isBackup()) {", "if (false) {")
		.and("if (view == this.state.view() && this.state.status() == Status.VIEW_CHANGE) { extendDeadline();",
				"if (view == this.state.view() && this.state.primary() != this.state.self()) { extendDeadline();");

	/**
	 * C has acknowledged x but does not know that it is committed.
	 */
	@Test
	void lateStartViewDoesNotReplaceTheLog() {
		inViewOneWithDuplicateStartView().drop(B, C, Commit.class)
			.write()
			.succeeds()
			.release()
			.later(0.02)
			.inspect(C, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.inspect(C, (report) -> assertThat(report.commitNumber()).isEqualTo(3))
			.pass()
			.restart(A)
			.eventually("member 0 recovers", (cluster) -> cluster.replica(A).isNormal())
			.crash(B)
			.write()
			.succeeds()
			.restart(B)
			.converges();
	}

	/**
	 * C knows that x is committed.
	 */
	@Test
	void lateStartViewDoesNotReplaceCommittedEntries() {
		inViewOneWithDuplicateStartView().write()
			.succeeds()
			.later(0.02)
			.release()
			.later(0.02)
			.inspect(C, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.restart(A)
			.eventually("member 0 recovers", (cluster) -> cluster.replica(A).isNormal())
			.crash(B)
			.write()
			.succeeds()
			.restart(B)
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingDuplicateStartViewIsCaught() {
		ACCEPTED_AGAIN.isCaughtBy(LateStartViewTests.class, "lateStartViewDoesNotReplaceTheLog", "LOG-KEPT");
	}

	/**
	 * A replica stops rather than drop an entry that it knows to be committed.
	 */
	@Test
	@Tag("mutation")
	void replicaStopsRatherThanDropCommittedEntries() {
		ACCEPTED_AGAIN.isCaughtBy(LateStartViewTests.class, "lateStartViewDoesNotReplaceCommittedEntries",
				"NOT-STOPPED");
	}

	private static Story inViewOneWithDuplicateStartView() {
		Story story = Story.bootstrappedWithLateCommits(3)
			.write()
			.succeeds()
			.later(10)
			.copy(B, C, StartView.class)
			.crash(A);
		return story.eventuallyNormalIn(1, B, C).pass();
	}

}
