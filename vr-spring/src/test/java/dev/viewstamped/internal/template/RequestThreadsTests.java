package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RequestThreads}.
 */
class RequestThreadsTests {

	private long millis;

	private final RequestThreads threads = new RequestThreads(Duration.ofSeconds(5), () -> this.millis * 1_000_000);

	RequestThreadsTests() {
		this.threads.protect(8, () -> true);
	}

	@Test
	void slowCallIsRefusedOnceThreadsHaveBeenScarceForTooLong() {
		whileBlocked(6, () -> {
			assertThat(isServed("slow", 2000)).isTrue();
			assertThat(isServed("slow", 2000)).as("a burst that fits").isTrue();
			assertThat(isServed("slow", 2000)).isFalse();
			assertThat(isServed("cheap", 10)).isTrue();
			assertThat(isServed("cheap", 10)).isTrue();
		});
		whileBlocked(6, () -> assertThat(isServed("slow", 2000)).as("the next burst").isTrue());
	}

	@Test
	void slowCallsAreServedWhileThreadsAreLeft() {
		whileBlocked(5, () -> assertThat(IntStream.range(0, 10)).allMatch((i) -> isServed("slow", 4000)));
	}

	@Test
	void fastCallsMayTakeAllThreads() {
		whileBlocked(7, () -> assertThat(IntStream.range(0, 100)).allMatch((i) -> isServed("fast", 500)));
	}

	private boolean isServed(String name, long takesMillis) {
		try {
			RequestThreads.Wait wait = this.threads.enter(name);
			this.millis += takesMillis;
			wait.end();
			return true;
		}
		catch (CommandRejectedException refusal) {
			assertThat(refusal).matches(RequestThreads::isRefusal);
			return false;
		}
	}

	private void whileBlocked(int calls, Runnable action) {
		List<RequestThreads.Wait> waits = Stream.generate(() -> this.threads.enter("blocked")).limit(calls).toList();
		action.run();
		waits.forEach(RequestThreads.Wait::end);
	}

}
