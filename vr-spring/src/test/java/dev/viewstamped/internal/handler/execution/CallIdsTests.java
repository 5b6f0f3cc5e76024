package dev.viewstamped.internal.handler.execution;

import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallIds}.
 */
class CallIdsTests {

	@Test
	void eventsOfTimersThatWereScheduledTogetherHaveDifferentIds() {
		Stream<UUID> timers = IntStream.range(0, 20).mapToObj((number) -> CallIds.uuid(7, number));
		assertThat(timers.flatMap((timer) -> IntStream.range(0, 20).mapToObj((event) -> CallIds.derive(timer, event))))
			.doesNotHaveDuplicates();
	}

}
