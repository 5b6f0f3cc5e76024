package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Prepare;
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
 * D7: a Prepare from a later view directly follows the last op-number in a replica's log,
 * so the replica accepts both the entry and the view. However, A has x where view 1 has
 * y. A appends the entry after y, learns that all earlier entries are committed, and
 * applies x.
 * <p>
 * Our rule: a replica enters a view only with that view's log. It appends an entry only
 * if the preceding entry matches the primary's.
 */
class ViewJumpTests {

	/** As in the paper, a backup also does not compare where its view began. */
	private static final NaiveRule JUMPS = NaiveRule.replace("if (view > this.state.view()) { requestView(view); }",
			"if (view > this.state.view() && this.state.isNormal()) { this.transitions.becomeNormal(view, () -> { }); }")
		.and("if (viewStart == primaryViewStart) {", "if (true) {");

	/**
	 * The first message that A receives from view 1 is the Prepare for the next command.
	 */
	@Test
	void prepareOfALaterViewIsNotAppended() {
		viewOneHasY().drop(B, A, StartView.class, NewState.class, Commit.class, Ping.class)
			.drop(C, A)
			.heal()
			.writeAt(B)
			.succeeds()
			.later(0.2)
			.inspect(A, (report) -> assertThat(report.view()).isZero())
			.inspect(A, (report) -> assertThat(report.commitNumber()).isEqualTo(6))
			.converges();
	}

	/**
	 * No Prepare reaches A at all. The first message that it receives is a Commit.
	 */
	@Test
	void commitOfALaterViewCommitsNothing() {
		viewOneHasY().drop(B, A, StartView.class, NewState.class, Prepare.class, Ping.class)
			.drop(C, A)
			.heal()
			.later(0.3)
			.inspect(A, (report) -> assertThat(report.view()).isZero())
			.inspect(A, (report) -> assertThat(report.commitNumber()).isEqualTo(6))
			.converges();
	}

	@Test
	@Tag("mutation")
	void applyingLaterCommitToOldLogIsCaught() {
		JUMPS.isCaughtBy(ViewJumpTests.class, "commitOfALaterViewCommitsNothing", "ONE-LOG-IN-VIEW");
	}

	/**
	 * The replica detects that the preceding entries differ, and stops.
	 */
	@Test
	@Tag("mutation")
	void enteringViewWithoutItsLogIsCaught() {
		JUMPS.isCaughtBy(ViewJumpTests.class, "prepareOfALaterViewIsNotAppended", "SAME-COMMITTED");
	}

	/**
	 * The mutated replica follows the paper and appends an entry without checking the
	 * preceding entry.
	 */
	@Test
	@Tag("mutation")
	void appendingByOpNumberAloneIsCaught() {
		JUMPS.and("if (known && !log.viewstamp(parent.opNumber()).equals(parent)) {", "if (false) {")
			.isCaughtBy(ViewJumpTests.class, "prepareOfALaterViewIsNotAppended", "ONE-LOG-IN-VIEW");
	}

	/**
	 * Start a story in which A has the uncommitted entry x where view 1 has the committed
	 * entry y. All messages from view 1 to A have been lost so far.
	 */
	private static Story viewOneHasY() {
		return Story.bootstrapped(3)
			.writeAt(A)
			.succeeds()
			.writeAt(B)
			.succeeds()
			.later(10)
			.isolate(A)
			.writeAt(A)
			.later(0.1)
			.inspect(A, (report) -> assertThat(report.opNumber()).isEqualTo(7))
			.writeAt(B)
			.succeeds()
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(7))
			.later(0.02);
	}

}
