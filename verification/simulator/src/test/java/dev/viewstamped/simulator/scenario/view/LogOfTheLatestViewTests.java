package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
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
 * D9: logs are ranked by something other than the last normal view of their owner. A log
 * may be long only because no other member accepted its entries. Its last entry may also
 * be from an early view, even though a later view adopted and committed it.
 * <p>
 * Our rule: logs are ranked by last normal view first, and by length only within the same
 * view.
 */
class LogOfTheLatestViewTests {

	private static final String RANKING = "if (candidate.lastNormalView() != best.lastNormalView()) {"
			+ " return candidate.lastNormalView() > best.lastNormalView(); }";

	/**
	 * B and C commit y in view 1. A has more entries, but they are from view 0 and
	 * uncommitted.
	 */
	@Test
	void latestNormalViewOutranksLongerLog() {
		Story.bootstrapped(3)
			.writeAt(A)
			.succeeds()
			.isolate(A)
			.writeAt(A)
			.writeAt(A)
			.writeAt(A)
			.writeAt(A)
			.write()
			.succeeds()
			.inspect(A, (report) -> assertThat(report.opNumber()).isGreaterThanOrEqualTo(6))
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.crash(B)
			.heal()
			.write()
			.succeeds()
			.restart(B)
			.converges();
	}

	/**
	 * Only A has x, from view 0, and only B has z, from view 1. View 2 adopts x and
	 * commits it. Then B returns and starts a view with D and E. B's last entry is from a
	 * later view than x, but its last normal view is older.
	 */
	@Test
	void latestNormalViewOutranksLaterLastEntry() {
		Story story = Story.bootstrapped(5).writeAt(A).succeeds().writeAt(B).succeeds().later(10);
		story.separate(A, B, C, D, E).writeAt(A).later(0.1);
		for (int member : new int[] { C, D, E }) {
			story.drop(B, member, StartView.class, Prepare.class, NewState.class);
		}
		story.eventuallyNormalIn(1, B)
			.writeAt(B)
			.later(0.1)
			.inspect(A, (report) -> assertThat(report.opNumber()).isEqualTo(7))
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(7))
			.pass();
		// C has to wait for A's log
		story.separate(B, A, C, D, E).drop(D, C, DoViewChange.class);
		story.eventuallyNormalIn(2, A, C, D, E)
			.later(0.2)
			.inspect(C, (report) -> assertThat(report.commitNumber()).isEqualTo(7))
			.pass();
		story.separate(A, B, C, D, E);
		story.separate(C, A, B, D, E);
		story
			.eventually("a view is started by members 1, 3 and 4",
					(cluster) -> cluster.count((replica) -> replica.isNormal() && replica.report().view() > 2) == 3)
			.converges();
	}

	@Test
	@Tag("mutation")
	void rankingByLengthIsCaught() {
		ranking("").isCaughtBy(LogOfTheLatestViewTests.class, "latestNormalViewOutranksLongerLog",
				"VIEW-HAS-COMMITTED");
	}

	/**
	 * This is Raft's ranking, which is sound only together with Raft's commit rule.
	 */
	@Test
	@Tag("mutation")
	void rankingByTheViewOfTheLastEntryIsCaught() {
		ranking("""
				long latest = candidate.history().viewstamp(candidate.history().opNumber()).view();
				long latestOfBest = best.history().viewstamp(best.history().opNumber()).view();
				if (latest != latestOfBest) {
					return latest > latestOfBest;
				}""").isCaughtBy(LogOfTheLatestViewTests.class, "latestNormalViewOutranksLaterLastEntry",
				"VIEW-HAS-COMMITTED");
	}

	/**
	 * Create a mutation of the ranking. A replica stops rather than adopt a log that
	 * lacks an entry that it knows to be committed. That safeguard helps only if such a
	 * replica takes part, so the mutation disables it.
	 */
	private static NaiveRule ranking(String naive) {
		return NaiveRule.replace(RANKING, naive).and("if (this.common < this.state.commitNumber()) {", "if (false) {");
	}

}
