package dev.viewstamped.simulator.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.history.ListCall.Append;
import dev.viewstamped.simulator.history.ListCall.Outcome;
import dev.viewstamped.simulator.history.ListCall.Read;
import dev.viewstamped.simulator.history.ListCall.Step;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link SerializabilityChecker}.
 */
class SerializabilityCheckerTests {

	private final List<ListCall> history = new ArrayList<>();

	@Test
	void concurrentCallsMayTakeEffectInAnyOrder() {
		succeeded("T", 0, 10, append("x", "t"), append("y", "t"));
		succeeded("U", 5, 15, read("x"), append("x", "u"), read("x", "u"));
		succeeded("Q", 20, 30, read("x", "u", "t"), read("y", "t"));
		assertAccepted();
	}

	@Test
	void halfOfACallIsRejected() {
		succeeded("T", 0, 10, append("x", "t"), append("y", "t"));
		succeeded("Q", 0, 10, read("x", "t"), read("y"));
		assertRejected("[T] appended to x what was read by [Q]", "[Q] read y without the append of [T]");
	}

	@Test
	void staleReadIsRejected() {
		succeeded("T", 0, 10, append("x", "t"));
		succeeded("other", 0, 11, append("y", "o"));
		succeeded("Q", 12, 20, read("x"));
		assertRejected("[T] ended before the begin of [Q]");
	}

	@Test
	void callsThatTouchInTimeAreConcurrent() {
		succeeded("T", 0, 10, append("x", "t"));
		succeeded("Q", 10, 20, read("x"));
		assertAccepted();
	}

	@Test
	void writeSkewIsRejected() {
		succeeded("T", 0, 10, read("y"), append("x", "t"));
		succeeded("U", 0, 10, read("x"), append("y", "u"));
		assertRejected("[T] read y without the append of [U]");
	}

	@Test
	void lostUpdateIsRejected() {
		succeeded("T", 0, 10, read("x"), append("x", "t"));
		succeeded("U", 0, 10, read("x"), append("x", "u"));
		succeeded("Q", 20, 30, read("x", "t", "u"));
		assertRejected("[U] read x without the append of [T]");
	}

	@Test
	void oppositeOrdersOfAppendsAreRejected() {
		succeeded("T", 0, 10, append("x", "t"), append("y", "t"));
		succeeded("U", 0, 10, append("x", "u"), append("y", "u"));
		succeeded("Q", 20, 30, read("x", "t", "u"), read("y", "u", "t"));
		assertRejected("[T] appended to x before [U]", "[U] appended to y before [T]");
	}

	@Test
	void divergingReadsAreRejected() {
		succeeded("T", 0, 10, append("x", "t"));
		succeeded("U", 0, 10, append("x", "u"));
		succeeded("P", 0, 10, read("x", "t"));
		succeeded("Q", 0, 10, read("x", "u"));
		assertRejected("at position 0 of x");
	}

	@Test
	void callWithUnknownOutcomeMayTakeEffectLateOrNever() {
		add("T", 0, 1, Outcome.UNKNOWN, append("x", "t"));
		add("U", 0, 1, Outcome.UNKNOWN, append("x", "u"));
		succeeded("P", 10, 20, read("x"));
		succeeded("Q", 30, 40, read("x", "t"));
		assertAccepted();
	}

	@Test
	void callWithUnknownOutcomeMayNotTakeEffectInPart() {
		add("T", 0, 1, Outcome.UNKNOWN, append("x", "t"), append("y", "t"));
		succeeded("P", 10, 20, read("x", "t"));
		succeeded("Q", 30, 40, read("y"));
		assertRejected("[Q] read y without the append of [T]");
	}

	@Test
	void callWithUnknownOutcomeMayNotTakeEffectBeforeItsBegin() {
		succeeded("Q", 0, 10, read("x", "t"));
		add("T", 20, 30, Outcome.UNKNOWN, append("x", "t"));
		assertRejected("[Q] ended before the begin of [T]");
	}

	@Test
	void effectOfAFailedCallIsRejected() {
		add("T", 0, 10, Outcome.FAILED, append("x", "t"));
		succeeded("Q", 0, 10, read("x", "t"));
		assertRejected("the failed call [T]");
	}

	@Test
	void inventedTokenIsRejected() {
		succeeded("Q", 0, 10, read("x", "t"));
		assertRejected("nobody appended");
	}

	@Test
	void repeatedEffectIsRejected() {
		succeeded("T", 0, 10, append("x", "t"));
		succeeded("Q", 0, 10, read("x", "t", "t"));
		assertRejected("read t twice");
	}

	@Test
	void callMustReadItsOwnAppends() {
		succeeded("T", 0, 10, append("x", "t"), read("x"));
		assertRejected("and then read []");
	}

	@Test
	void callMustNotReadItsLaterAppends() {
		succeeded("T", 0, 10, read("x", "t"), append("x", "t"));
		assertRejected("before appending it");
	}

	@Test
	void appendsOfOneCallKeepTheirOrder() {
		succeeded("T", 0, 10, append("x", "a"), append("x", "b"));
		succeeded("Q", 20, 30, read("x", "b", "a"));
		assertRejected("out of order");
	}

	@Test
	void tokensMustBeUnique() {
		succeeded("T", 0, 10, append("x", "t"));
		succeeded("U", 0, 10, append("x", "t"));
		assertThatIllegalArgumentException().isThrownBy(() -> SerializabilityChecker.check(this.history));
	}

	@Test
	void serialHistoryIsAcceptedUnlessOneReadIsAltered() {
		SplittableRandom random = new SplittableRandom(1);
		Map<String, List<String>> lists = new HashMap<>();
		for (int call = 0; call < 200; call++) {
			String name = "l" + random.nextInt(5);
			List<String> list = lists.computeIfAbsent(name, (key) -> new ArrayList<>());
			succeeded("T" + call, call - random.nextInt(20), call + random.nextInt(20),
					new Read(name, List.copyOf(list)), append(name, "t" + call));
			list.add("t" + call);
		}
		assertAccepted();
		ListCall original = this.history.remove(100);
		Read read = (Read) original.steps().get(0);
		succeeded(original.name(), original.beginNanos(), original.endNanos(),
				new Read(read.list(), read.tokens().subList(0, read.tokens().size() - 1)), original.steps().get(1));
		assertRejected("[T100] read " + read.list() + " without the append of");
	}

	private void succeeded(String name, long beginNanos, long endNanos, Step... steps) {
		add(name, beginNanos, endNanos, Outcome.SUCCEEDED, steps);
	}

	private void add(String name, long beginNanos, long endNanos, Outcome outcome, Step... steps) {
		this.history.add(new ListCall(name, beginNanos, endNanos, outcome, List.of(steps)));
	}

	private static Step append(String list, String token) {
		return new Append(list, token);
	}

	private static Step read(String list, String... tokens) {
		return new Read(list, List.of(tokens));
	}

	private void assertAccepted() {
		assertThatNoException().isThrownBy(() -> SerializabilityChecker.check(this.history));
	}

	private void assertRejected(String... parts) {
		assertThatExceptionOfType(InvariantViolation.class).isThrownBy(() -> SerializabilityChecker.check(this.history))
			.satisfies(
					(violation) -> assertThat(violation.getMessage()).startsWith("S20-SERIALIZABLE").contains(parts));
	}

}
