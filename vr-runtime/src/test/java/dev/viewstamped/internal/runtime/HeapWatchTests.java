package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.stream.IntStream;

import dev.viewstamped.internal.runtime.HeapWatch.Collector;
import dev.viewstamped.internal.status.JvmMemory;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.endsWith;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;

class HeapWatchTests {

	private static final HeapBudget HEAP = new HeapBudget(358L << 20);

	private final Log log = mock(Log.class);

	private HeapWatch watch = new HeapWatch(HEAP, Collector.G1, this.log);

	private long quotaBytes = HEAP.stateBytes();

	private boolean hasSnapshots = true;

	private long replacedMegabytes;

	private long uncertainMegabytes;

	private Duration interval = Duration.ofMinutes(1);

	private long nanos;

	@Test
	void heapThatLeavesNoReserveIsNamedWithTheLargestThatDoes() {
		this.watch.checkContainer(new JvmMemory(256L << 20, 512L << 20));
		this.watch.checkContainer(new JvmMemory(358L << 20, 0));
		verifyNoInteractions(this.log);
		this.watch.checkContainer(new JvmMemory(358L << 20, 512L << 20));
		verify(this.log).warn(contains("Give it 621 MB, or set -Xmx to at most 260 MB"));
		assertThat(new JvmMemory(358L << 20, 621L << 20).exceedsContainer()).isFalse();
	}

	@Test
	void containerWithoutRoomForAnyUsefulHeapMustGrow() {
		this.watch.checkContainer(new JvmMemory(128L << 20, 256L << 20));
		verify(this.log).warn(endsWith("Give it 365 MB"));
	}

	@Test
	void largeStateOnTheSerialCollectorWarnsOnce() {
		collect(130, false, 100);
		this.watch = new HeapWatch(HEAP, Collector.SERIAL, this.log);
		collect(40, false, 10);
		verifyNoInteractions(this.log);
		collect(130, false, 100);
		collect(130, false, 100);
		verify(this.log).warn(contains("-XX:+UseG1GC"));
	}

	@Test
	void largeApplicationWarnsBeforeTheStateGrowsAndUntilTheAdviceIsFollowed() {
		collect(100, false, 0);
		collect(200, true, 100);
		assertThat(this.watch.warning()).contains("about 100 MB", "quota of 143 MB", "at most 114 MB");
		this.quotaBytes = 114L << 20;
		collect(200, false, 100);
		assertThat(this.watch.warning()).isNull();
		verify(this.log).warn(contains("too little room"));
		verifyNoMoreInteractions(this.log);
	}

	@Test
	void garbageAndOldPagesAreNotTheApplication() {
		collect(30, false, 0);
		IntStream.range(0, 20).forEach((index) -> collect(200, false, 0));
		IntStream.range(0, 8).forEach((index) -> collect(200, true, 0));
		IntStream.range(0, 20).forEach((index) -> collect(220, true, 90));
		verifyNoInteractions(this.log);
	}

	@Test
	void applicationThatGrowsLaterWarnsOnceTheOldGenerationHasBeenCollected() {
		collect(30, false, 0);
		IntStream.range(0, 9).forEach((index) -> collect(140, true, 10));
		assertThat(this.watch.warning()).contains("about 120 MB");
	}

	@Test
	void pagesThatHeavyRewritingLeavesBehindAreNotTheApplication() {
		collect(30, false, 0);
		for (int index = 0; index < 100; index++) {
			this.replacedMegabytes += 6;
			collect(300, true, 140);
		}
		verifyNoInteractions(this.log);
	}

	@Test
	void garbageThatG1IsBehindOnAfterHeavyRewritingIsNotTheApplication() {
		collect(30, false, 0);
		for (int index = 0; index < 10; index++) {
			this.replacedMegabytes += 13;
			collect(200 + 13 * index, false, 140);
		}
		IntStream.range(0, 12).forEach((index) -> collect(320, true, 140));
		verifyNoInteractions(this.log);
	}

	@Test
	void largeApplicationWarnsAfterARestartWithAState() {
		this.hasSnapshots = false;
		IntStream.range(0, 9).forEach((index) -> collect(140, true, 40));
		assertThat(this.watch.warning()).contains("about 100 MB");
	}

	@Test
	void passingCrowdIsNotTheApplication() {
		this.watch = new HeapWatch(HEAP, Collector.ZGC, this.log);
		this.interval = Duration.ofSeconds(1);
		collect(40, true, 0);
		IntStream.range(0, 40).forEach((index) -> collect(200, true, 0));
		collect(40, true, 0);
		IntStream.range(0, 40).forEach((index) -> collect(200, true, 0));
		verifyNoInteractions(this.log);
		IntStream.range(0, 40).forEach((index) -> collect(200, true, 0));
		assertThat(this.watch.warning()).contains("about 200 MB");
	}

	@Test
	void whatIsAllocatedDuringACycleOfZgcIsNotTheApplication() {
		this.watch = new HeapWatch(HEAP, Collector.ZGC, this.log);
		this.uncertainMegabytes = 150;
		IntStream.range(0, 20).forEach((index) -> collect(180, true, 0));
		verifyNoInteractions(this.log);
		collect(250, true, 0);
		this.replacedMegabytes += 500;
		collect(250, true, 0);
		assertThat(this.watch.warning()).contains("about 100 MB");
	}

	@Test
	void applicationThatIsStillYoungWarnsAtTheFirstMajorCycleOfZgc() {
		this.watch = new HeapWatch(HEAP, Collector.ZGC, this.log);
		this.interval = Duration.ofSeconds(1);
		this.uncertainMegabytes = 100;
		collect(160, false, 0);
		verifyNoInteractions(this.log);
		this.uncertainMegabytes = 20;
		collect(160, true, 0);
		assertThat(this.watch.warning()).contains("about 140 MB");
	}

	private void collect(long usedMegabytes, boolean includedOld, long stateMegabytes) {
		this.watch.onCollection(new HeapWatch.Sample(usedMegabytes << 20, this.uncertainMegabytes << 20, includedOld,
				stateMegabytes << 20, (stateMegabytes + this.replacedMegabytes) << 20, this.hasSnapshots, 0,
				this.quotaBytes, this.nanos += this.interval.toNanos()));
	}

}
