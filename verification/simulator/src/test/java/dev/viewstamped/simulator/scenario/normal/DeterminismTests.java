package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D27: values that replicas must not determine independently.
 * <p>
 * Our rule: the primary that appends a command chooses its timestamp once. The timestamp
 * is later than that of the previous entry, even if the primary's clock is behind, and a
 * later primary preserves the timestamps of inherited entries. A replica that cannot
 * apply a command stops instead of skipping it.
 */
class DeterminismTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final String RIGHT_TIME = "commands see the right time";

	@Test
	void allReplicasApplyCommandWithSameTimestamp() {
		Story.bootstrapped(3).clockJumps(B, 10).clockJumps(C, -10).write().succeeds().write().succeeds().converges();
	}

	@Test
	@Tag("mutation")
	void applyingWithLocalClockIsCaught() {
		NaiveRule
			.replace("this.stateMachine.apply(entry.viewstamp(), entry.timestampNanos(), entry",
					"this.stateMachine.apply(entry.viewstamp(), this.state.time().wallClockNanos(), entry")
			.isCaughtBy(getClass(), "allReplicasApplyCommandWithSameTimestamp", "SAME-STATE");
	}

	/**
	 * The clock of the next primary is behind.
	 */
	@Test
	void timeDoesNotDecreaseAcrossViewChange() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.clockJumps(B, -100)
			.crash(A)
			.write()
			.succeeds()
			.write()
			.succeeds()
			.restart(A)
			.recovers(A)
			.converges();
	}

	/**
	 * The log itself also rejects an entry whose timestamp does not increase, so the
	 * mutation removes that second safeguard too.
	 */
	@Test
	@Tag("mutation")
	void usingRawClockOfPrimaryIsCaught() {
		NaiveRule
			.replace("Math.max(this.state.log().lastTimestampNanos() + 1, this.state.clocks().wallClockNanos())",
					"this.state.time().wallClockNanos()")
			.and("&& laterView && entry.timestampNanos() > lastTimestampNanos()", "&& laterView")
			.isCaughtBy(getClass(), "timeDoesNotDecreaseAcrossViewChange", "TIMESTAMPS");
	}

	/**
	 * The primary's clock is briefly 10,000 timeouts ahead, and later equally far behind.
	 * No command sees either value, and the group's time keeps advancing.
	 */
	@Test
	void timeIsBoundedByClocksOfQuorum() {
		Story.bootstrapped(3)
			.clockJumps(A, 10_000)
			.write()
			.succeeds()
			.now(RIGHT_TIME, DeterminismTests::isTimeRight)
			.clockJumps(A, -20_000)
			.later(5)
			.write()
			.succeeds()
			.now(RIGHT_TIME, DeterminismTests::isTimeRight)
			.converges();
	}

	@Test
	@Tag("mutation")
	void followingThePrimarysClockIsCaught() {
		NaiveRule.replace("+ 1, this.state.clocks().wallClockNanos()", "+ 1, this.state.time().wallClockNanos()")
			.isCaughtBy(getClass(), "timeIsBoundedByClocksOfQuorum", RIGHT_TIME);
	}

	/**
	 * All members were down for a long time, and a command is waiting when they restart.
	 */
	@Test
	@Tag("slow")
	void firstCommandAfterOutageSeesCorrectTime() {
		for (double laterStart = 0; laterStart < 1; laterStart += 0.1) {
			Story.durable(3)
				.write()
				.succeeds()
				.kill(A)
				.kill(B)
				.kill(C)
				.later(1000)
				.restart(A)
				.restart(B)
				.write()
				.later(laterStart)
				.restart(C)
				.succeeds()
				.now(RIGHT_TIME, DeterminismTests::isTimeRight)
				.converges();
		}
	}

	private static boolean isTimeRight(Cluster cluster) {
		return cluster.clockError() < 2;
	}

	/**
	 * B inherits an entry that A has applied and that carries a timestamp from A's clock.
	 */
	@Test
	void inheritedEntryKeepsItsTime() {
		Story.bootstrappedWithLateCommits(3)
			.clockJumps(B, 10)
			.write()
			.succeeds()
			.later(2)
			.drop(C, A, PrepareOk.class)
			.drop(A, -1, Commit.class)
			.write()
			.succeeds()
			.crash(A)
			.eventuallyPrimary(B)
			.write()
			.succeeds()
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void restampingInheritedEntriesIsCaught() {
		NaiveRule.replace("this.acknowledgementDue = this.state.isBackup(); advanceCommit();", """
				this.acknowledgementDue = this.state.isBackup();
				if (this.state.isPrimary()) {
					Log log = this.state.log();
					List<Entry> restamped = new java.util.ArrayList<>();
					long time = this.state.time().wallClockNanos();
					for (long op = this.state.commitNumber() + 1; op <= log.opNumber(); op++) {
						Entry entry = log.get(op);
						restamped.add(new Entry(entry.epoch(), entry.view(), op, ++time, entry.operation(),
								entry.client(), entry.session(), entry.requestNumber(), entry.acknowledged(),
								entry.payload()));
					}
					log.replaceAfter(this.state.commitNumber(), restamped);
				}
				advanceCommit();
				""").isCaughtBy(getClass(), "inheritedEntryKeepsItsTime", "AGREEMENT");
	}

	/**
	 * C's service throws an exception for a command that the others apply.
	 */
	@Test
	void replicaThatCannotApplyCommandStops() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.happens((cluster) -> cluster.replica(C).breakService())
			.write()
			.succeeds()
			.eventuallyCondition(C, Code.HANDLER_ERROR)
			.inspect(C, (report) -> assertThat(report.status()).isEqualTo(Status.STOPPED))
			.write()
			.succeeds()
			.crash(C)
			.restart(C)
			.recovers(C)
			.converges();
	}

	@Test
	@Tag("mutation")
	void skippingACommandOnOneReplicaIsCaught() {
		NaiveRule
			.replace("this.state.stop(new Condition.Failed(Activity.APPLY_ENTRY, entry.opNumber(), ex)); return null;",
					"return EMPTY;")
			.isCaughtBy(getClass(), "replicaThatCannotApplyCommandStops", "NO-GAP", "AGREEMENT");
	}

}
