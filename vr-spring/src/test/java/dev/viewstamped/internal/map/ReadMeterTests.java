package dev.viewstamped.internal.map;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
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

	private long mapBytes;

	private final Deque<Object> kept = new ArrayDeque<>();

	private final ReadMeter meter = new ReadMeter(new HeapGauge() {

		@Override
		public long maxBytes() {
			return 1000L * VALUE_BYTES;
		}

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
		this.mapBytes = 300L * VALUE_BYTES;
		assertThat(read(100, 1L)).isTrue();
	}

	@Test
	void readThatKeepsItsValuesEndsBeforeTheHeapIsFull() {
		this.estimate = 80;
		this.livePercents.add(78);
		assertThat(read(14)).isFalse();
	}

	@Test
	void sumGoesOnInAHeapThatAnotherCallHasFilled() {
		this.estimate = 87;
		this.livePercents.add(87);
		assertThat(read(100, 1L)).isTrue();
	}

	@Test
	void readThatKeepsOtherObjectsEndsOnceItHasFilledTheHeap() {
		assertThat(read(14, 1L)).isTrue();
		this.estimate = 86;
		this.livePercents.addAll(List.of(86, 86));
		assertThat(read(5, 1L)).isFalse();
	}

	@Test
	void largeReadEndsEarlyIfTheRestOfItsMapWouldNotFit() {
		this.estimate = 45;
		this.livePercents.add(45);
		this.mapBytes = 250L * VALUE_BYTES;
		assertThat(read(60)).isTrue();
		assertThat(read(5)).isFalse();
	}

	@Test
	void largeReadOfAConstantIsNotEndedEarly() {
		this.estimate = 45;
		this.livePercents.add(45);
		this.mapBytes = 250L * VALUE_BYTES;
		assertThat(read(250, Duration.ZERO)).isTrue();
	}

	@Test
	void largeReadGoesOnIfTheRestOfItsMapFits() {
		this.estimate = 45;
		this.mapBytes = 100L * VALUE_BYTES;
		assertThat(read(100)).isTrue();
	}

	private boolean read(int values) {
		return IntStream.range(0, values).allMatch((_) -> {
			this.kept.add(new Object());
			return read(1, this.kept.getLast());
		});
	}

	private boolean read(int values, Object value) {
		return IntStream.range(0, values)
			.allMatch((_) -> !this.meter.add(VALUE_BYTES) || this.meter.hasRoom(value, this.mapBytes));
	}

}
