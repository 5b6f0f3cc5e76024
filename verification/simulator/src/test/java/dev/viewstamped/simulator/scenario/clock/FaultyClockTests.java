package dev.viewstamped.simulator.scenario.clock;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.replica.report.ClockReport.MemberClock;
import dev.viewstamped.simulator.check.StampChecker;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D43: clocks that show a wrong time or run at a wrong rate.
 * <p>
 * Our rule: the primary's timestamps stay in the interval on which a majority of the
 * clocks agrees. Members measure the rates of each other's clocks. A grant counts towards
 * a read lease only at a rate that is known to be right, and a primary with a fast clock
 * waits longer before it expires the lease of a lock.
 * <p>
 * These stories use the default timing, so a view-change timeout is one second. A is the
 * primary.
 */
class FaultyClockTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int HOUR = 3600;

	/** Whether to try more seeds and roles, as {@code -Psimulate} does. */
	private static final boolean THOROUGH = System.getProperty("seeds") != null;

	private static final long[] SEEDS = THOROUGH ? new long[] { 1, 3, 5 } : new long[] { 1 };

	/** Seeds with which the members use locks. */
	private static final long[] LOCK_SEEDS = { 6, 30 };

	private static final int[] PERCENTS = { 20, -20 };

	@Test
	void timestampsStayWithinTheErrorWhenOneClockSteps() {
		for (long seed : SEEDS) {
			for (int wrong = A; wrong <= C; wrong++) {
				Story story = Story.withDefaultTiming(seed, (seed == 5) ? 5 : 3).later(0.2).busy();
				stepClock(story, wrong, HOUR);
				stepClock(story, wrong, -2 * HOUR);
			}
		}
	}

	private static void stepClock(Story story, int wrong, int seconds) {
		story.clockJumps(wrong, seconds)
			.happens((cluster) -> StampChecker.watch(cluster, wrong, TimeUnit.MILLISECONDS.toNanos(350),
					TimeUnit.MILLISECONDS.toNanos(200)))
			.now("all members name the wrong clock", (cluster) -> allName(cluster, wrong, MemberClock::isWrong));
	}

	@Test
	@Tag("mutation")
	void clampingOnlyToTheWiderBoundsIsCaught() {
		NaiveRule.replace("return now + agreed.interval().clamp(own - now);", "return this.bounds.clamp(own);")
			.isCaughtBy(getClass(), "timestampsStayWithinTheErrorWhenOneClockSteps", "S8-CLOCK-ERROR");
	}

	@Test
	void groupServesWhileNoClocksAgree() {
		Story.withDefaultTiming(1, 3)
			.clockJumps(B, HOUR)
			.clockJumps(C, -HOUR)
			.later(0.5)
			.now("no clocks agree", (cluster) -> !cluster.replica(A).report().statistics().clock().isAgreed())
			.write()
			.succeeds()
			.now("commands see the time of the middle clock", (cluster) -> cluster.clockError() < 0.2)
			.converges();
	}

	/**
	 * The primary's lease can rest on one backup only: the one with the wrong rate, if
	 * the primary's is right. The backups are then wrongly notified that the primary is
	 * gone, and start the next view as soon as that grant has expired.
	 */
	@Test
	void readLeaseIsSafeWhenOneMachineRunsAtAWrongRate() {
		for (long seed : SEEDS) {
			for (int wrong = A; wrong <= C; wrong++) {
				for (int percent : PERCENTS) {
					drifting(seed, wrong, percent).drop(A, (wrong == B) ? C : B, ConfirmView.class)
						.later(0.6)
						.isolate(A)
						.later(0.01)
						.reportGone(A, B)
						.reportGone(A, C)
						.eventuallyPrimary(B)
						.writeAt(B)
						.succeeds();
				}
			}
		}
	}

	@Test
	@Tag("mutation")
	void countingGrantsAtAnyRateIsCaught() {
		NaiveRule.replace("return this.keepsPace;", "return true;")
			.isCaughtBy(getClass(), "readLeaseIsSafeWhenOneMachineRunsAtAWrongRate", "S13-ONE-LEASE");
	}

	@Test
	void leaseNeedsAMeasuredRateAndSurvivesOneWrongBackup() {
		Story.withDefaultTiming(1, 3)
			.clockDrifts(C, 20)
			.write()
			.succeeds()
			.later(1)
			.now("no rate is known yet", (cluster) -> !cluster.replica(A).hasLease())
			.readAt(A, Consistency.LEASE)
			.succeeds()
			.withLease()
			.crash(B)
			.later(0.5)
			.now("only the fast backup grants a lease", (cluster) -> !cluster.replica(A).hasLease())
			.readAt(A, Consistency.LEASE)
			.succeeds()
			.clockDrifts(C, 0)
			.withLease();
	}

	@Test
	void leaseEndsAsSoonAsAWrongRateIsMeasured() {
		Story.withDefaultTiming(1, 3)
			.withLease()
			.crash(B)
			.clockDrifts(C, 20)
			.eventually("the primary has measured the rate",
					(cluster) -> clocks(cluster.replica(A)).stream()
						.anyMatch((clock) -> clock.memberId() == C && !clock.countsForLeases()))
			.later(0.01)
			.now("the lease has ended", (cluster) -> !cluster.replica(A).hasLease());
	}

	/**
	 * A backup's process is paused while it holds a lock that the others want. That
	 * backup is the member with the wrong rate, if the primary's is right.
	 */
	@Test
	@Tag("slow")
	@Tag("thorough")
	void lockIsSafeWhenOneMachineRunsAtAWrongRate() {
		for (int wrong = A; wrong <= C; wrong++) {
			for (int i = 0; i < PERCENTS.length; i++) {
				// Only a fast primary and a slow holder need the longer wait
				if (THOROUGH || wrong == ((PERCENTS[i] > 0) ? A : B)) {
					pauseHolder(drifting(LOCK_SEEDS[i], wrong, PERCENTS[i]), (wrong == C) ? C : B);
				}
			}
		}
	}

	private static void pauseHolder(Story story, int holder) {
		for (int round = 0; round < 2; round++) {
			story.eventually("the member holds a lock", (cluster) -> cluster.replica(holder).holdsLock())
				.pause(holder)
				.later(1.6)
				.now("the member has lost the lock", (cluster) -> !cluster.replica(holder).holdsLock())
				.resume(holder);
		}
	}

	@Test
	@Tag("mutation")
	void expiringLocksByAFastClockIsCaught() {
		NaiveRule.replace("watched.waitNanos() * lead", "watched.waitNanos()")
			.isCaughtBy(getClass(), "lockIsSafeWhenOneMachineRunsAtAWrongRate", "S19-ONE-HOLDER");
	}

	/**
	 * Start a story in which all members have named the machine with the wrong rate,
	 * which must take less than ten seconds.
	 */
	private static Story drifting(long seed, int wrong, int percent) {
		return Story.withDefaultTiming(seed, 3)
			.later(0.5)
			.clockDrifts(wrong, percent)
			.later(4.5)
			.now("all members name the wrong rate", (cluster) -> allName(cluster, wrong, MemberClock::wrongRate));
	}

	private static boolean allName(Cluster cluster, int wrong, Predicate<MemberClock> isNamed) {
		return cluster.replicas()
			.stream()
			.allMatch((replica) -> clocks(replica).stream()
				.allMatch((clock) -> isNamed.test(clock) == (clock.memberId() == wrong)));
	}

	private static List<MemberClock> clocks(SimulatedReplica replica) {
		return replica.report().statistics().clock().members();
	}

}
