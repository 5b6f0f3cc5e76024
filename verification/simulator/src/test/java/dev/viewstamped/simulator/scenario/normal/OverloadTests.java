package dev.viewstamped.simulator.scenario.normal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Clients send more commands than the primary can execute. In the paper, the primary
 * takes every request in turn, so after a while it executes only those that their callers
 * have given up.
 * <p>
 * Our rule: a request carries its remaining time, and is refused early if it cannot
 * finish in it. Each kind of command gets a fair share of the primary's time.
 */
@Tag("thorough")
class OverloadTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int WINDOW = 1024;

	private static final long SLOW_MILLIS = 50;

	private final Story story = Story.withWindow(WINDOW);

	private final List<Invocation> slow = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(ints = { 30, 200, 400 })
	void primaryStaysUsefulAndRefusesTheRestEarly(int perSecond) {
		offer(B, perSecond, 15);
		long pending = count(Outcome.PENDING);
		this.story.later(5);
		assertThat(count(Outcome.UNKNOWN)).as("unknown outcomes").isZero();
		assertThat(count(Outcome.OK)).as("successes").isGreaterThan(18 * 15);
		assertThat(pending).as("callers that wait").isLessThan(100 + perSecond / 10);
		this.story.writeAt(B).later(0.02).hasSucceeded().converges();
	}

	@Test
	@Tag("mutation")
	void overloadWithoutDeadlinesIsCaught() {
		NaiveRule.replace("timeoutMillis, Operation.COMMAND", "0, Operation.COMMAND")
			.isCaughtBy(getClass(), "overloadAtTheLowestRate", "unknown outcomes");
	}

	void overloadAtTheLowestRate() {
		primaryStaysUsefulAndRefusesTheRestEarly(30);
	}

	@ParameterizedTest
	@CsvSource({ "50, 90", "1000, 4", "5, 700" })
	void burstThatFitsIsServedWhole(long millis, int commands) {
		for (int i = 0; i < commands; i++) {
			this.slow.add(this.story.submitAt(B, millis));
		}
		this.story.later(5);
		assertThat(count(Outcome.OK)).isEqualTo(commands);
	}

	@Test
	void burstThatFitsIsServedWholeAfterSlowerCallsOfItsKind() {
		for (int i = 0; i < 510; i++) {
			this.slow.add(this.story.submitAt(B, (i < 3 || i == 100 || i == 101) ? 200 : 2, "same"));
		}
		this.story.later(5);
		for (int i = 0; i < 10; i++) {
			this.slow.add(this.story.submitAt(B, 400, "same"));
			this.story.later(0.5);
		}
		for (int i = 0; i < 150; i++) {
			this.slow.add(this.story.submitAt(B, 5, "same"));
		}
		this.story.later(5);
		assertThat(this.slow).allMatch((call) -> call.outcome() == Outcome.OK);
	}

	/**
	 * A busy machine delays the thread of the handlers for a moment.
	 */
	@Test
	void briefSlowdownRefusesNoneOfManyCommandsInFlight() {
		while (this.slow.size() < 2500) {
			for (long pending = count(Outcome.PENDING); pending < 512; pending++) {
				this.slow.add(this.story.submitAt(B, (this.slow.size() % 1000 < 20) ? 15 : 1, "same"));
			}
			this.story.later(0.01);
		}
		this.story.later(2);
		assertThat(count(Outcome.DID_NOT_HAPPEN)).as("refusals").isZero();
	}

	@Test
	@Tag("mutation")
	void predictingAQueueFromAFewExecutionsIsCaught() {
		NaiveRule.replace("this.cost.sustainedNanos()", "this.cost.typicalNanos()")
			.isCaughtBy(getClass(), "briefSlowdownRefusesNoneOfManyCommandsInFlight", "refusals");
	}

	@Test
	void slowNetworkLeavesHardlyAnyOutcomeUnknown() {
		this.story.slow(1.5);
		offer(B, 60, 20);
		this.story.later(5);
		assertThat(count(Outcome.UNKNOWN)).isLessThan(12);
		assertThat(count(Outcome.OK)).isGreaterThan(18 * 20);
	}

	/**
	 * The frequent kind always has a request waiting, but gets less than its share.
	 */
	@Test
	void kindSavesUpNoTimeWhileTheQueueIsShort() {
		Map<Invocation, Integer> callers = new LinkedHashMap<>();
		IntStream.of(1, 1, 1, 1, 30, 30).forEach((millis) -> callers.put(this.story.submitAt(B, millis), millis));
		for (int step = 0; step < 5000; step++) {
			this.story.later(0.002);
			for (Invocation call : List.copyOf(callers.keySet())) {
				if (call.outcome() != Outcome.PENDING) {
					int millis = Objects.requireNonNull(callers.remove(call));
					callers.put(this.story.submitAt(B, millis), millis);
				}
			}
		}
		IntStream.range(0, 1000).forEach((i) -> this.story.submitAt(B, 1));
		this.story.later(0.2).writeAt(C).later(0.1).hasSucceeded();
	}

	@Test
	void cheapCommandWaitsForNoneOfManySlowKindsButTheRunningOne() {
		for (int round = 0; round < 100; round++) {
			IntStream.range(10, 22).forEach((millis) -> this.story.submitAt(B, millis));
			this.story.writeAt(C).later(0.06);
			if (round > 20) {
				this.story.hasSucceeded();
			}
		}
	}

	@Test
	void callThatKeepsTimingOutShedsNoHealthyCallOfItsKind() {
		for (int round = 0; round < 8; round++) {
			this.story.submitAt(B, 1950, "order");
			this.story.later(0.01);
			IntStream.range(0, 3).forEach((i) -> this.slow.add(this.story.submitAt(C, 1, "order")));
			this.story.later(2.1);
		}
		assertThat(count(Outcome.OK)).as("healthy calls").isEqualTo(this.slow.size());
	}

	@Test
	@Tag("mutation")
	void estimateBeyondTheLimitOfACommandIsCaught() {
		NaiveRule.replace("Math.max(this.highNanos, this.limitNanos)", "Long.MAX_VALUE")
			.isCaughtBy(getClass(), "callThatKeepsTimingOutShedsNoHealthyCallOfItsKind", "healthy calls");
	}

	@Test
	void burstThatDoesNotFitIsRefusedLongBeforeItsTimeout() {
		for (int i = 0; i < 200; i++) {
			this.slow.add(this.story.submitAt(B, SLOW_MILLIS));
		}
		this.story.later(0.7);
		assertThat(count(Outcome.DID_NOT_HAPPEN)).isGreaterThan(100);
		this.story.later(4.3);
		assertThat(count(Outcome.OK)).isGreaterThan(85);
		assertThat(count(Outcome.UNKNOWN)).isZero();
	}

	/**
	 * Far more cheap commands pass each slow one than fit into the window of a session.
	 */
	@Test
	void cheapCommandsGetTheirTurnAlsoAtTheInstanceThatCausesTheOverload() {
		offer(B, 100, 2);
		for (int round = 0; round < 30; round++) {
			List<Invocation> cheap = new ArrayList<>();
			for (int i = 0; i < 80; i++) {
				cheap.add(this.story.submitAt((i % 8 == 0) ? C : B, 0));
			}
			this.slow.add(this.story.submitAt(B, SLOW_MILLIS + 10));
			offer(B, 100, 0.2);
			assertThat(cheap).as("cheap commands").allMatch((call) -> call.outcome() == Outcome.OK);
		}
	}

	@Test
	@Tag("mutation")
	void singleQueueIsCaught() {
		NaiveRule.replace("delayNanos(now) > IN_ORDER_NANOS", "false")
			.isCaughtBy(getClass(), "cheapCommandsGetTheirTurnAlsoAtTheInstanceThatCausesTheOverload",
					"cheap commands");
	}

	@Test
	@Tag("mutation")
	void singleSessionIsCaught() {
		NaiveRule.replace("this.dedicated.size() < MAX_DEDICATED", "false")
			.isCaughtBy(getClass(), "cheapCommandsGetTheirTurnAlsoAtTheInstanceThatCausesTheOverload",
					"cheap commands");
	}

	/**
	 * The old primary has appended a command, and the new one refuses its
	 * retransmissions. The checkers verify every command that is reported as refused.
	 */
	@Test
	void failoverDuringOverloadRefusesNothingThatCommits() {
		offer(C, 100, 3);
		this.story.isolate(A);
		offer(C, 100, 3);
		this.story.heal().transferLeadership(B);
		offer(C, 100, 3);
		this.story.converges();
		assertThat(count(Outcome.DID_NOT_HAPPEN)).isGreaterThan(400);
	}

	private void offer(int member, int perSecond, double seconds) {
		for (int i = 0; i < perSecond * seconds; i++) {
			this.slow.add(this.story.submitAt(member, SLOW_MILLIS));
			this.story.later(1.0 / perSecond);
		}
	}

	private long count(Outcome outcome) {
		return this.slow.stream().filter((call) -> call.outcome() == outcome).count();
	}

}
