package dev.viewstamped.simulator.scenario.clock;

import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.replica.core.ClusterClock;
import dev.viewstamped.internal.protocol.replica.report.ClockReport;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * D43: most clocks step together.
 * <p>
 * Our rule: a running group follows a step of more than an hour only after a majority has
 * agreed on it for five minutes. A time that is ahead of the clocks advances at half
 * speed. Times are in view-change timeouts of 300 ms, and A is the first primary.
 */
class ClockStepTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final double MINUTE = 200;

	private static final double DAY = 24 * 60 * MINUTE;

	private static final double YEAR = 365 * DAY;

	private static final String RIGHT_TIME = "commands see the right time";

	private static final String STEPPED_TIME = "commands see the stepped time";

	private static final String HALF_SPEED = "the time has advanced at half speed";

	@Test
	void briefStepIsReportedAndNotFollowed() {
		for (double step : new double[] { YEAR, -YEAR }) {
			for (int[] stepped : new int[][] { { A, B }, { B, C }, { A, B, C } }) {
				Story story = step(running(3), step, stepped).later(10)
					.now("all members report the step", reportStep(true));
				seesRightTime(story);
				step(story, -step, stepped).later(1).now("the step has ended", reportStep(false));
				seesRightTime(story).converges();
			}
		}
	}

	@Test
	@Tag("mutation")
	void followingEveryStepIsCaught() {
		NaiveRule.replace("Math.max(withoutStep(clocks, now),", "Math.max(clocks,")
			.isCaughtBy(getClass(), "briefStepIsReportedAndNotFollowed", RIGHT_TIME);
	}

	@Test
	void onlyMemberHoldsBackAStepToo() {
		seesRightTime(running(1).clockJumps(A, YEAR));
	}

	@Test
	void smallStepsAddUp() {
		Story story = running(3);
		for (int i = 0; i < 3; i++) {
			step(story, 40 * MINUTE, A, B, C).later(1).writes(1);
		}
		story.now("only the first step was followed", (cluster) -> Math.abs(cluster.clockError() - 40 * MINUTE) < 2);
	}

	@Test
	@Tag("mutation")
	void measuringFromTheLastFollowedTimeIsCaught() {
		NaiveRule.replace("Math.abs(clocks - this.baseNanos)", "Math.abs(clocks - this.followedNanos)")
			.isCaughtBy(getClass(), "smallStepsAddUp", "only the first step");
	}

	@Test
	@Tag("thorough")
	void stepThatLastsIsFollowedDespiteAFailover() {
		Story story = step(running(3), YEAR, A, B, C).later(3 * MINUTE)
			.crash(A)
			.eventuallyPrimary(B)
			.later(1.9 * MINUTE);
		seesRightTime(story).later(0.2 * MINUTE)
			.writes(1)
			.now(STEPPED_TIME, (cluster) -> Math.abs(cluster.clockError() - YEAR) < 2);
	}

	@Test
	@Tag("mutation")
	void holdingBackForeverIsCaught() {
		NaiveRule.replace("this.lastedNanos >= ClockReport.STEP_DELAY_NANOS ||", "")
			.isCaughtBy(getClass(), "stepThatLastsIsFollowedDespiteAFailover", STEPPED_TIME);
	}

	@Test
	void memberThatRestartsDuringTheStepDoesNotFollowIt() {
		Story story = step(running(3), YEAR, A, B, C).crash(B)
			.restart(B)
			.recovers(B)
			.later(1)
			.crash(A)
			.eventuallyPrimary(B);
		seesRightTime(story);
	}

	@Test
	@Tag("mutation")
	void startingFromTheClocksAloneIsCaught() {
		NaiveRule.replace("learn(pong.followedNanos(), now);", "")
			.isCaughtBy(getClass(), "memberThatRestartsDuringTheStepDoesNotFollowIt", RIGHT_TIME);
	}

	/**
	 * Two machines reboot with wrong clocks, and read each other's before they hear from
	 * A.
	 */
	@Test
	void membersThatRestartTogetherDeferToTheOneThatKeptRunning() {
		Story story = step(Story.durable(3).writes(1).later(1).kill(B, C), YEAR, B, C).drop(A, -1, Pong.class)
			.restart(B, C)
			.later(1)
			.pass()
			.later(1)
			.crash(A)
			.eventuallyPrimary(B);
		seesRightTime(story);
	}

	@Test
	@Tag("mutation")
	void keepingTheFirstTimeSeenIsCaught() {
		NaiveRule.replace("this.followedNanos - followed > MAX_STEP_NANOS", "false")
			.isCaughtBy(getClass(), "membersThatRestartTogetherDeferToTheOneThatKeptRunning", RIGHT_TIME);
	}

	@Test
	void groupThatStartsBelievesItsClocks() {
		step(Story.durable(3).writes(1).kill(A, B, C), DAY, A, B, C).restart(A, B, C)
			.later(5)
			.writes(1)
			.now(STEPPED_TIME, (cluster) -> Math.abs(cluster.clockError() - DAY) < 2);
	}

	@Test
	void timeAheadOfTheClocksAdvancesAtHalfSpeedAcrossAFailover() {
		Story story = step(running(3), 30 * MINUTE, A, B, C).later(1).writes(1);
		step(story, -30 * MINUTE, A, B, C).later(40).crash(A).eventuallyPrimary(B).later(40).writes(1);
		story.now(HALF_SPEED, (cluster) -> Math.abs(30 * MINUTE - 41 - cluster.clockError()) < 2)
			.now("the primary reports it", (cluster) -> clocks(cluster, B).aheadNanos() > 29 * 60e9);
	}

	@Test
	@Tag("mutation")
	void standingStillIsCaught() {
		NaiveRule.replace("this.timestampNanos + (nowNanos - this.seenNanos) / 2", "this.timestampNanos")
			.isCaughtBy(getClass(), "timeAheadOfTheClocksAdvancesAtHalfSpeedAcrossAFailover", HALF_SPEED);
	}

	/**
	 * The primary has never read the clock of the member that is down, so it has only the
	 * wrong one to compare its own with.
	 */
	@Test
	void timeAdvancesWithOneMemberDownAndAnotherADayBehind() {
		for (int behind : new int[] { A, B }) {
			Story.durable(3)
				.writes(1)
				.kill(A, B, C)
				.clockJumps(behind, -DAY)
				.restart(A, B)
				.later(100)
				.writes(1)
				.now(HALF_SPEED, (cluster) -> cluster.clockError() < 53)
				.restart(C)
				.later(5)
				.writes(1)
				.now(RIGHT_TIME, (cluster) -> cluster.clockError() < 2);
		}
	}

	/**
	 * These rules need minutes of exact readings, which the unit tests of the clock
	 * supply.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					else if (agreed) {                                          | else {                          | stepLastsOnlyWhileAMajorityIsSeenToAgree
					Math.min(nowNanos - this.updatedNanos, this.maxIntervalNanos) | nowNanos - this.updatedNanos  | stepLastsOnlyWhileAMajorityIsSeenToAgree
					Math.abs(clocks - this.clocksNanos) > TOLERANCE_NANOS       | step(clocks) == 0               | anotherStepStartsTheDelayAgain
					clocks - logged < TOLERANCE_NANOS                           | false                           | stepThatThePrimaryHasFollowedIsNotHeldBack
					Math.min(clocks - step, vouched)                            | clocks - step                   | wrongTimeThatNoEntryHasIsForgottenAtOnce
					&& this.timestampNanos <= lastTimestampNanos                | && true                         | timeOfADiscardedEntryIsForgotten
					""")
	@Tag("mutation")
	void mistakeInADetailIsCaught(String ours, String naive, String test) throws ClassNotFoundException {
		NaiveRule.replace(ours, naive)
			.isCaughtBy(Class.forName(ClusterClock.class.getName() + "Tests"), test, "Assertion");
	}

	private static Story running(int size) {
		return Story.bootstrapped(size).writes(1).later(1);
	}

	private static Story step(Story story, double timeouts, int... members) {
		for (int member : members) {
			story.clockJumps(member, timeouts);
		}
		return story;
	}

	private static Story seesRightTime(Story story) {
		return story.writes(1).now(RIGHT_TIME, (cluster) -> cluster.clockError() < 2);
	}

	private static Predicate<Cluster> reportStep(boolean expected) {
		return (cluster) -> cluster.replicas()
			.stream()
			.allMatch((replica) -> (clocks(cluster, replica.memberId()).stepNanos() != 0) == expected);
	}

	private static ClockReport clocks(Cluster cluster, int member) {
		return cluster.replica(member).report().statistics().clock();
	}

}
