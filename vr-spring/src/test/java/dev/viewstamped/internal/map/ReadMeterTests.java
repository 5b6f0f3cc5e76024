package dev.viewstamped.internal.map;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;

import dev.viewstamped.internal.support.HeapGauge;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReadMeter}.
 */
class ReadMeterTests {

	private static final int VALUE_BYTES = 100_000;

	private final Deque<Integer> livePercents = new ArrayDeque<>();

	private int estimate = 60;

	private final ReadMeter meter = new ReadMeter(new HeapGauge() {

		@Override
		public int estimate() {
			return ReadMeterTests.this.estimate;
		}

		@Override
		public int collect() {
			return ReadMeterTests.this.livePercents.remove();
		}

	});

	@Test
	void largeReadCausesNoCollectionWhileTheHeapHasRoom() {
		assertThat(read(10_000)).isTrue();
	}

	@Test
	void smallReadIsNeverEnded() {
		this.estimate = 99;
		assertThat(read(10)).isTrue();
	}

	@Test
	void garbageEndsNoRead() {
		this.estimate = 90;
		this.livePercents.add(60);
		assertThat(read(14)).isTrue();
		assertThat(this.livePercents).isEmpty();
	}

	@Test
	void sumOfSmallNumbersKeepsNothing() {
		this.estimate = 80;
		this.livePercents.add(78);
		assertThat(IntStream.range(0, 100).allMatch((_) -> this.meter.add(1L, VALUE_BYTES))).isTrue();
	}

	@Test
	void readThatKeepsItsValuesEndsBeforeTheHeapIsFull() {
		this.estimate = 80;
		this.livePercents.add(78);
		assertThat(read(14)).isFalse();
	}

	private boolean read(int values) {
		return IntStream.range(0, values).allMatch((_) -> this.meter.add(this, VALUE_BYTES));
	}

}
