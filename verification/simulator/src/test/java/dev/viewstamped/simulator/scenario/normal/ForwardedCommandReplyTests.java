package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which replica replies to a command that a backup forwarded. In §4.1 step 5, the
 * primary replies. Here the backup replies when it applies the entry, and the primary
 * replies only if the backup is lagging.
 */
class ForwardedCommandReplyTests {

	private static final int MORE_THAN_A_BATCH = 12;

	@Test
	void backupNeedsNoReplyFromPrimary() {
		Story.bootstrapped(3).writeAt(B).succeeds().drop(A, B, Forward.class).writeAt(B).succeeds().converges();
	}

	@Test
	@Tag("mutation")
	void backupThatDoesNotReplyIsCaught() {
		NaiveRule
			.replace("return delegated ? this.state.isBackup() : this.state.isPrimary();",
					"return !delegated && this.state.isPrimary();")
			.isCaughtBy(getClass(), "backupNeedsNoReplyFromPrimary", "should be [OK]");
	}

	/**
	 * The reply comes long before the primary's next regular announcement of the commit.
	 */
	@Test
	void backupRepliesImmediately() {
		Story story = Story.bootstrappedWithLateCommits(3).writeAt(B).succeeds();
		for (int i = 0; i < 5; i++) {
			story.writeAt(B).later(0.007).hasSucceeded().later(0.02);
		}
	}

	@Test
	@Tag("mutation")
	void delayingCommitUntilNextHeartbeatIsCaught() {
		NaiveRule.replace(
				"this.normalCase.announcements().recordWaiting(ReplyRoutes.member(arrival.origin()), entry.opNumber());",
				"")
			.isCaughtBy(getClass(), "backupRepliesImmediately", "should be answered by now");
	}

	/** C acknowledges at its next tick, which falls into few of these commands. */
	@Test
	void onlyTheBackupThatRepliesAcknowledgesAtOnce() {
		Story story = Story.withWindow(4).later(0.1);
		int[] acknowledgements = new int[3];
		story.happens((cluster) -> cluster.packets().setFilter((packet) -> {
			if (packet.message() instanceof PrepareOk ok) {
				acknowledgements[ok.header().from()]++;
			}
			return Verdict.PASS;
		}));
		for (int i = 0; i < 30; i++) {
			story.writeAt(B).later(0.001).hasSucceeded();
		}
		story.now("C has sent few acknowledgements", (cluster) -> acknowledgements[C] < acknowledgements[B] / 2);
	}

	@Test
	@Tag("mutation")
	void acknowledgingEveryEntryIsCaught() {
		NaiveRule.replace("prepare.replier() == Prepare.NO_REPLIER ||", "true ||")
			.isCaughtBy(getClass(), "onlyTheBackupThatRepliesAcknowledgesAtOnce", "STORY");
	}

	/** The primary still commits long before its next heartbeat asks C. */
	@Test
	void otherBackupAcknowledgesSoonIfTheOneThatRepliesIsSilent() {
		Story story = Story.withWindow(4).drop(B, A, PrepareOk.class);
		for (int i = 0; i < 5; i++) {
			story.writeAt(B)
				.later(0.02)
				.inspect(A, (report) -> assertThat(report.commitNumber()).isEqualTo(report.opNumber()));
		}
	}

	/**
	 * The backup learns that it is far behind.
	 */
	@Test
	void primaryRepliesForLaggingBackup() {
		Story.bootstrapped(3)
			.writeAt(B)
			.succeeds()
			.drop(A, B, Prepare.class, NewState.class)
			.writes(MORE_THAN_A_BATCH)
			.later(0.2)
			.writeAt(B)
			.later(0.1)
			.hasSucceeded()
			.pass()
			.converges();
	}

	@Test
	@Tag("mutation")
	void leavingReplyToLaggingBackupIsCaught() {
		NaiveRule.replace("&& behind <= this.state.limits().maxBatch()", "")
			.isCaughtBy(getClass(), "primaryRepliesForLaggingBackup", "STORY");
	}

	/**
	 * In a group of three, a backup and the primary form a quorum. The backup's
	 * acknowledgement reaches the primary late.
	 */
	@Test
	void backupRepliesBeforePrimaryLearnsOfCommit() {
		Story.bootstrapped(3)
			.writeAt(B)
			.succeeds()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.01)
			.hasSucceeded()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.05)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void omittingEarlyCommitAnnouncementIsCaught() {
		NaiveRule.replace("isEarly() ? this.preparedNumber", "false ? 0")
			.isCaughtBy(getClass(), "backupRepliesBeforePrimaryLearnsOfCommit", "should be answered by now");
	}

	@Test
	@Tag("mutation")
	void readThatIgnoresEarlyCommitsIsCaught() {
		NaiveRule.replace("Math.max(minReadIndex(), announced)", "minReadIndex()")
			.isCaughtBy(getClass(), "backupRepliesBeforePrimaryLearnsOfCommit", "LINEARIZABLE-READ");
	}

	/**
	 * In a group of five, a backup and the primary do not form a quorum. Three members
	 * must hold the command.
	 */
	@Test
	void backupInGroupOfFiveWaitsForPrimary() {
		Story.bootstrapped(5)
			.writeAt(B)
			.succeeds()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.05)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void treatingTwoOfFiveAsQuorumIsCaught() {
		NaiveRule.replace("state.quorums().replication() <= 2 &&", "")
			.isCaughtBy(getClass(), "backupInGroupOfFiveWaitsForPrimary", "HELD-BY-QUORUM");
	}

	/**
	 * D is a standby, so it follows the log without a vote.
	 */
	@Test
	void standbyWaitsForThePrimary() {
		Story.bootstrapped(3)
			.join(D)
			.write()
			.succeeds()
			.drop(A, B, Prepare.class, NewState.class)
			.drop(A, C, Prepare.class, NewState.class)
			.write()
			.later(0.05)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void treatingStandbyAsMemberIsCaught() {
		NaiveRule
			.replace("long commitNumber = this.announcements.acknowledgedNumber();",
					"long commitNumber = this.announcements.preparedNumber();")
			.isCaughtBy(getClass(), "standbyWaitsForThePrimary", "HELD-BY-QUORUM");
	}

	/**
	 * A serves reads from its applied state under its lease, without contacting other
	 * members.
	 */
	@Test
	void backupWaitsForAPrimaryWithALease() {
		Story.group(3)
			.withLeases()
			.bootstrap()
			.writeAt(B)
			.succeeds()
			.later(1)
			.readAt(A, Consistency.LEASE)
			.succeeds()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.05)
			.readAt(A, Consistency.LEASE)
			.later(0.05)
			.hasSucceeded()
			.pass()
			.converges();
	}

	@Test
	@Tag("mutation")
	void earlyCommitThatDelaysLeaseReadsIsCaught() {
		NaiveRule.replace("&& state.timing().leaseNanos() == 0", "")
			.isCaughtBy(getClass(), "backupWaitsForAPrimaryWithALease", "STORY");
	}

	/**
	 * An entry in A's memory is not necessarily on its disk.
	 */
	@Test
	@Tag("mutation")
	void treatingInMemoryEntryAsDurableIsCaught() {
		NaiveRule
			.replace("Math.min(this.preparedNumber, this.state.durability().durableOpNumber())", "this.preparedNumber")
			.isCaughtBy(getClass(), "durableBackupWaitsForThePrimarysDisk", "HELD-BY-QUORUM");
	}

	@Test
	void durableBackupWaitsForThePrimarysDisk() {
		waitsForDiskOf(A);
	}

	@Test
	void durableBackupWaitsForItsOwnDisk() {
		waitsForDiskOf(B);
	}

	private static void waitsForDiskOf(int member) {
		Story.durable(3)
			.writeAt(B)
			.succeeds()
			.drop(A, C, Prepare.class, NewState.class)
			.happens(Disks.hang(member))
			.writeAt(B)
			.later(0.05)
			.pending()
			.happens(Disks.resume(member))
			.succeeds()
			.pass()
			.converges();
	}

	@Test
	@Tag("mutation")
	void replyBeforeTheBackupsOwnSyncIsCaught() {
		NaiveRule.replace("learnCommit(true, synced.opNumber());", "learnCommit(false, synced.opNumber());")
			.isCaughtBy(getClass(), "durableBackupWaitsForItsOwnDisk", "HELD-BY-QUORUM");
	}

	@Test
	void durableBackupRepliesBeforePrimaryLearnsOfCommit() {
		Story.durable(3)
			.writeAt(B)
			.succeeds()
			.drop(-1, A, PrepareOk.class)
			.writeAt(B)
			.later(0.05)
			.hasSucceeded()
			.readAt(A, Consistency.LINEARIZABLE)
			.later(0.05)
			.pending()
			.pass()
			.succeeds()
			.converges();
	}

	@Test
	@Tag("mutation")
	void omittingSyncedIsCaught() {
		NaiveRule.replace("this.announcements.announceSynced();", "")
			.isCaughtBy(getClass(), "durableBackupRepliesBeforePrimaryLearnsOfCommit", "should be answered by now");
	}

	@Test
	@Tag("mutation")
	void readThatIgnoresSyncedEntriesIsCaught() {
		NaiveRule.replace("Math.max(this.announcedNumber, this.syncedNumber)", "this.announcedNumber")
			.isCaughtBy(getClass(), "durableBackupRepliesBeforePrimaryLearnsOfCommit", "LINEARIZABLE-READ");
	}

	@Test
	void oneHangingDiskDoesNotHoldUpACommandAtABackup() {
		for (int member : new int[] { A, B, C }) {
			Story story = Story.durable(3).writeAt(B).succeeds().happens(Disks.hang(member));
			for (int i = 0; i < 3; i++) {
				story.writeAt(B).later(0.05).hasSucceeded();
			}
			story.happens(Disks.resume(member)).converges();
		}
	}

	/**
	 * The storage mode of the group is being changed, and only B has switched so far.
	 */
	@Test
	void backupWaitsForItsOwnDisk() {
		Story.group(3)
			.durableAtEverySecondMember()
			.bootstrap()
			.writeAt(B)
			.succeeds()
			.drop(A, C, Prepare.class)
			.happens(Disks.hang(B))
			.writeAt(B)
			.later(0.02)
			.pending()
			.happens(Disks.resume(B))
			.later(0.02)
			.hasSucceeded()
			.pass()
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingItselfBeforeEntryIsDurableIsCaught() {
		NaiveRule.replace("early && this.state.durability().isDurable()", "false")
			.isCaughtBy(getClass(), "backupWaitsForItsOwnDisk", "HELD-BY-QUORUM");
	}

	@Test
	@Tag("mutation")
	void droppingDeferredCommitIsCaught() {
		NaiveRule.replace(
				"this.state.commit(Math.min(this.committedOnceStored, this.state.durability().durableOpNumber()));", "")
			.isCaughtBy(getClass(), "backupWaitsForItsOwnDisk", "L3-LIVENESS-SAME-STATE");
	}

}
