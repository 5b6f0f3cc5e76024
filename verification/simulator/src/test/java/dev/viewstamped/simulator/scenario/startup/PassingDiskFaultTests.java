package dev.viewstamped.simulator.scenario.startup;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Disks;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Disk faults that pass: a read fails once, a disk hangs, or files are deleted under a
 * running replica. Each must cost nothing once it is over.
 * <p>
 * Our rule: a read error fails the start and changes nothing. A replica waits for its
 * disk for any time, and tells the others that it does not acknowledge. If its files are
 * gone, or it has dropped the writes that waited, it writes its whole state again, and
 * nothing counts as durable before that.
 */
class PassingDiskFaultTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	@Test
	void readErrorAtEveryStartLosesNothing() {
		for (int read = 1; read < 25; read += 4) {
			Story.durable(3)
				.writes(3)
				.kill(A, B, C)
				.happens(Disks.failRead(read, A, B, C))
				.restart(A, B, C)
				.write()
				.succeeds()
				.converges();
		}
	}

	@Test
	@Tag("mutation")
	void takingAReadErrorForDamageIsCaught() {
		NaiveRule
			.replace("catch (MalformedDataException ex) { return () -> lost(",
					"catch (IOException ex) { return () -> lost(")
			.isCaughtBy(getClass(), "readErrorAtEveryStartLosesNothing", "S4-DISK-REMEMBERS");
	}

	@Test
	void groupResumesAfterAllDisksHaveHung() {
		Story.durable(3)
			.writes(3)
			.happens(Disks.hang(A, B, C))
			.write()
			.later(130)
			.inspect(B, (report) -> assertThat(report.acknowledging()).isZero())
			.eventuallyCondition(A, Code.SLOW_DISK)
			.happens(Disks.resume(A, B, C))
			.later(2)
			.write()
			.succeeds()
			.converges();
	}

	@Test
	void hangingDiskOfAnIdleBackupCountsAsUnavailable() {
		Story.durable(3)
			.writes(3)
			.later(3)
			.happens(Disks.hang(B))
			.eventuallyCondition(B, Code.SLOW_DISK)
			.eventually("member 2 relies on two members", (cluster) -> cluster.replica(C).report().acknowledging() == 2)
			.transferLeadership(A)
			.later(0.5)
			.eventually("member 2 takes over in the first attempt",
					(cluster) -> cluster.replica(C).isNormalIn(2)
							&& cluster.replica(C).report().statistics().viewChanges() == 1)
			.happens(Disks.resume(B))
			.eventually("all members count again", (cluster) -> cluster.replica(C).report().acknowledging() == 3)
			.converges();
	}

	@Test
	@Tag("mutation")
	void neverAskingAnIdleDiskIsCaught() {
		NaiveRule.replace("Math.max(disk.unansweredNanos(), this.pending.waitedNanos())", "this.pending.waitedNanos()")
			.isCaughtBy(getClass(), "hangingDiskOfAnIdleBackupCountsAsUnavailable", "LIVENESS");
	}

	@Test
	@Tag("mutation")
	void transferringLeadershipToAHangingDiskIsCaught() {
		NaiveRule.replace("!BLOCKING.contains(this.failureDetector.obstacleOf(member))", "true")
			.isCaughtBy(getClass(), "hangingDiskOfAnIdleBackupCountsAsUnavailable", "LIVENESS");
	}

	/**
	 * The backlog of C overflows. Afterwards the group needs C, and then its disk.
	 */
	@Test
	void backupThatDroppedItsBacklogWritesItsStateAgain() {
		Story.group(3)
			.durable()
			.with(CheckpointsEvery.ops(20).retaining(5).inSmallMessages())
			.bootstrap()
			.writes(3)
			.happens(Disks.hang(C))
			.writes(100)
			.crash(B)
			.happens(Disks.resume(C))
			.write()
			.succeeds()
			.crash(A, C)
			.restart(B, C)
			.write()
			.succeeds()
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void neverWritingTheStateAgainIsCaught() {
		NaiveRule.replace("this.needsRewrite |= disk.needsRewrite();", "")
			.isCaughtBy(getClass(), "backupThatDroppedItsBacklogWritesItsStateAgain", "STORY");
	}

	@Test
	@Tag("mutation")
	void countingDroppedWritesAsDurableIsCaught() {
		NaiveRule
			.replace("return new Batch(batch, bytes, this.taken,",
					"return new Batch(batch, bytes, this.abandoned ? this.added : this.taken,")
			.and("this.abandoned && !this.working", "false")
			.and("first != null && (this.requested",
					"(this.abandoned && this.requested > this.taken++) || first != null && (this.requested")
			.isCaughtBy(getClass(), "backupThatDroppedItsBacklogWritesItsStateAgain", "S4-DISK-REMEMBERS");
	}

	@Test
	void idleGroupWhoseFilesAreAllDeletedSurvivesARestart() {
		Story story = Story.group(3)
			.durable()
			.with(CheckpointsEvery.ops(20).retaining(5).inSmallMessages())
			.bootstrap()
			.writes(30)
			.later(3)
			.happens(Disks.deleteFiles(A, B, C));
		story
			.eventually("all members have written their state again",
					(cluster) -> cluster.members().stream().allMatch((member) -> member.memberState().isOnDisk()))
			.crash(A, B, C)
			.restart(A, B, C)
			.write()
			.succeeds()
			.converges();
		assertThat(story.groups()).hasSize(1);
	}

	@Test
	@Tag("mutation")
	void neverLookingForTheFilesIsCaught() {
		NaiveRule.replace("String problem = this.files.findLoss();", "String problem = null;")
			.and("this.context.directory().sync(SyncedMark.FILE);", "")
			.isCaughtBy(getClass(), "idleGroupWhoseFilesAreAllDeletedSurvivesARestart", "LIVENESS");
	}

}
