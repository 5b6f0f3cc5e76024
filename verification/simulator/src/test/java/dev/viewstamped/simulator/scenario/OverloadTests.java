package dev.viewstamped.simulator.scenario;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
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
class OverloadTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int WINDOW = 1024;

	private static final long SLOW_MILLIS = 50;

	private final Story story = Story.withWindow(WINDOW);

	private final List<Invocation> slow = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(ints = { 30, 200, 500 })
	void primaryStaysUsefulAndRefusesTheRestEarly(int perSecond) {
		offer(B, perSecond, 15);
		long pending = count(Outcome.PENDING);
		this.story.later(5);
		assertThat(count(Outcome.UNKNOWN)).as("unknown outcomes").isZero();
		assertThat(count(Outcome.OK)).as("successes").isGreaterThan(18 * 19);
		assertThat(pending).as("callers that wait").isLessThan(100 + perSecond / 10);
		this.story.writeAt(B).later(0.02).hasSucceeded().converges();
	}

	@Test
	void overloadWithoutDeadlinesIsCaught() {
		NaiveRule.replace("remainingMillis(now), Operation.COMMAND", "0, Operation.COMMAND")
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
	void burstThatDoesNotFitIsRefusedLongBeforeItsTimeout() {
		for (int i = 0; i < 200; i++) {
			this.slow.add(this.story.submitAt(B, SLOW_MILLIS));
		}
		this.story.later(0.5);
		assertThat(count(Outcome.DID_NOT_HAPPEN)).isGreaterThan(100);
		this.story.later(4.5);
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
	void singleQueueIsCaught() {
		NaiveRule.replace("delayNanos(now) > IN_ORDER_NANOS", "false")
			.isCaughtBy(getClass(), "cheapCommandsGetTheirTurnAlsoAtTheInstanceThatCausesTheOverload",
					"cheap commands");
	}

	@Test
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
