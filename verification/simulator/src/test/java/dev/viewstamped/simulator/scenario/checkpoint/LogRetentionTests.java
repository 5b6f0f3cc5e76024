package dev.viewstamped.simulator.scenario.checkpoint;

import java.util.concurrent.atomic.AtomicLong;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static org.assertj.core.api.Assertions.assertThat;

/** The log keeps the entries that some replica lacks, and no others. */
class LogRetentionTests {

	private static final int STANDBY = 3;

	@Test
	void entriesThatAllHoldAreDropped() {
		assertDropsNewEntries(group(3), A, B, C);
	}

	@Test
	void noEntryIsKeptForAReplacedMember() {
		Story story = group(3).join(STANDBY).later(2).reconfigure(A, B, STANDBY).eventuallyRetired(C).switchOff(C);
		assertDropsNewEntries(story, A, B, STANDBY);
	}

	@Test
	void standbysDropEntriesToo() {
		assertDropsNewEntries(group(3).join(STANDBY).later(2).join(STANDBY + 1).later(2), A, B, STANDBY, STANDBY + 1);
	}

	@Test
	void noEntryIsKeptForAMemberThatHasRecovered() {
		assertDropsNewEntries(group(3).writes(2).crash(C).restart(C).later(3), A, B, C);
	}

	@Test
	void isolatedMemberCatchesUpFromTheLog() {
		// Wait until C has reported every entry, including the last acknowledgement
		Story story = group(3).writes(2).later(5);
		assertCatchesUpFromLog(story, C, () -> story.separate(C, A, B).writes(5).later(3).pass());
	}

	@Test
	void pausedMemberCatchesUpFromTheLogOfANewPrimary() {
		Story story = group(5).writes(2).later(1);
		assertCatchesUpFromLog(story, C,
				() -> story.pause(C).writes(5).later(3).crash(A).eventuallyPrimary(B).resume(C));
	}

	@Test
	void memberThatRestartsFromItsDiskCatchesUpFromTheLog() {
		Story story = Story.group(3)
			.durable()
			.with(CheckpointsEvery.ops(1).retaining(1000).inSmallMessages())
			.bootstrap()
			.writes(2)
			.later(1);
		assertCatchesUpFromLog(story, C, () -> story.crash(C).writes(5).later(3).restart(C));
	}

	@Test
	void isolatedStandbyCatchesUpFromTheLog() {
		Story story = group(3).join(STANDBY).writes(2).later(2);
		assertCatchesUpFromLog(story, STANDBY, () -> story.separate(STANDBY, A, B, C).writes(5).later(3).pass());
	}

	@Test
	@Tag("mutation")
	void droppingAnEntryThatAMemberLacksIsCaught() {
		NaiveRule
			.replace("reported.kind().keepsState() ? heldBy(other.memberId())",
					"reported.kind().keepsState() ? heldBy(other.memberId()) + 1")
			.isCaughtBy(getClass(), "isolatedMemberCatchesUpFromTheLog", "fetched pages");
	}

	@Test
	@Tag("mutation")
	void forgettingTheStandbysIsCaught() {
		NaiveRule.replace("knownMembership().followsLog(other.memberId())", "isMember(other.memberId())")
			.isCaughtBy(getClass(), "isolatedStandbyCatchesUpFromTheLog", "fetched pages");
	}

	@Test
	@Tag("mutation")
	void keepingEntriesForAReplacedMemberIsCaught() {
		NaiveRule.replace("followsLog(other.memberId())", "isKnown(other.memberId())")
			.isCaughtBy(getClass(), "noEntryIsKeptForAReplacedMember", "first entry");
	}

	/**
	 * Start a group whose limits would let its log grow, and in which each entry ends an
	 * interval.
	 */
	private static Story group(int replicas) {
		return Story.group(replicas).with(CheckpointsEvery.ops(1).retaining(1000).inSmallMessages()).bootstrap();
	}

	private static void assertDropsNewEntries(Story story, int... replicas) {
		// Entries stay for four timeouts after a replica has fetched some
		story.writes(5).later(5);
		for (int replica : replicas) {
			story.inspect(replica, (report) -> assertThat(report.statistics().firstOpNumber()).as("first entry")
				.isGreaterThan(report.opNumber()));
		}
	}

	/**
	 * Assert that a replica applies what it has missed during a fault, without fetching a
	 * checkpoint.
	 */
	private static void assertCatchesUpFromLog(Story story, int replica, Runnable fault) {
		AtomicLong pages = new AtomicLong();
		AtomicLong missed = new AtomicLong();
		story.inspect(replica, (report) -> pages.set(report.statistics().transferredPages()));
		fault.run();
		story.inspect(B, (report) -> missed.set(report.commitNumber())).later(3).inspect(replica, (report) -> {
			assertThat(report.commitNumber()).isGreaterThanOrEqualTo(missed.get());
			assertThat(report.statistics().transferredPages()).as("fetched pages").isLessThanOrEqualTo(pages.get());
		});
	}

}
