package dev.viewstamped.simulator.scenario.view;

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
import static dev.viewstamped.simulator.scenario.Members.D;
import static dev.viewstamped.simulator.scenario.Members.E;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * D10: a new primary installs part of the log that it chose, and then its view fails. In
 * the next view change, it reports a log that no view ever had, under the number of its
 * last normal view.
 * <p>
 * Our rule: fetched entries are buffered, and the log and the last normal view change
 * together once nothing is missing. A replica also creates its DoViewChange for a view
 * only once, so all retransmissions are identical.
 */
class PartialLogTests {

	/**
	 * A and C have y at op 7, from view 0. B, D and E have z there, from view 1, and B
	 * and D have one more entry after it. C is about to become primary of view 2 and
	 * chooses D's log, but can fetch only the part that E has.
	 */
	@Test
	void logOfFailedViewIsNotPartiallyInstalled() {
		Story story = Story.bootstrapped(5).writeAt(A).succeeds().writeAt(B).succeeds().later(10);
		story.separate(A, B, D, E);
		story.separate(C, B, D, E);
		story.writeAt(A).later(0.1).inspect(C, (report) -> assertThat(report.opNumber()).isEqualTo(7));
		story.eventuallyNormalIn(1, B, D, E)
			.writeAt(B)
			.succeeds()
			.drop(B, E, Prepare.class, NewState.class)
			.writeAt(B)
			.later(0.1)
			.inspect(D, (report) -> assertThat(report.opNumber()).isEqualTo(8))
			.inspect(E, (report) -> assertThat(report.opNumber()).isEqualTo(7))
			.crash(B)
			.pass();
		story.separate(A, B, C, D, E)
			.drop(D, C, NewState.class)
			.eventually("member 2 is the designated primary", (cluster) -> cluster.replica(C).report().view() == 2
					&& cluster.replica(C).report().status() == Status.VIEW_CHANGE);
		story.eventuallyNormalIn(3, D)
			.inspect(D, (report) -> assertThat(report.opNumber()).isEqualTo(8))
			.pass()
			.restart(B)
			.converges();
	}

	/**
	 * While view 1 cannot start, E crashes and its next incarnation announces itself.
	 */
	@Test
	void retransmittedDoViewChangeIsIdentical() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(-1, B, DoViewChange.class)
			.crash(A)
			.eventually("members 2 and 3 are in view 1",
					(cluster) -> cluster.replica(C).report().view() == 1 && cluster.replica(D).report().view() == 1)
			.crash(E)
			.restart(E)
			.later(0.5)
			.pass()
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void installingLogIncrementallyIsCaught() {
		NaiveRule.replace("request(this.source, reached + 1);", """
				if (!this.fetched.isEmpty()) {
					this.state.log().replaceAfter(this.common, this.fetched);
					this.common = reached;
					this.fetched = new ArrayList<>();
				}
				request(this.source, reached + 1);""")
			.isCaughtBy(PartialLogTests.class, "logOfFailedViewIsNotPartiallyInstalled", "ONE-LOG-IN-VIEW");
	}

	@Test
	@Tag("mutation")
	void recreatingDoViewChangeForEachRetransmissionIsCaught() {
		NaiveRule.replace("if (message == null) { message = new", "if (true) { message = new")
			.isCaughtBy(PartialLogTests.class, "retransmittedDoViewChangeIsIdentical", "SAME-DO-VIEW-CHANGE");
	}

}
