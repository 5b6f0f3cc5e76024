package dev.viewstamped.internal.protocol.replica.normal;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CommandQueue}.
 */
class CommandQueueTests {

	private static final long COST_NANOS = 10_000_000;

	private final CommandQueue queue = new CommandQueue(1000, Long.MAX_VALUE, Long.MAX_VALUE, (name) -> 0,
			(name, locks) -> false, 0);

	private final List<String> executed = new ArrayList<>();

	private long nowNanos;

	@ParameterizedTest
	@CsvSource({ "1, 50", "4, 80" })
	void backlogsShareTheTimeByTheirWeights(int weight, int percent) {
		for (int i = 0; i < 200; i++) {
			add("write", 1);
			add("remove", weight);
		}
		while (this.executed.size() < 200) {
			this.queue.processNext(this.nowNanos);
		}
		assertThat(this.executed.subList(100, 200)).filteredOn("remove"::equals)
			.hasSizeBetween(percent - 2, percent + 2);
	}

	private void add(String name, int weight) {
		this.queue.add(new QueuedRequest(new Object(), 0, name, 1, 0, () -> {
			this.executed.add(name);
			this.nowNanos += COST_NANOS;
			this.queue.executed(name, COST_NANOS, weight, this.nowNanos);
		}, (reason) -> {
			throw new AssertionError(reason);
		}), this.nowNanos);
	}

}
