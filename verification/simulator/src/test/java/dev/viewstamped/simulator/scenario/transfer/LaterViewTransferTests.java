package dev.viewstamped.simulator.scenario.transfer;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.StartView;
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
 * D1: in the paper's state transfer (§5.2), a replica that learns of a later view
 * requests its log, adopts the view, and truncates its own log to its commit-number. A
 * and B have x, and A commits it without B learning of the commit. C starts view 2 with
 * A's log and sends B a Prepare. B truncates x, and the response to its request is lost.
 * View 3 then starts from A's log of view 0 and B's log of view 2. B's empty log wins
 * because its view is later, so x is lost although it was executed and acknowledged.
 * <p>
 * Our rule: requesting state changes nothing. The log, the view and the last normal view
 * are replaced in one step, once all requested entries have arrived.
 */
class LaterViewTransferTests {

	@Test
	void stateTransferPreservesCommittedEntries() {
		Story.bootstrappedWithLateCommits(3)
			.drop(A, C, Prepare.class, NewState.class)
			.drop(A, B, Commit.class)
			.write()
			.succeeds()
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(2))
			.inspect(C, (report) -> assertThat(report.opNumber()).isZero())
			.pass()
			.isolate(B)
			.drop(C, A, PrepareOk.class, StartView.class, Prepare.class, Commit.class)
			.drop(C, B, StartView.class, NewState.class)
			.write()
			.eventuallyPrimary(C)
			.inspect(A, (report) -> assertThat(report.status()).isEqualTo(Status.VIEW_CHANGE))
			.heal()
			.later(0.3)
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(2))
			.crash(C)
			.pass()
			.write()
			.succeeds()
			.restart(C)
			.converges();
	}

	@Test
	@Tag("mutation")
	void truncatingLogBeforeResponseIsCaught() {
		NaiveRule.replace("int primary = this.state.knownMembership().primaryToAsk(view);", """
				if (this.state.isBackup()) {
					this.state.log().replaceAfter(this.state.commitNumber(), List.of());
					this.transitions.becomeNormal(view, () -> { });
				}
				int primary = this.state.knownMembership().primaryToAsk(view);""")
			.isCaughtBy(LaterViewTransferTests.class, "stateTransferPreservesCommittedEntries",
					"NO-COMMITTED-OP-REMOVED");
	}

}
