package dev.viewstamped.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.LoadResult.Gap;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * The acknowledgement statistics of one measurement. Safe for concurrent use by all
 * lanes.
 */
final class Acknowledgements {

	private static final long NANOS_PER_MICRO = 1000;

	/** Shorter gaps are ignored, so that lanes rarely take the lock. */
	private static final long MIN_GAP_NANOS = 1_000_000;

	/**
	 * The shared timestamp is updated at most this often, to reduce contention between
	 * lanes.
	 */
	private static final long NO_GAP_NANOS = 10_000;

	private static final int STRIPES = 16;

	/** Striped across the lanes to reduce contention. */
	private final List<ConcurrentHistogram> latencies = IntStream.range(0, STRIPES)
		.mapToObj((stripe) -> new ConcurrentHistogram(LoadResult.emptyHistogram()))
		.toList();

	private final LongAdder count = new LongAdder();

	private final AtomicLong lastNanos = new AtomicLong();

	private final List<Long> perSecond = new ArrayList<>();

	private final long startEpochMicros = System.currentTimeMillis() * 1000;

	private final long startNanos = System.nanoTime();

	private long counted;

	private long elapsedNanos;

	private long gapNanos;

	private Gap gap = Gap.NONE;

	Acknowledgements() {
		this.lastNanos.set(this.startNanos);
	}

	void record(int lane, long sentNanos, long nowNanos) {
		this.latencies.get(lane % STRIPES).recordValue(Math.max(0, nowNanos - sentNanos));
		this.count.increment();
		long last = this.lastNanos.get();
		if (nowNanos - last > NO_GAP_NANOS) {
			this.lastNanos.lazySet(nowNanos);
		}
		if (nowNanos - last > MIN_GAP_NANOS) {
			longGap(last, nowNanos);
		}
	}

	private synchronized void longGap(long last, long now) {
		if (now - last > this.gapNanos) {
			this.gapNanos = now - last;
			this.gap = new Gap(epochMicros(last), epochMicros(now));
		}
	}

	private long epochMicros(long nanos) {
		return this.startEpochMicros + (nanos - this.startNanos) / NANOS_PER_MICRO;
	}

	/**
	 * Finish the measurement. The time since the last acknowledgement also counts as a
	 * gap.
	 */
	void finish() {
		long now = System.nanoTime();
		longGap(this.lastNanos.get(), now);
		this.elapsedNanos = now - this.startNanos;
	}

	/**
	 * Record the count for the second that just ended.
	 */
	void tick() {
		long now = this.count.sum();
		this.perSecond.add(now - this.counted);
		this.counted = now;
	}

	double elapsedSeconds() {
		return this.elapsedNanos / 1e9;
	}

	Histogram latency() {
		Histogram all = LoadResult.emptyHistogram();
		this.latencies.forEach(all::add);
		return all;
	}

	List<Long> perSecond() {
		return List.copyOf(this.perSecond);
	}

	synchronized Gap gap() {
		return this.gap;
	}

}
