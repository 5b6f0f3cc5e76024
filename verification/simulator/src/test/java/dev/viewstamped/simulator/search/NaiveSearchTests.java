package dev.viewstamped.simulator.search;

import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Tests that, given a mutation, the search finds a schedule that loses a command, and
 * that replaying the schedule on real replicas reproduces the loss.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("search")
class NaiveSearchTests {

	@Test
	@Tag("mutation")
	void findsTruncatingStateTransfer() {
		String ours = "int primary = this.state.knownMembership().primaryToAsk(view);";
		NaiveRule
			.replace(ours,
					ours + " if (this.state.isNormal() && primary != this.state.self()) {"
							+ " this.state.log().replaceAfter(this.state.commitNumber(), List.of());"
							+ " this.transitions.becomeNormal(view, () -> { });"
							+ " request(primary, this.state.log().opNumber() + 1); return; }")
			// In the paper, a backup does not compare where its view began
			.and("if (viewStart == primaryViewStart) {", "if (true) {")
			.isCaughtBy(NaiveSearches.class, "inTwoViewChanges", "LOST: member");
	}

	@Test
	@Tag("mutation")
	void findsDoViewChangeFromDeadIncarnation() {
		String known = "message.header().incarnation() < this.state.crashVector().get(message.header().from())";
		String naive = "message.header().incarnation() < 0";
		NaiveRule
			.replace("if (header.incarnation() < this.state.crashVector().get(header.from())) { ignore(",
					"if (header.incarnation() < 0) { ignore(")
			.and(known + "); return this.byMember.size()", naive + "); return this.byMember.size()")
			.and(known + "); if (this.responses.size()", naive + "); if (this.responses.size()")
			.isCaughtBy(NaiveSearches.class, "afterARecovery", "LOST: member");
	}

	@Test
	@Tag("mutation")
	void findsRestartMistakenForFirstBoot() {
		NaiveRule.replace(
				"if (this.state.configuration().size() == 1) { if (allMayBootstrap(this.responses) && this.restore.agreesWith(List.of())) { this.founding = this.restore.build(this.restore.propose(List.of())); this.proposed = supported(); form(newGroupId());",
				"if (this.state.configuration().size() > 0) { if (true) { form(new UUID(0, 1));")
			// A member that has asked no other has not read their clocks either
			.and("awaitsUpgrade() || awaitsClocks()", "awaitsUpgrade()")
			.isCaughtBy(NaiveSearches.class, "afterARestart", "LOST: member");
	}

	@Test
	@Tag("mutation")
	void findsDuplicateStartViewReplacingLog() {
		NaiveRule.replace(
				"if (message.history().opNumber() > this.state.log().opNumber()) { this.stateTransfer.fillGap(); } return;",
				"this.state.log().replaceAfter(Math.min(this.state.log().opNumber(), message.history().opNumber()), "
						+ "java.util.List.of()); return;")
			.isCaughtBy(NaiveSearches.class, "inAViewChange", "EXECUTED-COMMIT-OP");
	}

}
