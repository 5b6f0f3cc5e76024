package dev.viewstamped.internal.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HeapBudgetTests {

	private static final int MEGABYTE = 1 << 20;

	private static final List<Long> DOCUMENTED_MEGABYTES = List.of(256L, 512L, 704L, 1024L, 2048L, 4096L);

	/** The serial collector reports 123 MB for a heap of 128 MB. */
	private final List<HeapBudget> budgets = LongStream.rangeClosed(123, 8192)
		.mapToObj((megabytes) -> new HeapBudget(megabytes * MEGABYTE))
		.toList();

	@Test
	void worstEventLeavesASixthOfTheHeapAndAtLeast40Megabytes() {
		for (HeapBudget heap : this.budgets) {
			long logBytes = heap.logBytes();
			long sumBytes = heap.oldPages().heapBytes() + logBytes * 4 / 3 + logBytes * 5 / 16
					+ heap.sendQueueBytes(MEGABYTE) + heap.changeBufferBytes();
			assertThat(heap.bytes() - sumBytes).as("%s", heap)
				.isGreaterThanOrEqualTo(Math.max(heap.bytes() / 6, 40 * MEGABYTE));
			assertThat(logBytes - heap.retainedLogBytes()).as("two checkpoint intervals of %s", heap)
				.isGreaterThanOrEqualTo(16 * MEGABYTE);
		}
	}

	@Test
	void largerHeapNeverHasASmallerQuota() {
		assertThat(this.budgets).extracting(HeapBudget::stateBytes).isSorted();
	}

	@Test
	void advisedHeapHoldsTheState() {
		for (long stateBytes : List.of(1L, 40L * MEGABYTE, 500L * MEGABYTE)) {
			assertThat(HeapBudget.forState(stateBytes).stateBytes()).isGreaterThanOrEqualTo(stateBytes);
		}
	}

	@Test
	void manualShowsTheBudget() throws IOException {
		assertThat(Files.readString(Path.of("../docs/operations/quota.md"))).contains(
				row("Default quota in MB", HeapBudget::stateBytes),
				row("What one command may hold, in MB", HeapBudget::commandBytes));
	}

	private static String row(String part, ToLongFunction<HeapBudget> bytes) {
		return DOCUMENTED_MEGABYTES.stream()
			.map((megabytes) -> (double) bytes.applyAsLong(new HeapBudget(megabytes * MEGABYTE)) / MEGABYTE)
			.map((megabytes) -> Long.toString(Math.round(megabytes)))
			.collect(Collectors.joining(" | ", "| " + part + " | ", " |"));
	}

}
