package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.StartView;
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
 * D8: an acknowledgement from an earlier view is counted in a later one. B acknowledges x
 * in view 0 and drops it in view 2, in which only C has w. A starts view 5 with x, and D
 * acknowledges it. With B's old acknowledgement, A counts three replicas instead of two
 * and commits x. The next view can start with B, C and E. C's log is the latest of these,
 * so x is lost.
 * <p>
 * Our rule: an acknowledgement counts only in the view in which it was sent, and a
 * primary starts each view with none.
 */
class StaleAcknowledgementTests {

	@Test
	void acknowledgementOfAnEarlierViewDoesNotCount() {
		Story story = Story.bootstrapped(5)
			.writeAt(A)
			.succeeds()
			.later(10)
			.copy(B, A, PrepareOk.class)
			.drop(A, C, Prepare.class, NewState.class)
			.drop(A, D, Prepare.class, NewState.class)
			.drop(A, E, Prepare.class, NewState.class)
			.writeAt(A)
			.later(0.1)
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.isolate(A)
			.isolate(B)
			.drop(C, D, StartView.class)
			.drop(C, E, StartView.class);
		story.eventuallyNormalIn(2, C).heal().isolate(A);
		story.eventuallyNormalIn(2, B)
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(3))
			.drop(C, -1, Prepare.class, NewState.class)
			.writeAt(C)
			.later(0.1)
			.inspect(C, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.pass()
			.heal();
		story.separate(B, A, D, E);
		story.separate(C, A, D, E);
		story.drop(-1, D, DoViewChange.class)
			.drop(-1, E, DoViewChange.class)
			.drop(A, E, StartView.class, Prepare.class, Commit.class);
		story.eventuallyNormalIn(5, A, D)
			.release(B, A, PrepareOk.class)
			.later(0.1)
			.pass()
			.isolate(A)
			.isolate(D)
			.eventually("a view is started without members 0 and 3",
					(cluster) -> cluster.count((replica) -> replica.isNormal() && replica.report().view() > 5) == 3)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingLateAcknowledgementIsCaught() {
		NaiveRule
			.replace("TO_PRIMARY -> state.isPrimary() && header.view() == state.view()",
					"TO_PRIMARY -> state.isPrimary()")
			.isCaughtBy(StaleAcknowledgementTests.class, "acknowledgementOfAnEarlierViewDoesNotCount",
					"HELD-BY-QUORUM");
	}

	@Test
	@Tag("mutation")
	void acknowledgementThatIsLateAndCountedViolatesAnInvariant() {
		NaiveRule
			.replace("TO_PRIMARY -> state.isPrimary() && header.view() == state.view()",
					"TO_PRIMARY -> state.isPrimary()")
			.withInvariants()
			.isCaughtBy(StaleAcknowledgementTests.class, "acknowledgementOfAnEarlierViewDoesNotCount",
					"only the primary of its view counts a PREPAREOK");
	}

	@Test
	@Tag("mutation")
	void retainingAcknowledgementsAcrossViewsIsCaught() {
		NaiveRule.replace("this.state.peers().forEach(Peer::forgetAcknowledged);", "")
			.isCaughtBy(StaleAcknowledgementTests.class, "acknowledgementOfAnEarlierViewDoesNotCount",
					"HELD-BY-QUORUM");
	}

}
