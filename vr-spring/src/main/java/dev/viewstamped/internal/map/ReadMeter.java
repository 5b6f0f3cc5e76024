package dev.viewstamped.internal.map;

import java.lang.ref.WeakReference;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import dev.viewstamped.internal.support.HeapGauge;
import org.jspecify.annotations.Nullable;

/**
 * Ends a call that keeps so much of what it reads that the heap would run out. Only a
 * collection can tell that from a scan that keeps nothing. So a call has one as soon as
 * it has read a share of the heap, and whenever the heap is nearly full. Such a
 * collection must not stop the heartbeats, so it may leave garbage, and a call is judged
 * by how far the heap has filled since it began. Not thread-safe.
 */
final class ReadMeter {

	/** The objects of a decoded key or value, besides its data. */
	private static final int OBJECT_BYTES = 32;

	/** A call that reads less is never ended, and causes no collection. */
	private static final long FIRST_CHECK_BYTES = 4 << 20;

	private static final long CHECK_BYTES = 256 << 10;

	/** A call is large once it has read the heap's size divided by this. */
	private static final int HEAP_PER_LARGE_READ = 16;

	/** How much more heap the objects of typical values take than their JSON. */
	private static final int EXPANSION = 4;

	/** How full the heap may get if the call still refers to one of its first objects. */
	private static final int KEEPING_PERCENT = 75;

	/**
	 * The same at most, or the garbage of each such call would raise the next's limit.
	 */
	private static final int MAX_KEEPING_PERCENT = 90;

	private static final int MAX_PERCENT = 85;

	/** By how much the heap must have grown since the last collection for another. */
	private static final int STEP_PERCENT = 5;

	private static final long YIELD_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	/** How often a call yields while the collector may still be freeing old objects. */
	private static final int YIELDS_FOR_OLD_GARBAGE = 8;

	/** How many collections in a row may fail to show whether an object is kept. */
	private static final int MAX_ATTEMPTS = 4;

	private static final AtomicLong numbers = new AtomicLong();

	/** The numbers of the calls that are finding out whether they must end. */
	private static final NavigableSet<Long> suspects = new ConcurrentSkipListSet<>();

	private final HeapGauge heap;

	private long bytes;

	private long checkAtBytes = FIRST_CHECK_BYTES;

	private int collectAtPercent = KEEPING_PERCENT + STEP_PERCENT;

	/** How full the heap has been during this call, at the least. */
	private int lowestPercent;

	/** Orders the calls of this JVM by their first check. */
	private long number;

	private boolean large;

	private int attempts;

	private @Nullable WeakReference<Object> first;

	private Sample latest = new Sample(null);

	ReadMeter(HeapGauge heap) {
		this.heap = heap;
	}

	/**
	 * Count a decoded key or value.
	 * @return whether the call must ask if it {@link #hasRoom has room}
	 */
	boolean add(int encodedBytes) {
		this.bytes += OBJECT_BYTES + encodedBytes;
		return this.bytes >= this.checkAtBytes;
	}

	/**
	 * Return whether the call may go on.
	 * @param decoded the latest key or value
	 * @param mapBytes the size of its map
	 */
	boolean hasRoom(Object decoded, long mapBytes) {
		this.checkAtBytes = this.bytes + CHECK_BYTES;
		if (this.first == null) {
			// The JVM keeps constants and small numbers, whatever the call does
			boolean shared = decoded instanceof Number || decoded instanceof Boolean || decoded instanceof Enum;
			this.first = new WeakReference<>(shared ? null : decoded);
			this.lowestPercent = this.heap.estimate();
			this.number = numbers.incrementAndGet();
			return true;
		}
		Sample previous = this.latest;
		// An object that is decoded twice is a constant
		this.latest = new Sample(this.first.refersTo(decoded) ? null : decoded);
		// Collections of a heap that is filling up would take longer than callers wait
		boolean foresees = !this.large && this.bytes >= this.heap.maxBytes() / HEAP_PER_LARGE_READ;
		long restPercent = (foresees && !this.first.refersTo(null))
				? 100 * EXPANSION * Math.max(0, mapBytes - this.bytes) / this.heap.maxBytes() : 0;
		int estimate = this.heap.estimate();
		this.lowestPercent = Math.min(this.lowestPercent, estimate);
		if (estimate + restPercent < this.collectAtPercent) {
			this.large |= foresees;
			return true;
		}
		suspects.add(this.number);
		try {
			int percent = this.heap.collectWithoutStall();
			boolean keepsFirst = !this.first.refersTo(null);
			if (keepsFirst && !previous.isJudged() && ++this.attempts < MAX_ATTEMPTS) {
				return true;
			}
			this.attempts = 0;
			this.large |= foresees;
			this.lowestPercent = Math.min(this.lowestPercent, percent);
			boolean keepsTooMuch = keepsFirst && previous.isKept()
					&& percent + restPercent >= Math.min(limit(KEEPING_PERCENT), MAX_KEEPING_PERCENT);
			return !keepsTooMuch && awaitRoom(percent);
		}
		finally {
			suspects.remove(this.number);
		}
	}

	/** A call that has found the heap nearly full may take half of the rest. */
	private int limit(int usualPercent) {
		return Math.max(usualPercent, (this.lowestPercent + 100) / 2);
	}

	private boolean awaitRoom(int usedPercent) {
		int maxPercent = limit(MAX_PERCENT);
		int percent = usedPercent;
		int yields = this.heap.keepsOldGarbage() ? YIELDS_FOR_OLD_GARBAGE : 1;
		for (int i = 0; i < yields && percent >= maxPercent; i++) {
			// Another call may be the cause, so give it the time to fail. Earlier calls
			// go first, or all would fail together
			do {
				LockSupport.parkNanos(YIELD_NANOS);
			}
			while (suspects.lower(this.number) != null);
			percent = this.heap.collectWithoutStall();
		}
		this.collectAtPercent = Math.min(maxPercent, Math.max(KEEPING_PERCENT, percent) + STEP_PERCENT);
		return percent < maxPercent;
	}

	long bytes() {
		return this.bytes;
	}

	/**
	 * A decoded object, beside one that nobody keeps. A collection that leaves the latter
	 * says nothing about the former. It began too early, or has promoted both.
	 */
	private record Sample(WeakReference<Object> object, WeakReference<Object> control) {

		Sample(@Nullable Object decoded) {
			this(new WeakReference<>(decoded), new WeakReference<>(new Object()));
		}

		boolean isJudged() {
			return this.object.refersTo(null) || this.control.refersTo(null);
		}

		boolean isKept() {
			return !this.object.refersTo(null) && this.control.refersTo(null);
		}

	}

}
