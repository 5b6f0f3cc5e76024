package dev.viewstamped.simulator.scenario.view;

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
 * D11: the log that a new primary chose is unavailable because its owner has crashed.
 * Starting the view without the missing entries could lose committed entries, and waiting
 * for them could take forever.
 * <p>
 * Our rule: entries are fetched from any member that has them. A view that makes no
 * progress is abandoned for the next one, whose primary may have the entries.
 */
class UnreachableLogTests {

	/**
	 * C crashes before it sends the entry. E also has the entry, but its messages to B
	 * are lost.
	 */
	@Test
	void viewFailsWhenItsLogIsUnreachable() {
		Story story = toBePrimary(entryThatCAndEHave().drop(-1, B, NewState.class).crash(A)).later(0.2).crash(C);
		story.eventuallyNormalIn(3, D)
			.inspect(D, (report) -> assertThat(report.opNumber()).isEqualTo(3))
			.pass()
			.write()
			.succeeds()
			.restart(A, C)
			.converges();
	}

	/**
	 * The responses to B from either C or E are lost. In one of the two cases, that is
	 * the member that B asks first.
	 */
	@Test
	void entriesAreFetchedFromAnyMemberThatHasThem() {
		for (int silent : new int[] { C, E }) {
			Story story = entryThatCAndEHave().drop(silent, B, NewState.class).crash(A);
			story.eventuallyNormalIn(1, B)
				.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(3))
				.restart(A)
				.converges();
		}
	}

	@Test
	@Tag("mutation")
	void primaryThatAsksOnlyOneMemberIsCaught() {
		NaiveRule.replace("nextSource(); } continueOrInstall(current);", "} continueOrInstall(current);")
			.isCaughtBy(UnreachableLogTests.class, "entriesAreFetchedFromAnyMemberThatHasThem", "LIVENESS");
	}

	@Test
	@Tag("mutation")
	void startingViewWithoutMissingEntriesIsCaught() {
		NaiveRule.replace("nextSource(); } continueOrInstall(current);", "nextSource(); } install(current);")
			.isCaughtBy(UnreachableLogTests.class, "viewFailsWhenItsLogIsUnreachable", "VIEW-HAS-COMMITTED");
	}

	@Test
	@Tag("mutation")
	void primaryThatWaitsForeverIsCaught() {
		NaiveRule
			.replace("this.stateTransfer.lastProgressNanos() + this.state.timing().viewChangeTimeoutNanos()",
					"this.state.nowNanos() + this.state.timing().viewChangeTimeoutNanos()")
			.isCaughtBy(UnreachableLogTests.class, "viewFailsWhenItsLogIsUnreachable", "LIVENESS");
	}

	/**
	 * Start a story in which D and B, the next primary, lack a committed entry.
	 */
	private static Story entryThatCAndEHave() {
		return Story.bootstrapped(5)
			.writeAt(A)
			.succeeds()
			.drop(A, B, Prepare.class, NewState.class)
			.drop(A, D, Prepare.class, NewState.class)
			.writeAt(A)
			.succeeds();
	}

	private static Story toBePrimary(Story story) {
		return story.eventually("member 1 is the designated primary",
				(cluster) -> cluster.replica(B).report().view() == 1
						&& cluster.replica(B).report().status() == Status.VIEW_CHANGE);
	}

}
