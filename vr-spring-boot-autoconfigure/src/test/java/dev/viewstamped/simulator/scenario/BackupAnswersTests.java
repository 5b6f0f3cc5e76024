package dev.viewstamped.simulator.scenario;

import org.junit.jupiter.api.Test;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.simulator.Disks;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;

/**
 * Tests which replica replies to a command that a backup forwarded. In §4.1 step 5, the
 * primary replies. Here the backup replies when it applies the entry, and the primary
 * replies only if the backup is lagging.
 */
class BackupAnswersTests {

	private static final int MORE_THAN_A_BATCH = 12;

	@Test
	void backupNeedsNoAnswerOfThePrimary() {
		Story.formed(3).writeAt(B).answered().drop(A, B, Forward.class).writeAt(B).answered().converges();
	}

	@Test
	void backupThatDoesNotAnswerIsCaught() {
		NaiveRule
			.replace("return leftToBackup ? this.state.isBackup() : this.state.isPrimary();",
					"return !leftToBackup && this.state.isPrimary();")
			.isCaughtBy(getClass(), "backupNeedsNoAnswerOfThePrimary", "should be [OK]");
	}

	/**
	 * The reply comes long before the primary's next regular announcement of the commit.
	 */
	@Test
	void backupAnswersAtOnce() {
		Story story = Story.formedWithLateCommits(3).writeAt(B).answered();
		for (int i = 0; i < 5; i++) {
			story.writeAt(B).later(0.007).answeredAlready().later(0.02);
		}
	}

	@Test
	void leavingTheBackupToWaitForTheNextHeartbeatIsCaught() {
		NaiveRule.replace("normalCase.announcements().await(entry.opNumber());", "")
			.isCaughtBy(getClass(), "backupAnswersAtOnce", "should be answered by now");
	}

	/**
	 * The backup learns that it is far behind.
	 */
	@Test
	void primaryAnswersForABackupThatIsBehind() {
		Story.formed(3)
			.writeAt(B)
			.answered()
			.drop(A, B, Prepare.class, NewState.class)
			.writes(MORE_THAN_A_BATCH)
			.later(0.2)
			.writeAt(B)
			.later(0.1)
			.answeredAlready()
			.pass()
			.converges();
	}

	@Test
	void leavingTheAnswerToABackupThatIsBehindIsCaught() {
		NaiveRule.replace("&& behind <= this.state.limits().maxBatch()", "")
			.isCaughtBy(getClass(), "primaryAnswersForABackupThatIsBehind", "STORY");
	}

	/**
	 * In a group of three, a backup and the primary form a quorum. The backup's
	 * acknowledgement reaches the primary late.
	 */
	@Test
	void backupAnswersBeforeThePrimaryKnows() {
		Story.formed(3)
			.writeAt(B)
			.answered()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.01)
			.answeredAlready()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.05)
			.pending()
			.pass()
			.answered()
			.converges();
	}

	@Test
	void tellingOnlyWhatThePrimaryKnowsIsCaught() {
		NaiveRule.replace("isEarly() ? this.preparedNumber", "false ? 0")
			.isCaughtBy(getClass(), "backupAnswersBeforeThePrimaryKnows", "should be answered by now");
	}

	@Test
	void readingWithoutWhatBackupsMayHaveAnsweredIsCaught() {
		NaiveRule.replace("this.inheritedNumber), this.toldNumber)", "this.inheritedNumber), 0)")
			.isCaughtBy(getClass(), "backupAnswersBeforeThePrimaryKnows", "LINEARIZABLE-READ");
	}

	/**
	 * In a group of five, a backup and the primary do not form a quorum. Three members
	 * must hold the command.
	 */
	@Test
	void backupOfFiveWaitsForThePrimary() {
		Story.formed(5)
			.writeAt(B)
			.answered()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.05)
			.pending()
			.pass()
			.answered()
			.converges();
	}

	@Test
	void takingTwoOfFiveForAQuorumIsCaught() {
		NaiveRule.replace("state.quorums().needed() <= 2 &&", "")
			.isCaughtBy(getClass(), "backupOfFiveWaitsForThePrimary", "HELD-BY-QUORUM");
	}

	/**
	 * D is a standby, so it follows the log without a vote.
	 */
	@Test
	void standbyWaitsForThePrimary() {
		Story.formed(3)
			.join(D)
			.write()
			.answered()
			.drop(A, B, Prepare.class, NewState.class)
			.drop(A, C, Prepare.class, NewState.class)
			.write()
			.later(0.05)
			.pending()
			.pass()
			.answered()
			.converges();
	}

	@Test
	void takingAStandbyForAMemberIsCaught() {
		NaiveRule.replace("&& state.participants().membership().standbys().isEmpty()", "")
			.isCaughtBy(getClass(), "standbyWaitsForThePrimary", "HELD-BY-QUORUM");
	}

	/**
	 * A serves reads from its applied state under its lease, without contacting other
	 * members.
	 */
	@Test
	void backupWaitsForAPrimaryWithALease() {
		Story.formedWithLeases(3)
			.writeAt(B)
			.answered()
			.later(1)
			.readAt(A, Consistency.LEASE)
			.answered()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.05)
			.readAt(A, Consistency.LEASE)
			.answered()
			.pass()
			.converges();
	}

	@Test
	void answeringBeforeAPrimaryWithALeaseKnowsIsCaught() {
		NaiveRule.replace("&& state.timing().leaseNanos() == 0", "")
			.isCaughtBy(getClass(), "backupWaitsForAPrimaryWithALease", "LINEARIZABLE-READ: LEASE");
	}

	/**
	 * An entry in A's memory is not necessarily on its disk.
	 */
	@Test
	void takingWhatIsInMemoryForDurableIsCaught() {
		NaiveRule.replace("&& !state.durability().isDurable()", "")
			.isCaughtBy(getClass(), "backupWaitsForTheDisks", "HELD-BY-QUORUM");
	}

	@Test
	void backupWaitsForTheDisks() {
		Story.durable(3)
			.writeAt(B)
			.answered()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.05)
			.pending()
			.pass()
			.answered()
			.converges();
	}

	/**
	 * The storage mode of the group is being changed, and only B has switched so far.
	 */
	@Test
	void backupWaitsForItsOwnDisk() {
		Story.durableAtEverySecondMember(3)
			.writeAt(B)
			.answered()
			.drop(A, C, Prepare.class)
			.happens(Disks.hang(B))
			.writeAt(B)
			.later(0.02)
			.pending()
			.happens(Disks.free(B))
			.later(0.02)
			.answeredAlready()
			.pass()
			.converges();
	}

	@Test
	void takingItselfForAPartOfTheQuorumBeforeItsDiskHasItIsCaught() {
		NaiveRule.replace("early && this.state.durability().isDurable()", "false")
			.isCaughtBy(getClass(), "backupWaitsForItsOwnDisk", "HELD-BY-QUORUM");
	}

	@Test
	void forgettingWhatItsDiskWasAskedToKeepIsCaught() {
		NaiveRule.replace(
				"this.state.commit(Math.min(this.committedOnceStored, this.state.durability().durableOpNumber()));", "")
			.isCaughtBy(getClass(), "backupWaitsForItsOwnDisk", "L3-LIVENESS-SAME-STATE");
	}

}
