package dev.viewstamped.internal.handler.execution;

import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallContext}.
 */
class CallContextTests {

	@Test
	void eventsOfTimersThatWereScheduledTogetherHaveDifferentIds() {
		Stream<UUID> timers = IntStream.range(0, 20).mapToObj((number) -> CallContext.uuid(7, number));
		assertThat(timers
			.flatMap((timer) -> IntStream.range(0, 20).mapToObj((event) -> CallContext.deriveId(timer, event))))
			.doesNotHaveDuplicates();
	}

}
