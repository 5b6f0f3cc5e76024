package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D32: what a new primary may do before its inherited entries are committed. Those
 * entries are in its log, but possibly in no other.
 * <p>
 * Our rule: the primary appends new requests after the inherited entries, commits all of
 * them with acknowledgements from its own view, and replies in log order.
 */
class InheritedEntryTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	/**
	 * A and B have x. B starts view 1 with x, but no other member learns of that view. C,
	 * D and E start view 2 without x.
	 */
	@Test
	void inheritedEntryIsNotCommittedByTheViewChange() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.later(2)
			.separate(A, C, D, E)
			.write()
			.later(0.1)
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.crash(A)
			.drop(B, -1, StartView.class, Prepare.class, NewState.class)
			.eventuallyPrimary(B)
			.separate(B, C, D, E)
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.eventuallyPrimary(C)
			.pass()
			.succeeds()
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void committingInheritedEntriesImmediatelyIsCaught() {
		NaiveRule.replace("this.acknowledgementDue = this.state.isBackup(); advanceCommit();", """
				this.acknowledgementDue = this.state.isBackup();
				if (this.state.isPrimary()) {
					this.state.commit(this.state.log().opNumber());
				}
				""").isCaughtBy(getClass(), "inheritedEntryIsNotCommittedByTheViewChange", "HELD-BY-QUORUM");
	}

	/**
	 * B inherits x and appends y after it. C's acknowledgement of both is delayed.
	 */
	@Test
	void newRequestCompletesAfterInheritedEntries() {
		Story story = Story.bootstrappedWithLateCommits(3)
			.write()
			.succeeds()
			.later(2)
			.drop(-1, A, PrepareOk.class)
			.write()
			.later(0.1)
			.crash(A)
			.hold(C, B, PrepareOk.class)
			.eventuallyPrimary(B)
			.writeAt(B)
			.later(0.3)
			.pending()
			.inspect(B, (report) -> assertThat(report.appliedNumber()).isEqualTo(3))
			.pass()
			.succeeds()
			.restart(A)
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(3);
	}

	/**
	 * Skipping the inherited entries would leave a gap before y.
	 */
	@Test
	@Tag("mutation")
	void skippingInheritedEntriesIsCaught() {
		NaiveRule.replace("Entry entry = this.state.log().get(this.appliedNumber + 1);", """
				if (this.state.isPrimary() && this.state.log().lastViewstamp().view() == this.state.view()) {
					while (this.state.log().get(this.appliedNumber + 1).view() < this.state.view()
							&& this.appliedNumber + 1 < this.state.commitNumber()) {
						this.appliedNumber++;
					}
				}
				Entry entry = this.state.log().get(this.appliedNumber + 1);
				""")
			.isCaughtBy(getClass(), "newRequestCompletesAfterInheritedEntries", "AGREEMENT", "SAME-STATE",
					"NOT-STOPPED");
	}

}
