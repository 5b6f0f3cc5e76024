package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D16: the log on a disk may differ from the log that the group agreed on. In a group of
 * five, A and C have x, which is never committed. B, D and E start view 1 and put y at
 * the same op-number. C restarts with x on its disk. If it fetched only the entries after
 * x, or applied x, it would diverge from the others.
 * <p>
 * Our rule: a restarted member retains the entries that it acknowledged, but does not
 * assume that they are committed. It compares viewstamps to find where its log diverges
 * from that of the later view.
 */
class DiskTailTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	@Test
	void uncommittedEntryIsReplacedAfterRestart() {
		Story.durable(5)
			.separate(A, B, D, E)
			.drop(C, A, PrepareOk.class)
			.writeAt(A)
			.later(0.2)
			.inspect(C, (report) -> assertThat(report.opNumber()).isPositive())
			.crash(C)
			.isolate(A)
			.eventuallyPrimary(B)
			.writeAt(B)
			.succeeds()
			.restart(C)
			.pass()
			.heal()
			.later(2)
			.crash(D)
			.writeAt(B)
			.succeeds()
			.restart(D)
			.converges();
	}

	@Test
	@Tag("mutation")
	void treatingLogOnDiskAsCommittedIsCaught() {
		NaiveRule
			.replace("this.state.commit(persistentState.commitNumber());",
					"this.state.commit(this.state.log().opNumber());")
			.isCaughtBy(getClass(), "uncommittedEntryIsReplacedAfterRestart", "S1-SAME-COMMITTED", "S2-HELD-BY-QUORUM");
	}

}
