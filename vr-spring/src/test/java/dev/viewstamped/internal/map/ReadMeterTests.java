package dev.viewstamped.internal.map;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

import dev.viewstamped.internal.support.HeapGauge;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ReadMeter}.
 */
class ReadMeterTests {

	private static final int VALUE_BYTES = 100_000;

	private final Deque<Integer> livePercents = new ArrayDeque<>();

	private int estimate = 60;

	private long mapBytes;

	private boolean keepsOldGarbage;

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
			throw new AssertionError("A full collection stops the heartbeats");
		}

		@Override
		public int collectWithoutStall() {
			System.gc();
			return ReadMeterTests.this.livePercents.remove();
		}

		@Override
		public boolean keepsOldGarbage() {
			return ReadMeterTests.this.keepsOldGarbage;
		}

	});

	@Test
	void largeReadCausesNoCollectionWhileTheHeapHasRoom() {
		assertThat(read(10_000)).isTrue();
	}

	@Test
	void smallReadIsNeverEnded() {
		this.estimate = 99;
		assertThat(read(41)).isTrue();
	}

	@Test
	void garbageEndsNoRead() {
		this.estimate = 90;
		this.livePercents.add(60);
		assertThat(read(45)).isTrue();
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
		this.estimate = 50;
		assertThat(read(48)).isTrue();
		this.estimate = 80;
		this.livePercents.add(78);
		assertThat(read(3)).isFalse();
	}

	@Test
	void readMayKeepHalfOfWhatIsLeftInAHeapThatIsNearlyFull() {
		this.estimate = 81;
		this.livePercents.addAll(List.of(81, 89, 90));
		assertThat(read(48)).isTrue();
		this.estimate = 90;
		assertThat(read(3)).isTrue();
		assertThat(read(3)).isFalse();
	}

	@Test
	void readWaitsForOldGarbageToBeFreed() {
		this.keepsOldGarbage = true;
		assertThat(read(45, 1L)).isTrue();
		this.estimate = 86;
		this.livePercents.addAll(List.of(86, 86, 60));
		assertThat(read(3, 1L)).isTrue();
		assertThat(this.livePercents).isEmpty();
	}

	@Test
	void sumGoesOnInAHeapThatAnotherCallHasFilled() {
		this.estimate = 87;
		this.livePercents.add(87);
		assertThat(read(100, 1L)).isTrue();
	}

	@Test
	void readThatKeepsOtherObjectsEndsOnceItHasFilledTheHeap() {
		assertThat(read(45, 1L)).isTrue();
		this.estimate = 86;
		this.livePercents.addAll(List.of(86, 86));
		assertThat(read(5, 1L)).isFalse();
	}

	@Test
	void sumWaitsForTheEndOfAnEarlierReadThatHasFilledTheHeap() throws Exception {
		CompletableFuture<Boolean> collecting = new CompletableFuture<>();
		CompletableFuture<Boolean> collected = new CompletableFuture<>();
		Future<Boolean> earlier = start(() -> {
			collecting.complete(true);
			collected.join();
			return 86;
		});
		collecting.get();
		Future<Boolean> sum = start(() -> collected.isDone() ? 40 : 86);
		try {
			assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> sum.get(400, TimeUnit.MILLISECONDS));
		}
		finally {
			collected.complete(true);
		}
		assertThat(earlier.get()).isFalse();
		assertThat(sum.get()).isTrue();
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

	/** Start a read that finds the heap nearly full at its second check. */
	private static Future<Boolean> start(IntSupplier collection) {
		HeapGauge heap = mock(HeapGauge.class);
		given(heap.maxBytes()).willReturn(1000L * VALUE_BYTES);
		given(heap.estimate()).willReturn(40, 86);
		given(heap.collectWithoutStall()).willAnswer((_) -> collection.getAsInt());
		ReadMeter meter = new ReadMeter(heap);
		return CompletableFuture.supplyAsync(() -> meter.hasRoom(1L, 0) && meter.hasRoom(2L, 0),
				Thread.ofPlatform()::start);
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
